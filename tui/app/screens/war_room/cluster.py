"""The war room with a clock: turns keys and clicks into pokes while the cluster runs."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from textual import on
from textual.app import ComposeResult
from textual.geometry import Offset

from engine.model.cluster.moment import Poke, PokeKind
from engine.model.events import Message
from levels.format.clock_table import poke_text
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.session import Session
from levels.war_room import cluster
from levels.war_room.setting import Setting
from tui.app.input.keymap import BY_ID, bindings
from tui.app.screens.base import GameScreen
from tui.app.screens.dialogs import Notice
from tui.app.screens.war_room.find_bug import FindBug
from tui.app.screens.war_room.real_time import RealTime
from tui.app.screens.worker import Worker
from tui.app.stylesheets import STYLES
from tui.app.widgets.board import BoardView, tab_labels
from tui.app.widgets.clickable_footer import KeyLine
from tui.app.widgets.header import HeaderLine
from tui.app.widgets.panel import PanelView
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Prose
from tui.view.draw.lines import Tone
from tui.view.game_board import board_of
from tui.view.war_room.board import BUTTONS, HELP, LIES, cluster_on
from tui.view.war_room.details import details_of
from tui.view.war_room.panels import INSPECT, inspector

_ARROWS = {"up": (0, -1), "down": (0, 1), "left": (-1, 0), "right": (1, 0)}


class ClusterScreen(GameScreen):
    SCOPE = "cluster"
    BINDINGS = bindings("cluster")
    CSS_PATH = [STYLES / "panels.tcss"]
    HORIZONTAL_BREAKPOINTS = VERTICAL_BREAKPOINTS = []

    def __init__(self, session: Session, large: bool = False) -> None:
        """`large` is for a lecture hall: the names are in block letters, and the clock starts paused."""
        super().__init__()
        self.session: Session = session
        self.view, self._worker = BoardView(), Worker(self)
        self.clock = RealTime(self, session, self._worker, self.redraw)
        self._was_waiting = False
        self._large = large
        self.clock.running &= not large
        self._inspected: int | None = None
        """The serial number of the message in the Inspect page. Once it is gone, the page shows the process."""

    def compose(self) -> ComposeResult:
        yield from (HeaderLine(), self.view, KeyLine(steady=True))

    def on_screen_resume(self) -> None:
        self.redraw()
        self.view.redraw()

    def on_screen_suspend(self) -> None:
        self.clock.commit()
        self.clock.update_timer()

    # Drawing.

    @property
    def board(self) -> Board:
        return board_of(self.clock.step)

    def _status(self, board: Board) -> str:
        return board.status

    def _decorated(self, board: Board) -> Board:
        """Add what only this screen knows. The Inspect page is filled only while it is open."""
        (scene, shown), model = cluster_on(board), self.session.turns.protocol
        page = Panel(INSPECT, "Inspect", Prose(()), "more", "")
        if self.view.drawer.page == INSPECT:
            page = inspector(details_of(model, self.clock.moment), self._subject)
        scene = scene.showing(replace(shown, picture=replace(shown.picture, large=self._large)))
        return replace(board, panels=(*board.panels, page), describe=(), build_scene=lambda: scene)

    @property
    def _subject(self) -> int | Message:
        return next((m for m in self.clock.moment.now.wire if m.serial == self._inspected), self._selected)

    @property
    def _waiting(self) -> bool:
        """Whether the clock waits for the traitor's messages."""
        return cluster.is_waiting(self.clock.step.position)

    @property
    def _speed(self) -> str:
        return f"{self.clock.slowdown} times slower" if self.clock.slowdown > 1 else "in real time"

    @property
    def cursor_screen_offset(self) -> Offset | None:
        return panel.cursor_screen_offset if (panel := self.view.focused_panel) else None

    def redraw(self) -> None:
        board, clock = self.board, self.clock
        state = "waiting for you" if self._waiting else f"running {self._speed}" if clock.running else "paused"
        self.query_one(HeaderLine).show(replace(board.header, clock=state))
        if clock.moment.honest:
            self.view.release_lines()
        self.view.show(self._decorated(board))
        if self._waiting != self._was_waiting:
            self._was_waiting = self._waiting
            self.view.close()
        if self._waiting and self.view.focused_panel is self.view.stage:
            self.view.point_at(0)
        super().say(self._status(board), "lie" if clock.moment.just_broken else "plain")
        if warning := self.game.new_warning():
            self.game.notices.show(self, warning, "lie", about=lambda: self.game.warning)
        self.show_keys()
        clock.update_timer()

    def say(self, text: str, tone: Tone = "plain") -> None:
        """Show a notice in place of the story, for a few seconds at most."""
        self.game.notices.show(self, text, tone)

    @property
    def notice_state(self) -> object:
        """What the keys would do. The story and the time change too often for a notice to be read."""
        position, moment = self.clock.step.position, self.clock.moment
        machine = position.turns.protocol.machine
        writable = {process for process, key in moment.now.timers if machine.is_request(key)}
        faults = moment.last_poke, len(moment.violations)
        return self.button_labels(), self._selected, bool(position.batch), writable, faults

    def help_panel(self) -> Panel:
        return Panel("cluster", "How to play", Prose(()), "main", HELP)

    def inactive_commands(self) -> set[str]:
        only_typed = {"read-request", "save-animation", "next-situation", "variables"}
        return only_typed if self.session.part.words else {"lie", "send", "honest", *only_typed}

    def unsupported_commands(self) -> set[str]:
        return self.inactive_commands()

    def button_labels(self) -> dict[str, str]:
        """The labels of the touch buttons that depend on the moment; "" if the command does not apply."""
        (_, shown), labels = cluster_on(self.board), dict.fromkeys(map(str, BUTTONS), "")
        if shown.buttons:
            labels.update(zip(BUTTONS, shown.buttons[self._selected].labels, strict=True))
        labels["pause"] = "change" if self._waiting else "pause" if self.clock.running else "start"
        labels["honest"] = "" if self.clock.moment.honest else "be honest"
        return labels

    def footer_keys(self) -> list[tuple[str, str]]:
        """The pokes are not here, but below the picture."""
        words = {"leave": "close"} if self.view.in_drawer else {}
        if self._waiting or self._page == LIES:
            words |= {
                "send": "send",
                "up": "select",
                "right": "change" if self._waiting else "",
                "honest": "be honest",
            }
        else:
            running = self.clock.running
            words |= {"pause": "pause" if running else "start", "step": "" if running else "step"}
            words |= {"faster": "speed" if running else "", "earlier": "rewind"}
            lie = "" if self.clock.moment.honest else "lie"
            words |= {"lie": lie} if self.session.part.words else {"find-bug": "find a bug"}
            words |= {
                "next-panel": tab_labels(self.view)[1],
                "inspect": "inspect" if self._page != INSPECT else "",
            }
        words |= {"right": "next"} if self._page == INSPECT else {}
        words = {**words, "leave": words.get("leave", "leave"), "help": "help"}
        arrows, idle = {"up": "↑↓", "right": "←→"}, self.inactive_commands()
        return [
            (arrows.get(id) or self.game.keyring.key(id), text)
            for id, text in words.items()
            if text and id not in idle
        ]

    # Moves.

    def action_command(self, id: str) -> None:
        self.game.notices.end(self)
        self._worker.after_current_job(partial(self._run_command, id))

    def _run_command(self, id: str) -> None:
        if id in _ARROWS:
            self._arrow(*_ARROWS[id])
        else:
            super().action_command(id)
        if self.is_current and not self._worker.busy:
            self.redraw()

    def _play(self, *played: moves.Move, then: Callable[[], None] = lambda: None) -> None:
        def show(_: object) -> None:
            if self.clock.moment.just_broken:
                self.clock.pause()
            then()
            self.redraw()

        self.clock.commit()
        self._worker.play(self.session, played[0], show, failed=self._failed, more=played[1:])

    def _failed(self, error: Exception) -> None:
        if not isinstance(error, Refused):
            raise error
        self.say(str(error), "gold")
        self.redraw()

    @property
    def _page(self) -> str:
        """The ID of the drawer's page that has the focus, or ""."""
        return self.view.drawer.page if self.view.in_drawer else ""

    @property
    def _selected(self) -> int:
        return (self.view.stage.cursor or (0, 0))[0]

    def _poke(self, kind: PokeKind, target: int | None = None) -> None:
        poke = Poke(kind, self._selected if target is None else target)
        text = {"drop": cluster.drop_text, "hold": cluster.hold_text}.get(kind)
        news = text(self.clock.step.position, poke.target) if text else ""
        self._play(moves.Interfere(poke_text(poke)), then=lambda: self.say(news, "gold") if news else None)

    def do_request(self) -> None:
        self._poke("request")

    def do_read_request(self) -> None:
        self.say(BY_ID["read-request"].idle, "gold")

    def do_save_animation(self) -> None:
        self.say(BY_ID["save-animation"].idle, "gold")

    def do_next_situation(self) -> None:
        self.say(BY_ID["next-situation"].idle, "gold")

    def do_variables(self) -> None:
        self.say(BY_ID["variables"].idle, "gold")

    def do_timeout(self) -> None:
        self._poke("timeout")

    def do_heal(self) -> None:
        self._poke("heal")

    def do_crash(self) -> None:
        self._poke("restart" if self._selected in self.clock.moment.now.crashed else "crash")

    def do_split(self) -> None:
        self._play(moves.Interfere(poke_text(cluster.change_side(self.clock.moment, self._selected))))

    def do_drop(self) -> None:
        self._poke_message("drop")

    def do_hold(self) -> None:
        self._poke_message("hold")

    def _poke_message(self, kind: PokeKind) -> None:
        serial = self.view.selection.place if self._page == "messages" else None
        if self._page == INSPECT and isinstance(self._subject, Message):
            serial = self._inspected
        if serial := serial or self._next_message:
            self._poke(kind, serial)
        else:
            text = f"No message to or from this process can arrive, so there is none to {kind}."
            self.game.notices.show(self, text, about=lambda: (self.notice_state, self._next_message))

    @property
    def _next_message(self) -> int | None:
        return cluster.next_message(self.clock.moment, self._selected)

    # The traitor's messages.

    def do_lie(self) -> None:
        self.clock.pause()
        if self.clock.moment.honest:
            self.say(self.session.refusal("dispatch") or "", "gold")
        elif not self.view.open_page(LIES):
            self.say("You can lie only as a traitor, and only with a message that you have not sent.", "gold")

    def do_honest(self) -> None:
        self._play(moves.BeHonest(), then=lambda: self.say("You follow the protocol from here on.", "gold"))

    def do_send(self) -> None:
        row = self.view.selection.row
        if self._page == LIES and row:
            self._play(moves.Draft(row.place or 0, row.sets), moves.Dispatch())
        elif self._waiting:
            self._play(moves.Dispatch())
        elif not self.clock.running:
            self.do_step()
        else:
            self.say("There is nothing to send. {Pause} runs or pauses the clock.", "gold")

    def _arrow(self, dx: int, dy: int) -> None:
        view, row = self.view.focused_panel, self.view.hand.row
        if self._page == INSPECT and dx:
            subjects: list[int | Message] = [*range(len(self.view.stage.choices)), *self.clock.moment.now.wire]
            self._inspect(subjects[(subjects.index(self._subject) + dx) % len(subjects)])
        elif view is self.view.hand and dx and row and row.place is not None:
            label = row.options[(row.options.index(row.value) + dx) % len(row.options)]
            self._play(moves.Draft(row.place, label))
        elif view and not view.move(dx, dy) and view is self.view.stage:
            view.select(((self._selected + dx + dy) % len(view.choices), 0))

    def do_panel(self, number: int) -> None:
        """Select the process with this digit in its name."""
        scene = self.board.scene
        if scene and (at := scene.numbered(number, None)):
            self._inspect(at[0])
        else:
            self.say(f"No process has the number {number}.", "gold")

    # Time.

    def do_pause(self) -> None:
        if self._waiting:
            self._arrow(1, 0)
        elif self.clock.running:
            self.clock.pause()
        elif refusal := self.session.refusal("clock"):
            self.say(refusal, "gold")
        else:
            self.clock.running = True

    def do_faster(self) -> None:
        self._change_speed(1)

    def do_slower(self) -> None:
        self._change_speed(-1)

    def _change_speed(self, by: int) -> None:
        before = self.clock.slowdown
        self.clock.change_speed(by)
        if self.clock.slowdown == before:
            self.say(f"This is the {'fastest' if by > 0 else 'slowest'} speed.", "gold")
        elif not self.clock.running or self._waiting:
            self.say(f"The clock will run {self._speed}.", "muted")

    def do_step(self) -> None:
        self._travel(lambda: cluster.to_next_event(self.session.step.position))

    def do_earlier(self) -> None:
        self._travel(lambda: [moves.Undo()])

    def do_later(self) -> None:
        self._travel(lambda: [moves.Redo()])

    def do_restart(self) -> None:
        self._travel(lambda: [moves.Restart()])

    def do_undo(self) -> None:
        self._travel(lambda: [cluster.before_last_poke(self.session.step.position)])

    def do_branch(self) -> None:
        def tell() -> None:
            self.say(cluster.branch_text(self.session.step.position), "gold")

        self._travel(lambda: [cluster.next_branch(self.session.step.position)], tell)

    def _travel(self, find: Callable[[], list[moves.Move]], then: Callable[[], None] = lambda: None) -> None:
        """Pause, and make the moves that `find` returns for the paused position."""
        self.clock.pause()
        try:
            self._play(*find(), then=then)
        except Refused as refused:
            self.say(str(refused), "gold")

    def do_find_bug(self) -> None:
        def play(found: Setting | None) -> None:
            if found:
                self.game.play_setting(found)

        self.clock.pause()
        self.app.push_screen(FindBug(cluster.setting_of(self.session.step.position)), play)

    # Looking.

    def do_inspect(self) -> None:
        serial = self.view.selection.place if self._page == "messages" else None
        self._inspect(next((m for m in self.clock.moment.now.wire if m.serial == serial), self._selected))
        self.view.open_page(INSPECT)

    def _inspect(self, subject: int | Message) -> None:
        """Select a process, or a message, which would be gone in a moment unless the clock paused."""
        if isinstance(subject, int):
            self._inspected = None
            self.view.stage.select((subject, 0))
        else:
            self._inspected = subject.serial
            self.clock.pause()

    def do_next_panel(self) -> None:
        self.view.next_panel(1)

    def do_previous_panel(self) -> None:
        self.view.next_panel(-1)

    def do_describe(self) -> None:
        self.app.push_screen(Notice("The board in words", self.board.describe))

    def do_leave(self) -> None:
        if self.view.in_drawer:
            self.view.close()
        else:
            self.clock.pause()
            super().do_leave()

    @on(PanelView.Stepped)
    def _on_spot_clicked(self, event: PanelView.Stepped) -> None:
        """A click on a button below the picture, or on a message in it."""
        if event.panel_id == "hand":
            self.action_command(BUTTONS[event.node])
        else:
            self._worker.after_current_job(partial(self._poke, "drop", event.node))

    @on(PanelView.Pointed)
    def _on_cursor_moved(self) -> None:
        """A click can select another process, or open the Inspect page."""
        if self.view.focused_panel is self.view.stage:
            self._inspected = None
        if self.view.drawer.page == INSPECT:
            self.redraw()

    @on(PanelView.Pressed)
    def _on_row_clicked(self, event: PanelView.Pressed) -> None:
        if command := {"hand": "right", LIES: "send", "messages": "drop"}.get(event.panel_id):
            self.action_command(command)
