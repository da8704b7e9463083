"""The blank page: an editor for the protocol that the enemy attacks."""

from collections.abc import Callable
from functools import partial
from itertools import takewhile
from typing import Final, TypeVar

from textual import on
from textual.app import ComposeResult, SuspendNotSupported
from textual.containers import Horizontal, VerticalScroll
from textual.events import Resize
from textual.widgets import Static

from engine.checker._simulator.host import EnemyUnavailableError
from engine.checker.parse.syntax import CodeError
from engine.checker.world.trace import Trace
from engine.grammar import full_stop
from engine.oracle.question import SearchLimits
from levels.cards.text.file import text_of
from levels.format.page.page import page_of
from levels.io.errors import LevelErrors
from levels.page._attack_clock import EditedClock
from levels.page._enemies import slower_enemy
from levels.page._hint_titles import hint_title
from levels.page._inputs import proved_label
from levels.page._last_edit import last_edit
from levels.page._late_proofs import awaits_proof, with_proof
from levels.page._warnings import warning_text
from levels.page.briefing import sections
from levels.page.completion import completion
from levels.page.explain._edits import Edit
from levels.page.explain.story import Story
from levels.page.finale import death_runs, finale_mistake, finale_run
from levels.page.hints import NO_HINT, hints_to_take
from levels.page.live import Film, live_clock, live_setups, same_attack
from levels.page.rulings import LONGER, Ruling, as_typed, read, rule, tidied
from levels.page.versions import is_stored_whole
from levels.player_data.drafts import Draft
from levels.session import moves
from levels.session.earlier_orders import with_own_roles, won_orders
from levels.session.move_rules import Refused
from levels.session.play import play
from levels.session.position import Position, Step
from levels.session.session import Session
from levels.stage.known_results import KnownResult, assuming
from levels.tasks.page import BlankPage, PageState
from levels.war_room.protocol_cluster import open_protocol
from tui._stylesheets import STYLES
from tui.external_editor import edit_file
from tui.input.keymap import BY_ID, bindings
from tui.platform import IN_BROWSER
from tui.screens.base import GameScreen
from tui.screens.campaign._after_win import ends_path, go_on
from tui.screens.cluster.protocol import ProtocolClusterScreen
from tui.screens.dialogs import Notice
from tui.screens.menu import Menu
from tui.screens.pages._editor.code_check import MistakeCheck
from tui.screens.pages._editor.draft import DraftSync
from tui.screens.pages._editor.prompts import FindPrompt, LinePrompt
from tui.screens.pages._editor.search_progress import Attack, SlowerEnemyOffer
from tui.screens.pages._finale import FinaleScreen
from tui.screens.pages.dialogs import Briefing, Next, Victory, sections_text
from tui.screens.pages.run import FailureScreen, RunScreen
from tui.screens.worker import BACKGROUND, Wait, Worker
from tui.view.campaign.cards import card_of
from tui.view.campaign.tracks import level_after_win
from tui.view.page._board.live import clock_board
from tui.view.page._notes import PROVING, never_ran, never_ran_note, proof_note
from tui.view.page.report import paragraphs
from tui.view.page.results import (
    amounts,
    headline,
    mark,
    open_records,
    saved_texts,
    title_line,
    victory,
    weathers,
)
from tui.view.panels.lines import InkLine, Tone, crop, width_of
from tui.widgets.clickable_footer import KeyLine
from tui.widgets.code_editor import CodeEditor
from tui.widgets.drawn import Drawn
from tui.widgets.status import StatusLine

_T = TypeVar("_T")

POLL_SECONDS: Final = 1.0
"""How often the draft's file is checked for changes by another program."""

_EDITING: Final = ("find-text", "go-to-line", "toggle-comment")
_JOBS: Final = ("run-live", "same-attack", "page-hint", "protocols", "bring-orders")
"""The commands that need a job of their own. A browser runs only one at a time."""
_FOOTER: Final = ("try-protocol", "run-live", "same-attack", "help", "show-result", "page-hint")
_MENU: Final = (*_FOOTER, "protocols", "bring-orders", "own-editor", "own-attack")
_SIDE_WIDTH: Final = 42
_MIN_FOR_GOAL: Final = 24
"""On a shorter screen, the editor cannot spare a line for the goal."""


def _finale(ruling: Ruling, limits: SearchLimits) -> tuple[Trace | None, list[Story]] | CodeError:
    try:
        run = finale_run(ruling, limits)
        if run is None or run.failure:
            return run, []
        return run, list(takewhile(lambda _: not limits.stopped, death_runs(ruling, run)))
    except CodeError as error:
        return error


class PageScreen(GameScreen):
    SCOPE = "page"
    BINDINGS = bindings("page")
    CSS_PATH = str(STYLES / "page.tcss")
    AUTO_FOCUS = "CodeEditor"
    edits_text = True
    match: Session

    def __init__(self, match: Session, draft: Draft | None = None) -> None:
        super().__init__()
        assert match.level is not None
        self.match, self._level, self._page = match, match.level, page_of(match.level)
        self._draft, self._worker = draft or self.game.home.draft(self._level.id), Worker(self)
        self._previews = Worker(self)
        """Prepares the cluster and the finale, since a job of the other worker would cancel an attack."""
        self._prover = Worker(self)
        self._proving: Ruling | None = None
        """The tested win that `_prover` was last started for."""
        self._is_slower = False
        """Whether the player has accepted the slower enemy, until they leave the level."""
        text = self._draft.changed()
        self.editor = CodeEditor(self._now.text if text is None else text, partial(completion, self._page))
        self._check, self._query = MistakeCheck(self._page, self.editor, self._worker, self.redraw), ""
        self._sync = DraftSync(self._draft, self.editor)
        self._tab = 0
        self._is_finale_due = not self._now.winners
        self._longer: dict[str, Ruling] = {}
        """By text, the result of its proof or longest attack. These are not moves, so the stars stay."""
        self._attack: Attack | None = None
        self._edits: dict[str, Edit] = {}
        """By text, how it differs from the try before it."""

    @property
    def _now(self) -> PageState:
        now: PageState = self.match.run.now
        return now

    @property
    def _attacking(self) -> Attack | None:
        return self._attack if self._attack and self._attack.wait is self._worker.wait else None

    @property
    def _free_worker(self) -> Worker:
        return self._previews if self._attacking else self._worker

    @property
    def _last(self) -> Ruling | None:
        """The result of the last run, or of a longer attack on the same text."""
        return self._latest(self._now.last)

    def _latest(self, ruling: Ruling | None) -> Ruling | None:
        return self._longer.get(ruling.text, ruling) if ruling and ruling.verdict.holds else ruling

    @property
    def _current(self) -> Ruling | None:
        """The result of the last run, if that was of the text in the editor."""
        last = self._last
        return last if last and last.text == tidied(self.editor.text) else None

    @property
    def _last_result(self) -> Ruling | None:
        """The result of the last text that could be run."""
        earlier = (node.run.now.last for node in self.match.step.position.node.ancestors())
        last = next((each for each in (self._now.last, *earlier) if each and not each.mistake), None)
        return self._latest(last)

    @property
    def _last_failure(self) -> Ruling | None:
        earlier = (node.run.now.last for node in self.match.step.position.node.ancestors())
        return next((each for each in (self._last, *earlier) if each and each.verdict.attack), None)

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
        if self._now.last is None:
            self.do_help()

    def on_unmount(self) -> None:
        self._sync.close()

    # Drawing.

    def _header(self, width: int, height: int) -> list[InkLine]:
        goal, attack, so_far = self._page.file.page.goal, self._attacking, None
        if attack and attack.text == tidied(self.editor.text):
            so_far = attack.results
        glyphs, beside = self.game.glyphs, goal if height == 1 else ""
        title = title_line(self._level.title, beside, self._page, self._current, width, glyphs, so_far)
        return [title, crop(((goal, "plain"),), width, glyphs)][:height]

    @on(Resize)
    def _fit_header(self) -> None:
        """Gives the goal a line of its own if it does not fit beside the title."""
        room = self.app.size.width - 2 - width_of(weathers(self._page, None, self.game.glyphs))
        fits = len(f"{self._level.title}  {self._page.file.page.goal}") <= room
        self.query_one("#page-header").styles.height = 1 if fits or self.app.size.height < _MIN_FOR_GOAL else 2

    def _progress(self, width: int, height: int) -> list[InkLine]:
        return [attack.bar(self._page, width, self.game.glyphs)] if (attack := self._attacking) else []

    def redraw(self) -> None:
        shown = self._check.to_show(self._current)
        self.editor.mark(shown.wrong_line if shown else 0, never_ran(shown) if shown else ())
        self.query_one("#page-progress").display = bool(self._attacking)
        self.say(*self._status(shown))
        self.query_one("#page-header").refresh()
        self.show_keys()
        if warning := self.game.new_warning():
            self.announce(warning, "lie")
        self._report_draft()

    def _status(self, shown: Ruling | None) -> tuple[str, Tone]:
        last, run = self._last, self.game.keyring.key("try-protocol")
        if attack := self._attacking:
            if attack.text == tidied(self.editor.text):
                return f"{attack.wait.text} …; {{leave}} stops it.", "network"
            return "The enemy is still attacking your previous version; {leave} stops it.", "network"
        if shown and shown.verdict.error:
            details = f"{self.game.keyring.key('show-result')} shows it."
            return f"Your protocol cannot be judged, because of a mistake in the level. {details}", "gold"
        if shown and shown.verdict.holds and (untested := never_ran_note(shown)):
            scores = f": {amounts(shown.scores)}" if shown.scores else ""
            return f"{victory(shown)}{scores}. {untested}", "gold"
        if shown and shown.scores:
            return f"{victory(shown)}: {amounts(shown.scores)}. {open_records(self._page, self._now)}", "loyal"
        if shown:
            return headline(as_typed(shown, text_of(self.editor.text, "")))
        if warning := self._check.warning:
            return warning_text(warning), "gold"
        if last is None:
            return (
                f"{self._level.text.before} Press {run} to let {self._page.file.words.enemy} attack it.",
                "plain",
            )
        if last.verdict.attack:
            return f"Before your edits, in {headline(last)[0]}", "muted"
        return f"This version has not run yet. {open_records(self._page, self._now)}", "muted"

    @property
    def notice_state(self) -> object:
        """Not the status, or a mistake that is found a moment later would remove a notice unread."""
        return self.app.size, self.editor.text, self._last

    def inactive_commands(self) -> set[str]:
        cards = self._page.file.page.cards
        applies = {
            "show-result": self._last_result is not None,
            "same-attack": self._last_failure is not None,
            "page-hint": bool(self._level.hints_for(0)),
            "bring-orders": bool(cards and card_of(self.game.pack, cards)),
            "own-editor": not IN_BROWSER,
            "own-attack": False,
        }
        return {id for id, does in applies.items() if not does}

    def _must_wait(self, id: str) -> bool:
        return IN_BROWSER and bool(self._attacking) and id in _JOBS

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
        """The old text goes into the saved game first, so that the list of protocols has it."""
        old = self.editor.text

        def replace(_: Step) -> None:
            if self.editor.text != old or not is_stored_whole(old):
                self._draft.keep(self.editor.text)
            self.editor.set_text(text)
            self.editor.go_to(1)

        self._free_worker.play(self.match, moves.Write(old), replace, failed=self._failed)

    def _failed(self, error: Exception) -> None:
        if isinstance(error, EnemyUnavailableError):
            self.redraw()
            self._tell(error.in_one_line)
            return
        if not isinstance(error, Refused | LevelErrors):
            raise error
        self.redraw()
        self._tell(str(error).splitlines()[0])

    def _tell(self, text: str) -> None:
        """Announce on the top screen, since a hint can be asked for from the screen of a run."""
        self.game.notices.show(self.app.screen, text, timed=False)

    # Commands.

    def action_command(self, id: str) -> None:
        if id in self.inactive_commands():
            self._tell(BY_ID[id].idle)
        elif self._must_wait(id):
            self._tell("That is not possible until the attack ends, or you stop it.")
        elif id in ("page-menu", *_EDITING) or (self._attacking and id != "try-protocol"):
            super().action_command(id)
        else:
            self._worker.after_current_job(partial(super().action_command, id))

    def do_try_protocol(self) -> None:
        self._load_draft()
        self._try(self.editor.text)

    def _try(self, typed: str) -> None:
        """The moves are made after the search, so that others can be made during it."""
        task, text, previous = self.match.step.position.turns.model, tidied(typed), self._last_result
        assert isinstance(task, BlankPage)

        def search(limits: SearchLimits) -> tuple[Position, Step, Step, Edit | None]:
            ruling = task.ruling(text, limits)
            with assuming(KnownResult(text, ruling)):
                written = play(before := self.match.step.position, moves.Write(typed), limits)
                run = play(written.position, moves.Dispatch(), limits)
            return before, written, run, last_edit(previous, ruling)

        def done(found: tuple[Position, Step, Step, Edit | None]) -> None:
            before, written, run, edit = found
            if edit:
                self._edits[text] = edit
            if before is self.match.step.position:
                self._judged(self.match.commit_moves([(moves.Write(typed), written), (moves.Dispatch(), run)]))
            else:  # Another move came first. The ruling is cached.
                self._try(typed)

        self._start_attack(text, "Attacking", search, done)

    def _attack_longer(self, ruling: Ruling) -> None:
        effort = ruling.effort * LONGER

        def done(longer: Ruling) -> None:
            self._longer[ruling.text] = longer
            if self._last and self._last.mistake and self.app.screen is self:
                self.redraw()
                self.do_show_result()
            else:
                self._judged(self.match.step)

        search = partial(rule, self._page, ruling.text, effort=effort)
        self._start_attack(ruling.text, f"Attacking {effort:,} times as long", search, done)

    def _start_attack(
        self, text: str, doing: str, search: Callable[[SearchLimits], _T], done: Callable[[_T], None]
    ) -> None:
        tested, proved = (mark(each, self.game.glyphs)[0] for each in ("tested", "proved"))
        legend = f"{tested} no failure yet, {proved} {proved_label(self._page)}"
        label = f"{'Slower enemy. ' * self._is_slower}{doing} ({legend})"
        views = self.query_one("#page-header"), self.query_one("#page-progress")
        wait = Wait(label, has_bar=False, has_count=False)
        self._attack = attack = Attack(text, wait, *views)

        def work(limits: SearchLimits) -> _T:
            with slower_enemy(self._is_slower), attack.ticking(self._page):
                return search(limits)

        def with_slower_enemy() -> None:
            self._is_slower = True
            self._start_attack(text, doing, search, done)

        def failed(error: Exception) -> None:
            if isinstance(error, EnemyUnavailableError):
                self.redraw()
                self.app.push_screen(SlowerEnemyOffer(self._page, error, with_slower_enemy))
            else:
                self._failed(error)

        if self._prover.busy:
            self._prover.cancel()
        self._worker.start(work, done, wait, failed)
        self.redraw()

    def _judged(self, step: Step) -> None:
        last = self._last
        assert last is not None
        self.redraw()
        has_result = not last.mistake
        # If the player has turned to something else, the next keys are meant for that.
        if not self._current or self.app.screen is not self or self._previews.busy:
            what = "The attack" if self._current else "The attack on your previous version"
            more = f" {self.game.keyring.key('show-result')} shows it." if has_result else ""
            self.announce(f"{what} has ended.{more}")
            return
        if last.wrong_line:
            self.editor.go_to(last.wrong_line)
        if has_result:
            self.do_show_result()

    def do_show_result(self) -> None:
        last = self._last_result
        assert last is not None
        edit = self._edits.get(last.text)
        if last.verdict.attack:
            self._show_run(FailureScreen(self._level, last, last.verdict.attack, edit=edit))
        elif not last.verdict.holds:
            title = "A mistake in the level" if last.verdict.error else "Tested, but not proved"
            self.app.push_screen(Notice(title, list(paragraphs(last))).add_class("-wide"))
        else:
            self.game.finished.add(self._level.id)
            victory = Victory(
                self.match, last, self._is_finale_due, ends_path(self, self._level.id), self._has_next, edit
            )
            if self._prove(last):
                victory._show_proof(last, PROVING, "network")
            self.app.push_screen(victory, lambda wanted: self._go_on(victory._ruling, wanted))

    def _prove(self, win: Ruling) -> bool:
        """Search for the proof of a tested win in the background. Returns whether that search is running.

        A browser runs only one job at a time, so there it is left to a longer attack.
        """
        if IN_BROWSER or self._attacking or not awaits_proof(win):
            return False

        def failed(error: Exception) -> None:
            if not isinstance(error, EnemyUnavailableError):
                raise error
            self._tell_proof(win, f"The search for a proof has stopped. {error.in_one_line}", "gold")

        if not (self._prover.busy and self._proving is win):
            self._proving, search = win, partial(with_proof, win, store=self.game.home.verdicts)
            self._prover.start(search, self._proof_ended, BACKGROUND, failed)
        return True

    def _proof_ended(self, ruling: Ruling) -> None:
        self._longer[ruling.text] = ruling
        self.redraw()
        if ruling.verdict.holds:
            self._tell_proof(ruling, proof_note(ruling), "gold" if ruling.tested else "loyal")
        else:
            key = self.game.keyring.key("show-result")
            self._tell_proof(ruling, f"{proof_note(ruling)} In the editor, {key} shows it.", "lie")

    def _tell_proof(self, ruling: Ruling, note: str, tone: Tone) -> None:
        shown = [each for each in self.app.screen_stack if isinstance(each, Victory)]
        for each in shown:
            each._show_proof(ruling, note, tone)
        if not shown:
            self.announce(note, tone)

    @property
    def _has_next(self) -> bool:
        return bool(level_after_win(self.game.pack, self.game.home, self.game.lesson, self._level.id))

    def _show_run(self, screen: RunScreen, otherwise: Callable[[], None] = lambda: None) -> None:
        """If the text has changed since the run, its line numbers no longer apply."""

        def closed(_: None) -> None:
            if not screen.line:
                otherwise()
            elif self._current and not self._current.mistake:
                self.editor.go_to(screen.line)

        screen._show_hint = partial(self.action_command, "page-hint")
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
            self._attack_longer(ruling)
        elif wanted == "finale":
            self._is_finale_due = False
            wait = Wait("Preparing the finale", "input", has_bar=False)
            self._previews.start(partial(_finale, ruling), partial(self._show_finale, ruling), wait)
        elif wanted == "onward":
            go_on(self, self._level.id)

    def _show_finale(self, ruling: Ruling, finale: tuple[Trace | None, list[Story]] | CodeError) -> None:
        if isinstance(finale, CodeError):
            self.app.push_screen(
                Notice("The finale cannot be played", [finale_mistake(finale)]).add_class("-wide")
            )
            return
        run, deaths = finale
        if run is None:
            self.announce("The enemy found no attack in the finale.")
        else:
            self._show_run(FinaleScreen(ruling, run, deaths), self.do_show_result)

    def do_run_live(self) -> None:
        self._open_cluster(None)

    def do_same_attack(self) -> None:
        self._open_cluster(self._last_failure)

    def _open_cluster(self, failure: Ruling | None, situation: int = 0) -> None:
        """Run the text in the editor live, or under the attack of an earlier `failure`."""
        page, setups = self._page, live_setups(self._page)

        def prepare(_: object) -> tuple[Session, Film | None]:
            program = read(page, text)
            if failure and failure.program and failure.verdict.attack:
                film = same_attack(page, Story(failure.program, failure.verdict.attack), program)
                time = film.clock.changed_at if isinstance(film.clock, EditedClock) else 0
                return open_protocol(film.clock, film.title, time), film
            clock = live_clock(page, program, setups[situation % len(setups)])
            clock_board(clock)  # Its sample run is cached, and would be too slow for the UI thread.
            return open_protocol(clock, f"{self._level.title}, live"), None

        def show(prepared: tuple[Session, Film | None]) -> None:
            on_next = partial(self._open_cluster, None, situation + 1) if setups[1:] and not failure else None
            self.app.push_screen(ProtocolClusterScreen(page, *prepared, on_next=on_next))

        def failed(error: Exception) -> None:
            if not isinstance(error, CodeError):
                raise error
            self.editor.go_to(error.line)
            self.announce(f"Line {error.line}: {full_stop(str(error))}", "lie")

        self._load_draft()
        text, wait = tidied(self.editor.text), Wait("Preparing the cluster", "input", has_count=False)
        self._previews.start(prepare, show, wait, failed)

    def do_help(self) -> None:
        self.app.push_screen(Briefing(self._level, self._tab), lambda tab: setattr(self, "_tab", tab or 0))

    def do_page_menu(self) -> None:
        if self._previews.interrupt() or self._worker.interrupt():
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
        """The earlier hints are listed below the new one, even those that were skipped as irrelevant."""
        hints, position = self._level.hints_for(0), self.match.step.position

        def show(step: Step) -> None:
            *earlier, newest = (" ".join(each.text.split()) for each in hints[: step.position.author_hints])
            lines = [newest]
            if last and last is not self._current:
                lines += ["", "Hints follow your last run, and you have edited the code since."]
            if earlier:
                lines += ["", "Earlier hints, some not about your last run:" if count > 1 else "Earlier hints:"]
                lines += (line for text in reversed(earlier) for line in ("", text))
            title = hint_title(self._level, self._now.passed, last, step.position.author_hints)
            self.app.push_screen(Notice(title, lines).add_class("-wide"))

        last = self._last_result
        if count := hints_to_take(self._page, self._now.passed, last, position.author_hints, self._level):
            more = [moves.Hint()] * (count - 1)
            self._free_worker.play(self.match, moves.Hint(), show, failed=self._failed, more=more)
        elif position.author_hints:
            show(self.match.step)
        else:
            self._tell(NO_HINT)

    def do_protocols(self) -> None:
        saved = saved_texts(self._page, self.match.step.position, self._draft.copies())

        def chosen(at: int | None) -> None:
            if at is not None:
                self._replace_text(list(saved)[at])

        self.app.push_screen(Menu("Your protocols", list(saved.values()), "open"), chosen)

    def do_bring_orders(self) -> None:
        def append(solution: str) -> None:
            gap = "\n" if self.editor.text.endswith("\n") else "\n\n"
            text = self.editor.text + gap
            self.editor.set_text(f"{text}{with_own_roles(solution, self._page)}\n")
            self.editor.go_to(text.count("\n") + 1)

        game, versions = self.game, self.game.pack.versions(self._page.file.page.cards or "")
        id = next(filter(game.home.progress().won, versions), versions[0])
        self._free_worker.start(
            lambda limits: won_orders(game.pack.level(id), game.home, limits), append, Wait(), self._failed
        )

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
