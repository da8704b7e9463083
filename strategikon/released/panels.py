"""Panel constants that the game no longer reads."""

MOST_CELL = 16
PASS = "let through"
MACHINES = {"OralMessages": "oral-messages", "SignedMessages": "signed-messages", "PhaseKing": "phase-king"}


class Body:
    ELASTIC = False
    """Whether the panel is a picture that fills the available space."""


class Field:
    ELASTIC = True


Roads = Scene = Timeline = Field
