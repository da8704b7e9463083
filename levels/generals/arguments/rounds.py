"""One round without a crash, or one reign of a loyal king, leaves everybody with the same value for good.

The game plays an attack. The player sees its faults, and picks the round or reign in which it fails.

Needs `flood-set`, `early-deciding` or `phase-king` with `variant = 2`, with up to 9 generals and 4 rounds or
kings.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import count, islice, pairwise
from operator import itemgetter
from random import Random
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.run import Run
from engine.model.scripted_agents import Crashes, Script, Tells
from engine.model.timing.synchronous import Rounds
from engine.protocols.synchronous.flood_set import FloodSet
from engine.protocols.synchronous.phase_king import PhaseKing, PhaseKingState
from engine.util.grammar import join_names, number_word, with_verb
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.phrases import shown

MAX_GENERALS: Final = 9
MAX_STEPS: Final = 4
"""The most rounds or reigns that the picture can show."""
_TRIES: Final = 60
"""How many attacks to play in search of a case with a given answer."""


@dataclass(frozen=True)
class AttackStep:
    """A round of flooding, or a king's reign. The tuples have an item for each general.

    Attributes:
        event: what the enemy does in it, in words.
        faulty: whether a general crashes in it, or its king is a traitor.
        sender: the general who crashes, or the king; None if nobody crashes.
        letters: what each general gets from `sender`: "" for nothing, or None if he does not take part.
        votes: the order that leads in each general's count, and its votes. Only in a reign.
        after: the orders that each general knows or holds afterwards; () for the crashed and for traitors.
        acting: the generals who decide early, at the end of this round.
    """

    event: str
    faulty: bool
    sender: int | None
    letters: tuple[Order | None, ...]
    after: tuple[tuple[Order, ...], ...]
    votes: tuple[tuple[Order, int], ...] = ()
    acting: tuple[int, ...] = ()

    @property
    def united(self) -> bool:
        return len(set(filter(None, self.after))) == 1


@dataclass(frozen=True)
class AttackCase(Case):
    """A run, with a target for each step. `splits` says who still differs after each step before the answer."""

    names: tuple[str, ...]
    plans: tuple[Order, ...]
    traitors: tuple[int, ...]
    steps: tuple[AttackStep, ...]
    splits: tuple[str, ...]

    def objection(self, marks: Marks) -> str:
        (picked,), (right,) = marks, self.answer
        if picked < right:
            return f"After {self.targets[picked]}, {self.splits[picked]}."
        if picked == right:
            return ""
        if self.steps[picked].votes:
            return f"The loyal generals already agree when {self.targets[picked]} begins."
        return f"The survivors already know the same when {self.targets[picked]} begins."


class RoundsArgument(Argument):
    name = "rounds"
    role = "the defender"

    def __init__(self, stage: Stage) -> None:
        super().__init__(stage)
        machine = stage.scenario.machine
        assert isinstance(machine, FloodSet | PhaseKing)
        self._enemy = _Kings(machine) if isinstance(machine, PhaseKing) else _Crashes(machine, stage)
        self.goal, self.rule, self.hints = self._enemy.goal, self._enemy.rule, self._enemy.hints

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario, machine = stage.scenario, stage.scenario.machine
        if isinstance(machine, PhaseKing) and machine.variant == 2:
            faults, steps = machine.faults, machine.faults + 1
            safe = machine.processes > 4 * faults
        elif isinstance(machine, FloodSet):
            faults, steps = scenario.value("crashes") or 0, machine.rounds
            safe = steps > faults
        else:
            return "the protocol flood-set, early-deciding, or phase-king with variant = 2"
        if stage.goal.verb != "break" or stage.goal.name not in ("agreement", "uniform-agreement"):
            return "the goal of breaking agreement"
        if not 0 < faults <= machine.processes - 2:
            return "at least one fault, and two generals without one"
        if machine.processes > MAX_GENERALS or steps > MAX_STEPS:
            return f"at most {MAX_GENERALS} generals, and at most {MAX_STEPS} rounds or kings"
        if stage.goal.expect == "impossible" and not safe:
            return "more rounds than crashes, or more than four generals for each traitor"
        return ""

    def case(self, series: int, number: int) -> AttackCase:
        """A series has a decoy if it can: the attack fails in a step that has a fault.

        It is every third case, or the shorter attack of two. Cases in which somebody acts early are preferred.
        """
        wanted = next(
            islice(_answers(f"{self.stage.scenario.protocol} {series}", len(self._enemy.targets)), number, None)
        )
        pair = self.stage.claim is not None and self.stage.claim.cases == 2
        decoy = wanted < len(self._enemy.targets) - 1 if pair else number % 3 == 2
        early = getattr(self.stage.scenario.machine, "early", False)
        random, found = Random(f"{series} {number}{' early' if early else ''}"), []
        for attack in islice(filter(None, (self._enemy.attack(random) for _ in count())), _TRIES):
            (answer,) = attack.answer
            hasty = any(step.acting for step in attack.steps[: max(1, answer)])
            fit = answer == wanted, hasty == early, attack.steps[answer].faulty == decoy
            if all(fit):
                return attack
            found.append((fit, attack))
        return max(found, key=itemgetter(0))[1]


def _answers(seed: str, steps: int) -> Iterator[int]:
    """The answers of a series. The longest attack is among the first two, and no answer is a safe guess."""
    random, early = Random(seed), range(max(1, steps - 1))
    answers = random.sample([random.choice(early), steps - 1], 2)
    yield from answers
    answer = answers[-1]
    while True:
        answer = random.choice([step for step in early if step != answer] if steps > 2 else range(steps))
        yield answer


def _play(model: Rounds, script: Script) -> tuple[Run[Configuration], list[tuple[Any, ...]]]:
    """The scripted run, and everybody's state after each of its rounds."""
    run: Run[Configuration] = Run(model)
    while (choice := run.pending) is not None:
        run.extend(script.pick(run, choice))
    machine, states = model.machine, []
    for p in range(machine.processes):
        state, history = machine.begin(p), []
        for event in run.view(p):
            state, _ = machine.step(p, state, event)
            history.append(state)
        states.append(history[1:] + [None] * (machine.rounds + 1 - len(history)))
    return run, list(zip(*states, strict=True))


def _who(names: Sequence[str], after: Sequence[tuple[Order, ...]], order: Order) -> list[str]:
    return [name for name, orders in zip(names, after, strict=True) if order in orders]


class _Crashes:
    """Tries to hide one general's RETREAT by crashing a general in some rounds."""

    goal = "Find the round that ends the secret"
    rule = "Each round, every general sends the others all he knows. A crash stops only that general's letters."
    hints = (
        "Follow RETREAT down the picture. Who knows it when each round begins?",
        "If a general who knows RETREAT does not crash, he tells everyone.",
    )

    def __init__(self, machine: FloodSet, stage: Stage) -> None:
        self._machine = machine
        self._crashes = min(stage.scenario.value("crashes"), machine.rounds - 1)
        self.targets = tuple(f"round {number + 1}" for number in range(machine.rounds))

    def attack(self, random: Random) -> AttackCase:
        machine, names = self._machine, self._machine.names
        keeper = random.randrange(machine.processes)
        plans = tuple(RETREAT if p == keeper else ATTACK for p in range(machine.processes))
        crashes = {crash.round: crash for crash in self._plan(random, keeper)}
        model = Rounds(machine, plans, Faults(crashes=self._crashes))
        _, states = _play(model, Script.of(crash=list(crashes.values())))
        steps = tuple(self._step(number, crashes.get(number), now) for number, now in enumerate(states, 1))
        answer = next(at for at, step in enumerate(steps) if step.united)
        knowing = [[names[keeper]], *(_who(names, step.after, RETREAT) for step in steps)]
        return AttackCase(
            story=f"Only {names[keeper]} plans RETREAT. "
            "After which round do all survivors first know the same?",
            targets=self.targets,
            answer=frozenset({answer}),
            lesson=self._lesson(steps, answer, knowing[answer]),
            names=tuple(names),
            plans=plans,
            traitors=(),
            steps=steps,
            splits=tuple(
                f"only {with_verb(who, 'has', 'have')} heard of RETREAT" for who in knowing[1:][:answer]
            ),
        )

    def _plan(self, random: Random, keeper: int) -> Iterator[Crashes]:
        """Each crash lets one letter through, and usually hits the general who got the last one."""
        alive = list(range(self._machine.processes))
        for number in sorted(random.sample(range(1, self._machine.rounds + 1), self._crashes)):
            victim = keeper if random.random() < 0.7 else random.choice(alive)
            alive.remove(victim)
            keeper = random.choice(alive)
            yield Crashes(victim, number, (keeper,))

    def _step(self, number: int, crash: Crashes | None, states: tuple[Any, ...]) -> AttackStep:
        names = self._machine.names
        after = tuple(state.orders if state else () for state in states)
        early = number < self._machine.rounds
        acting = tuple(p for p, state in enumerate(states) if early and state and state.decided == number)
        if crash is None:
            return AttackStep("every letter arrives", False, None, (), after, acting=acting)
        letters = tuple(
            ("letter" if p in crash.reaches else "") if state else None for p, state in enumerate(states)
        )
        event = f"{names[crash.general]} crashes, and only {names[crash.reaches[0]]} gets his letter"
        return AttackStep(event, True, crash.general, letters, after, acting=acting)

    def _lesson(self, steps: Sequence[AttackStep], answer: int, keepers: Sequence[str]) -> str:
        names, sender = self._machine.names, steps[answer].sender
        hasty = [p for step in steps[:answer] for p in step.acting]
        if hasty and steps[answer].after[hasty[0]]:
            return f"{names[hasty[0]]} acted early, but lived to tell everyone what he knew."
        if hasty:
            return f"{names[hasty[0]]} acted early and crashed, but his last letter passed the secret on."
        if sender is not None:
            return f"The wrong general crashed, so {join_names(keepers)} told everyone."
        if answer == self._crashes:
            return f"No crash was left for {self.targets[answer]}, so {join_names(keepers)} told everyone."
        return f"Nobody crashed in {self.targets[answer]}, so everyone heard everything."


class _Kings:
    """Tries to keep a divided army divided, with random lies."""

    goal = "Find the reign that unites the army"
    hints = (
        "Work out the first reign. Who keeps his order, and who obeys the king?",
        "A lying king splits only those who see too few matching votes.",
    )

    def __init__(self, machine: PhaseKing) -> None:
        self._machine = machine
        firm = next(n for n in count() if machine.ignores_king(PhaseKingState(support=n)))
        self.rule = f"A general who sees {number_word(firm)} matching votes keeps that order. "
        self.rule += "The others obey the king."
        self.targets = tuple(f"reign {number + 1}" for number in range(machine.faults + 1))

    def attack(self, random: Random) -> AttackCase | None:
        """A random attack; None if the loyal generals agree from the start, or agree and then differ."""
        machine, names, everybody = self._machine, self._machine.names, range(self._machine.processes)
        seats = range(len(self.targets) + (random.random() < 0.3) * (machine.processes - len(self.targets)))
        traitors = tuple(sorted(random.sample(seats, machine.faults)))
        plans = tuple(random.choice(ORDERS) for _ in everybody)
        if len({plans[p] for p in everybody if p not in traitors}) == 1:
            return None
        rounds = range(1, machine.rounds + 1)
        lies = [Tells(p, at, to, random.choice(ORDERS)) for p in traitors for at in rounds for to in everybody]
        run, states = _play(Rounds(machine, plans, Faults(traitors=traitors)), Script.of(tells=lies))
        steps = tuple(
            self._step(run, king, *states[2 * king : 2 * king + 2]) for king in range(len(self.targets))
        )
        if not steps[-1].united or any(one.united > other.united for one, other in pairwise(steps)):
            return None
        answer = next(at for at, step in enumerate(steps) if step.united)
        lesson = f"King {names[answer]} is loyal and unites them. From then on, they ignore every king."
        if steps[answer].faulty:
            lesson = f"King {names[answer]} is a traitor, but his lies left them united. That cannot be undone."
        return AttackCase(
            story="Suppose the army starts divided. "
            "After which reign do all loyal generals first hold the same order?",
            targets=self.targets,
            answer=frozenset({answer}),
            lesson=lesson,
            names=tuple(names),
            plans=plans,
            traitors=traitors,
            steps=steps,
            splits=tuple(
                ", but ".join(
                    f"{with_verb(_who(names, step.after, o), 'holds', 'hold')} {shown(o)}" for o in ORDERS
                )
                for step in steps[:answer]
            ),
        )

    def _step(
        self, run: Run[Configuration], king: int, counted: Sequence[Any], ruled: Sequence[Any]
    ) -> AttackStep:
        traitors, everybody = run.now.traitors, range(self._machine.processes)
        delivered = (e for e in run.journal if (e.kind, e.round) == ("delivered", 2 * king + 2))
        said = {entry.peer: entry.payload.order for entry in delivered if entry.peer not in traitors}
        return AttackStep(
            f"{self._machine.names[king]} is king",
            king in traitors,
            king,
            tuple(map(said.get, everybody)),
            tuple(() if p in traitors else (ruled[p].order,) for p in everybody),
            tuple((state.order, state.support) for state in counted),
        )
