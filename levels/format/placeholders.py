"""Placeholders in a level: the outcome of a run, and the sentences that its author still has to write."""

from typing import Final

from levels.format.level import Level

IDEA: Final = "One sentence: what the player learns."
THEOREM: Final = "The theorem that the debrief names."
_BEFORE_START: Final = "What the player needs to know before the first move, "
"""Templates have ended this sentence in different ways."""
BEFORE: Final = f"{_BEFORE_START}in about 18 words."
WON: Final = "What happened, and what it means."
LOST: Final = "What to look at before trying again."

_OUTCOME: Final = "{outcome}"


def fill_outcome(text: str | None, why: str) -> str:
    """A result text, with `{outcome}` replaced by the reason for the result as a full sentence."""
    return (text or "").replace(_OUTCOME, why[:1].upper() + why[1:].removesuffix(".") + ".")


def placeholder_keys(level: Level) -> list[str]:
    """The keys of a level that still hold placeholder text."""
    found = {
        "idea": level.idea == IDEA,
        "theorem": level.theorem == THEOREM,
        "before": level.text.before.startswith(_BEFORE_START),
        "won": level.text.won == WON,
        "lost": level.text.lost == LOST,
    }
    return [key for key, is_new in found.items() if is_new]
