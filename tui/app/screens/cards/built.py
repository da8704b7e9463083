"""After a level of cards is won: the player's orders, and replays of the attacks that they survive."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial

from textual import events
from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.content import Content
from textual.widgets import Static
from textual.worker import get_current_worker

from engine.oracle.question import DEFAULT_LIMITS
from levels.cards.beaten import Beaten
from levels.game.built import MOST_ATTACKS, Built
from tui.app.input.keymap import bindings
from tui.app.look.rich_text import keys_line, styled_line
from tui.app.screens.playback import PlaybackScreen
from tui.app.screens.window import Reading, titled_box
from tui.platform import run_job, yield_to_ui
from tui.view.board.model import Board, Header
from tui.view.cards.beaten import beaten_scene, caption, without_line
from tui.view.draw.lines import InkLine
from tui.view.reports.playback import Slide
from tui.view.results.built import TITLE, attack_lines, attack_name, orders_lines

_WIDEST = 100
_FRAME = 6, 3
"""The columns and lines that the frame, its padding, a scroll bar and the keys take."""
_DIGITS = range(1, MOST_ATTACKS + 1)


class BuiltScreen(Reading[bool]):
    """Returns True if the player goes on, to what `onward` names. Attacks are added as they are found."""

    BINDINGS = [
        ("enter", "onward", "continue"),
        ("escape,q,Q", "close", "close"),
        *((str(digit), f"replay({digit})", "replay") for digit in _DIGITS),
    ]

    def __init__(self, built: Built, onward: str) -> None:
        super().__init__(classes="-sheet")
        self._built, self._onward = built, onward
        self.attacks: list[Beaten] = []
        self.is_searching = True

    def compose(self) -> ComposeResult:
        with titled_box(TITLE):
            with VerticalScroll(can_focus=False):
                yield Static(id="orders")
            yield Static(id="attacks")
            yield Static(classes="keys")

    def on_mount(self) -> None:
        run_job(self, self._search, group="session")

    def _search(self) -> None:
        job = get_current_worker()

        def stop() -> bool:
            yield_to_ui()
            return job.is_cancelled

        for attack in self._built.attacks(replace(DEFAULT_LIMITS, stop=stop)):
            self.call_later(self._add, attack)
        self.call_later(self._add, None)

    def _add(self, attack: Beaten | None) -> None:
        """None ends the list."""
        self.attacks += [attack] if attack else []
        self.is_searching = attack is not None
        self.on_resize()

    def key_hints(self) -> Sequence[tuple[str, str]]:
        digits = f"1-{len(self.attacks)}" if self.attacks[1:] else "1"
        replay = [(digits, "replay an attack")] if self.attacks else []
        return ("enter", self._onward), *replay, ("esc", "back")

    def on_resize(self) -> None:
        width, glyphs = min(_WIDEST, self.game.room.width) - _FRAME[0], self.game.glyphs
        below: list[InkLine] = [(), *attack_lines(self.attacks, width, glyphs)]
        if self.is_searching and len(self.attacks) < MOST_ATTACKS:
            below.append((("Looking for attacks ...", "muted"),))
        below = below if below[2:] else []
        # The orders leave room for a full list, so that they do not change as it grows.
        height = self.game.room.height - _FRAME[1] - MOST_ATTACKS - 2
        orders = orders_lines(self._built, self.attacks, (width, height), glyphs)
        self.query_one(".dialog").styles.max_height = self.game.room.height - max(0, height - len(orders))
        for id, lines in (("#orders", orders), ("#attacks", below)):
            self.query_one(id, Static).update(Content("\n").join(map(styled_line, lines)))
        self.query_one(".keys", Static).update(keys_line(*self.key_hints()))

    def action_onward(self) -> None:
        self.dismiss(True)

    def action_replay(self, number: int) -> None:
        if number > len(self.attacks):
            self.game.keyboard.explain(f"There is no attack {number}.")
        else:
            self.app.push_screen(SurvivedScreen(tuple(self.attacks), number - 1))

    def on_click(self, event: events.Click) -> None:
        if event.widget is self.query_one("#attacks") and 0 < event.y - 1 <= len(self.attacks):
            self.action_replay(event.y - 1)


class SurvivedScreen(PlaybackScreen):
    """Shows one attack at a time. The arrows step through its run."""

    BINDINGS = [each for each in bindings("play") if getattr(each, "id", "") in (f"panel-{n}" for n in _DIGITS)]

    def __init__(self, attacks: Sequence[Beaten], first: int) -> None:
        super().__init__([_slide(each, number, len(attacks)) for number, each in enumerate(attacks, 1)])
        self.index, self.view.stage.has_step_keys = first, True

    def on_mount(self) -> None:
        self.call_after_refresh(self.do_panel, self.index + 1)

    def action_command(self, id: str) -> None:
        if id == "act" and not self.skip_animation():
            self.do_panel((self.index + 1) % len(self.slides) + 1)
        elif id in ("up", "down"):
            super().action_command("earlier" if id == "up" else "later")
        elif id != "act":
            super().action_command(id)

    def do_panel(self, number: int) -> None:
        """Play the attack with this number."""
        if number > len(self.slides):
            self.game.keyboard.explain(f"There is no attack {number}.")
            return
        self.index, self.view.stage.step = number - 1, None
        self.redraw()
        self.animate_from(self.slides[self.index].board.scene)

    def _step(self, by: int) -> None:
        if not self.view.stage.step_by(by):
            self.game.keyboard.explain(f"There is no {'next' if by > 0 else 'earlier'} step.")

    def footer_words(self) -> dict[str, str]:
        return {"act": "next attack" if self.slides[1:] else "again", "earlier": "step", "leave": "back"}


def _slide(attack: Beaten, number: int, count: int) -> Slide:
    header = Header("", "", attack_name(attack), "", f"attack {number} of {count}")
    status, scene = f"{caption(attack)} {without_line(attack)}", cache(partial(beaten_scene, attack))
    return Slide(Board(header, (), status=status, story=status, build_scene=scene, turn=number))
