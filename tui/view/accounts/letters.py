"""The letters between two parties, as far as the player may know them."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from levels.phrases import join_names
from tui.view.stages.panels.moves.gate import is_never_sent, letter_bundles
from tui.view.stages.panels.visibility import Visibility

UNSENT, NEVER, RIDING, GATE = "not sent yet", "never sent", "sent", "at the gate"
ARRIVED, CAPTURED, LOST = "arrived", "captured", "lost"


@dataclass(frozen=True)
class LetterGroup:
    """A letter with its copies. `place` is that of its pending choice, while it is at the gate.

    `answers` is the index of the letter that it replies to, if the generals follow a plan.
    """

    name: str
    sender: int
    words: str
    round: int
    state: str
    copies: int = 1
    arrived: int = 0
    place: int | None = None
    answers: int | None = None

    @property
    def title(self) -> str:
        """Such as "letter 4" or "letters 1-3"."""
        return f"letter{'s' if self.copies > 1 else ''} {self.name}"

    @property
    def fate(self) -> str:
        if 0 < self.arrived < self.copies:
            return f"partly arrived ({self.arrived} of {self.copies})"
        return self.state

    @property
    def fraction_travelled(self) -> float:
        return {UNSENT: 0, NEVER: 0, ARRIVED: 1}.get(self.state, 0.5)


def titles(groups: Sequence[LetterGroup], noun: bool = True) -> str:
    """Such as "letters 1 and 3", or "1 and 3" without the noun. A long list is only counted."""
    count = sum(letter.copies for letter in groups)
    if len(groups) > 4:
        return f"{count} letters"
    names = join_names([letter.name for letter in groups])
    return f"letter{'s' if count > 1 else ''} {names}" if noun else names


def letters(sight: Visibility) -> Iterator[LetterGroup]:
    """The run's letters. A general sees only those sent or received, and not whether sent ones arrived."""
    if sight.viewers is not None:
        sent = (message for message in sight.visible_messages if message.payload is not None)
        for number, message in enumerate(sent, 1):
            here = message.sender not in sight.viewers
            words = sight.model.machine.message_text(message.payload)
            yield LetterGroup(
                str(number), message.sender, words, message.round, ARRIVED if here else RIDING, arrived=here
            )
        return
    fates = [(place, c.subject.path) for place, c in enumerate(sight.scene.batch) if c.subject.kind == "fate"]
    places = {serial: place for place, serials in fates for serial in serials}
    planned = letter_bundles(sight)
    for bundle in planned:
        entries = [entry for entry in sight.run.journal if entry.serial in bundle.serials]
        kinds = Counter(entry.kind for entry in entries)
        place = next((places[serial] for serial in bundle.serials if serial in places), None)
        if not entries:
            state = NEVER if is_never_sent(sight, bundle, planned) else UNSENT
        elif place is not None:
            state = GATE
        elif kinds["captured"] + kinds["lost"] == len(bundle.serials):
            state = CAPTURED if kinds["captured"] else LOST
        else:
            state = ARRIVED if kinds["delivered"] else RIDING
        round_ = entries[0].round if entries else 0
        yield LetterGroup(
            bundle.name,
            bundle.sender,
            bundle.words,
            round_,
            state,
            len(bundle.numbers),
            kinds["delivered"],
            place,
            bundle.after,
        )
