"""Judges a caching policy for a directory service by how many letters go to a stale address."""

from enum import Enum, auto
from typing import Any, NamedTuple

from engine.model.faults import Faults
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.plan import inputs_for
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols.middleware.naming import Naming
from engine.util.grammar import quantity
from levels.generals.judges import Outcome, PlanSetting
from levels.generals.judges.oracle import Oracle, enemy_of, plan_of
from levels.generals.support.display_names import with_display_names


class Activity(Enum):
    """What happens to a client on one day."""

    LOOKUP = auto()
    ANSWER = auto()
    LETTER_ARRIVES = auto()
    LETTER_LOST = auto()


class Traffic(NamedTuple):
    """The run of the directory service under a plan."""

    run: Run[Any]
    service: Naming

    def diary(self, client: int) -> dict[int, Activity]:
        """Day -> activity. A lookup is answered on the next day."""
        days = {}
        for entry in self.run.journal:
            if entry.kind != "sent" or entry.process != client:
                continue
            day = entry.round
            if entry.payload.what != "ask":
                at_home = entry.peer == self.service.home(day)
                days[day] = Activity.LETTER_ARRIVES if at_home else Activity.LETTER_LOST
            else:
                days[day] = Activity.LOOKUP
                if day < self.service.rounds:
                    days[day + 1] = Activity.ANSWER
        return days

    def days(self, client: int, activity: Activity) -> list[int]:
        return [day for day, each in self.diary(client).items() if each is activity]

    @property
    def summary(self) -> str:
        """How many letters go to the old address, without a full stop."""
        model = self.run.protocol
        astray = int(model.machine.report(model, self.run.now)["astray"])
        letters = quantity(astray, "letter", in_words=True)
        return f"{letters.capitalize()} {'goes' if astray == 1 else 'go'} to the empty camp"


class Lookups(Oracle):
    """The protocol must be `naming`."""

    listed = False

    def sentence(self) -> str:
        return f"at most {self.stage.scenario.value('spare')} letters go to the empty camp"

    def outcome(self, setting: PlanSetting, limits: SearchLimits = DEFAULT_LIMITS) -> Outcome:
        plan = plan_of(setting)
        verdict = assess(plan, enemy_of(dict(setting.enemy)), limits).verdict
        if verdict == "unknown":
            return super().outcome(setting, limits)
        run = with_display_names(self.stage, Run(plan.model(inputs_for(plan, ATTACK), Faults())))
        run = run.finish_honestly()
        assert isinstance(plan.machine, Naming)
        traffic = Traffic(run, plan.machine)
        return Outcome(verdict == "holds", f"{traffic.summary}.", details=traffic)
