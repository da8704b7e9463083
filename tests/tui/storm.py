"""Random keys, key bursts and window resizes on every screen of the game.

Each run is short and depends only on its seed. All runs of a storm share one app, so it starts only once.
"""

from asyncio import Event, sleep
from collections.abc import Callable, Iterator
from pathlib import Path
from random import Random
from time import monotonic
from typing import Any

from textual import events
from textual.geometry import Size

from engine.protocols import PROTOCOLS
from levels.format import campaign
from levels.format.level import Level
from levels.game.move_rules import Refused
from levels.game.opening import open_session
from levels.game.recording import RecordedLevel
from levels.game.session import LevelSession, Session
from levels.store.home import Home
from levels.war_room import example, open_war_room
from tests.tui.app.screens.player import SMALL, Player, PlayScreen
from tui.app.look.theme import NIGHT
from tui.app.main import StrategikonApp
from tui.view.game_board import board_of
from tui.view.hall.show import show_for

SIZES = ((40, 10), (59, 24), (80, 19), (60, 20), (80, 24), (120, 36))
"""On both sides of the least size that shows a board."""

WINDOWS = ("f4", "question_mark", "f5", "slash", "d", "h", "s", "i", "w", "enter")
"""Keys that open a window over some screen or other."""

COMMON = (
    "enter",
    "enter",
    "enter",
    "escape",
    "escape",
    "up",
    "down",
    "left",
    "right",
    "space",
    "tab",
    *WINDOWS,
)
ON_BOARD = ("enter", "enter", "space", "space", "up", "down", "left", "right", "tab", "end", *"arxcuf123")
OTHERS = (
    *(chr(code) for code in range(33, 127) if chr(code).isalnum()),
    *("left_square_bracket", "right_square_bracket", "equals_sign", "minus", "full_stop", "comma"),
    *(f"f{number}" for number in range(1, 13)),
    *("shift+tab", "home", "end", "pageup", "pagedown", "backspace", "delete", "é"),
    *("ctrl+p", "ctrl+a", "ctrl+c", "ctrl+q", "ctrl+u", "ctrl+end"),
)


PACK = campaign.shipped()
"""Read once for all runs."""


def wander(session: Session, random: Random, moves: int) -> None:
    """Makes random moves, as far as they are legal."""
    for _ in range(moves):
        try:
            if session.status == "betting":
                session.bet(random.randrange(len(session.bet_options)))
            elif session.status == "between":
                session.next_stage()
            elif session.over:
                break
            else:
                for place, choice in enumerate(session.batch):
                    session.set(place, random.choice(choice.options).label)
                session.dispatch()
        except Refused:
            continue
    # The worker hands over a step with its board and scene built.
    _ = board_of(session).scene


# Where a run begins.


def campaign_screen(app: StrategikonApp, random: Random) -> None:
    app.show_campaign(random.choice(app.pack.ids))


def briefing(app: StrategikonApp, random: Random) -> None:
    app.start_level(random.choice(app.pack.ids))


def played(app: StrategikonApp, random: Random, moves: int) -> Session:
    session = open_session(app.pack.level(random.choice(app.pack.ids)), home=app.home)
    wander(session, random, moves)
    return session


def board(app: StrategikonApp, random: Random) -> None:
    app.show_board(played(app, random, random.randrange(4)))


def claim(app: StrategikonApp, random: Random) -> None:
    session = played(app, random, 1)
    if session.refusal("claim") is None:
        session.claim()
    app.show_board(session)


def debrief(app: StrategikonApp, random: Random) -> None:
    session = played(app, random, 12)
    app.show_board(session)


def war_room(app: StrategikonApp, random: Random) -> None:
    found = example(random.choice(list(PROTOCOLS)))
    app.show_war_room(found.setting if random.random() < 0.7 else None)


def sandbox(app: StrategikonApp, random: Random) -> None:
    session = open_war_room(example(random.choice(list(PROTOCOLS))).setting, home=app.home)
    wander(session, random, random.randrange(6))
    app.show_board(session)


def replay(app: StrategikonApp, random: Random) -> None:
    moves: list[dict[str, Any]] = []
    level = app.pack.level(random.choice(app.pack.ids))
    wander(LevelSession(level, record=moves.append), random, random.randrange(8))
    game = RecordedLevel(LevelSession(level), moves, quiet=random.random() < 0.5)
    _ = board_of(game).scene  # As the loading dialog does.
    app.replay(game)


def lecture(app: StrategikonApp, random: Random) -> None:
    show = show_for(
        app.pack.level(random.choice(("three-tents", "crashed-or-slow", "four-computers"))), app.home
    )
    for _ in range(random.randrange(12)):
        show.forward()
    app.present(show)


PLACES: tuple[Callable[[StrategikonApp, Random], None], ...] = (
    campaign_screen, briefing, board, board, claim, debrief, war_room, sandbox, replay, lecture,
)  # fmt: skip


# What happens in it.


def one(random: Random) -> str:
    """A key, or a click somewhere."""
    if random.random() < 0.1:
        return f"click:{random.randrange(80)},{random.randrange(24)}"
    return random.choice(COMMON if random.random() < 0.6 else OTHERS)


def steps(random: Random) -> Iterator[str | tuple[int, int]]:
    """Sizes of the terminal, and keys that arrive together, in one line."""
    if random.random() < 0.25:
        yield random.choice(SIZES)
    burst = [one(random) for _ in range(random.randint(1, 3))]
    if random.random() < 0.3:
        burst.insert(0, random.choice(WINDOWS))
    yield " ".join(burst)
    if random.random() < 0.1:
        yield random.choice(SIZES)
        yield one(random)


class Storm:
    """The game, and what happens to it.

    Args:
        somebody: at the keyboard of the game.
        folder: where each run keeps what it plays.
    """

    def __init__(self, somebody: Player, folder: Path) -> None:
        self.player, self.app, self.folder = somebody, somebody.app, folder
        # Whoever leaves the game has not found a fault: it goes on with the next key.
        self.app.exit = lambda *_, **__: None

    async def run(self, seed: int) -> None:
        """One run. What it changes in the application is as before when the next one begins."""
        random = Random(seed)
        self.forget(seed)
        place, script = random.choice(PLACES), []
        try:
            place(self.app, random)
            await self.shown()
            for step in steps(random):
                script.append(step)
                self.send(step)
                # The next step may come before this one is through.
                if random.random() < 0.7:
                    await self.heard()
            if self.app.size != SMALL:
                self.send(SMALL)
            await self.shown()
        finally:
            if self.app._exception is not None:
                self.app._exception.add_note(f"Run {seed} ended the game: {place.__name__}, then {script}.")
                raise self.app._exception

    async def run_level(self, level: Level, rounds: int) -> None:
        """Random input on one level's board, with films. Every screen is rendered."""
        random, app, screen = Random(level.id), self.app, None
        self.forget(level.id)
        for _ in range(rounds):
            if screen is None or (app.screen is not screen and random.random() < 0.7):
                session = open_session(level, home=app.home)
                wander(session, random, random.randint(1, 4))
                self.send(random.choice(SIZES[3:]))
                await self.shown()
                app.show_screen(screen := PlayScreen(session))
                screen.animator.manual = True
            if random.random() < 0.15:
                self.send(random.choice(SIZES))
            self.send(
                " ".join([*random.choices(ON_BOARD, k=4), *([one(random)] if random.random() < 0.4 else [])])
            )
            await self.shown()
            for _ in range(random.randrange(8)):
                screen.animator.advance()
            if app._exception is not None:
                raise app._exception
            self.player.shown()
        await self.end()

    async def end(self) -> None:
        """Leave no key behind. Unlike the real game, Pilot closes the screens while it still delivers keys."""
        self.app.discard_waiting_keys()
        await self.shown()

    def forget(self, seed: int | str) -> None:
        """A new player, with no settings and nothing on the desk of the war room."""
        self.app.home, self.app.pack = Home(self.folder / str(seed)), PACK
        self.app.desk = None
        self.app.theme = NIGHT
        self.app.animation_level = "none"
        if self.app.ascii:
            self.app.draw_in_ascii(False)

    def send(self, step: str | tuple[int, int]) -> None:
        """Changes the size of the terminal, or sends keys and clicks without a pause between them."""
        if isinstance(step, tuple):
            size = Size(*step)
            self.app._driver._size = size
            self.app.post_message(events.Resize(size, size))
            return
        for key in step.split():
            if key.startswith("click:"):
                x, y = (int(part) for part in key[6:].split(","))
                for kind in (events.MouseDown, events.MouseUp):
                    self.app.post_message(kind(None, x, y, 0, 0, 1, False, False, False, x, y))
            else:
                self.app.post_message(events.Key(key, key if len(key) == 1 else None))

    async def heard(self) -> None:
        """Until all keys have done what they do; slow moves and the oracle go on beside it."""
        arrived = Event()
        self.app.call_later(arrived.set)
        while self.app._exception is None and (not arrived.is_set() or monotonic() < self.app._busy_until):
            await sleep(0)

    async def shown(self) -> None:
        """Until the screen and all that is on it have nothing left to do."""
        await self.heard()
        await self.player.pilot._wait_for_screen()
