"""The blank page: an editor for the protocol that the enemy attacks."""

from collections.abc import Callable
from functools import partial
from typing import Final

from textual import on
from textual.app import ComposeResult, SuspendNotSupported
from textual.containers import Horizontal, VerticalScroll
from textual.events import Resize
from textual.widget import Widget
from textual.widgets import Static

from levels.format.page.page import page_of
from levels.game.session import Session
from levels.store.drafts import DraftFile
from levels.typed.briefing import sections
from levels.typed.caveats import warning_text
from levels.typed.completion import completion
from levels.typed.rulings import Ruling, tidied
from tui.app.input.keymap import BY_ID, bindings
from tui.app.screens.base import GameScreen
from tui.app.screens.campaign.after_win import ends_path, go_on
from tui.app.screens.dialogs import Menu, Notice
from tui.app.screens.typed.dialogs import Briefing, Next, Victory, sections_text
from tui.app.screens.typed.editor.code_check import MistakeCheck
from tui.app.screens.typed.editor.draft import DraftSync, append_orders, choose_protocol, replace_text
from tui.app.screens.typed.editor.host import tell
from tui.app.screens.typed.editor.previews import Previews
from tui.app.screens.typed.editor.prompts import FindPrompt, LinePrompt, show_hint
from tui.app.screens.typed.editor.results import Results, result_status, search_status, untried_status
from tui.app.screens.typed.editor.search import EnemySearch, ProofSearch
from tui.app.screens.typed.run import FailureScreen, RunScreen
from tui.app.screens.worker import Worker
from tui.app.stylesheets import STYLES
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.code_editor import CodeEditor
from tui.app.widgets.selectable import Drawn
from tui.app.widgets.status import StatusLine
from tui.external_editor import edit_file
from tui.platform import IN_BROWSER
from tui.view.campaign.cards import card_of
from tui.view.campaign.tracks import level_after_win
from tui.view.draw.lines import InkLine, Tone, crop, width_of
from tui.view.typed.notes import PROVING, enemy_note, mistake_list, never_ran, overturned_note
from tui.view.typed.report import paragraphs
from tui.view.typed.results import amounts, title_line, weathers

POLL_SECONDS: Final = 1.0
"""How often the draft's file is checked for changes by another program."""

_EDITING: Final = ("find-text", "go-to-line", "toggle-comment")
_JOBS: Final = ("run-live", "same-attack", "page-hint", "protocols", "bring-orders")
"""The commands that need a job of their own. A browser runs only one at a time."""
_FOOTER: Final = ("try-protocol", "run-live", "same-attack", "help", "show-result", "page-hint")
_MENU: Final = (*_FOOTER, "protocols", "bring-orders", "own-editor", "own-attack")
_SIDE_WIDTH: Final = 42
_MIN_FOR_GOAL: Final = 24
"""The least screen height at which the editor can spare a line for the goal."""


class PageScreen(GameScreen):
    """Lays out the editor, and routes its commands to the parts in `editor` and to other screens."""

    SCOPE = "page"
    BINDINGS = bindings("page")
    CSS_PATH = str(STYLES / "page.tcss")
    AUTO_FOCUS = "CodeEditor"
    edits_text = True
    session: Session

    def __init__(self, session: Session, draft: DraftFile | None = None) -> None:
        super().__init__()
        assert session.level is not None
        self.session, self._level, self._page = session, session.level, page_of(session.level)
        self._draft, self._worker = draft or self.game.home.draft(self._level.id), Worker(self)
        self._results = Results(self)
        self._previews = Previews(self, self._level, Worker(self), self._load_draft)
        self._proof = ProofSearch(self, self._results, Worker(self))
        self._search = EnemySearch(
            self, self._page, self._results, self._worker, self._proof, self._progress_views
        )
        text = self._draft.changed()
        self.editor = CodeEditor(
            self._results.now.text if text is None else text, partial(completion, self._page)
        )
        self._check, self._query = MistakeCheck(self._page, self.editor, self._worker, self.redraw), ""
        self._sync = DraftSync(self._draft, self.editor)
        self._tab = 0
        self._is_finale_due = not self._results.now.winners

    @property
    def _free_worker(self) -> Worker:
        """A worker that can take a job without cancelling the search."""
        return self._previews.worker if self._search.running else self._worker

    def compose(self) -> ComposeResult:
        yield Drawn(self._header, "page-header")
        with Horizontal(id="page-body"):
            yield self.editor
            with VerticalScroll(id="page-side", can_focus=False):
                task, weathers, names, language, *_ = sections(self._page)
                yield Static(sections_text((task, names, weathers, language), _SIDE_WIDTH, self.game.glyphs))
        yield Drawn(self._progress, "page-progress")
        yield StatusLine()
        yield KeyLine()

    def on_mount(self) -> None:
        self.set_interval(POLL_SECONDS, self._load_draft)
        self._check.restart()
        self.redraw()
        self._begin()

    def _begin(self) -> None:
        if overturned := self.session.overturned:
            self.session.overturned = None
            lines = list(filter(None, (overturned_note(overturned), enemy_note(overturned))))
            self.app.push_screen(Notice("An earlier win", lines), lambda _: self._show_failure(overturned))
        elif self._results.now.last is None:
            self.do_help()

    def _show_failure(self, ruling: Ruling) -> None:
        if attack := ruling.verdict.attack:
            edit = self._results.edits.get(ruling.text)
            self._show_run(FailureScreen(self._level, ruling, attack, edit=edit))

    def on_unmount(self) -> None:
        self._sync.close()

    # Drawing.

    def _header(self, width: int, height: int) -> list[InkLine]:
        goal, search, so_far = self._page.file.page.goal, self._search.running, None
        if search and search.text == tidied(self.editor.text):
            so_far = search.results
        glyphs, beside = self.game.glyphs, goal if height == 1 else ""
        title = title_line(self._level.title, beside, self._page, self._results.current, width, glyphs, so_far)
        return [title, crop(((goal, "plain"),), width, glyphs)][:height]

    @on(Resize)
    def _fit_header(self) -> None:
        """Gives the goal a line of its own if it does not fit beside the title."""
        room = self.app.size.width - 2 - width_of(weathers(self._page, None, self.game.glyphs))
        fits = len(f"{self._level.title}  {self._page.file.page.goal}") <= room
        self.query_one("#page-header").styles.height = 1 if fits or self.app.size.height < _MIN_FOR_GOAL else 2

    def _progress(self, width: int, height: int) -> list[InkLine]:
        return [search.bar(width, self.game.glyphs)] if (search := self._search.running) else []

    def _progress_views(self) -> tuple[Widget, Widget]:
        return self.query_one("#page-header"), self.query_one("#page-progress")

    def redraw(self) -> None:
        shown = self._check.to_show(self._results.current)
        self.editor.mark(shown.wrong_line if shown else 0, never_ran(shown) if shown else ())
        self.query_one("#page-progress").display = bool(self._search.running)
        self.say(*self._status(shown))
        self.query_one("#page-header").refresh()
        self.show_keys()
        if warning := self.game.new_warning():
            self.announce(warning, "lie")
        self._report_draft()

    def _status(self, shown: Ruling | None) -> tuple[str, Tone]:
        """The text and tone of the status line. `shown` is the result for the editor's text, if it has one."""
        if search := self._search.running:
            return search_status(search, self.editor.text)
        if shown:
            return result_status(self, self._page, self._results, shown)
        if warning := self._check.warning:
            return warning_text(warning), "gold"
        return untried_status(self, self._level, self._results)

    @property
    def notice_state(self) -> object:
        """The size, the text and the last result: a change to any of them removes a notice.

        The status is left out, or a mistake that is found a moment later would remove a notice unread.
        """
        return self.app.size, self.editor.text, self._results.last

    def inactive_commands(self) -> set[str]:
        cards = self._page.file.page.cards
        applies = {
            "show-result": self._results.last_result is not None,
            "same-attack": self._results.last_failure is not None,
            "page-hint": bool(self._level.hints_for(0)),
            "bring-orders": bool(cards and card_of(self.game.pack, cards)),
            "own-editor": not IN_BROWSER,
            "own-attack": False,
        }
        return {id for id, does in applies.items() if not does}

    def _must_wait(self, id: str) -> bool:
        return IN_BROWSER and bool(self._search.running) and id in _JOBS

    def footer_keys(self) -> list[tuple[str, str]]:
        idle = self.inactive_commands()
        ids = (each for each in (*_FOOTER, "page-menu") if each not in idle and not self._must_wait(each))
        key = self.game.keyring.key_while_typing
        return [(key(id), "task and language" if id == "help" else BY_ID[id].words) for id in ids]

    def on_key_line_clicked(self, event: KeyLine.Clicked) -> None:
        if event.key == "F1":
            self.do_help()

    # The text.

    def on_text_area_changed(self) -> None:
        self._sync.save()
        self._check.restart()
        self.redraw()

    def on_text_area_selection_changed(self) -> None:
        if self._check.found:
            self.redraw()

    def _load_draft(self) -> None:
        if not self._sync.load():
            self._report_draft()

    def _report_draft(self) -> None:
        if self._draft.note and self.is_current:
            self.announce(f"{self._draft.note} {self.game.keyring.key('protocols')} lists the copies.")
            self._draft.note = ""
        elif self._draft.problem and not self._sync.is_saved:
            self.announce(self._draft.problem, "lie")

    def _replace_text(self, text: str) -> None:
        replace_text(self, self._draft, self._free_worker, text)

    # Commands.

    def action_command(self, id: str) -> None:
        if id in self.inactive_commands():
            tell(self, BY_ID[id].idle)
        elif self._must_wait(id):
            tell(self, "That is not possible until the attack ends, or you stop it.")
        elif id in ("page-menu", *_EDITING) or (self._search.running and id != "try-protocol"):
            super().action_command(id)
        else:
            self._worker.after_current_job(partial(super().action_command, id))

    def do_try_protocol(self) -> None:
        self._load_draft()
        self._try(self.editor.text)

    def _try(self, typed: str) -> None:
        self._search.judge(typed, self._judged)

    def _judged_longer(self) -> None:
        """Show the result of a longer attack, even if the last text that was tried has a mistake."""
        if self._results.last and self._results.last.mistake and self.app.screen is self:
            self.redraw()
            self.do_show_result()
        else:
            self._judged()

    def _judged(self) -> None:
        """Show the result of the search that has just ended, or only say that it has ended."""
        last = self._results.last
        assert last is not None
        self.redraw()
        has_result = not last.mistake
        # If the player has turned to something else, the next keys are meant for that.
        if not self._results.current or self.app.screen is not self or self._previews.worker.busy:
            what = "The attack" if self._results.current else "The attack on your previous version"
            more = f" {self.game.keyring.key('show-result')} shows it." if has_result else ""
            self.announce(f"{what} has ended.{more}")
            return
        if last.wrong_line:
            self.editor.go_to(last.wrong_line)
        if has_result:
            self.do_show_result()
        elif mistakes := mistake_list(last):
            self.app.push_screen(Notice("Python that is not available here", mistakes).add_class("-code"))

    def do_show_result(self) -> None:
        last = self._results.last_result
        assert last is not None
        edit = self._results.edits.get(last.text)
        if last.verdict.attack:
            self._show_failure(last)
        elif not last.verdict.holds:
            title = "Undecided" if last.undecided else "Tested, but not proved"
            title = "A mistake in the level" if last.verdict.error else title
            self.app.push_screen(Notice(title, list(paragraphs(last))).add_class("-wide"))
        else:
            self.game.finished.add(self._level.id)
            victory = Victory(
                self.session,
                last,
                self._is_finale_due,
                ends_path(self.game, self._level.id),
                self._has_next,
                edit,
            )
            if not self._search.running and self._proof.start(last):
                victory.show_proof(last, PROVING, "network")
            self.app.push_screen(victory, lambda wanted: self._go_on(victory.ruling, wanted))

    @property
    def _has_next(self) -> bool:
        return bool(level_after_win(self.game.pack, self.game.home, self.game.lesson, self._level.id))

    def _show_run(self, screen: RunScreen, otherwise: Callable[[], None] = lambda: None) -> None:
        """Open a run, and afterwards go to the line that the player chose in it, or else call `otherwise`.

        The cursor stays if the text has changed since the run, because its line numbers no longer apply.
        """

        def closed(_: None) -> None:
            if not screen.line:
                otherwise()
            elif self._results.current and not self._results.current.mistake:
                self.editor.go_to(screen.line)

        screen.show_hint = partial(self.action_command, "page-hint")
        self.app.push_screen(screen, closed)

    def _go_on(self, ruling: Ruling, wanted: Next | None) -> None:
        if wanted == "calm" and ruling.calm:
            note = (
                f"This run is scored: {amounts(ruling.scores)}." if ruling.scores else "This run has no score."
            )
            title = f"A calm run {self._page.file.records.when_scored}"
            self._show_run(RunScreen(ruling, ruling.calm, title, note), self.do_show_result)
        elif wanted == "live":
            self.do_run_live()
        elif wanted == "longer":
            self._search.search_longer(ruling, self._judged_longer)
        elif wanted == "finale":
            self._is_finale_due = False
            self._previews.open_finale(ruling, lambda run: self._show_run(run, self.do_show_result))
        elif wanted == "onward":
            go_on(self.game, self._level.id, self.leave_game)

    def do_run_live(self) -> None:
        self._previews.open_cluster(None)

    def do_same_attack(self) -> None:
        self._previews.open_cluster(self._results.last_failure)

    def do_help(self) -> None:
        self.app.push_screen(Briefing(self._level, self._tab), lambda tab: setattr(self, "_tab", tab or 0))

    def do_page_menu(self) -> None:
        if self._previews.worker.interrupt() or self._worker.interrupt():
            self.redraw()
            return
        ids = [each for each in (*_MENU, *_EDITING) if each not in self.inactive_commands()]
        titles = ["Read the task and the language" if each == "help" else BY_ID[each].title for each in ids]
        key = self.game.keyring.key_while_typing
        options = [f"{title:<48}{key(id)}" for id, title in zip(ids, titles, strict=True)]
        ids.append("leave")

        def chosen(at: int | None) -> None:
            if at is not None:
                self.action_command(ids[at])

        leave = "Leave; your code is saved" if self._sync.is_saved else "Leave; your draft could not be saved"
        self.app.push_screen(Menu("Menu", [*options, leave], "do it"), chosen)

    def do_find_text(self) -> None:
        prompt = FindPrompt(self.editor, self._query)
        self.app.push_screen(prompt, lambda query: setattr(self, "_query", query or ""))

    def do_go_to_line(self) -> None:
        self.app.push_screen(LinePrompt(self.editor))

    def do_toggle_comment(self) -> None:
        self.editor.action_toggle_comment()

    def do_page_hint(self) -> None:
        show_hint(self, self._level, self._results, self._free_worker)

    def do_protocols(self) -> None:
        choose_protocol(self, self._page, self._draft, self._replace_text)

    def do_bring_orders(self) -> None:
        append_orders(self, self._page, self._free_worker)

    def do_own_editor(self) -> None:
        self._load_draft()
        self._sync.hand_over()
        try:
            with self.app.suspend():
                problem = edit_file(self._draft.path)
        except SuspendNotSupported:
            problem = f"Open {self._draft.path} in another window. The game reloads it on every save."
        self._load_draft()
        if problem:
            self.announce(problem)
