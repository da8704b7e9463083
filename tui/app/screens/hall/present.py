"""The presentation screen: shows one page at a time and takes the vote counts."""

from dataclasses import replace

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.content import Content
from textual.geometry import Offset
from textual.widgets import Static

from tui.app.input.keymap import bindings, scope_commands
from tui.app.screens.animator import Animator
from tui.app.screens.base import GameScreen
from tui.app.screens.dialogs import Confirm, Menu
from tui.app.screens.worker import BACKGROUND, Worker
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.selectable import cell_of
from tui.app.widgets.status import StatusLine
from tui.app.widgets.wall import render_slide, selected_cell
from tui.view.board.scene import Scene
from tui.view.draw.lines import Place
from tui.view.hall.presentation import MAX_COUNT, Presentation
from tui.view.hall.show import save_show

COMPUTING_STATUS = "Playing your choices"
"""The status message while results are being computed."""


class PresentScreen(GameScreen):
    """A presentation. The counts are saved after every key press."""

    SCOPE = "hall"
    # Like home and end, these are not in the command table, so a lecturer can rebind them to turn pages.
    BINDINGS = [
        Binding("f5,shift+f5", "start"),
        *bindings("hall"),
        ("up", "row(-1)", "up"),
        ("down", "row(1)", "down"),
        Binding("b,B,full_stop", "blank"),
    ]
    CSS = """
    PresentScreen #wall { height: 1fr; width: 100%; }
    PresentScreen.blank { background: black; }
    PresentScreen.blank > Widget { display: none; }
    """

    def __init__(self, show: Presentation) -> None:
        super().__init__()
        self.show = show
        self._worker = Worker(self)
        self._awaiting_page = False
        """Whether the lecturer is waiting for the next page to be computed."""
        self.animator = Animator(self)
        self._frame: Scene | None = None
        self._step: tuple[int, Place] | None = None
        """The index of a page with a run, and the step of it that the lecturer has gone to."""

    def compose(self) -> ComposeResult:
        yield Static(id="wall")
        yield StatusLine()
        yield KeyLine()

    def on_mount(self) -> None:
        self._compute_ahead()
        self.redraw()
        if self.show.is_begun:
            # The saved page may show the answer, and the hall can already see the screen.
            self.add_class("blank")
            votes = ", with the votes so far" if self.show.has_votes else ""
            options = [f"Resume where you left off{votes}", "Start from the beginning, without any votes"]
            self.app.push_screen(Menu("This presentation was begun earlier", options, "choose"), self._begin)

    def _begin(self, option: int | None) -> None:
        if option is None:
            self.do_leave()
            return
        if option == 1:
            self._start_over()
            self._compute_ahead()
        self.remove_class("blank")

    def on_resize(self) -> None:
        self.redraw()

    def redraw(self) -> None:
        size = self.game.room
        # The status line may take a second row.
        self.query_one("#wall", Static).update(self._draw_page(size.width, size.height - 3))
        self.say(self._status(), "muted")
        self.show_keys()

    def _draw_page(self, width: int, height: int) -> Content:
        page = replace(self.show.page, cursor=self._cursor)
        if page.film and self._frame:
            page = replace(page, film=replace(page.film, after=self._frame))
        return render_slide(page, width, height, self.game.ascii, self._shown_counts(), self.show.field)

    @property
    def notice_state(self) -> object:
        """Votes that come in by phone change the status, but not what a key does."""
        return self.show.place, self.show.field

    @property
    def _cursor(self) -> Place | None:
        return self._step[1] if self._step and self._step[0] == self.show.place else None

    def _step_through(self, scene: Scene, way: int) -> None:
        """Show the previous or next step of a run. The first step follows the result."""
        steps, cursor = list(scene.rows), self._cursor or scene.start()
        at = steps.index(cursor) + way if cursor else -1
        if at >= 0 and (after := steps[at % len(steps)]):
            self._step = self.show.place, after
        else:
            self.announce("There is no earlier step." if cursor else "This run has no steps.")
        self.redraw()

    def _play_run(self) -> None:
        """Play the run on this page, if it has one."""
        self._step = None
        if (film := self.show.page.film) and film.ticks and self.animator.enabled:
            self.animator.play(film.ticks, lambda tick: self._show_frame(film.at(tick)), self._show_frame)

    def _show_frame(self, frame: Scene | None = None) -> None:
        self._frame = frame
        self.redraw()

    def skip_animation(self) -> bool:
        """End the animation. Returns True if one was playing."""
        playing = self.animator.running
        self.animator.finish()
        return playing

    def _shown_counts(self) -> tuple[int | None, ...]:
        page = self.show.page
        return tuple(self.show.combined_counts(page.vote, page.ballot)) if page.ballot else ()

    @property
    def cursor_screen_offset(self) -> Offset | None:
        """The screen position of the option that is being counted, if there is a vote."""
        page = self.query_one("#wall", Static)
        return None if self.show.page.ballot is None else cell_of(page, *selected_cell(str(page.content)))

    def _status(self) -> str:
        show, key = self.show, self.game.keyring.key
        if show.page.ballot is None:
            return ""
        if phones := show.phones.total(show.page.vote):
            return f"The vote has ended: {phones} by phone, {show.total:,} by hand."
        counted = f"{show.total:,} hands so far. " if show.total else ""
        return f"{counted}Type how many{'' if counted else ' raise their hands'}; {key('onward')} continues."

    # Results are computed in the background during the vote.

    def _compute_ahead(self) -> None:
        if self.show.is_waiting and not self._worker.busy:
            self._worker.start(self.show.compute_pages, lambda _: self._on_computed(), BACKGROUND)

    def _on_computed(self) -> None:
        self.show.refresh_pages()
        self._compute_ahead()
        if self._awaiting_page:
            self._awaiting_page = False
            self.do_onward()
        else:
            self.redraw()

    # Keys.

    def inactive_commands(self) -> set[str]:
        if self.show.page.kind == "end":
            return {"onward"}
        return set() if self.show.place else {"backward"}

    def footer_keys(self) -> list[tuple[str, str]]:
        keys = super().footer_keys()
        blank = self.active_bindings.get("b")
        if blank is not None and blank.binding.action == "blank":
            keys.insert(4, ("b", "blank"))
        # Insert after the first four keys, so that those stay in place on a small terminal.
        arrows = "choose" if self.show.page.ballot else "step" if self.show.page.film else ""
        return [*keys[:4], ("up down", arrows), *keys[4:]] if arrows else keys

    def _restore_page(self) -> bool:
        """Bring the page back, and return whether it was hidden."""
        hidden = self.has_class("blank")
        self.remove_class("blank")
        return hidden

    def on_key(self, event: events.Key) -> None:
        if self._restore_page():
            # Any key brings the page back, and does nothing else.
            event.stop().prevent_default()
            return
        digit = event.character or ""
        edits = event.key == "backspace" or (digit.isascii() and digit.isdecimal())
        if self.show.page.ballot is None or not edits:
            super().on_key(event)
            return
        event.stop()
        if event.key == "backspace":
            self.show.erase()
        elif not self.show.type(digit):
            self.announce(f"At most {MAX_COUNT:,} hands.")
            return
        self._save()
        self.redraw()

    def on_click(self) -> None:
        self.remove_class("blank")

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool:
        """F5 is the start button of a slide remote, unless the lecturer has bound it to a command."""
        keyring = self.game.keyring
        rebound = (command for command in scope_commands("hall") if command.id in keyring.changed)
        return action != "start" or not any({"f5", "shift+f5"} & {*keyring.keys(each)} for each in rebound)

    def action_blank(self) -> None:
        """Hide everything until the next key or click."""
        self.add_class("blank")

    def action_start(self) -> None:
        """Leave the title page. Elsewhere in the game F5 opens the palette, which a remote cannot operate."""
        if self.show.page.kind == "title":
            self.do_onward()
        else:
            self.announce("The presentation has already started.", "muted")

    def do_onward(self) -> None:
        """Go to the next count or page. Stop on the last page, so the audience never sees the shell."""
        if self.show.forward():
            self._save()
            self._compute_ahead()
            self._play_run()
            self.redraw()
        elif self.show.page.kind == "end":
            keys = self.game.keyring.key
            self.announce(
                f"That is all. {keys('leave')} leaves, {keys('new-hall')} starts over with a new class."
            )
        else:
            self._awaiting_page = True
            self._compute_ahead()
            self._worker.wait_for_job(f"{COMPUTING_STATUS} …")

    def do_backward(self) -> None:
        self._awaiting_page = False
        if self.show.back():
            self._save()
            self.redraw()
        else:
            self.announce("This is the first page.")

    def action_row(self, way: int) -> None:
        """Select the previous or next option during a vote, or step of a run; otherwise turn the page."""
        if self.show.page.ballot is not None:
            self.show.choose(way)
            self.redraw()
        elif film := self.show.page.film:
            self._step_through(film.after, way)
        elif way > 0:
            self.do_onward()
        else:
            self.do_backward()

    def action_far(self, way: int) -> None:
        """Go to the first page or the last computed page."""
        self._awaiting_page = False
        self.show.jump(way)
        self._save()
        self._compute_ahead()
        self.redraw()

    def do_new_hall(self) -> None:
        """Clear the counts and return to the first page. Ask first if votes would be lost."""
        if self.show.has_votes:
            confirm = Confirm("Start over?", "This clears all votes.", yes="start over", no="cancel")
            self.app.push_screen(confirm, lambda yes: self._start_over() if yes else None)
        else:
            self._start_over()

    def _start_over(self) -> None:
        self._awaiting_page = False
        self.show.reset()
        self._save()
        self.redraw()

    def do_leave(self) -> None:
        self._save()
        self._worker.cancel()
        self.game.show_campaign(self.show.level.id)

    def _save(self) -> None:
        save_show(self.show, self.game.home)
