"""The letter keys and the rows for the player's pending choices."""

from collections.abc import Sequence
from dataclasses import replace

from engine.model.actions import Capture, Crash, Delay, Expiry
from engine.model.configuration import Choice
from engine.model.orders import ATTACK, RETREAT
from levels.phrases import BOTH, NOTHING, TIE
from tui.view.board.key_action import KeyAction
from tui.view.draw.body import Row

ORDER_KEYS = (KeyAction("a", ATTACK, "attack"), KeyAction("r", RETREAT, "retreat"))
FAULT_KEYS = {"capture": "x", "delay": "z", "crash": "k"}
"""The key for each kind of fault, on every board."""
KEY_HELP = {
    "capture": "Captures the selected letter, so that it never arrives.",
    "let through": "Lets the selected letter arrive.",
    "capture all": "Captures all the letters at the gate.",
    "timeout": "Lets the timer of the selected participant expire.",
    "delay": "Holds the selected letter back, so that it arrives late.",
    "crash": "Crashes the selected participant at this point.",
    "stays up": "Lets the selected general carry on without crashing.",
    "rewrite row": "Changes what the traitor's row says.",
}
"""The help for keys whose meaning depends on the level, by what they do."""


def letter_for(key: str, letters: Sequence[KeyAction]) -> KeyAction | None:
    return next((each for each in letters if each.key == key), None)


def letters(batch: Sequence[Choice]) -> tuple[KeyAction, ...]:
    labels = {option.label for choice in batch if choice.subject.kind != "spinner" for option in choice.options}
    found = [letter for letter in ORDER_KEYS if letter.label in labels]
    if NOTHING in labels:
        found.append(KeyAction("s", NOTHING, "silence"))
    if BOTH in labels:
        found.append(KeyAction("b", BOTH, "both"))
    if TIE in labels:
        found.append(KeyAction("=", TIE, "tie"))
    for place, choice in enumerate(batch):
        if choice.subject.kind == "spinner" and choice.subject.process >= 0:
            # x changes the row of crosses in a vote table, wherever the cursor is.
            found.append(KeyAction("x", "", "rewrite row", place=place))
    if batch and batch[0].subject.kind == "delivery":
        found += _schedule(batch[0])
    crashes = [choice for choice in batch if choice.subject.kind == "crash" and len(choice.options) > 1]
    if crashes and all(choice.options[1].label == crashes[0].options[1].label for choice in crashes):
        found.append(KeyAction(FAULT_KEYS["crash"], crashes[0].options[1].label, "crash"))
        found.append(KeyAction("c", crashes[0].options[0].label, "stays up"))
    fates = [choice for choice in batch if choice.subject.kind == "fate"]
    if fates:
        found += _gate(fates)
    return tuple(replace(each, help=KEY_HELP.get(each.words, "")) for each in found)


def _schedule(choice: Choice) -> list[KeyAction]:
    """The keys for the scheduler's choice. They apply to the row under the cursor."""
    keys = ((FAULT_KEYS["crash"], "crash", Crash), ("o", "timeout", Expiry))
    return [
        KeyAction(key, "", text, immediate=True, by_row=True) for key, text, kind in keys if choice.offers(kind)
    ]


def _gate(fates: Sequence[Choice]) -> list[KeyAction]:
    """The keys for messages at the gate. In plain mode, deciding the last one also dispatches the batch."""
    at_once = len(fates) == 1 and len(fates[0].options) <= 2
    keys = []
    for kind, takes in (
        ("capture", [choice.offers(Capture)[-1:] for choice in fates]),
        ("delay", [choice.offers(Delay)[:1] for choice in fates]),
    ):
        if takes[0] and all(take == takes[0] for take in takes):
            copies = len(fates[0].subject.path)
            words = kind + (" all" if copies > 1 and takes[0][0].action == Capture(copies) else "")
            label = takes[0][0].label
            keys.append(KeyAction(FAULT_KEYS[kind], label, words, immediate=at_once, completes=True))
        elif kind == "capture" and all(takes) and not any(choice.offers(Delay) for choice in fates):
            # Bundles of different sizes have no label in common, so each press captures one more.
            keys.append(KeyAction(FAULT_KEYS[kind], "", kind))
    through = fates[0].options[0].label
    keys.append(KeyAction("c", through, "let through", immediate=at_once, completes=True))
    return keys


def enter_label(batch: Sequence[Choice]) -> str:
    if not batch:
        return "continue"
    kinds = {choice.subject.kind for choice in batch}
    for kind, word in (
        ("seat", "take it"),
        ("decision", "decide"),
        ("fate", "confirm"),
        ("delivery", "deliver"),
        ("crash", "continue"),
        ("utterance", "continue"),
    ):
        if kind in kinds:
            return word
    return "send"


# Rows for choices: one for the whole choice, or one for each option.


def choice_row(
    cells: tuple[str, ...],
    place: int,
    value: str,
    options: tuple[str, ...],
    why: str,
    open_: bool = True,
    shows: int = 1,
) -> Row:
    """A row with an editable value, or a read-only one if `open_` is false."""
    if not open_:
        return Row(cells, value=value, shows=shows, why=why)
    return Row(cells, place, value, shows, options, state="open", why=why)


def option_row(
    cells: tuple[str, ...], place: int, value: str, options: tuple[str, ...], label: str, why: str = ""
) -> Row:
    """The row for `label` in a list of alternatives, of which `value` is selected."""
    return Row(cells, place, value, options=options, sets=label, chosen=value == label, state="open", why=why)
