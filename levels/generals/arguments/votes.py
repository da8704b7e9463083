"""Oral messages: every plan that turns one lieutenant against the others needs a loyal general to lie.

A case is a real run with the traitors' attack on one vote, in which as few loyal letters as possible are then
reversed to make the attack work. With two rounds of notes the vote is the cross-check of one note, whose writer
takes the commander's place.

Needs `oral-messages` of depth 1 or 2, with up to 9 generals and the role `traitor`.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from itertools import combinations
from random import Random
from typing import Final

from engine.model.agents import Cast, agent_for
from engine.model.configuration import Configuration
from engine.model.eig_tree import Path
from engine.model.faults import Faults
from engine.model.orders import ORDERS, Ballot
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.util.grammar import join_names, number_word
from levels.format.build_model import inputs_of
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.phrases import shown
from levels.stage.playable import stage_agents

MAX_GENERALS: Final = 9
"""The largest army whose letters fit in the picture."""
_TRIES: Final = 3
"""How many attacks are tried before the source's letters are split less evenly."""

Seating = tuple[tuple[int, ...], Path]
"""The traitors, and the path whose value is voted on."""


@dataclass(frozen=True)
class VotesCase(Case):
    """What the loyal tents would count if the plan worked. The targets are their letters, tent by tent.

    Attributes:
        about: the path that is voted on. Its last general, the source, gives each tent its own vote.
        planned, real: each tent's ballot in the plan, and when loyal generals tell the truth.
        victim: the tent that the plan turns.
    """

    names: tuple[str, ...]
    traitors: tuple[int, ...]
    about: Path
    tents: tuple[int, ...]
    planned: tuple[Ballot, ...]
    real: tuple[Ballot, ...]
    victim: int

    def letters(self, tent: int, real: bool = False) -> list[tuple[int, str]]:
        """The writer and the order of each letter in a tent."""
        return _letters(tent, (self.real if real else self.planned)[self.tents.index(tent)])

    def index(self, tent: int, line: int) -> int:
        """The target of a tent's letter."""
        return self.tents.index(tent) * len(self.real[0].votes) + line

    def letter(self, index: int) -> tuple[int, int, str]:
        """The writer, the receiver and the planned order of a target."""
        column, line = divmod(index, len(self.real[0].votes))
        writer, order = self.letters(self.tents[column])[line]
        return writer, self.tents[column], order

    def objection(self, marks: Marks) -> str:
        (index,) = marks
        (writer, tent, order), names = self.letter(index), self.names
        if writer in self.traitors:
            return f"{names[writer]} is a traitor, so he is free to tell {names[tent]} {shown(order)}."
        if (writer, order) not in self.letters(tent, real=True):
            return ""
        if writer == self.about[-1]:
            return f"That letter is real: the loyal {names[writer]} tells everyone {shown(order)}."
        source = names[self.about[-1]]
        return f"That letter is real: {source} told {names[writer]} {shown(order)}, and he passes it on."


class Votes(Argument):
    name = "votes"
    role = "the defender"
    goal = "Find the flaw in this attack"
    rule = "Traitors write anything. A loyal lieutenant passes on what he was told: the top letter in his tent."
    hints = (
        "Look at the tent that differs from the others. Which of its letters come from loyal lieutenants?",
        "Take each of those letters in turn. Does it match the top letter in its writer's own tent?",
    )

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage)
        self._machine = stage.scenario.machine
        self._seatings = list(_seatings(stage))
        self._plan = cache(self._find)

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario = stage.scenario
        if not scenario.has_commander or stage.player.role != "traitor" or stage.task is not None:
            return "the protocol oral-messages, with the player as a traitor and no [task]"
        if scenario.machine.rounds not in (2, 3) or scenario.processes > MAX_GENERALS:
            return f"one or two rounds of notes, and at most {MAX_GENERALS} generals"
        return (
            "" if any(_seatings(stage)) else "a vote with at least two loyal lieutenants, who are its majority"
        )

    def case(self, series: int, number: int) -> VotesCase:
        return self._plan(series, number)

    def _find(self, series: int, number: int) -> VotesCase:
        """The first case has a loyal source, if there is one. A lying source is harder, and fills the rest.

        A claim with a single case starts with the harder one.
        """
        random = Random(f"{series} {number}")
        before = self.case(series, number - 1).answer if number else frozenset()
        lying = bool(number or (self.stage.claim and self.stage.claim.cases == 1))
        seatings = [each for each in self._seatings if (each[1][-1] in each[0]) == lying]
        # A lying source favours each order in turn, so that two cases in a row do not look alike.
        orders = Random(series).sample(ORDERS, 2)[:: -1 if number % 2 else 1]
        attempt = 0
        while True:
            # Accomplices whose scripts leave no such plan are replaced by traitors who may say anything.
            scripted = attempt < _TRIES * self._machine.processes
            cast = stage_agents(self.stage, self.stage.scenario.seed) if scripted else None
            if attempt >= _TRIES:  # Ties can rule out every plan against one of the orders.
                random.shuffle(orders)
            traitors, about = random.choice((scripted and seatings) or self._seatings)
            plan = self._attack(traitors, about, cast, orders, attempt // _TRIES, random)
            if plan and (plan.answer != before or not scripted):
                return plan
            attempt += 1

    def _attack(
        self,
        traitors: tuple[int, ...],
        about: Path,
        cast: Cast | None,
        orders: Sequence[str],
        skew: int,
        random: Random,
    ) -> VotesCase | None:
        """A plan against one tent; None if the traitors' own letters are enough, or nothing is."""
        player = self.stage.player
        free = [p for p in traitors if cast is None or p in (*player.seats, *player.choose)]
        tents = _tents(self._machine.processes, traitors, about)
        one, other = orders
        shuffled = random.sample(tents, len(tents))
        told = {p: one if at < len(tents) // 2 - skew else other for at, p in enumerate(shuffled)}

        run = Run(Rounds(self._machine, inputs_of(self.stage.scenario), Faults(traitors)))
        while (choice := run.pending) is not None:
            letter, agent = choice.subject, agent_for(cast or {}, choice.owner)
            if letter.process not in free and not agent.thinks:
                run.extend(agent.pick(run, choice))
                continue
            order = told.get(letter.receiver) if (*letter.path, letter.process) == about else None
            run.extend(choice.options.index(choice.option(order or random.choice(ORDERS))))

        real = {p: self._ballot(run, p, about, ()) for p in tents}
        result = real[tents[0]].result
        # A tent that was itself told the result has the most letters that look suspicious but are real.
        victim = max(shuffled, key=lambda p: _letters(p, real[p])[0][1] == result)
        voters = [p for p, order in _letters(victim, real[victim])[1:] if order == result]
        lies, loyal = [p for p in voters if p in free], [p for p in voters if p not in traitors]
        real[victim] = self._ballot(run, victim, about, lies)
        if any(ballot.result != result for ballot in real.values()):
            return None
        random.shuffle(loyal)
        for size in range(1, len(loyal) + 1):
            turned = self._ballot(run, victim, about, lies + loyal[:size])
            if turned.result != result:
                return _plan(tuple(self._machine.names), traitors, real, victim, turned)
        return None

    def _ballot(self, run: Run[Configuration], tent: int, about: Path, reverse: Collection[int]) -> Ballot:
        """A tent's vote on a path, if the last letters that these generals wrote about it are reversed."""
        machine = self._machine
        state = run.now.states[tent]
        if reverse:
            last = run.view(tent)[-1]
            inbox = tuple(
                replace(letter, payload=machine.recode(letter.payload))
                if letter.sender in reverse and letter.payload.path == about
                else letter
                for letter in last.inbox
            )
            state, _ = machine.step(tent, state[:-1], replace(last, inbox=inbox))
        return next(ballot for ballot in machine.ballots(tent, state) if ballot.about == about)


def _seatings(stage: StageTables) -> Iterator[Seating]:
    """Each choice of traitors, with each vote of the last round that a loyal majority takes part in."""
    generals, player = stage.scenario.processes, stage.player
    paths: Sequence[Path] = (
        [(0,)] if stage.scenario.machine.rounds == 2 else [(0, p) for p in range(1, generals)]
    )
    for seats in combinations(player.choose, player.takes if player.choose else 0):
        traitors = tuple(sorted({*stage.scenario.traitors, *seats}))
        for about in paths:
            loyal = len(_tents(generals, traitors, about))
            if loyal > max(1, generals - len(about) - loyal):
                yield traitors, about


def _tents(generals: int, traitors: Collection[int], about: Path) -> list[int]:
    return [p for p in range(generals) if p not in traitors and p not in about]


def _letters(tent: int, ballot: Ballot) -> list[tuple[int, str]]:
    """The votes by writer. The tent's own vote is the source's letter, and comes first."""
    votes = dict(zip(ballot.voters, ballot.votes, strict=True))
    return [(ballot.about[-1], votes.pop(tent)), *votes.items()]


def _plan(
    names: tuple[str, ...], traitors: tuple[int, ...], real: dict[int, Ballot], victim: int, turned: Ballot
) -> VotesCase:
    about, planned = turned.about, real | {victim: turned}
    letters = [(tent, *letter) for tent, ballot in planned.items() for letter in _letters(tent, ballot)]
    truth = _letters(victim, real[victim])
    forged = [at for at, (tent, *letter) in enumerate(letters) if tent == victim and tuple(letter) not in truth]
    source, aim, result = names[about[-1]], shown(turned.result), shown(real[victim].result)
    if about[1:]:
        story = f"In this plan, only {names[victim]} counts {source}'s note as {aim}."
    else:
        story = f"In this plan, {names[victim]} {turned.result}s and splits the army."
    sure = sum(_letters(tent, ballot)[0][1] == real[victim].result for tent, ballot in real.items())
    outvoted = len(real) < len(turned.votes) < 2 * sure
    if about[-1] in traitors and not outvoted:
        writers = join_names([names[letters[at][1]] for at in forged])
        lesson = (
            f"{source} told {writers} {result}. Loyal lieutenants pass on the same to everyone, so "
            f"{source}'s lies reach every tent alike."
        )
    else:
        lesson = (
            f"Loyal generals give every tent {number_word(sure)} votes for {result}. No traitor can change "
            "those, and they decide."
        )
    flaw = (
        f"{number_word(len(forged))} of its letters would never be sent. Find {'one' if forged[1:] else 'it'}"
    )
    return VotesCase(
        story=f"{story} But {flaw}.",
        targets=tuple(f"{names[writer]} to {names[tent]}" for tent, writer, _ in letters),
        answer=frozenset(forged[:1]),
        lesson=lesson,
        names=names,
        traitors=traitors,
        about=about,
        tents=tuple(real),
        planned=tuple(planned.values()),
        real=tuple(real.values()),
        victim=victim,
    )
