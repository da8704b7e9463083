"""Mixed versions: an army with two rules for ties is safe only if its vote cannot be tied.

Needs `oral-messages` of depth 1. Only as a task.
"""

from dataclasses import dataclass
from functools import cache
from itertools import product
from random import Random
from typing import Final, NamedTuple

from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT, Ballot
from engine.model.play_out import play
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.protocols.oral.oral_messages import OralMessages
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

OLD, NEW, UNKNOWN = "old", "new", "?"
TIES: Final = {OLD: RETREAT, NEW: ATTACK}
FIXES: Final = ("update", "add camp")
_NAMES: Final = ("North", "East", "South", "West")
_SITUATIONS: Final = (
    (
        ("old old new | new", "old new old old | new new"),
        ("old new new | old", "old new | new old"),
        ("old old new | new new", "new old new old | new"),
    ),
    (
        ("old new old new |", "new old new new |"),
        ("new new new | ?", "new new new new | new ?"),
        ("old new new | ? ?", "new old old new | ?"),
        ("old old old | old", "old old | old old"),
    ),
)
"""For each case of a series, the forms of each army. The first needs the update and the second the camp."""


class MixedArmy(NamedTuple):
    """The version in each of the player's camps, and in each allied camp."""

    name: str
    own: tuple[str, ...]
    allied: tuple[str, ...]

    def attacked(self) -> tuple[MixedArmy, tuple[Ballot, ...]]:
        """The army with the worst versions in its unknown camps, and each camp's ballot after the attack."""
        guesses = product(*(TIES if version == UNKNOWN else (version,) for version in self.allied))
        worst = max(guesses, key=lambda allied: splits(_ballots(self.own + allied)))
        return self._replace(allied=worst), _ballots(self.own + worst)


@cache
def _ballots(versions: tuple[str, ...]) -> tuple[Ballot, ...]:
    """The run in which the commander sends RETREAT to half of the camps, rounded down."""
    camps = range(1, len(versions) + 1)
    machine = OralMessages(len(camps) + 1, 1, (RETREAT, *(TIES[version] for version in versions)))
    model = Rounds(machine, (ATTACK, *(None for _ in camps)), Faults((0,)))
    lies = tuple(Says(0, (), camp, RETREAT) for camp in camps[1::2])
    states = play(model, {"traitor": Script.of(lies)}).now.states
    return tuple(machine.ballots(camp, states[camp])[0] for camp in camps)


def splits(ballots: tuple[Ballot, ...]) -> bool:
    return len({ballot.result for ballot in ballots}) > 1


@dataclass(frozen=True)
class Armies(Case):
    """Armies that vote separately. The targets are `FIXES` for each of them."""

    armies: tuple[MixedArmy, ...]

    def fixed(self, marks: Marks) -> list[MixedArmy]:
        armies = []
        for at, army in enumerate(self.armies):
            own = (NEW,) * len(army.own) if 2 * at in marks else army.own
            armies.append(army._replace(own=(*own, NEW) if 2 * at + 1 in marks else own))
        return armies

    def affordable(self, marks: Marks) -> bool:
        return len({mark % 2 for mark in marks}) == len(marks)

    def objection(self, marks: Marks) -> str:
        if not self.affordable(marks):
            return "You have only one update and one spare camp."
        for army in self.fixed(marks):
            worst, ballots = army.attacked()
            if splits(ballots):
                half, luck = len(ballots) // 2, "An ally may have the other rule. " if worst != army else ""
                return (
                    f"{luck}The traitor ties {army.name}'s vote {half} : {half}, "
                    "so its new camps attack and its old camps retreat."
                )
        return ""


class Mixtures(Argument):
    name = "mixtures"
    role = "the administrator"
    goal = "Let no army be split"
    rule = (
        "Each army votes on a traitor's orders, one vote per camp. "
        "Ties mean ATTACK in new camps, RETREAT in old. Updates skip allies."
    )
    hints = (
        "The two versions differ only after a tie. In which armies can the vote be tied?",
        "Five votes cannot be tied. Use the update where it leaves one version, and the camp where it cannot.",
    )
    several = True
    length = 2
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        fits = stage.scenario.protocol == "oral-messages" and stage.scenario.depth == 1
        return "" if fits else "the protocol oral-messages, with depth 1"

    def case(self, series: int, number: int) -> Armies:
        random, forms = Random(f"{series} {number}"), _SITUATIONS[number % len(_SITUATIONS)]
        # The army that needs the update moves to a new row in each case.
        updated = Random(series).sample(range(3), 3)[number % 3]
        kinds = random.sample(range(1, len(forms)), len(forms) - 1)
        kinds.insert(updated, 0)
        armies = []
        for name, kind in zip(_NAMES, kinds, strict=False):
            own, allied = random.choice(forms[kind]).split("|")
            armies.append(MixedArmy(name, tuple(own.split()), tuple(allied.split())))
        enlarged = kinds.index(1)
        secret = any(UNKNOWN in army.allied for army in armies)
        news = "Some allies will not say which version they have." if secret else "Allies have joined you."
        return Armies(
            story=f"{news} You can update your camps in one army, and add one new camp.",
            targets=tuple(f"{army.name}: {fix}" for army in armies for fix in FIXES),
            answer=frozenset({2 * updated, 2 * enlarged + 1}),
            lesson=f"{_NAMES[updated]} has one rule now, and {_NAMES[enlarged]}'s odd vote cannot be tied.",
            armies=tuple(armies),
        )
