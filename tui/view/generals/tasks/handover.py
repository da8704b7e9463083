"""The view of the task "handover": a lane for each clerk, from the votes down to the new leader's proposal."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from engine.util.grammar import number_word, quantity, upper
from levels.generals.tasks.handover import FATES, LEADER, NEW, OLD, Handover, HandoverOutcome, Picks
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.lines import Drawing, Line, Place
from tui.view.draw.rows import Rows
from tui.view.draw.sketch import columns
from tui.view.generals.bands.chart_rows import Sheet, person
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView

_HELP = "The letters that you can delay, and what each clerk then knows."
_LINES = 11
"""The lines below the names."""


@dataclass(frozen=True)
class HandoverExhibit(Exhibit):
    """The clerks react to each delay at once. The new leader's proposal is hidden while there are `rows`."""

    task: Handover
    picks: Picks
    rows: tuple[Row, ...]

    @property
    def end(self) -> HandoverOutcome:
        return self.task.outcome(self.picks)

    def choices(self) -> Mapping[Place, Row]:
        return {(place, 0): row for place, row in enumerate(self.rows)}

    def detail_pane(self, cursor: Place | None) -> Body:
        """Empty, because the picture names each letter."""
        return Prose(())

    def draw(self, room: RenderContext) -> Drawing:
        sheet, names = Sheet(replace(room, height=max(room.height, _LINES + 1))), self.task.machine.names
        lanes, column = columns(sheet.width, len(names)), sheet.width // len(names)
        cast = [person(name, "lie" if p in self.task.traitors else "network") for p, name in enumerate(names)]
        y = sheet.people(cast, lanes, column, sheet.height - _LINES)
        for p, x in enumerate(lanes):
            role = "traitor" if p in self.task.traitors else {0: "old leader", LEADER: "new leader"}.get(p, "")
            sheet.in_lane(x, y, role, "lie bold" if p in self.task.traitors else "muted", column)
        gap = min(2, (sheet.height - y - _LINES) // 4)
        votes, ledgers, reports = y + 1 + gap, y + 4 + 2 * gap, y + 6 + 3 * gap
        for line, title in zip((votes, ledgers, reports), self._titles(), strict=True):
            sheet.heading(line, title, "muted")
        for p, x in enumerate(lanes):
            for line, (text, style) in zip((votes + 2, ledgers + 1, reports + 1), self._lane(p), strict=True):
                sheet.in_lane(x, line, text, style, column)
        for place, (kind, p) in enumerate(self.task.delayable):
            line = votes + 1 if kind == "votes" else reports + 2
            style = "gold" if self.picks[place] else "network"
            text = f"{kind} {FATES[self.picks[place]]}"
            if self.rows:
                sheet.choice(lanes[p], line, f"[{text}]", (place, 0), style)
            else:
                sheet.in_lane(lanes[p], line, text, style, column)
        self._draw_reports(sheet, lanes, reports + 2)
        return sheet.drawing()

    def _draw_reports(self, sheet: Sheet, lanes: list[int], y: int) -> None:
        """Join the reports that arrive in time, and show what the new leader does with them."""
        heard, own = [lanes[p] for p in self.end.heard], lanes[LEADER]
        sheet.stamp(own, y, "│", "network")
        sheet.stamp(heard[0], y + 1, "─" * (heard[-1] - heard[0]), "network")
        for x in heard:
            sheet.stamp(x, y + 1, "╰" if x == heard[0] else "╯" if x == heard[-1] else "┴", "network")
        sheet.in_lane(own, y + 1, f" {quantity(len(heard), 'report')} ", "network bold", sheet.width)
        sheet.in_lane(own, y + 2, self._proposal, "muted" if self.rows else "gold bold", 2 * own)

    def _titles(self) -> tuple[str, str, str]:
        names, needed = self.task.machine.names, self.task.commits
        return (
            f"Everyone votes for {names[0]}'s proposal: entry 1 is {OLD}",
            "Ledgers" if needed == 1 else f"Ledgers: it takes proof and {number_word(needed)} commits to write",
            f"{names[0]} seems slow, so everyone reports to {names[LEADER]}, who wants {NEW}",
        )

    def _lane(self, p: int) -> Iterator[tuple[str, str]]:
        """What a clerk knows, writes and reports, with the styles."""
        end, traitor = self.end, p in self.task.traitors
        proof, commits = p in end.prepared, self.task.commits > 1
        yield ("proof → commit" if commits else "has proof", "plain") if proof else ("no proof", "muted")
        if p in end.writers:
            yield f"writes {OLD}", "gold bold"
        elif traitor:
            yield "does not count", "muted"
        else:
            yield f"only {quantity(len(end.prepared), 'commit')}" if proof else "empty", "muted"
        if proof and not traitor:
            yield f"“proof of {OLD}”", "plain"
        else:
            yield ("lies: “no proof”", "lie") if proof else ("“no proof”", "muted")

    @property
    def _proposal(self) -> str:
        if self.rows:
            return "proposes ?"
        return f"proposes {self.end.proposal} as entry 1" if self.end.proposal else "keeps waiting"

    def facts(self) -> Iterator[str]:
        """What the picture shows, for plain mode."""
        names = self.task.machine.names
        yield from (f"{title}." for title in self._titles() if " " in title)
        for p, name in enumerate(names):
            knows, ledger, report = (text for text, _ in self._lane(p))
            who = f"{name} (traitor)" if p in self.task.traitors else name
            yield from (f"{who}: {knows}. Ledger: {ledger}.", f"{name}'s report: {report}.")
        if not self.rows:
            yield f"{names[LEADER]} {self._proposal}."


def board(snapshot: Snapshot, task: Handover) -> Board:
    picture = build_scene(snapshot, task).exhibit
    assert isinstance(picture, HandoverExhibit)
    letters = Rows((), picture.rows, above=tuple(map(Line, picture.facts())))
    panels = [
        Panel("handover", "Letters", letters, "main", _HELP, first=True),
        as_tab(goal.panel(snapshot, None)),
    ]
    return assemble_board(snapshot, None, panels, "Choose which letters are late.")


def build_scene(snapshot: Snapshot, task: Handover) -> Scene:
    if not snapshot.run.over:
        picks = task.drafted(snapshot.drafts)
        fates = ((place, task.title(place), FATES[pick]) for place, pick in enumerate(picks))
        rows = tuple(choice_row((name, fate), at, fate, FATES, f"Delay {name}?") for at, name, fate in fates)
        return scene_of(HandoverExhibit(task, picks, rows), covers=("handover",))
    verdict = task.judge(snapshot.run.now, over=True)
    why = f"{upper(verdict.why)}."
    cause = "" if verdict.reached else why
    return scene_of(
        HandoverExhibit(task, snapshot.run.now, ()), headline=why, cause=cause, covers=("handover",)
    )


VIEW = TaskView(board, build_scene=build_scene)
