"""The running cluster with a player's own protocol, on top of the screen on which it was written."""

from collections.abc import Callable
from dataclasses import replace
from functools import cached_property
from typing import cast

from engine.checker.live.clock import ProtocolClock
from engine.checker.live.machine import NewRequest
from levels.format.page.page import Page
from levels.game import moves
from levels.game.session import Session
from levels.typed.live import EditedClock, Film, own_film
from levels.war_room.cluster import ClusterGame
from levels.war_room.own_clusters import READ, TAKE_OVER, from_the_start, moments_so_far
from tui.app.screens.typed.asking import choose_pins, pins_of
from tui.app.screens.typed.storm import save_film
from tui.app.screens.war_room.cluster import ClusterScreen
from tui.app.widgets.board import OWN_PANELS
from tui.view.board.model import Board
from tui.view.typed.board.board import ProtocolBoard
from tui.view.typed.board.columns import legend
from tui.view.war_room.board import cluster_on, story_of
from tui.view.war_room.details import details_of
from tui.view.war_room.live import BoardPicture, clock_board


class ProtocolClusterScreen(ClusterScreen):
    """With a `film`, it plays that until the player takes over.

    `on_step` gets the step at which they leave it, and `on_next` opens the next choice of inputs and traitors.
    """

    def __init__(
        self,
        page: Page,
        session: Session,
        film: Film | None = None,
        on_step: Callable[[int], None] = lambda _: None,
        on_next: Callable[[], None] | None = None,
    ) -> None:
        super().__init__(session)
        self._level_page, self._film, self._on_step, self._on_next = page, film, on_step, on_next
        self.view.add_class(OWN_PANELS)
        self.clock.running = film is not None and not self.clock.moment.time

    @property
    def _protocol_clock(self) -> ProtocolClock:
        game = self.session.step.position.game
        assert isinstance(game, ClusterGame)
        assert isinstance(game.clock, ProtocolClock)
        return game.clock

    @cached_property
    def _protocol_board(self) -> ProtocolBoard:
        return replace(clock_board(self._protocol_clock), pins=pins_of(self.app, self._level_page.file.id))

    def _decorated(self, board: Board) -> Board:
        """While the clock is paused, the story is of the last step, even if that changed nothing."""
        board, moment = super()._decorated(board), self.clock.moment
        scene, shown = cluster_on(board)
        scene = scene.showing(
            replace(shown, picture=replace(cast(BoardPicture, shown.picture), board=self._protocol_board))
        )
        if not self.clock.running:
            details = replace(details_of(self.session.turns.protocol, moment), since=moment.time)
            scene = scene.narrated(story=story_of(details))
        return replace(board, describe=(), build_scene=lambda: scene)

    def _status(self, board: Board) -> str:
        """Tells what an edit has changed, at the step concerned. If there is none, at the end of the film."""
        story, clock, time = board.status, self._protocol_clock, self.clock.moment.time
        if not (isinstance(clock, EditedClock) and self._is_recorded):
            return story
        end = clock.frames[-1].time
        if min(time, end) != (clock.changed_at or end):
            return story
        return f"{clock.change} {story}" if time >= end else clock.change

    def signs(self) -> list[tuple[str, str]]:
        return legend(self.game.glyphs)

    def _arrow(self, dx: int, dy: int) -> None:
        """On the board, the arrows follow the rows of State, although each process is on the Map too."""
        if self.view.focused_panel is self.view.stage:
            self.view.stage.select(((self._selected + dx + dy) % len(self.view.stage.choices), 0))
        else:
            super()._arrow(dx, dy)

    def do_variables(self) -> None:
        choose_pins(self, self._protocol_board, self.view.redraw)

    @property
    def _is_recorded(self) -> bool:
        return bool(self.clock.moment.caption)

    def inactive_commands(self) -> set[str]:
        timers = [key for _, key in self.clock.moment.now.timers]
        applies = {
            "request": NewRequest(is_read=False) in timers,
            "read-request": NewRequest(is_read=True) in timers,
            "save-animation": True,
            "variables": True,
            "find-bug": False,
            "next-situation": self._on_next is not None,
            "send": self._is_recorded or bool(self.session.part.words),
        }
        idle = super().inactive_commands() - applies.keys()
        return idle | {id for id, does in applies.items() if not does}

    def footer_keys(self) -> list[tuple[str, str]]:
        key, keys = self.game.keyring.key, super().footer_keys()
        if self.view.in_drawer:
            return keys
        if self._is_recorded:
            return [(key("send"), "take over"), *keys[:3], (key("save-animation"), "save"), *keys[3:]]
        own = {
            "read-request": "read",
            "next-situation": "other inputs",
            "save-animation": "save",
            "variables": "pin",
        }
        idle = self.inactive_commands() | (set() if self.clock.moment.violations else {"save-animation"})
        return [*keys[:1], *((key(id), text) for id, text in own.items() if id not in idle), *keys[1:]]

    def entry(self) -> str:
        return ""

    def redraw(self) -> None:
        if self._is_recorded and not self.clock.passing:
            self.clock.running = False
        super().redraw()

    def do_send(self) -> None:
        if self._is_recorded and not self.view.in_drawer:
            self.clock.pause()
            news = "The enemy has stopped. You are the network now, and {pause} runs the clock."
            self._play(moves.Interfere(TAKE_OVER), then=lambda: self.say(news, "gold"))
        else:
            super().do_send()

    def do_read_request(self) -> None:
        self._play(moves.Interfere(f"{READ} {self._selected}"))

    def do_earlier(self) -> None:
        """In a recorded run, go back by one step."""
        now = self.clock.moment.time
        if self._film and self._is_recorded and now:
            time = max(each.time for each in self._film.clock.frames if each.time < now)
            self._travel(lambda: [moves.Goto(0), *from_the_start(time)])
        else:
            super().do_earlier()

    def do_later(self) -> None:
        if self._is_recorded:
            self.do_step()
        else:
            super().do_later()

    def do_save_animation(self) -> None:
        self.clock.pause()
        film, position = self._film if self._is_recorded else None, self.session.step.position
        clock = self._protocol_clock
        save_film(
            self, self._worker, lambda: film or own_film(self._level_page, clock, moments_so_far(position))
        )

    def do_next_situation(self) -> None:
        if self._on_next is None:
            super().do_next_situation()
        else:
            self.clock.pause()
            self.dismiss()
            self.app.call_after_refresh(self._on_next)

    def do_find_bug(self) -> None:
        self.say("To let the enemy look for a bug, go back with {leave}, and run your protocol.", "gold")

    def do_leave(self) -> None:
        if self._worker.interrupt():
            return
        if self.view.in_drawer:
            self.view.close()
            return
        if self._film and self._is_recorded:
            self._on_step(sum(time <= self.clock.moment.time for time in self._film.times))
        self.clock.pause()
        self.dismiss()


# The running cluster with a player's standing orders, on top of the board where they are written.


class OrdersClusterScreen(ClusterScreen):
    def __init__(self, session: Session, show_attack: Callable[[], None] | None = None) -> None:
        """`show_attack` replays a known attack on these orders, on the board below."""
        super().__init__(session)
        self._show_attack = show_attack
        self.clock.running = False  # An undisturbed run is over in seconds.

    def inactive_commands(self) -> set[str]:
        return super().inactive_commands() | {"request", *(["find-bug"] if self._show_attack is None else [])}

    def footer_keys(self) -> list[tuple[str, str]]:
        key, keys = self.game.keyring.key("find-bug"), super().footer_keys()
        others = [each for each in keys if each[0] != key]
        return [(key, "replay the attack"), *others] if self._show_attack else keys

    def button_labels(self) -> dict[str, str]:
        return super().button_labels() | ({"find-bug": "the attack"} if self._show_attack else {})

    def entry(self) -> str:
        return ""

    def do_lie(self) -> None:
        if self.session.batch or not self.session.part.words:
            super().do_lie()
        else:
            self.say("You have no lie to tell now. A lie needs somebody with orders to read it.", "gold")

    def do_find_bug(self) -> None:
        if self._show_attack is None:
            self.say("To search every run, go back with {leave}, and run your orders.", "gold")
        else:
            self.clock.pause()
            self.dismiss()
            self.app.call_after_refresh(self._show_attack)

    def do_leave(self) -> None:
        if self.view.in_drawer:
            self.view.close()
        else:
            self.clock.pause()
            self.dismiss()
