"""Finds the narrator of a day, which says what its messages mean and why it ended as it did."""

from engine.model.day import FaultSchedule
from levels.tasks.day import FaultInjectionTask
from tui.view.presenters import presenter_of
from tui.view.stages.scenes.schedule.narrators.base import Narrator


def narrator(task: FaultInjectionTask, day: FaultSchedule) -> Narrator:
    goal, kind = task.stage.goal, presenter_of(task.protocol.machine).narrator(bool(task.terms.couriers))
    return (kind or Narrator)(
        task.protocol, day, goal.name if goal.verb == "break" or goal.name == "cycle" else ""
    )
