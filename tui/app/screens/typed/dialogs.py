"""The dialogs of a blank page: the task with its reference, and a win."""

import sys
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from typing import Final, Literal

from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.content import Content
from textual.events import Click
from textual.style import Style
from textual.widgets import Static

from engine.oracle.question import Result, SearchLimits
from engine.util.grammar import upper
from levels.explain.edits import LastEdit
from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.game.session import Session
from levels.store.progress import OwnMark
from levels.typed.briefing import Section, sections
from levels.typed.caveats import size_warnings
from levels.typed.proofs import WIN_EARNS_ALL
from levels.typed.rulings import Ruling
from levels.typed.wins import par_of
from tui.app.look.rich_text import keys_line, styled_line
from tui.app.screens.animator import Animator
from tui.app.screens.dialogs import Notice
from tui.app.screens.typed.storm import FRAME_ROWS, MAX_ROWS, MIN_ROWS, Storm, save_film
from tui.app.screens.window import Reading, titled_box
from tui.app.screens.worker import BACKGROUND, Worker
from tui.app.widgets.selectable import Drawn
from tui.view.campaign.homework import MARKING
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine
from tui.view.results.animation import win_film
from tui.view.typed.marks import FIX_ALONE, attack_mark, is_marked_by_part
from tui.view.typed.notes import (
    changes,
    detail_lines,
    enemy_note,
    name_lines,
    paragraph,
    score_line,
    verdict_line,
)
from tui.view.typed.results import longer_offer, mark, section_lines, victory

_WIDTH: Final = 74
_NOTICE_WIDTH: Final = 68
_WIDE: Final = 100
_TABS: Final = {"Task": slice(0, 3), "Language": slice(3, 4), "Records": slice(4, 5), "Rules": slice(5, 6)}
_EDITING: Final = Section(
    "The editor",
    (
        ("ctrl+z, ctrl+y", "undo and redo"),
        ("ctrl+f, ctrl+l", "find text, and go to a line"),
        ("ctrl+/", "comment or uncomment the selected lines"),
        ("tab", "accept the grey completion of a name"),
        ("tab, shift+tab", "indent and unindent the selected lines"),
        ("shift+arrows", "select; ctrl+a selects all"),
        ("ctrl+x, c, v", "cut, copy and paste; ctrl+x alone cuts the line"),
    ),
)

_DETAIL_KEYS: Final = (("d", "back"), ("p", "calm run"), ("y", "task"), ("up down", "scroll"))

Next = Literal["edit", "calm", "live", "longer", "finale", "onward"]


def content_of(lines: Iterable[InkLine]) -> Content:
    return Content("\n").join(map(styled_line, lines))


def _legend(glyphs: Glyphs) -> Section:
    meanings: dict[Result, str] = {
        "proved": "no run breaks a goal, with the inputs and limits below",
        "tested": "a sample of runs broke no goal, which is no proof",
        "fails": "you see a run that breaks a goal",
    }
    return Section(
        "The verdicts", tuple((f"{mark(each, glyphs)[0]} {each}", text) for each, text in meanings.items())
    )


def sections_text(shown: Sequence[Section], width: int, glyphs: Glyphs) -> Content:
    return Content("\n\n").join(content_of(section_lines(each, width, glyphs)) for each in shown)


def task_notice(page: Page, screen_width: int, glyphs: Glyphs) -> Notice:
    """The story and the task, for the screens that cover the editor."""
    story, width = " ".join(page.file.text.before.split()), min(_NOTICE_WIDTH, screen_width - 12)
    return Notice(page.file.title, [story, "", sections_text(sections(page)[:2], width, glyphs)]).add_class(
        "-code"
    )


class Briefing(Reading[int]):
    """A dialog with tabs for the task, the language, the records and the rules.

    Returns the tab that was open, so that the player can come back to it.
    """

    KEYS = (("enter", "write"), ("left right", "turn the page"), ("up down", "scroll"))
    BINDINGS = [
        ("enter,escape,f1,q", "close", "close"),
        ("left,shift+tab", "turn(-1)", "back"),
        ("right,tab", "turn(1)", "next"),
        ("space", "page(1)", "scroll"),
    ]

    def __init__(self, level: Level, tab: int) -> None:
        super().__init__()
        self._level, self._tab = level, tab
        self.add_class("-sheet")

    def compose(self) -> ComposeResult:
        with titled_box(""):
            with VerticalScroll(can_focus=False):
                yield Static(id="sheet")
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_mount(self) -> None:
        self._show_tab()

    def on_resize(self) -> None:
        self._show_tab()

    def action_turn(self, by: int) -> None:
        self._tab = (self._tab + by) % len(_TABS)
        self._show_tab()
        self.query_one(VerticalScroll).scroll_home(animate=False)

    def _show_tab(self) -> None:
        name, part = list(_TABS.items())[self._tab]
        shown = list(sections(page_of(self._level))[part])
        if name == "Task":  # The tab says so already, and a small screen needs the line.
            shown[0] = shown[0]._replace(title="")
        if name == "Language":
            shown.append(_EDITING)
        if name == "Rules":
            shown.insert(0, _legend(self.game.glyphs))
        tabs = (
            Content.styled(f" {each} ", "$gold bold reverse" if each == name else "$muted").stylize(
                Style.from_meta({"tab": at})
            )
            for at, each in enumerate(_TABS)
        )
        self.query_one(".dialog").border_title = Content.assemble(f"{self._level.title}: ", *tabs)
        width = min(_WIDTH, self.app.size.width - 6)
        self.query_one("#sheet", Static).update(sections_text(shown, width, self.game.glyphs))

    def on_click(self, event: Click) -> None:
        if (tab := event.style.meta.get("tab")) is not None:
            self.action_turn(tab - self._tab)

    def action_close(self) -> None:
        self.dismiss(self._tab)


class Victory(Reading[Next]):
    """The dialog after a win, with the story, the protocol's name, the score and the stars.

    Above them, the protocol runs in a storm, or the player's fix is shown. A key swaps it all for the details.

    Returns what the player wants next. Enter leads to the finale if that is due, and then to the next level.
    Only the first key of a binding is shown.
    """

    BINDINGS = [
        ("enter", "first", "continue"),
        ("escape,e,q", "dismiss('edit')", "edit"),
        ("d,space", "details", "details"),
        ("p,c", "dismiss('calm')", "calm run"),
        ("g", "dismiss('live')", "run live"),
        ("V", "save", "save"),
        ("L", "longer", "longer attack"),
        ("F,f", "finale", "finale"),
        ("y", "task", "story"),
        ("n", "dismiss('onward')", "next level"),
    ]

    def __init__(
        self,
        session: Session,
        ruling: Ruling,
        is_finale_due: bool,
        ends_path: bool = False,
        has_next: bool = True,
        edit: LastEdit | None = None,
    ) -> None:
        super().__init__()
        self._cured, self._shows_details = edit.cured if edit else "", False
        self._session, self.ruling, self._finale = session, ruling, ruling.page.file.finale
        self._is_finale_due = is_finale_due and self._finale is not None
        back = "edit" if all(each.earned for each in session.stars) else "improve"
        onward = "the ending" if ends_path else "next level" if has_next else "leave"
        self._first: Next = "finale" if self._is_finale_due else "onward" if ends_path or has_next else "edit"
        keys = {
            "finale": [("enter", "finale"), ("esc", back)],
            "onward": [("enter", onward), ("esc", back)],
            "edit": [("enter", back)],
        }[self._first]
        if self._finale and not self._is_finale_due:
            keys.append(("F", "finale"))
        keys += [("d", "details"), ("g", "live"), ("V", "save")]
        if self._first != "onward":
            keys.append(("n", onward))
        self.KEYS = tuple(keys)
        self.animator, self._worker = Animator(self), Worker(self)
        self._storm = Storm(self, self.animator, self._worker)
        self._mark: OwnMark | None = None
        self._is_marking = bool(session.level and is_marked_by_part(session.level))
        self._proof: tuple[str, str] = ("", "plain")
        """The note about the search for a proof, and its style."""

    @property
    def _headline(self) -> str:
        """The dialog's title. A fix alone does not win a page that opens with an attack."""
        return "You win!" if self._session.stars else victory(self.ruling)

    def show_proof(self, ruling: Ruling, note: str, style: str) -> None:
        """Show a note about the search for a proof. If `ruling` is a win too, it replaces the one shown."""
        self.ruling, self._proof = ruling if ruling.verdict.holds else self.ruling, (note, style)
        if self.is_mounted:
            self.query_one(".dialog").border_title = self._headline
            self._show_text()

    def compose(self) -> ComposeResult:
        with titled_box(self._headline):
            yield Drawn(self._picture, "storm")
            with VerticalScroll(can_focus=False):
                yield Static(id="win")
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_mount(self) -> None:
        level, home = self._session.level, self.game.home

        def find_mark(limits: SearchLimits) -> OwnMark | None:
            return attack_mark(level, home, limits) if level else None

        if self._is_marking:
            self._show_text()
            self._worker.start(find_mark, self._begin, BACKGROUND)
        else:
            self._begin(None)

    def _begin(self, mark: OwnMark | None) -> None:
        self._mark, self._is_marking = mark, False
        self._show_text()
        self._storm.start(self.ruling, is_shown=not self.ruling.page.target)

    def on_resize(self) -> None:
        self._show_text()

    def _picture(self, width: int, height: int) -> list[InkLine]:
        if target := self.ruling.page.target:
            return changes(target.starter.text, self.ruling.text, width, height, self.game.glyphs)
        return self._storm.frame(self.ruling, width, height)

    def _show_text(self) -> None:
        """Update the text, and give the picture the rest of the height."""
        width = min(self.app.size.width - 6, _WIDE)
        lines = list(self._details(width) if self._shows_details else self._lines(width))
        spare = self.app.size.height - FRAME_ROWS - len(lines)
        rows = 0 if self._shows_details or spare < MIN_ROWS else min(spare, MAX_ROWS)
        if rows and self.ruling.page.target:
            rows = min(spare, len(self._picture(width, spare)) + 1)
        picture = self.query_one("#storm")
        picture.display, picture.styles.height = bool(rows), rows
        self.query_one(".dialog").border_subtitle = "up down: scroll for more" if spare < 0 else ""
        self.query_one("#win", Static).update(content_of(lines))
        keys = _DETAIL_KEYS if self._shows_details else self.KEYS
        self.query_one(".keys", Static).update(keys_line(*keys))

    def _lines(self, width: int) -> Iterator[InkLine]:
        ruling, level = self.ruling, self._session.level
        assert level is not None
        yield from paragraph(level.text.won, width)
        yield from name_lines(ruling, width)
        yield from paragraph(score_line(ruling), width, "gold")
        for each in self._standing():
            yield from paragraph(each, width, "muted" if each == MARKING else "gold bold")
        yield from paragraph(verdict_line(ruling), width, "gold" if ruling.tested else "loyal")
        for each in (*size_warnings(ruling), enemy_note(ruling)):
            yield from paragraph(each, width, "gold bold")
        yield from paragraph(self._proof[0], width, self._proof[1])
        if self._finale and self._is_finale_due:
            yield from paragraph(self._finale.story, width, "gold bold")

    def _details(self, width: int) -> Iterator[InkLine]:
        ruling, glyphs = self.ruling, self.game.glyphs
        yield from detail_lines(ruling, self._session.run.now.winners, width, glyphs)
        if self._cured:
            cure = f"The enemy could not repeat this failure of your previous version: {self._cured}"
            yield from ((), *paragraph(cure, width, "network"))
        if target := ruling.page.target:
            yield from ((), *changes(target.starter.text, ruling.text, width, sys.maxsize, glyphs))

    def _standing(self) -> Iterator[str]:
        """The sentences on the stars, and on the mark for homework."""
        ruling, session, glyphs = self.ruling, self._session, self.game.glyphs
        assert session.level is not None
        earned, count = sum(each.earned for each in session.stars), len(session.stars)
        stars = f"{glyphs.star * earned}{glyphs.star_open * (count - earned)} {earned} of {count} stars."
        if target := ruling.page.target:
            best = f"for another, attack with only {target.table.length(target.table.par, target.setup.rounds)}"
            is_long = (
                len(session.run.now.attack.best) > target.table.par and not session.run.now.attack.is_hinted
            )
            missing = (best if is_long else each.why for each in session.stars if not each.earned)
            stars += "".join(f" {upper(each)}." for each in missing)
        elif earned < count:
            second = "par or one" if par_of(ruling.page) else "one"
            stars += f" {WIN_EARNS_ALL}" if ruling.page.win_earns_all else ""
            stars += f" For the next, match {second if earned == 1 else 'every'} best known score."
            if any(each.until is None and each in session.level.hints_for(0) for each in ruling.page.file.hint):
                stars += f" {self.game.keyring.key('page-hint')} in the editor has a hint."
        if self._is_marking:
            yield MARKING
        elif self._mark is None or self._mark.stars == earned:
            yield stars if count else FIX_ALONE
        if self._mark:
            yield self._mark.sentence

    def action_details(self) -> None:
        self._shows_details = not self._shows_details
        self._show_text()
        self.query_one(VerticalScroll).scroll_home(animate=False)

    def action_longer(self) -> None:
        if longer_offer(self.ruling):
            self.dismiss("longer")
        else:
            self.game.keyboard.explain("Every run has been tried, so a longer attack would find nothing.")

    def action_save(self) -> None:
        if self._storm.is_ready:
            save_film(self, self._worker, partial(win_film, self.ruling))

    def action_task(self) -> None:
        self.app.push_screen(task_notice(self.ruling.page, self.app.size.width, self.game.glyphs))

    def action_first(self) -> None:
        self.dismiss(self._first)

    def action_finale(self) -> None:
        if self._finale:
            self.dismiss("finale")
        else:
            self.game.keyboard.explain("This level has no finale.")
