"""Judges a timeout: the hours of silence after which a watcher declares that a tower has crashed.

If delays are unbounded, the tower's reply can always arrive an hour after the timeout. If they are bounded
(`ride` each way, plus `write` for the reply), a longer silence proves a crash.
"""

from collections import Counter
from typing import Any

from engine.model.events import Receive
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.util.grammar import quantity
from levels.format.build_model import build
from levels.format.scenario import Scenario
from levels.generals.judges import Judge, Outcome, PlanSetting

HOURS = 8
"""The hours of a night. Waiting for all of them means never giving up."""


class WatchJudge(Judge):
    """There is one knob: the number of silent hours after which the tower is declared lost."""

    verdicts = {True: "right", False: "wrong", None: "not known"}

    def sentence(self) -> str:
        return "a wait that is never wrong"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        timeout = int(setting.labels[0])
        latest = latest_hour(setting)
        if timeout >= HOURS:
            why = "You never gave up, and the tower had crashed at nightfall."
            return Outcome(False, why, deed="left the pass open")
        if latest is not None and latest <= timeout:
            return Outcome(
                True, f"An answer takes at most {latest} hours: {timeout} hours of silence mean a crash."
            )
        why = f"You gave up after {quantity(timeout, 'hour')}, and the rider arrived an hour later."
        return Outcome(False, why, deed="gave up on a working tower")

    def claim_answer(self, asks: str) -> int:
        """The number of messages by which the watcher could tell a slow tower from a crashed one."""
        alive, dead = (_letters(self.stage.scenario, crashed) for crashed in (False, True))
        return sum((alive - dead).values()) + sum((dead - alive).values())


def _letters(scenario: Scenario, crashed: bool) -> Counter[Any]:
    """The messages that the watcher has received at the timeout, if no reply arrives in time."""
    model = build(scenario.model_copy(update={"crashes": int(crashed)}))
    watcher = model.machine.processes - 1
    run = Run(model)
    wanted = ["crash 0"] if crashed else []
    while (pending := run.pending) is not None and run.now.decisions[watcher] is None:
        label = wanted.pop() if wanted else f"timeout {watcher}"
        run = run.then(next(i for i, option in enumerate(pending.options) if option.label == label))
    return Counter(event for event in run.view(watcher) if isinstance(event, Receive))


def latest_hour(setting: PlanSetting) -> int | None:
    """The latest hour at which the tower's reply can arrive; None if delays are unbounded."""
    enemy = setting.enemy
    return 2 * enemy["ride"] + enemy["write"] if "ride" in enemy else None


def rider_hour(setting: PlanSetting) -> int:
    """The hour at which a late reply proves the timeout wrong; 0 if the tower has crashed."""
    timeout, latest = int(setting.labels[0]), latest_hour(setting)
    safe = latest is not None and latest <= timeout
    return 0 if timeout >= HOURS or safe else timeout + 1
