"""What the picture of a cluster says about each process and message. A protocol can have its own subclass."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, fields, is_dataclass
from enum import Enum
from itertools import groupby, takewhile
from operator import itemgetter
from typing import Any, ClassVar, Final, Literal, NamedTuple, Self
from zlib import crc32

from engine.model.cluster.moment import HOLD, Change, Moment, Poke, Violation
from engine.model.events import Message
from engine.model.journal import Entry
from engine.model.transitions import Model
from engine.util.grammar import join_names, quantity, upper
from levels.phrases import format_sentence, orders_in, shown
from levels.war_room.bugs import bug_as_cause, planted_bug
from tui.view.draw.lines import InkLine, Span, Tone
from tui.view.stage import registry
from tui.view.stage.presenter import UNSAID, presenter_of

_COLOURS: Final = ("network", "gold", "loyal", "plain")

_VERBS: Final = {"crash": "crashes", "restart": "restarts", "timeout": "times out", "request": "gets a request"}


NEWS: Final = 100
"""For how many simulated milliseconds the story tells of a step."""
STORY_LENGTH: Final = 145
"""The characters that fit on the story's two lines at 80 columns."""
_NEWS_LENGTH: Final = 100
SMALL_RING: Final = 8
"""With more processes, each shows less."""
WRITES: Final = 4
"""How many of the latest writes are shown."""


class CommonSentence(Enum):
    NO_QUORUMS = "{sides} each lack a quorum."


class ClientWrite(NamedTuple):
    """A client's request. `note` adds what the client cannot know."""

    name: str
    status: Literal["waiting", "confirmed", "lost"]
    note: str = ""


class Look(NamedTuple):
    """The two short texts under a process's name, and its colour."""

    role: str
    note: str = ""
    tone: Tone = "plain"


@dataclass(frozen=True)
class Details:
    """The details that fit any protocol. `since` is the time from which steps are news, if not `NEWS` ago."""

    model: Model
    moment: Moment
    since: int | None = None

    cell_length: ClassVar[int] = 14
    """The longest value in the Votes panel. A longer one, such as a log, shows only its end."""

    @property
    def while_unbroken(self) -> str:
        """The header's verdict until a promise is broken."""
        return "✓ safe"

    @property
    def goal(self) -> str:
        """The task of the protocol, if a level has set one."""
        return ""

    @property
    def request_label(self) -> str:
        return "write"

    @property
    def states(self) -> tuple[Any, ...]:
        return self.moment.now.states

    def named(self, processes: Iterable[int]) -> list[str]:
        return [self.model.name(p) for p in processes]

    def look(self, process: int) -> Look:
        decision = self.moment.now.decisions[process]
        machine = self.model.machine
        if decision is not None:
            return Look("decided", shown(decision), "loyal")
        if process == machine.current_leader(self.moment.running(self.moment.side_of(process))):
            return Look("leader", tone="gold")
        roles = presenter_of(machine).roles
        return Look(next((roles[name].format(v) for name, v in self._facts(process) if name in roles), ""))

    def row(self, process: int) -> InkLine:
        """The process's line in the table below the picture."""
        spans: list[Span] = []
        cells = presenter_of(self.model.machine).facts(process, self.moment.now)
        for name, _ in self._facts(process):
            spans += (f"{name}: ", "muted"), (f"{cells[name]}  ", "plain")
        return tuple(spans)

    def facts(self, process: int) -> dict[str, str]:
        """The process's row in the Votes panel."""
        return presenter_of(self.model.machine).facts(process, self.moment.now)

    def _facts(self, process: int) -> list[tuple[str, str]]:
        """The facts that are worth showing."""
        facts = self.model.machine.facts(process, self.states[process])
        return [(name, value) for name, value in facts if value not in UNSAID]

    def fields(self, process: int, value: Any) -> dict[str, Any]:
        """Every field of a state or a message of this process. A subclass can put names for numbers."""
        return fields_of(value)

    def roads(self) -> tuple[tuple[int, int], ...]:
        """The pairs of processes with a link, if the network has a map."""
        return ()

    def legend(self) -> str:
        """The heading of the table, or how to read it; "" if there is no table."""
        return "State" if any(self.model.machine.facts(p, each) for p, each in enumerate(self.states)) else ""

    def badge(self, payload: Any) -> Span:
        """A message in flight: its kind, in the colour of the order that it names, or else of that kind."""
        name = re.sub(r"\B(?=[A-Z])", "-", type(payload).__name__).lower()
        kind = str(getattr(payload, "what", getattr(payload, "kind", name)))
        kind += f" {payload.phase}" if hasattr(payload, "phase") else ""
        colour = min(orders_in((payload, kind.lower())), default=_COLOURS[crc32(kind.encode()) % 4])
        return kind, f"{colour} bold"

    def brief(self, message: Message) -> str:
        """A message's text in the narrow Messages panel."""
        return self.model.machine.message_text(message.payload)

    def writes(self) -> Sequence[ClientWrite]:
        """The latest requests of the client, oldest first."""
        return ()

    def say(self, kind: Enum, **facts: Any) -> Claim:
        return Claim.of(kind, self.model.machine.names, facts)

    def events(self, change: Change) -> Iterator[Claim]:
        """What a step did that is worth telling, judged by the states before and after it."""
        return iter(())

    def news(self) -> Sequence[Claim]:
        """The events of the latest step that had any, after as many earlier ones as there is room for."""
        since, found = self.moment.time - NEWS + 1 if self.since is None else self.since, list[Claim]()
        for change in takewhile(lambda each: each.time >= since, reversed(self.moment.changes)):
            longer = [*self.events(change), *found]
            if found and not _fits(longer, _NEWS_LENGTH):
                break
            found = longer
        return found

    def stories(self, side: tuple[int, ...]) -> Iterator[str]:
        """What is happening on one side of the partition. Without any, the story is the latest event."""
        return iter(())

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        """Whether enough processes are running on one side of the partition to make progress."""
        return True

    def minority_story(self, sides: list[tuple[int, ...]]) -> str:
        """One sentence for several sides without a quorum, since there is no room for a sentence each."""
        return self.say(CommonSentence.NO_QUORUMS, sides=self.named_sides(sides))

    def named_sides(self, sides: list[tuple[int, ...]]) -> tuple[str, ...]:
        return tuple(" + ".join(self.named(self.moment.running(side))) for side in sides)

    def sentences(self) -> list[str]:
        """The news, and then as much of the situation as there is room for."""
        news, situation = self.news(), self.situation()
        while news and situation and not _fits([*news, *situation], STORY_LENGTH):
            situation.pop()
        return [*news, *situation]

    def situation(self) -> list[str]:
        """The stories of the sides of the partition, from the largest."""
        moment = self.moment
        largest, *others = sorted(moment.groups, key=lambda side: -len(moment.running(side)))
        leader_of = self.model.machine.current_leader
        sides = [largest, *sorted(others, key=lambda side: leader_of(moment.running(side)) is None)]
        sides = [side for side in sides if moment.running(side)]
        main = [side for side in sides if self.has_quorum(side)] or sides[:1]
        if len(minorities := [side for side in sides if side not in main]) < 2:
            return [story for side in sides for story in self.stories(side)]
        stories = (story for side in main for story in self.stories(side))
        return [*stories, self.minority_story(minorities)]

    def story(self) -> str:
        """What is happening, and why."""
        moment = self.moment
        if sentences := self.sentences():
            return " ".join(sentences)
        last_event = moment.events[-1][0] if moment.events else -1
        if moment.last_poke and moment.last_poke.time >= last_event:
            return self.poke_story(moment.last_poke.poke)
        latest = self.event_story(moment.events[-1][1]) if moment.events else "The first messages are leaving."
        if moment.flights or moment.timers:
            return latest
        return f"{latest} No messages or timers are left."

    def broken_story(self, broken: Violation) -> str:
        """The story at the moment of a violation. It blames a planted bug, if there is one."""
        what = bug_as_cause(self.model)
        cause = f" The cause is the bug {planted_bug(self.model)}: {what}" if what else ""
        return " ".join(
            (*self.news(), f"Safety is broken ({broken.name}). {format_sentence(broken.why)}{cause}")
        )

    def poke_story(self, poke: Poke) -> str:
        if poke.kind in ("split", "heal"):
            cut = self._named_groups(self.moment.groups[1:])
            return f"Messages to and from {cut} are lost." if cut else "The network is whole again."
        if poke.kind == "drop":
            return f"Message {poke.target} is lost. Its sender cannot tell."
        if poke.kind == "hold":
            return f"Message {poke.target} is held back for {HOLD} ms."
        return f"{self.model.name(poke.target)} {_VERBS[poke.kind]}."

    def _named_groups(self, groups: Iterable[Iterable[int]]) -> str:
        return join_names([" + ".join(self.named(group)) for group in groups])

    def latest_pokes(self) -> str:
        """The pokes that were made together last, as in "S1 crashes and restarts; message 7 is lost"."""
        pokes = (poke for time, poke in self.moment.pokes if time == self.moment.pokes[-1].time)
        clauses = []
        for subject, own in groupby(map(self._subject_and_verb, pokes), itemgetter(0)):
            verbs = Counter(verb for _, verb in own)
            times = (verb + {1: "", 2: " twice"}.get(n, f" {n} times") for verb, n in verbs.items())
            clauses.append(f"{subject} {join_names([*times])}")
        return "; ".join(clauses)

    def _subject_and_verb(self, poke: Poke) -> tuple[str, str]:
        if poke.kind == "split":
            return "the network", f"cuts off only {self._named_groups(poke.groups)}"
        message = f"message {poke.target}"
        other = {
            "heal": ("the network", "heals"),
            "drop": (message, "is lost"),
            "hold": (message, "is held back"),
        }
        return other.get(poke.kind) or (self.model.name(poke.target), _VERBS[poke.kind])

    def event_story(self, entry: Entry) -> str:
        machine, name = self.model.machine, self.model.name(entry.process)
        match entry.kind:
            case "delivered" if entry.peer == entry.process:
                return f"{name} carries on with its own work."
            case "delivered":
                return (
                    f"{machine.names[entry.peer]} receives “{machine.message_text(entry.payload)}” from {name}."
                )
            case "captured":
                return f"“{machine.message_text(entry.payload)}” never reaches {machine.names[entry.peer]}."
            case "altered":
                what = "nothing" if entry.payload is None else f"“{machine.message_text(entry.payload)}”"
                return f"The traitor {name} sends {what} to {machine.names[entry.peer]}."
            case "timeout":
                return format_sentence(f"{name} {machine.timeout_text(entry.process, entry.payload)}")
            case "decided":
                done = sum(self.moment.now.decisions[p] is not None for p in self.model.loyal(self.moment.now))
                return f"{name} decides {shown(entry.payload)}: {quantity(done, 'decision')} so far."
            case "answered":
                return f"{name} draws {shown(entry.payload)} at random."
        return f"{name} has {entry.kind}."


def _fits(sentences: Sequence[str], length: int) -> bool:
    return len(" ".join(sentences)) <= length


# Reads the fields of any protocol's states and messages, which are dataclasses or named tuples.

MAX_ITEMS: Final = 20
"""How many items of a log or another collection are shown, counted from its end."""


def fields_of(value: Any) -> dict[str, Any]:
    """Name -> value. Anything but a record has the one field "value"."""
    names = [each.name for each in fields(value)] if is_dataclass(value) else getattr(value, "_fields", None)
    return {"value": value} if names is None else {n.replace("_", " "): getattr(value, n) for n in names}


def field_text(value: Any, nested: bool = False) -> str:
    if is_dataclass(value) or hasattr(value, "_fields"):
        parts = [f"{name} {field_text(each, True)}" for name, each in fields_of(value).items()]
    elif isinstance(value, tuple | list | frozenset):
        items = sorted(value, key=repr) if isinstance(value, frozenset) else value
        parts = [f"… {len(items) - MAX_ITEMS} more"] if len(items) > MAX_ITEMS else []
        parts += (field_text(each, True) for each in items[-MAX_ITEMS:])
    elif isinstance(value, bool):
        return "yes" if value else "no"
    else:
        return "none" if value in (None, "") else shown(value)
    return f"({', '.join(parts)})" if nested else ", ".join(parts) or "none"


# The sentences of a running cluster, each with the typed facts that a test can check against the run.

_PROCESSES = ("who", "whom")


class Claim(str):
    """A sentence, worded from its `kind` and its `facts`.

    The value of a kind is its template. The facts `who` and `whom` are processes, or tuples of them. Any other
    tuple is a list of names, and `entries` is a part of a log, which is shortened. "{who:asks|ask}" adds the
    verb that agrees with its subject.
    """

    kind: Enum
    facts: dict[str, Any]

    @classmethod
    def of(cls, kind: Enum, names: Sequence[str], facts: dict[str, Any]) -> Self:
        claim = cls(
            upper(kind.value.format_map({key: _worded(key, each, names) for key, each in facts.items()}))
        )
        claim.kind, claim.facts = kind, facts
        return claim


def shortened(entries: Sequence[str]) -> str:
    """A part of a log: "a1", "a1 and a2" or "a1 to a5"."""
    return f"{entries[0]} to {entries[-1]}" if len(entries) > 2 else join_names(entries)


class _Names(NamedTuple):
    names: list[str]
    join: Callable[[Sequence[str]], str] = join_names

    def __format__(self, verbs: str) -> str:
        text = self.join(self.names)
        return f"{text} {verbs.split('|')[len(self.names) > 1]}" if verbs else text


def _worded(key: str, value: Any, names: Sequence[str]) -> object:
    if key in _PROCESSES:
        return _Names([names[each] for each in (value if isinstance(value, Iterable) else (value,))])
    if key == "entries":
        return _Names([*value], shortened)
    return _Names([*map(str, value)]) if isinstance(value, tuple) else value


def details_of(model: Model, moment: Moment) -> Details:
    kind: type[Details] = registry.table.cluster_details(model.machine.id) or Details
    return kind(model, moment)
