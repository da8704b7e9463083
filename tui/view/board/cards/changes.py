"""One option of the attacking player, and what it costs them of their other moves."""

from collections import Counter
from collections.abc import Callable
from typing import NamedTuple

from engine.checker.world.path import PathStep, path_of
from engine.checker.world.state import Envelope
from engine.checker.world.trace import Trace
from levels.key_text import KeyText
from tui.view.stages.scenes.orders.run import NightRun


class Focus(NamedTuple):
    """What the cursor follows: the letter with this number, or else what happens in a step."""

    step: int
    letter: int = 0


class Change(NamedTuple):
    """An option. `make` gives the attack afterwards; it is None if the letter needs a form.

    `command` is its shortcut. An option without a `key` is only a tool in the tray.
    """

    text: str
    make: Callable[[], tuple[Trace, Focus]] | None
    command: str = ""
    key: str = ""


def side_effect(run: NightRun, after: Trace, changed: int | None) -> str:
    """A notice if an edit of the step `changed` has left no place for another fault of the attack; else ""."""

    def faults(path: list[PathStep]) -> Counter[tuple[object, object]]:
        lies_and_losses = ((e.move, e.event) for e in path if e.move in ("lie", "capture", "hold"))
        return Counter((*lies_and_losses, *(("crash", e.actor) for e in path if e.crash is not None)))

    old = path_of(run.trace)
    own = old[changed : changed + 1] if changed is not None else []
    for kind, subject in faults(old) - faults(path_of(after)) - faults(own):
        if isinstance(subject, Envelope):
            letter = f"{run.words(subject)} to {run.name(subject.receiver)}"
            gone = f"your {letter} is gone" if kind == "lie" else f"you no longer stop {letter}"
        else:
            assert isinstance(subject, int)
            gone = f"{run.name(subject)} no longer {run.night.words.crashes}"
        return KeyText(f"The run goes differently now, so {gone}. {{Undo}} takes this back.")
    return ""
