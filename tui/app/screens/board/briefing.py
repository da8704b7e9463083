"""The briefing: the story, the player's role, the goal and an optional bet."""

from collections.abc import Collection

from textual.app import ComposeResult
from textual.containers import Horizontal, Vertical, VerticalScroll
from textual.content import Content
from textual.geometry import Offset
from textual.widgets import Static

from levels.game import moves
from levels.game.session import Session
from tui.app.input.keymap import BY_ID, bindings
from tui.app.look.rich_text import prose, styled_line
from tui.app.screens.base import END_DISTANCE, GameScreen
from tui.app.screens.worker import Worker
from tui.app.stylesheets import STYLES
from tui.app.widgets.choice_list import Choices
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.status import StatusLine
from tui.view.draw.body import RenderContext, drawn
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.goal import Goal
from tui.view.game_board import bet_panel, board_of


class BriefingScreen(GameScreen):
    """The page shown before a level. Enter places the selected bet and starts."""

    SCOPE = "briefing"
    READS = "#text"
    BINDINGS = bindings("briefing")
    CSS_PATH = str(STYLES / "briefing.tcss")

    def __init__(self, session: Session) -> None:
        super().__init__()
        self.session: Session = session
        self._worker = Worker(self)
        self._scrolls = False

    def compose(self) -> ComposeResult:
        board = board_of(self.session)
        chapter = (f"   {board.header.subtitle or board.header.chapter}", "$muted")
        with Vertical(id="page"), Vertical(id="sheet"):
            yield Static(Content.assemble((self.session.title, "$gold bold"), chapter), id="title")
            with VerticalScroll(id="text", can_focus=False):
                yield Static(prose(self.session.before))
            shown = bet_panel(self.session) if self._has_bet else None
            # On a small screen the panel replaces these facts, which the story also states.
            with Vertical(id="facts", classes="-spare" if shown else ""):
                if seat := board.header.role:
                    yield from self._fact("You are", Content(seat))
                for panel in board.panels:
                    if isinstance(panel.body, Goal):
                        yield from self._fact("Goal", prose(panel.body.sentence))
            if shown:
                yield Static(id="figure")
            if self._has_bet:
                with Vertical(id="question"):
                    yield from self._fact("Your bet", prose(self.session.bet_question))
                yield Choices(self.session.bet_options, ascii=self.game.ascii, id="bet")
        yield StatusLine()
        yield KeyLine()

    @staticmethod
    def _fact(name: str, text: Content) -> ComposeResult:
        with Horizontal(classes="fact"):
            yield Static(Content.styled(name, "$muted"), classes="name")
            yield Static(text, classes="value")

    def on_resize(self) -> None:
        self.show_keys()
        self.after_refresh_if_open(self._fit)

    def _fit(self) -> None:
        """Fit the story into the space left by the goal and the bet, scrolling if necessary."""
        frame, sheet = self.query_one("#text"), self.query_one("#sheet")
        others = self._draw_figure(frame.size.width) + sum(
            child.outer_size.height + child.styles.margin.height
            for child in sheet.children
            if child is not frame and child.id != "figure" and child.display
        )
        room = self.query_one("#page").size.height - others - sheet.gutter.height
        wanted = prose(self.session.before).get_height({}, frame.size.width)
        frame.styles.height = max(3, min(wanted, room))
        self._scrolls = wanted > max(3, room)
        # An unneeded scroll bar would take a column, rewrap the text, and so make itself needed.
        frame.styles.overflow_y = "auto" if self._scrolls else "hidden"
        self.show_keys()

    def _draw_figure(self, width: int) -> int:
        """Draw the bet's panel without a frame, and return its height."""
        panel = bet_panel(self.session) if self._has_bet else None
        if panel is None:
            return 0
        room = RenderContext(width, glyphs=ASCII if self.game.ascii else UNICODE, lit=False)
        lines = [styled_line(line) for line in drawn(panel.body, room).lines]
        figure = self.query_one("#figure", Static)
        figure.update(Content("\n").join(lines))
        return len(lines) + figure.styles.margin.height

    @property
    def cursor_screen_offset(self) -> Offset | None:
        """The screen position of the selected bet, if there is a bet."""
        return self.query_one(Choices).cursor_screen_offset if self._has_bet else None

    def inactive_commands(self) -> set[str]:
        return set() if self._scrolls else {"read-on"}

    @property
    def _has_bet(self) -> bool:
        return self.session.status == "betting" and bool(self.session.bet_options)

    @property
    def final_keys(self) -> Collection[str]:
        return self.game.keyring.keys(BY_ID["begin"]) if self._has_bet else ()

    def on_mount(self) -> None:
        if self._has_bet:
            self.say("Choose with the arrows. A bet is final, and a lost bet costs a star.", "muted")
        self.show_keys()

    def footer_keys(self) -> list[tuple[str, str]]:
        keys = super().footer_keys()
        if self._has_bet:
            begin = self.game.keyring.key("begin")
            return [(key, "bet and begin" if key == begin else words) for key, words in keys]
        return keys

    def do_up(self) -> None:
        self._move(-1)

    def do_down(self) -> None:
        self._move(1)

    def action_far(self, way: int) -> None:
        self._move(way * END_DISTANCE)

    def _move(self, step: int) -> None:
        if self._has_bet:
            self.query_one("#bet", Choices).move(step)
        else:
            self.query_one("#text").scroll_relative(y=step, animate=False)

    def do_begin(self) -> None:
        if self._has_bet:
            bet = moves.Bet(self.query_one("#bet", Choices).cursor)
            self._worker.play(self.session, bet, lambda _: self.game.show_board(self.session))
        else:
            self.game.show_board(self.session)
