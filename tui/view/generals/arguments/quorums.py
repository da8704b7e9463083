"""Two inboxes below the members who send to them. After an answer, the second shows what really arrives."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from engine.util.grammar import join_names
from levels.generals.arguments.quorums import Inboxes
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Drawing
from tui.view.draw.sketch import columns
from tui.view.generals.arguments import CaseView
from tui.view.generals.bands.chart_rows import Sheet, person

_LINES = 10
"""The lines below the names: a line for the traitors, and the two inboxes with their frames."""


@dataclass(frozen=True)
class QuorumView(CaseView[Inboxes]):
    def draw(self, room: RenderContext) -> Drawing:
        sheet = Sheet(replace(room, height=max(room.height, _LINES + 1)))
        case, count = self.case, len(self.case.names)
        lanes, column = [x + 1 for x in columns(sheet.width - 2, count)], (sheet.width - 2) // count
        cast = [person(name, "lie" if p in case.traitors else "network") for p, name in enumerate(case.names)]
        y = sheet.people(cast, lanes, column, sheet.height - _LINES)
        for p in case.traitors:
            sheet.in_lane(lanes[p], y, "traitor", "lie bold", column)
        gap = int(sheet.height - y >= _LINES + 8)
        top = y + 1 + gap
        rows = [top + (1 + gap) * (row + 1) for row in range(len(case.rows))]
        middle = rows[-1] + 1 + gap
        below = middle + 1 + (sheet.height - y > _LINES) + gap
        rows.append(below + 1 + gap)
        result = rows[-1] + any(vote.row == len(case.rows) for vote in case.votes)
        _frame(sheet, top, middle, case.titles[0], "")
        _frame(sheet, below, result + 1 + gap, case.titles[1], case.outcome if self.verdict == "right" else "")
        for index, vote in enumerate(case.votes):
            if index < len(case.targets):
                self.target(sheet, lanes[vote.member], rows[vote.row], index, vote.text[: column - 5])
            else:
                sheet.in_lane(lanes[vote.member], rows[vote.row], vote.text, "plain bold", column)
        for p, x in enumerate(lanes):
            text, style = self._arrives(p)
            sheet.in_lane(x, result, text, style, column)
            if text and text != "?":
                for line in range(middle + 1, below):
                    sheet.stamp(x, line, sheet.glyphs.down if case.results[p] else "", style)
        return sheet.drawing()

    def _arrives(self, member: int) -> tuple[str, str]:
        """What a member adds to the second inbox. A wrong answer shows it only where the mistake is."""
        case = self.case
        mistake = case.mistake(self.marks) if self.verdict == "wrong" else None
        if self.verdict != "right" and (mistake is None or case.votes[mistake].member != member):
            return "?" if case.votes[0].row == 0 else "", "muted"
        if mistake is not None and case.votes[mistake].row == 0 and case.results[member]:
            return "too few", "lie bold"
        if case.results[member]:
            return case.results[member], "loyal bold"
        return "×" if any(vote.member == member for vote in case.votes[: len(case.targets)]) else "", "lie bold"

    def facts(self) -> list[str]:
        case = self.case
        letters = (
            f"- {row} from {self._names([vote.member for vote in case.votes if vote.row == at])}"
            for at, row in enumerate(case.rows)
        )
        return [
            f"Traitors: {self._names(sorted(case.traitors))}. The others are loyal.",
            f"{case.titles[0]}:",
            *letters,
            f"{case.titles[1]}.",
            *([f"{case.outcome}."] if self.verdict == "right" else []),
        ]

    def _names(self, members: Sequence[int]) -> str:
        return join_names([self.case.names[member] for member in members])


def _frame(sheet: Sheet, top: int, bottom: int, title: str, outcome: str) -> None:
    inner = sheet.width - 2
    sheet.stamp(0, top, f"╭{'─' * inner}╮", "line")
    for y in range(top + 1, bottom):
        sheet.stamp(0, y, f"│{' ' * inner}│", "line")
    sheet.stamp(0, bottom, f"╰{'─' * inner}╯", "line")
    sheet.clip(2, top, f" {title} ", "plain", inner - 1)
    if outcome:
        sheet.in_lane(sheet.width // 2, bottom, f" {outcome} ", "gold bold", inner)
