"""Three generals with a default for ties: who could break the army depends on the order and the defaults.

Needs `oral-messages` with three generals. Only as a task.
"""

from dataclasses import dataclass
from random import Random

from engine.model.faults import Faults
from engine.model.orders import ORDERS, Ballot, Order
from engine.model.play_out import play
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.oracle.oral.solver import fewest_lies
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import join_names
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.phrases import shown

LIEUTENANTS = (1, 2)


@dataclass(frozen=True)
class BestAttack:
    """One traitor's best attack, and the ballot of each loyal lieutenant after it."""

    traitor: int
    works: bool
    ballots: dict[int, Ballot]


@dataclass(frozen=True)
class DefaultsCase(Case):
    """The targets are the three generals. `defaults` has each one's decision after a tie."""

    order: Order
    defaults: tuple[Order, ...]
    attacks: tuple[BestAttack, ...]

    def evidence(self, marks: Marks) -> BestAttack:
        """The attack that refutes an answer, or else one that shows why it is right."""
        return self.attacks[min(marks ^ self.answer or self.answer or {2})]

    def objection(self, marks: Marks) -> str:
        if marks == self.answer:
            return ""
        attack, names = self.evidence(marks), self.targets
        start = f"{names[attack.traitor]} {'can' if attack.works else 'cannot'} break this army:"
        if attack.traitor:
            ((victim, ballot),) = attack.ballots.items()
            how = "against the order" if attack.works else "as ordered"
            return f"{start} his lie gives {names[victim]} a tie, and {names[victim]} {ballot.result}s, {how}."
        one, other = (ballot.result for ballot in attack.ballots.values())
        end = f"they both {one}" if one == other else f"{names[1]} {one}s while {names[2]} {other}s"
        return f"{start} different orders give both lieutenants a tie, and {end}."


class Defaults(Argument):
    name = "defaults"
    role = "the spy"
    goal = "Mark everyone who is worth bribing"
    rule = (
        "Only one general will lie, in his orders or note. He is worth bribing if loyal lieutenants "
        "disagree, or disobey a loyal commander."
    )
    hints = (
        "All that a lie can do is cause a tie. Whose tie would go against the order?",
        "A lieutenant can cause a tie only in the other's tent. The commander causes one in both tents.",
    )
    several = True
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario = stage.scenario
        fits = scenario.has_commander and scenario.processes == 3 and scenario.machine.rounds == 2
        return "" if fits else "the protocol oral-messages, with three generals and one round of notes"

    def case(self, series: int, number: int) -> DefaultsCase:
        """The nights come in threes: none, one or both of the defaults match the order, which alternates.

        The very first one mirrors the army that retreats after a tie although the order is ATTACK.
        """
        random = Random(f"{series} {number // 3}")
        matching = (random.sample(range(3), 3) if series else (0, *random.sample((1, 2), 2)))[number % 3]
        other, order = ORDERS[:: -1 if (series + number) % 2 else 1]
        ties = random.sample([order] * matching + [other] * (2 - matching), 2)
        defaults, names = (order, *ties), tuple(self.stage.scenario.machine.names)
        attacks = tuple(_attack(order, defaults, traitor) for traitor in range(3))
        answer = frozenset(attack.traitor for attack in attacks if attack.works)
        return DefaultsCase(
            story=f"Check the defaults. The order is {shown(order)}. Who is worth bribing tonight, if anyone?",
            targets=names,
            answer=answer,
            lesson=_lesson(names, answer, order),
            order=order,
            defaults=defaults,
            attacks=attacks,
        )


def _attack(order: Order, defaults: tuple[Order, ...], traitor: int) -> BestAttack:
    """The oracle's attack. If there is none, the traitor reverses one letter, which causes a tie."""
    machine = OralMessages(3, 1, defaults)
    model = Rounds(machine, (order, None, None), Faults((traitor,)))
    best = fewest_lies(model, condition="consistency")
    (lie,) = set(ORDERS) - {order}
    says = best.says or (Says(traitor, (0,), 3 - traitor, lie) if traitor else Says(0, (), 2, lie),)
    states = play(model, {"traitor": Script.of(says)}).now.states
    ballots = {p: machine.ballots(p, states[p])[0] for p in LIEUTENANTS if p != traitor}
    return BestAttack(traitor, best.verdict == "winnable", ballots)


def _lesson(names: tuple[str, ...], answer: Marks, order: Order) -> str:
    if not answer:
        return f"Every tie means {shown(order)}, so no lie does any harm, until the order changes."
    if 0 not in answer:
        return (
            f"A tie goes against the order in both tents, so {join_names(names[1:])} can each fool the other."
        )
    liar = max(answer)
    return f"{names[0]} can split them, because their ties differ. {names[liar]} can fool {names[3 - liar]}."
