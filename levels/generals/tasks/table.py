"""The task "table": fill in a general's vote table from the messages of a finished run."""

import json
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.eig_tree import RelayingMachine
from engine.model.journal import Entry
from engine.model.orders import ATTACK, ORDERS, RETREAT, Ballot
from engine.model.run import Run
from engine.oracle.question import Explanation, SearchLimits
from engine.util.grammar import join_names, upper
from levels.format.field_types import Process
from levels.format.io.problems import Problem, process_number_problems
from levels.format.level import Stage
from levels.format.stage_checks import lieutenant_problems
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.phrases import TIE, shown
from levels.stage.solution import Pick, Solution
from levels.stage.task import Change, Judgement, OracleHint, Rejection, Task, Tier, move_hint
from levels.stage.turns import Turns

TRAITOR_ROW_VALUES = ("x", ATTACK, RETREAT, "silence")
"""The values for the traitor's row: "x" for unknown, or one report for the whole row."""


@dataclass(frozen=True, slots=True)
class TableState:
    """A position of the task.

    Attributes:
        picked: the choices made since the last check.
        last: the choices of the last check; () before the first one.
        checks: the number of checks.
        right: whether the last check found no mistakes.
    """

    picked: tuple[int, ...] = ()
    last: tuple[int, ...] = ()
    checks: int = 0
    right: bool = False


@dataclass(frozen=True, slots=True)
class Blank:
    """A cell to fill in: a vote, the majority of a column, or the decision. `about` is as in `Ballot`."""

    kind: Literal["vote", "majority", "decision"]
    about: tuple[int, ...]
    voter: int
    options: tuple[str, ...]
    answer: str


class TableTask(TaskTables):
    """`[task]` with kind = "table"."""

    kind: Literal["table"]
    of: Process = Field(description="The general whose table it is.")
    fill: Literal["votes", "majorities"] = Field(
        description="The cells to fill in: the votes, or the majorities after two relay rounds."
    )
    blank: tuple[Process, ...] | None = Field(
        None, max_length=30, description="The generals whose votes or columns are blank; all if absent."
    )
    foretell: tuple[Process, ...] = Field(
        (), max_length=30, description="Other generals whose decisions the player has to predict."
    )
    crosses: Process | None = Field(None, description="The traitor whose row the player can change.")


class VoteTableTask(Task[TableState]):
    """A vote table from `dealt`, a finished run of oral messages or interactive consistency.

    The general's decision is blank, and so are the votes of his final ballot or the majority of each column
    except his own, depending on `fill`. `TableTask` describes the other arguments.
    """

    kind = "table"
    tables = TableTask
    roles = ("scribe",)
    results = ("table",)
    seat_keys = ("of", "blank", "foretell", "crosses")
    reads = ("cells",)
    must = {"cell": "Fill in every cell first."}
    act = "check"
    step = "a check"
    hands_in = True

    def __init__(
        self,
        dealt: Run[Configuration],
        of: int,
        fill: Literal["votes", "majorities"],
        crosses: int | None = None,
        blank: Collection[int] | None = None,
        foretell: Sequence[int] = (),
    ) -> None:
        self.dealt, self.of, self.fill, self.crosses = dealt, of, fill, crosses
        self.foretell = tuple(foretell)
        assert isinstance(dealt.protocol.machine, RelayingMachine)
        self.protocol = dealt.protocol
        self.default = dealt.protocol.machine.defaults[of]
        """The order that this general assumes for silence."""
        self.ballots: dict[tuple[int, ...], Ballot] = {
            ballot.about: ballot for ballot in self.protocol.machine.ballots(of, dealt.now.states[of])
        }
        self.blanks = tuple(self._blanks(blank))

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        task, scenario = stage.task, stage.scenario
        assert isinstance(task, TableTask)
        yield from lieutenant_problems(("task", "of"), task.of, stage)
        least = 2 if task.fill == "majorities" else 1
        if not scenario.has_commander:
            yield Problem(("task", "kind"), "a vote table needs the protocol oral-messages")
        elif min(scenario.depth or 0, scenario.processes - 2) < least:
            yield Problem(("task", "fill"), f"“{task.fill}” needs a depth of at least {least}")
        if task.crosses is not None:
            yield from process_number_problems(("task", "crosses"), task.crosses, scenario.processes, "general")
            if task.crosses == task.of:
                yield Problem(("task", "crosses"), "“crosses” cannot be the general whose table it is")
        for key, named in (("blank", task.blank or ()), ("foretell", task.foretell)):
            for general in named:
                yield from lieutenant_problems(("task", key), general, stage)
        if task.of in task.foretell:
            yield Problem(("task", "foretell"), "“foretell” cannot name the general whose table it is")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, TableTask)
        task = stage.task
        return cls(deal(), task.of, task.fill, task.crosses, task.blank, task.foretell)

    @property
    def root(self) -> Ballot:
        """The final vote, about the commander's order."""
        return self.ballots[0,]

    def _blanks(self, wanted: Collection[int] | None) -> list[Blank]:
        root = self.root
        blanks = []
        for voter, vote in zip(root.voters, root.votes, strict=True):
            if wanted is not None and voter not in wanted:
                continue
            if self.fill == "votes":
                blanks.append(Blank("vote", root.about, voter, ORDERS, vote))
            elif voter != self.of:
                about = (*root.about, voter)
                blanks.append(Blank("majority", about, voter, (*ORDERS, TIE), self.majority(voter)))
        for general in (self.of, *self.foretell):
            decision = str(self.dealt.now.decisions[general])
            blanks.append(Blank("decision", root.about, general, ORDERS, decision))
        return blanks

    def majority(self, voter: int, crosses: str | None = None) -> str:
        """The majority of a column, optionally with the traitor's row replaced by `crosses`.

        Unlike `engine.model.orders.majority`, it reports a tie as such, because the player must notice it.
        """
        votes = self.votes_with((*self.root.about, voter), crosses)
        attacks = votes.count(ATTACK)
        return TIE if 2 * attacks == len(votes) else ATTACK if 2 * attacks > len(votes) else RETREAT

    @cached_property
    def agenda(self) -> tuple[Choice, ...]:
        """The choices of one check: the traitor's row, if it can be changed, then the cells."""
        choices = []
        if self.crosses is not None:
            name = self.protocol.name(self.crosses)
            subject = Subject("spinner", self.crosses, text=f"the row of {name}")
            choices.append(Choice(Owner.of("scribe"), subject, tuple(Option(c) for c in TRAITOR_ROW_VALUES), 0))
        for blank in self.blanks:
            text = {
                "vote": f"what {self.protocol.name(blank.voter)}'s vote says",
                "majority": f"the majority about {self.protocol.name(blank.voter)}",
                "decision": f"what {self.protocol.name(blank.voter)} does",
            }[blank.kind]
            subject = Subject("cell", self.of, blank.voter, blank.about, text=text)
            options = tuple(Option(label) for label in blank.options)
            choices.append(Choice(Owner.of("scribe"), subject, options, blank.options.index(blank.answer)))
        return tuple(choices)

    def initial(self) -> TableState:
        return TableState()

    def batch(self, configuration: TableState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        if configuration.right or (owners is not None and "scribe" not in owners):
            return ()
        return self.agenda[len(configuration.picked) :]

    def advance(self, configuration: TableState, option: int) -> tuple[TableState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        picked = (*configuration.picked, option)
        if len(picked) < len(self.agenda):
            return TableState(picked, configuration.last, configuration.checks, False), ()
        right = not self.wrong(TableState(last=picked))
        return TableState((), picked, configuration.checks + 1, right), ()

    def prefill(self, configuration: TableState) -> dict[int, str]:
        return {
            place: choice.options[pick].label
            for place, (choice, pick) in enumerate(zip(self.agenda, configuration.last, strict=False))
        }

    def wrong(self, configuration: TableState) -> frozenset[int]:
        """The cells that the last check found wrong, as indices of `agenda`."""
        return frozenset(
            place
            for place, (choice, pick) in enumerate(zip(self.agenda, configuration.last, strict=False))
            if choice.subject.kind == "cell" and pick != choice.honest
        )

    def votes_with(self, about: tuple[int, ...], crosses: str | None) -> list[str]:
        """The votes of a column, with the traitor's row replaced by `crosses` unless that is None."""
        ballot = self.ballots[about]
        word = self.default if crosses in ("x", "silence") else crosses
        return [
            vote if voter != self.crosses or word is None else word
            for voter, vote in zip(ballot.voters, ballot.votes, strict=True)
        ]

    # The goal and the oracle.

    def sentence(self) -> str:
        name = self.protocol.name
        if all(blank.kind == "decision" for blank in self.blanks):
            return f"say what {join_names([name(blank.voter) for blank in self.blanks])} will do"
        return f"fill in what {name(self.of)} believes, and what he does"

    def judge(self, now: TableState, over: bool) -> Judgement:
        if now.right:
            return Judgement(True, "every cell is right")
        wrong = len(self.wrong(now))
        why = f"{wrong} {'cell is' if wrong == 1 else 'cells are'} wrong" if now.checks else "not checked"
        return Judgement(None, why)

    def answer(self, now: TableState) -> str:
        why = f"{self.judge(now, False).why}."
        return "" if now.right else Rejection.of(f"Not yet: {why}", upper(why))

    def solve(self, turns: Turns, start: Run[TableState], limits: SearchLimits) -> Solution:
        line = tuple(Pick(c.owner, c.subject.text, c.options[c.honest].label, 0) for c in turns.batch(start))
        because = Explanation("the protocol's own count", "The engine counted the same letters.")
        return Solution("winnable", "none", None, because, 1, turns.dispatch(start, {}), told=lambda: line)

    def hint(self, run: Run[TableState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        text, place, label = table_hint(self, run, drafts, tier)
        return OracleHint(tier, text, place=place, label=label)

    def hint_error(self, turns: Turns, run: Run[TableState], hint: OracleHint) -> str:
        # A dispatch fills in all other cells correctly.
        after = turns.dispatch(run, {hint.place: hint.label} if hint.label else {})
        return "" if after.now.right else "names a wrong value"

    # The reference solution.

    def reference_answers(self, reference: Reference, done: int, run: Run[TableState]) -> Mapping[int, str]:
        """The answers in `cells`, either in order or by name ("L3", "decision")."""
        if done:
            raise ValueError(f"the reference fills in the table wrongly: {self.judge(run.now, run.over).why}")
        cells = reference.cells or ()
        batch = self.batch(run.now)
        places = [place for place, choice in enumerate(batch) if choice.subject.kind == "cell"]
        if not isinstance(cells, dict):
            return dict(zip(places, cells, strict=False))
        first = next(at for at, blank in enumerate(self.blanks) if blank.kind == "decision")
        names = {self.protocol.name(batch[place].subject.receiver): place for place in places[:first]}
        names["decision"] = places[first]
        others = zip(self.foretell, places[first + 1 :], strict=True)
        names |= {f"{self.protocol.name(p)} does": place for p, place in others}
        for name in cells:
            if name not in names:
                raise ValueError(
                    f"the reference fills “{name}”, which is not a cell; the cells are {', '.join(names)}"
                )
        return {names[name]: label for name, label in cells.items()}

    def reference_lines(self, chosen: Sequence[tuple[str, str]]) -> list[str]:
        cells = [label for kind, label in chosen if kind == "cell"]
        return [f"cells = {json.dumps(cells, ensure_ascii=False)}"]


def table_hint(
    table: VoteTableTask, run: Run[TableState], drafts: Mapping[int, str], tier: int
) -> tuple[str, int, str]:
    """A hint about the first empty or wrong cell, with its index in the batch and its correct label."""
    batch = table.batch(run.now)
    changes = [
        Change(place, right, f"{upper(choice.subject.text)}: {shown(right)}.")
        for place, choice in enumerate(batch)
        if choice.subject.kind == "cell" and drafts.get(place) != (right := choice.option(None).label)
    ]
    last = move_hint(changes, "Every cell is right. Submit the table.")
    if tier == 3 or not changes:
        return last.text, last.place, last.label
    if tier == 1:
        return f"Look at {batch[last.place].subject.text}.", last.place, ""
    return _where_to_look(table, table.blanks[last.place - (table.crosses is not None)]), last.place, ""


def _where_to_look(table: VoteTableTask, blank: Blank) -> str:
    """A sentence that says where to find the answer for a blank cell."""
    name = table.protocol.name
    if blank.kind == "vote" and blank.voter == table.of:
        return f"{name(table.of)}'s own vote is the order that he received."
    if blank.kind == "vote":
        return f"Every note counts, even a lie. Read what {name(blank.voter)} wrote."
    general = blank.voter if blank.kind == "decision" else table.of
    ballots = table.protocol.machine.ballots(general, table.dealt.now.states[general])
    ballot = next(each for each in ballots if each.about == blank.about)
    whose = "the" if general == table.of else f"{name(general)}'s"
    attacks = sum(vote == ATTACK for vote in ballot.votes)
    attack, retreat = (f"{n} {'says' if n == 1 else 'say'}" for n in (attacks, len(ballot.votes) - attacks))
    return f"Count {whose} votes: {attack} ATTACK, {retreat} RETREAT."
