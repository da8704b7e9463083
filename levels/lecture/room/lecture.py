"""The sequence of games in a hosted room, and the timer of each phase."""

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import astuple
from hashlib import sha256
from pathlib import Path
from time import monotonic, time
from typing import Any, Final

from levels.format.io.files import Unreadable, read_bytes, reason, replace_text
from levels.lecture.room.army import PHASES, Army
from levels.lecture.room.room import CODE_LENGTH, Participant, PollQuestion, Room, RoomResult, new_code

GAMES = {(3, False): "armies of three", (4, False): "armies of four", (3, True): "signed messages"}
"""The games in order, by army size and whether messages are signed."""

RESULT_PAGES = ("hall", "protocol", "summary")

PHASE_SECONDS = 40.0
LAST_CALL_SECONDS = 4.0
"""The time left to change an answer once everybody has answered."""
SHORTEST_PHASE_SECONDS = 1.5
"""A request to end a phase sooner was meant for the phase before it."""


class Lecture:
    """Leads a room through its games. A game in progress starts paused, so that phones can reconnect."""

    def __init__(self, room: Room, clock: Callable[[], float] = monotonic) -> None:
        self.room, self._clock = room, clock
        if room.phase in ("poll", "closed"):  # Left by `present --phones`.
            room.lobby()
        if room.phase == "lobby" and self.next_game is None:
            room.results.clear()
        self._start_phase()
        self.paused = self.playing

    def _start_phase(self) -> None:
        self._started = self._ticked = self._clock()
        self._result_page = 0
        self.seconds_left = PHASE_SECONDS
        self.paused = False

    @property
    def playing(self) -> bool:
        """Whether the phones are being asked for their moves."""
        return self.room.phase in PHASES

    @property
    def page(self) -> str:
        """What the projector shows: "lobby", "rules", or one of `PHASES` or `RESULT_PAGES`."""
        return RESULT_PAGES[self._result_page] if self.room.phase == "result" else self.room.phase

    @property
    def next_game(self) -> tuple[int, bool] | None:
        """The first game that this class has not played yet."""
        played = {(result.size, result.signed) for result in self.room.results}
        return next((game for game in GAMES if game not in played), None)

    def begin(self, size: int, signed: bool) -> str:
        """Start a game and its timer. Returns why that is not possible, or ""."""
        return self._open(self.room.begin, size, signed)

    def explain(self, size: int, signed: bool) -> str:
        """Show a game's rules, without a timer. Returns why that is not possible, or ""."""
        return self._open(self.room.explain, size, signed)

    def _open(self, enter: Callable[[int, bool], None], size: int, signed: bool) -> str:
        if self.playing:
            return "Finish this game first."
        if not self.room.connected:
            return "No phone is connected yet."
        enter(size, signed)
        self._start_phase()
        return ""

    def forward(self) -> str:
        """Resume, or go to the next phase, page or game. Returns why that is not possible, or ""."""
        if self.paused:
            self.toggle_pause()
        elif self.playing:
            if self._clock() - self._started < SHORTEST_PHASE_SECONDS:
                return "This phase has only just started."
            self.end_phase()
        elif self.page == "rules":
            return self.begin(self.room.size, self.room.signed)
        elif self.page in RESULT_PAGES[:-1]:
            self._result_page += 1
        else:
            return self.explain(*self.next_game) if self.next_game else "That was the last game."
        return ""

    def back(self) -> str:
        """Go to the previous page of a result. Returns why that is not possible, or ""."""
        if not self._result_page:
            return "You cannot go back from here."
        self._result_page -= 1
        return ""

    def end_phase(self) -> None:
        """End the phase now. The computer plays for those who have not answered."""
        self.room.advance()
        self._start_phase()

    def toggle_pause(self) -> None:
        """Stop or restart the timer. Phones can answer either way."""
        self.paused = self.playing and not self.paused
        self._started = self._ticked = self._clock()

    def start_over(self) -> None:
        """Clear the results and return to the lobby. Connected phones stay."""
        self.room.results.clear()
        self.room.lobby()
        self._start_phase()

    def tick(self) -> bool:
        """Run the timer. Returns whether the phones need a new phase or countdown."""
        before, self._ticked = self._ticked, self._clock()
        if self.paused or not self.playing:
            return False
        self.seconds_left -= self._ticked - before
        if self.seconds_left <= 0:
            self.end_phase()
            return True
        if self.room.connected and not self.room.waiting and self.seconds_left > LAST_CALL_SECONDS:
            self.seconds_left = LAST_CALL_SECONDS
            return True
        return False


# Saves a room, so that a restarted host carries on with the same code, seats and answers.

_FORMAT: Final = 1
_MAX_BYTES: Final = 2**20
_RESUME_SECONDS: Final = 6 * 3600
_PLAIN_FIELDS: Final = ("code", "phase", "step", "size", "signed")


class SaveError(Exception):
    """A room cannot be saved or restored. The text is for the lecturer."""


def save(room: Room, path: Path) -> None:
    """Write a room atomically, or raise `SaveError`."""
    data = {name: getattr(room, name) for name in _PLAIN_FIELDS} | {
        "poll": room.poll,
        "results": [astuple(result) for result in room.results],
        "armies": [(army.traitor, army.order, army.run.picks) for army in room.armies],
        "players": [(token, p.place, p.dealt, p.answers) for token, p in room.players.items()],
    }
    try:
        replace_text(path, json.dumps({"format": _FORMAT, "checksum": _checksum(data), "room": data}))
    except OSError as error:
        raise SaveError(f"{path}: cannot save the room: {reason(error)}. Avoid restarting the host.") from None
    # The file holds the tokens. Some file systems have no permissions.
    with suppress(OSError):
        path.chmod(0o600)


def restore(path: Path) -> Room | None:
    """The saved room, with everyone disconnected; None if there is no file.

    A room from an earlier lecture keeps its code and tokens, but returns to the lobby without results.
    Only a short code from an older release is replaced then, because a script could guess it.

    Raises:
        SaveError: the file is unreadable or damaged. It is left as it is.
    """
    problem = "the saved room is damaged"
    try:
        if not path.exists():
            return None
        saved = json.loads(read_bytes(path, _MAX_BYTES))
        if saved["format"] > _FORMAT:
            problem = "the room was saved by a newer version of Strategikon"
        elif saved["checksum"] == _checksum(saved["room"]):
            room = _room(saved["room"])
            if time() - path.stat().st_mtime > _RESUME_SECONDS:
                room.results.clear()
                room.lobby()
                if len(room.code) < CODE_LENGTH:
                    room.code = new_code()
            return room
    except Unreadable as error:
        problem = str(error)
    except OSError as error:
        problem = reason(error)
    except ValueError, LookupError, TypeError, RecursionError:
        pass
    raise SaveError(f"{path}: {problem}. Move or delete it to start a new room.")


def _checksum(data: object) -> str:
    return sha256(json.dumps(data, sort_keys=True).encode()).hexdigest()


def _room(data: dict[str, Any]) -> Room:
    room = Room()
    for name in _PLAIN_FIELDS:
        setattr(room, name, data[name])
    text, options = data["poll"]
    room.poll = PollQuestion(text, tuple(options))
    room.results = [RoomResult(*result) for result in data["results"]]
    room.armies = [Army(number, room.size, room.signed, *army) for number, army in enumerate(data["armies"], 1)]
    for token, place, dealt, answers in data["players"]:
        room.players[token] = Participant(tuple(place) if place else None, dealt, answers)
    return room
