"""The screen on which free play is set up, with the controls of every other board."""

from collections.abc import Sequence
from random import Random

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding

from engine.oracle.question import SearchLimits
from levels.game.position import Position
from levels.game.session import Session
from levels.war_room.challenges import Challenge, ChallengeArmy, best_streak, deal, save_streak
from levels.war_room.free_play import CHALLENGES, TITLE, Dials, Value
from tui.app.game_app import GameApp
from tui.app.input.keymap import BY_ID, bindings
from tui.app.screens.base import GameScreen
from tui.app.screens.loading import load_game
from tui.app.stylesheets import STYLES
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.selectable import Drawn
from tui.app.widgets.status import StatusLine
from tui.view.board.description import FEW_OPTIONS
from tui.view.board.layout import draw_board
from tui.view.board.scene import footer_for
from tui.view.draw.body import RenderContext
from tui.view.draw.lines import Drawing, InkLine
from tui.view.typed.board.story import story_lines
from tui.view.war_room.free_play import LABELS, board_of, story

_ACTIONS = {"cycle": "change", "left": "turn(-1)", "right": "turn(1)", "undo": "undo"}
"""The commands of other boards that work here, under the player's own keys."""


class FreePlayScreen(GameScreen):
    SCOPE = "situations"
    BINDINGS = [
        *bindings("situations"),
        *(Binding(",".join(BY_ID[id].keys), action, id=id) for id, action in _ACTIONS.items()),
        *((each, f"digit({each})") for each in "0123456789"),
    ]
    CSS_PATH = str(STYLES / "page.tcss")

    def __init__(self, dials: Dials | None) -> None:
        super().__init__()
        self.dials, self.cursor, self._drawing = dials or Dials(), 0, Drawing([])
        self._earlier = list[Dials]()

    def compose(self) -> ComposeResult:
        yield Drawn(
            lambda *_: [((TITLE, "gold bold"), ("  Take on the oracle, or set the dials.", "plain"))],
            "page-header",
        )
        yield Drawn(self._picture, "page-run")
        yield StatusLine()
        yield KeyLine()

    def on_mount(self) -> None:
        self.redraw()

    def _picture(self, width: int, height: int) -> Sequence[InkLine]:
        text = story_lines(
            [[(story(self.dials, best_streak(self.game.home)), "plain")]], width, self.game.glyphs
        )
        room = RenderContext(width, height - len(text), self.game.glyphs, (self.cursor, 0))
        self._drawing = draw_board(board_of(self.dials, self.cursor), room)
        return [*self._drawing.lines, *text]

    def redraw(self) -> None:
        self.query_one("#page-run").refresh()
        self.show_keys()

    def footer_keys(self) -> list[tuple[str, str]]:
        working = {"up", "cycle", "full-form", "leave", *(["undo"] if self._earlier else [])}
        return footer_for(
            self.game.keyring, working, {"full-form": "war room", "leave": "leave"}, "open-situation"
        )

    def inactive_commands(self) -> set[str]:
        return {"go-on"}

    unsupported_commands = inactive_commands

    def do_go_on(self) -> None:
        self.announce("The war room has your unfinished games.")

    def do_up(self) -> None:
        self._select(self.cursor - 1)

    def do_down(self) -> None:
        self._select(self.cursor + 1)

    def _select(self, at: int) -> None:
        self.cursor = max(0, min(at, len(LABELS) - 1))
        self.redraw()

    @property
    def _selected(self) -> tuple[str, tuple[Value, ...], int]:
        """The selected dial's name, its values, and the index of the one that it shows."""
        name = list(LABELS)[self.cursor]
        values = self.dials.options[name]
        return name, values, values.index(getattr(self.dials, name))

    def _set(self, name: str, value: Value) -> None:
        self._earlier.append(self.dials)
        self.dials = self.dials.turned(name, value)
        self.redraw()

    def action_undo(self) -> None:
        self.dials = self._earlier.pop() if self._earlier else self.dials
        self.redraw()

    def action_digit(self, digit: int) -> None:
        """A number is typed, and 0 stands for 10. Any other value has the digit of its place."""
        name, values, _ = self._selected
        wanted = digit or 10
        if isinstance(values[0], str) and wanted <= len(values):
            self._set(name, values[wanted - 1])
        elif wanted in values:
            self._set(name, wanted)
        else:
            self.announce("No option has that number here.")

    def action_turn(self, step: int) -> None:
        name, values, at = self._selected
        self._set(name, values[max(0, min(at + step, len(values) - 1))])

    def action_change(self) -> None:
        name, values, at = self._selected
        self._set(name, values[(at + 1) % len(values)])

    def on_key_line_clicked(self, event: KeyLine.Clicked) -> None:
        if event.key == self.game.keyring.key("cycle"):
            self.action_change()
        elif event.key == self.game.keyring.key("undo"):
            self.action_undo()

    def on_click(self, event: events.Click) -> None:
        x, y = event.screen_offset - self.query_one("#page-run").content_region.offset
        spot = next((each for each in self._drawing.spots_on(y) if 0 <= x - each.x < each.width), None)
        if spot and spot.node is not None:
            name, values, _ = self._selected
            self._set(name, values[spot.node])
        elif spot:
            was_selected = spot.at[0] == self.cursor
            self._select(spot.at[0])
            if was_selected or len(self._selected[1]) <= FEW_OPTIONS:
                self.action_change()

    def do_open_situation(self) -> None:
        self.game.free_play = self.dials
        if self.dials.game == CHALLENGES:
            open_challenge(self.game)
        else:
            self.game.play_setting(self.dials.setting(Random()))

    def do_full_form(self) -> None:
        self.game.show_situations()


# Deals the challenges of free play, one after another. Leaving one ends the streak.


def open_challenge(game: GameApp, streak: int = 0, last: ChallengeArmy | None = None) -> None:
    def make(limits: SearchLimits) -> Session:
        return Session(position=deal(Random(), streak, best_streak(game.home), last, limits).start(TITLE))

    load_game(game, make, game.show_board, slow=True)


def record_streak(game: GameApp, end: Position) -> None:
    assert isinstance(end.game, Challenge)
    save_streak(game.home, end.game.streak_after(end))


def open_next_challenge(game: GameApp, end: Position) -> None:
    assert isinstance(end.game, Challenge)
    open_challenge(game, end.game.streak_after(end), end.game.army)
