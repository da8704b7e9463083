"""The view of the judge "watch": a silent tower, and a timeout that slides along the hours of the night."""

from collections.abc import Sequence
from dataclasses import dataclass

from engine.util.grammar import quantity
from levels.generals.judges import PlanSetting
from levels.generals.judges.watch import HOURS, WatchJudge, latest_hour, rider_hour
from tui.view.draw.body import Body, Row
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import Sketch
from tui.view.generals.exhibits import valley
from tui.view.generals.exhibits.valley import HillCamp
from tui.view.generals.judges import JudgeView
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.knobs import PlanView

LEGEND = "X: you give up.  !: the rider arrives."
MAX_NIGHTS = 6


@dataclass(frozen=True, kw_only=True)
class Night(PlanView):
    """`rider` is the hour at which the reply arrives: 0 if the tower has crashed, None if not yet known."""

    rider: int | None
    promise: str

    def paint(self, sheet: Sketch) -> None:
        dial, y = self.dials[0], sheet.height - 3
        timeout = min(HOURS, int(dial.value))
        now = 0 if self.rider is None else self.progress * (self.rider or timeout)
        known = self.rider is not None and self.progress == 1
        tower = HillCamp("The tower", "crashed or slow?", sprite=valley.TOWER)
        if known and self.rider:
            tower = HillCamp(tower.name, "still standing", sprite=valley.TOWER)
        elif known:
            tower = HillCamp(tower.name, "has crashed", sprite=valley.RUIN)
        you = HillCamp("You", "gave up" if timeout <= now and timeout < HOURS else "waiting")
        valley.paint(sheet, y - 2, (you, tower), city=None)
        west, east = valley.summits(sheet.width)
        sheet.stamp(west, y - 2, "∙ " * ((east - west) // 2 + 1), "line")
        if not self.rider:
            sheet.centre(sheet.width // 2, y - 2, f"  no answer{'' if known else ' yet'}  ", "muted")
        else:
            sheet.centre(round(east + (west - east) * self.progress), y - 2, " ← “All is well” ", "plain bold")
        step = max(1, (sheet.width - 8) // HOURS)
        sheet.stamp(3, y, "─" * (step * HOURS), "line")
        sheet.stamp(3, y, "━" * (step * timeout), "gold")
        sheet.stamp(3, y, "━" * round(step * now), "retreat")
        sheet.stamp(0, y + 1, " hour", "muted")
        for hour in range(1, HOURS + 1):
            sheet.stamp(3 + step * hour, y, *(("●", "gold") if hour == timeout else ("┼", "line")))
            sheet.stamp(3 + step * hour, y + 1, str(hour), "muted")
        text = f"give up after {quantity(timeout, 'hour')}" if timeout < HOURS else "never give up"
        dial.draw(sheet, 3 + step * timeout, y - 1, text)
        if known and self.rider:
            sheet.stamp(3 + step * self.rider, y, "●", "lie bold")
            sheet.centre(3 + step * self.rider, y + 2, "the rider arrives", "lie bold")
        else:
            sheet.centre(sheet.width // 2, y + 2, self.promise, "muted")

    def paint_cost(self, sheet: Sketch) -> None:
        """The slider already shows the hours."""


def build(draft: Draft) -> Night | None:
    if draft.dials[1:] or not draft.dials[0].value.isdecimal():
        return None
    enemy, promise = draft.setting.enemy, "A ride can take any time."
    if "ride" in enemy:
        promise = f"At most {quantity(enemy['ride'], 'hour')} each way, {enemy['write']} to write."
    fields, timeout = draft.fields(), int(draft.dials[0].value)
    rider = rider_hour(draft.setting) if draft.judged or draft.snapshot.claimed else None
    if fields["cause"] and rider is not None:
        late = f"The tower was working: its answer came at hour {rider}, just after you gave up."
        fields["cause"] = late if rider else "The tower had crashed, but you waited for it all night."
    if fields["headline"]:
        fields["headline"] = f"After {quantity(timeout, 'hour')} of silence, you always know."
        if timeout != latest_hour(draft.setting):
            fields["headline"] = f"Waiting {timeout} hours is safe, but longer than necessary."
    return Night(rider=rider, promise=promise, **fields)


def history(judge: WatchJudge, settings: Sequence[PlanSetting]) -> Body | None:
    """One row for each timeout that the player has tried."""
    if not settings:
        return None
    hours = " ".join(str(hour) for hour in range(1, HOURS + 1))
    rows = tuple(_night(night, setting) for night, setting in enumerate(settings, 1))
    return Rows(("hour", hours, "the tower"), rows[-MAX_NIGHTS:], below=(Line(LEGEND, "muted"),))


def _night(night: int, setting: PlanSetting) -> Row:
    lost, rider = int(setting.labels[0]), rider_hour(setting)
    marks = ["X" if hour == lost < HOURS else "!" if hour == rider else "." for hour in range(1, HOURS + 1)]
    return Row((f"night {night}", " ".join(marks), "is fine" if rider else "has crashed"))


VIEW = JudgeView(history=history, build=build)
