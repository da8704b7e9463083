"""The view of the judge "tolls": the bill of each army."""

from levels.generals.judges import Outcome
from levels.generals.judges.tolls import TollLedger, Tolls
from tui.view.draw.body import Body, Prose
from tui.view.draw.lines import Line
from tui.view.generals.judges import JudgeView


def space(judge: Tolls) -> tuple[int, int]:
    return (64, len(judge.task.worlds) + 1)


def result(ledger: TollLedger, outcome: Outcome) -> Body:
    lines = []
    for bill in ledger.bills:
        text = f"{bill.army} owes {bill.due:,} and has {bill.purse:,}: it"
        lines.append(
            Line(f"{text} gets through.", "loyal") if bill.payable else Line(f"{text} is ruined.", "lie")
        )
    return Prose(tuple(lines))


VIEW = JudgeView(result=result, space=space)
