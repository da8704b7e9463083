"""The rules of a game, in the same words on the projector and on the phones."""

from typing import Final

from levels.phrases import number_word

GOAL: Final = "An army holds if its loyal lieutenants agree, and obey a loyal commander."


def protocol_rule(signed: bool) -> str:
    """How the protocol tells a loyal lieutenant to decide."""
    if signed:
        return "The protocol: if you receive only one of the two orders, follow it. Otherwise retreat."
    return "The protocol: follow the majority of your messages. A missing message or a tie counts as retreat."


def rules(size: int, signed: bool) -> tuple[str, ...]:
    """The paragraphs that explain a game before its timer starts."""
    if signed:
        orders = "The commander signs ATTACK or RETREAT, which nobody can forge. The lieutenants pass it on"
    else:
        orders = "The commander orders ATTACK or RETREAT. The lieutenants tell each other what they got"
    return (
        f"Each army has a commander and {number_word(size - 1)} lieutenants. "
        "One of these generals is a traitor.",
        f"{orders}, then decide.",
        f"{GOAL} The traitor tries to break it.",
        protocol_rule(signed),
        "Everyone taps, to hide their role. But only the traitor chooses what to send, "
        "and only loyal lieutenants' decisions count.",
    )
