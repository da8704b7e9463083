"""Free play: dials that set up the Byzantine generals in the war room, or ask for a challenge."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from random import Random
from typing import Any, Final

from engine.model.orders import ORDERS
from engine.oracle.question import SearchLimits
from engine.util.grammar import quantity
from levels.game.debrief import Debrief
from levels.game.position import Position
from levels.stage.snapshot import Snapshot
from levels.war_room.game import Advice, WarRoomGame
from levels.war_room.setting import Controller, Setting

TITLE: Final = "Free play"
LOYAL, LIEUTENANTS, CAESAR = "a loyal lieutenant", "the traitors, without Caesar", "the traitors, with Caesar"
CHALLENGES, OWN_ARMY = "challenges", "this army"
_MOST_GENERALS: Final = 10
_MOST_ROUNDS: Final = 4
"""Enough for three traitors. A fifth round among ten generals would take seconds for each move."""

Value = int | str


@dataclass(frozen=True)
class Dials:
    role: str = CAESAR
    generals: int = 4
    traitors: int = 2
    rounds: int = 2
    seals: str = "no"
    game: str = CHALLENGES

    @property
    def options(self) -> Mapping[str, tuple[Value, ...]]:
        """Each dial's values. At least two generals are loyal, and a letter visits no general twice."""
        return {
            "game": (CHALLENGES, OWN_ARMY),
            "role": (LOYAL, LIEUTENANTS, CAESAR),
            "generals": tuple(range(3, _MOST_GENERALS + 1)),
            "traitors": tuple(range(1, self.generals - 1)),
            "rounds": tuple(range(1, min(_MOST_ROUNDS, self.generals - 1) + 1)),
            "seals": ("no", "yes"),
        }

    def turned(self, dial: str, value: Value) -> Dials:
        """Set one dial. A smaller army takes the traitors and the rounds down with it.

        Whoever changes the army wants to play it.
        """
        changed = replace(self, **{"game": OWN_ARMY, dial: value})  # type: ignore[arg-type]  # It is one of `options`.
        most = changed.generals - 1
        return replace(changed, traitors=min(changed.traitors, most - 1), rounds=min(changed.rounds, most))

    @property
    def own_seats(self) -> tuple[int, ...]:
        if self.role == LOYAL:
            return (1,)
        last = range(self.generals - self.traitors, self.generals)
        return (0, *last[1:]) if self.role == CAESAR else tuple(last)

    @property
    def weakness(self) -> str:
        """Why some traitors can break this army, by the bounds of Lamport, Shostak and Pease; "" if none can.

        OM(m) needs more than 2k + m generals against k traitors (their lemma 1), so a spare round can do harm.
        """
        enemy, rounds = quantity(self.traitors, "traitor"), max(self.rounds, self.traitors + 1)
        generals = 2 * self.traitors + rounds
        is_outvoted = self.seals == "no" and self.generals < generals
        if self.rounds < rounds:
            also = f", and without seals {generals} generals" if is_outvoted else ""
            return f"Against {enemy}, an army needs {rounds} rounds{also}."
        if not is_outvoted:
            return ""
        spare = " A spare round leaves fewer generals to vote on the last reports."
        needs = f"Against {enemy}, {rounds} rounds without seals need {generals} generals."
        return needs + spare if rounds > self.traitors + 1 else needs

    def setting(self, rng: Random) -> Setting:
        """A game with these dials. A loyal player meets traitors whose seats are chosen at random.

        The oracle plays them if it can win. Otherwise it would tell the truth, so they lie at random instead.
        """
        plays: dict[str, Controller]
        if self.role == LOYAL:
            others = [each for each in range(self.generals) if each not in self.own_seats]
            traitors, order = sorted(rng.sample(others, self.traitors)), rng.choice(ORDERS)
            liar: Controller = "oracle" if self.weakness else "seeded"
            plays = {"general:1": "you", **{f"traitor:{each}": liar for each in traitors}}
        else:
            traitors, order = list(self.own_seats), ORDERS[0]
            plays = {f"traitor:{each}": "you" for each in traitors}
        scenario = {
            "protocol": "signed-messages" if self.seals == "yes" else "oral-messages",
            "generals": self.generals,
            "depth": self.rounds - 1,
            "order": order,
            "traitors": traitors,
            "seed": rng.randrange(10**6),
        }
        return Setting(scenario, plays, sees="own-view" if self.role == LOYAL else "everything", title=TITLE)


def is_free_play(setting: Setting) -> bool:
    return setting.title == TITLE and {"generals", "traitors", "depth"} <= setting.scenario.keys()


def _dials_of(scenario: Mapping[str, Any]) -> Dials:
    seals = "yes" if scenario["protocol"] == "signed-messages" else "no"
    return Dials(LOYAL, scenario["generals"], len(scenario["traitors"]), scenario["depth"] + 1, seals)


class FreePlayGame(WarRoomGame):
    """A game of the war room that has a goal, and reports on that instead of on every property."""

    _has_nicknames = True

    def snapshot(self, position: Position, common: Snapshot) -> Snapshot:
        goal = "Split the loyal, or make one disobey" if common.part.traitor else "Make the right decision"
        return replace(super().snapshot(position, common), sentence=goal, promises=())

    def verdict_lines(self, position: Position, verdict: Advice) -> tuple[str, ...]:
        found = (each for each in verdict.findings if each.about == "consistency")
        return tuple(f"the army {e.words}" if e.is_decided else e.words for e in found) or verdict.lines

    def debrief(self, position: Position, limits: SearchLimits) -> Debrief:
        debrief = super().debrief(position, limits)
        has_held = all(each.holds is not False for each in debrief.promises if each.name == "consistency")
        broken = "You have broken the army." if position.snapshot.part.traitor else "The army is broken."
        text = "The army has held." if has_held else broken
        if weakness := _dials_of(self.setting.scenario).weakness:
            why = f"But other lies, or other traitors, can break it. {weakness}" if has_held else weakness
        else:
            why = "No lies can break it, as long as the loyal follow the protocol."
        return replace(debrief, headline=text, text=f"{text} {why}", source="", promises=(), counts=())
