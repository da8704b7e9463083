"""Log entries for the Two Generals protocols: the fate of each message."""

from collections.abc import Iterable
from typing import Final

from engine.model.orders import ATTACK
from levels.phrases import number_word
from tui.view.draw.chronicle import Event
from tui.view.stages.panels.moves.gate import letter_bundles
from tui.view.stages.panels.visibility import Visibility

KINDS: Final = frozenset(("started", "sent", "captured", "delivered", "decided"))


def log_events(sight: Visibility) -> Iterable[tuple[int, Event]]:
    """The events, each with its round."""
    named = {serial: bundle for bundle in letter_bundles(sight) for serial in bundle.serials}
    seen: set[tuple[str, str]] = set()
    for entry in sight.run.journal:
        if entry.kind == "decided":
            deed = "marches" if entry.payload == ATTACK else "stays"
            text = f"{sight.name(entry.process)} {deed}."
            yield entry.round, Event("dawn", text, sight.rests([entry], True))
            continue
        bundle = named.get(entry.serial)
        if bundle is None or entry.kind not in ("sent", "captured", "delivered"):
            continue
        if (entry.kind, bundle.name) in seen:
            continue
        seen.add((entry.kind, bundle.name))
        moment = bundle.subject.lower()
        many = len(bundle.serials) > 1
        alike = [e for e in sight.run.journal if e.kind == entry.kind and e.serial in bundle.serials]
        number = len(alike)
        some = f"{number_word(number).capitalize()} of {moment}"
        which = some if number < len(bundle.serials) else bundle.subject
        were = "were" if many else "was"
        text = {
            "sent": f"{sight.name(entry.process)} wrote {moment}: {bundle.words}.",
            "captured": f"{which} {were} taken at the gate.",
            "delivered": f"{which} passed the gate and reached {sight.name(entry.peer)}.",
        }[entry.kind]
        yield entry.round, Event(moment, text, sight.rests(alike, entry.kind == "captured"))
