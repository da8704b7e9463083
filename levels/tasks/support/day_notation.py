"""How the moves of a day are written: as labels, and as steps of a reference solution."""

from collections.abc import Mapping
from typing import Any, Final

from engine.model.day import Fault, Kind

WORDS: Final[Mapping[Kind, str]] = {
    "delay": "delay it",
    "capture": "capture it",
    "crash": "crash here",
}
END: Final = "end the day"
PROMPT: Final = "what goes wrong"
"""The prompt, repeated until the player ends the day."""


def label(mishap: Fault) -> str:
    """The label of a fault, as in "delay 3", "crash 0 before 4" or "crash 0 before deed 1"."""
    if mishap.deed:
        return f"crash {mishap.process} before deed {mishap.deed}"
    if mishap.kind == "crash":
        return f"crash {mishap.process} before {mishap.line}"
    return f"{mishap.kind} {mishap.line}"


def reference_step(fault: Fault) -> str:
    when = f"deed = {fault.deed}" if fault.deed else f"before = {fault.line}"
    what = f"{fault.process}, {when}" if fault.kind == "crash" else fault.line
    return f"{{ {fault.kind} = {what} }}"


def fault_of(step: Any) -> Fault:
    if step.delay is not None:
        return Fault(step.delay, "delay")
    if step.capture is not None:
        return Fault(step.capture, "capture")
    return Fault(step.before or 0, "crash", step.crash, step.deed or 0)
