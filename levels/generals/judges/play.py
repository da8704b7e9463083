"""Judges an answer by playing a single run: the scenario as the knobs set it, with the stage's cast.

Needs `enemy.conditions`: the properties that must hold at the end of the run.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols.paxos.messages import Acceptor
from engine.util.grammar import upper
from levels.format.build_model import build
from levels.generals.judges import Judge, Outcome, PlanSetting
from levels.stage.agents import agents


class Acceptors(NamedTuple):
    """What each acceptor has accepted at the end of the run, by name. `votes` has ballot and value."""

    accepted: dict[str, str]
    votes: Mapping[str, tuple[int, str]] = {}


class Play(Judge):
    """`enemy.conditions` are the properties that must hold at the end of the run."""

    strict = True
    listed = False
    verdicts = {True: "it is right", False: "it is wrong", None: "not known"}

    def sentence(self) -> str:
        return "your answer is safe, whatever the others have accepted"

    def run(self, setting: PlanSetting) -> Run[Any]:
        keys = {name: value for name, value in setting.scenario.items() if name != "protocol"}
        scenario = self.stage.scenario.with_keys(keys)
        return play(build(scenario, None, self.stage.cast), agents(self.stage.cast, scenario.seed))

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        run = self.run(setting)
        model = run.protocol
        verdicts = [find_property(model, name).judge(model, run.now) for name in setting.enemy["conditions"]]
        broken = next((verdict for verdict in verdicts if not verdict.holds), None)
        why = f"{upper((broken or verdicts[0]).why)}."
        facts = (dict(model.machine.facts(p, state)) for p, state in enumerate(run.now.states))
        accepted = {model.name(p): each["accepted"] for p, each in enumerate(facts) if "accepted" in each}
        voters = (each for each in enumerate(run.now.states) if isinstance(each[1], Acceptor))
        votes = {model.name(p): state.accepted for p, state in voters if state.accepted[0]}
        return Outcome(broken is None, why, details=Acceptors(accepted, votes))
