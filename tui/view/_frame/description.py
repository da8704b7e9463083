"""What a frame shows. It is plain data: it has no game rules, and knows nothing about the engines."""

from dataclasses import dataclass
from typing import Final, Literal, NamedTuple

from tui.view.panels.body import Body
from tui.view.panels.lines import Line, Place
from tui.view.panels.prose import Prose
from tui.view.scenes.hills.valley import Camp

COMMANDS: Final = ("next-panel", "claim", "no-orders", "hand-over", "restart")
"""The commands that have a button in the frame."""
BUTTONS: Final = 99
"""The column of a cursor that is on a button. Its row is the index in `COMMANDS`."""
SELECT_ONLY: Final = "select only"
"""As `Spot.sets`: a click moves the cursor there, and changes nothing."""


def command_at(cursor: Place | None) -> str:
    """The command of the selected button; "" if the cursor is on something else."""
    return COMMANDS[cursor[0]] if cursor and cursor[1] == BUTTONS else ""


class Button(NamedTuple):
    text: str
    at: Place

    @classmethod
    def for_command(cls, command: str, text: str) -> "Button":
        return cls(text, (COMMANDS.index(command), BUTTONS))


CLAIM: Final = Button.for_command("claim", "It is impossible")
"""Every stage has this button, so that it gives nothing away."""
TOO_EARLY: Final = "Too early to say: try it first."


class Figure(NamedTuple):
    """Somebody or something in the scene. `tone` colours its name and its clothes."""

    name: str
    sprite: str
    tone: str = "plain"
    notes: tuple[str, ...] = ()
    is_down: bool = False
    button: Button | None = None


class Letter(NamedTuple):
    """A row of Messages. Without a `route`, it is a heading or an event, such as an hourglass that runs out.

    Attributes:
        state: what becomes of it: waits, read, lost, held, a lie, and so on.
        tone: "lie" if the enemy has written it or interfered with it.
        at: its cursor position, if it can be selected.
        opens: the part that the player can change, which is drawn in brackets.
        ends: the indices of the sender's and the receiver's figure, if it can be drawn in the scene.
        words: what the scene shows of it, if that is not `text`.
        progress: during an animation, how far it has travelled, from 0 to 1.
    """

    route: str
    text: str
    state: str = ""
    tone: str = "plain"
    at: Place | None = None
    opens: Literal["", "text", "state"] = ""
    ends: tuple[int, int] | None = None
    words: str = ""
    progress: float | None = None


@dataclass(frozen=True)
class Hills:
    """Two camps and the city between them, in place of sprites. See `valley.paint`."""

    camps: tuple[Camp, ...]
    dawn: float = 1.0
    city: str = ""


class World(NamedTuple):
    """One picture of the scene. Several stand side by side, each under its `caption`."""

    cast: tuple[Figure, ...] | Hills
    letters: tuple[Letter, ...] = ()
    caption: str = ""
    is_day: bool = False


class Pane(NamedTuple):
    """The Votes or the Outcome panel. `width` is the least in which it can be read."""

    title: str
    parts: tuple[Body, ...]
    width: int = 0


def waiting(title: str, text: str, width: int = 0) -> Pane:
    """A panel that has nothing to show yet."""
    return Pane(title, (Prose((Line(text, "muted"),)),), width)


@dataclass(frozen=True)
class Frame:
    """Everything that one board shows.

    Attributes:
        scene: its worlds, or a picture that draws itself.
        orders: draws as much as fits in the height that it is given, but never leaves out what can be edited.
        edits_orders: whether Orders get their room before the scene does.
        anchor: the index of the letter to keep in view while none is selected.
        rows: how many rows the panels should have, so that nothing moves while they fill up.
    """

    scene: tuple[World, ...] | Body
    orders: Body
    letters: tuple[Letter, ...]
    votes: Pane
    outcome: Pane
    buttons: tuple[Button, ...] = ()
    edits_orders: bool = False
    anchor: int = 0
    rows: int = 0
