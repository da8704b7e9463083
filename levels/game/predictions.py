"""When a prediction is asked, and how it turned out. An open prediction never blocks another move."""

from collections.abc import Iterator, Mapping

from levels.format.level import Level
from levels.game.stars import SKIPPED_PREDICTION, Star

NONE_OPEN = "There is nothing to predict now."


def due(level: Level, stage: int, tried: bool, changed: bool) -> Iterator[int]:
    """The indexes of the predictions whose moment has come. See `Position` for `tried` and `changed`."""
    passed: set[int | str] = {*range(1, stage + 1)}
    if stage or tried:
        passed.add("first-try")
    if stage or changed:
        passed.add("first-change")
    return (at for at, each in enumerate(level.predictions) if each.after in passed)


def results(level: Level, predicted: Mapping[int, str]) -> tuple[str, ...]:
    made = ((level.predictions[at], chosen) for at, chosen in predicted.items())
    return tuple(f"{each.question} {_verdict(chosen, each.answer)}" for each, chosen in made if chosen)


def small_star(level: Level, predicted: Mapping[int, str]) -> Star | None:
    """The star for answering all predictions correctly; None if none was asked."""
    asked = [(level.predictions[at], chosen) for at, chosen in predicted.items()]
    lines = (f"{each.question} {_verdict(chosen, each.answer)}" for each, chosen in asked)
    right = all(chosen == each.answer for each, chosen in asked)
    label = f"prediction {'right' if right else 'wrong'}" if any(c for _, c in asked) else SKIPPED_PREDICTION
    if len(level.stages) > 2 and all(c and each.after != len(level.stages) - 1 for each, c in asked):
        # Beside the result of the last stage, it would seem to be about that one.
        label = f"earlier {label}"
    return Star("prediction", right, "\n".join(lines), label) if asked else None


def _verdict(chosen: str, right: str) -> str:
    if chosen == right:
        return f"You predicted “{chosen}”, and you were right."
    return f"You predicted “{chosen}”; the answer is “{right}”." if chosen else f"The answer is “{right}”."
