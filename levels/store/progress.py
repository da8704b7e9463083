"""Summaries of saved games, and the progress derived from them."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from types import MappingProxyType
from typing import Any, Final, NamedTuple
from weakref import WeakKeyDictionary

from levels.format.io.sanitize import clean
from levels.format.upgrade.formats import SPLIT_FROM
from levels.store.transcript import Header, Transcript

_COUNTED = ("set", "dispatch", "bet", "next", "hint", "hinted", "claim", "argue", "poke", "honest")
"""The moves that count for `GameSummary.moves`. A game without any of them is not offered as unfinished."""

_ATTACK = re.compile(r"\[attack(, hinted)?\]\n.")
"""The text of a `write` move that has decisions of an attack. It counts too."""


@dataclass(frozen=True, slots=True)
class Unfinished:
    """A saved game that can be continued. `path` is its transcript; for `moves`, see `_COUNTED`."""

    level_id: str
    path: Path
    moves: int
    header: Header


@dataclass(frozen=True, slots=True)
class Progress:
    """The player's progress.

    Attributes:
        unfinished: the games that can be continued, newest first.
        others: the IDs of other students with games in this folder. Includes "" if there are unclaimed games
            without an ID.
    """

    unfinished: tuple[Unfinished, ...] = ()
    _stars: Mapping[str, int] = field(default_factory=dict)
    _best: Mapping[str, Path] = field(default_factory=dict)
    _tried: frozenset[str] = frozenset()
    others: tuple[str, ...] = ()
    _predicted: frozenset[str] = frozenset()
    _whole: frozenset[str] = frozenset()
    _attacks: Mapping[str, int] = field(default_factory=dict)

    @property
    def earned(self) -> Mapping[str, int]:
        """The stars of each level that has been won."""
        return self._stars

    @property
    def played(self) -> frozenset[str]:
        """The levels in which any moves were made."""
        return self._tried

    def won(self, id: str) -> bool:
        return id in self._stars

    def won_whole(self, id: str) -> bool:
        """Whether a level has been won with all its nights, and so with any encore."""
        return id in self._whole

    def tried(self, id: str) -> bool:
        return id in self._tried

    def stars(self, id: str) -> int:
        return self._stars.get(id, 0)

    def small_star(self, id: str) -> bool:
        """Whether a level has been won with correct predictions."""
        return id in self._predicted

    def best(self, id: str) -> Path | None:
        """The transcript of the best game that won a level; None if it was never won."""
        return self._best.get(id)


@dataclass(frozen=True, slots=True)
class GameSummary:
    """The summary of a transcript, as `progress.json` stores it.

    Attributes:
        stamp: the size and modification time of the file, to detect changes.
        moves: the number of its moves; see `_COUNTED`.
        won, stars: the best result in the transcript.
        predicted: whether it earned the small star.
    """

    stamp: tuple[int, int]
    header: Header
    moves: int
    ended: bool
    won: bool
    stars: int
    predicted: bool = False


def progress_of(plays: Mapping[str, GameSummary], folder: Path, is_free: Callable[[Path], bool]) -> Progress:
    """The progress from the summaries of the files in `folder`. A file `is_free` if open in no other window."""
    stars: dict[str, int] = {}
    best: dict[str, Path] = {}
    unfinished: list[tuple[int, str]] = []
    last_won: dict[str, int] = {}
    for play in plays.values():
        if play.won:
            last_won[play.header.level] = max(last_won.get(play.header.level, 0), play.stamp[1])
    for name, play in plays.items():
        level = play.header.level
        if play.won and play.stars > stars.get(level, -1):
            stars[level], best[level] = play.stars, folder / name
        # Games abandoned before the level was won are no longer offered.
        if not play.ended and play.moves and play.stamp[1] >= last_won.get(level, 0):
            unfinished.append((play.stamp[1], name))
    free = tuple(
        Unfinished(plays[name].header.level, folder / name, plays[name].moves, plays[name].header)
        for _, name in sorted(unfinished, reverse=True)
        if is_free(folder / name)
    )
    tried = frozenset(play.header.level for play in plays.values() if play.moves)
    predicted = frozenset(play.header.level for play in plays.values() if play.won and play.predicted)
    whole = frozenset(play.header.level for play in plays.values() if play.won and not play.header.nights)
    return Progress(free, stars, best, tried, _predicted=predicted, _whole=whole)


def summary(transcript: Transcript, stamp: tuple[int, int]) -> GameSummary:
    """The summary of a transcript, with the result that it records."""
    ends = [move for move in transcript.moves if move["move"] == "end"]
    won = any(move["won"] for move in ends)
    stars = max((move["stars"] for move in ends if move["won"]), default=0)
    moves = sum(
        move["move"] in _COUNTED or bool(_ATTACK.match(move.get("text", ""))) for move in transcript.moves
    )
    ended = bool(transcript.moves) and transcript.moves[-1]["move"] == "end"
    predicted = any(move.get("predicted") for move in ends)
    return GameSummary(stamp, transcript.header, moves, ended, won, stars, predicted)


def entry_of(play: GameSummary) -> dict[str, Any]:
    """The JSON entry of a game in `progress.json`."""
    header = play.header
    return {
        **({"play": header.play} if header.play else {}),
        **({"pack": header.pack} if header.pack else {}),
        **({"nights": list(header.nights)} if header.nights else {}),
        **({"predicted": True} if play.predicted else {}),
        "stamp": list(play.stamp),
        "header": [header.level, header.digest, header.seed, header.student, header.rules],
        "moves": play.moves,
        "ended": play.ended,
        "won": play.won,
        "stars": play.stars,
    }


def summary_from_entry(entry: Any) -> GameSummary:
    """Parse an entry of `progress.json`. Raises `KeyError`, `TypeError` or `ValueError` if it is invalid."""
    size, changed = entry["stamp"]
    level, digest, seed, student, rules = entry["header"]
    number, pack = entry.get("play", ""), entry.get("pack", "")
    # Checked together, since there can be thousands of entries. `join` rejects anything but strings.
    texts = " ".join((level, digest, student, number, pack))
    if texts != clean(texts):
        raise ValueError("a text is not valid")
    nights = tuple(entry.get("nights", ()))
    numbers = (size, changed, seed, rules, entry["moves"], entry["stars"], *nights)
    if {*map(type, numbers)} != {int} or min(numbers) < 0 or entry["stars"] > 3:
        raise ValueError("a number is not valid")
    if type(entry["won"]) is not bool or type(entry["ended"]) is not bool:
        raise ValueError("a flag is not valid")
    header = Header(level, digest, seed, student, rules, play=number, pack=pack, nights=nights)
    predicted = entry.get("predicted") is True
    return GameSummary(
        (size, changed), header, entry["moves"], entry["ended"], entry["won"], entry["stars"], predicted
    )


# On the main path, its attack completes a page. Only the fix wins its game, so a setting records that.

ATTACKS: Final = "path-attacks"
"""The name of a personal setting, with words such as "bad-sensor:3" for a page and the stars of its attack."""


def attack_stars(setting: object) -> dict[str, int]:
    words = (each.rpartition(":") for each in str(setting or "").split())
    return {id: int(stars) for id, _, stars in words if stars in ("1", "2", "3")}


def attacks_setting(stars: Mapping[str, int]) -> str:
    return " ".join(f"{id}:{number}" for id, number in stars.items())


def best_attacks(*settings: object) -> str:
    """The setting with the best stars of all these."""
    every = [attack_stars(each) for each in settings]
    return attacks_setting({id: max(each.get(id, 0) for each in every) for stars in every for id in stars})


def on_path(progress: Progress, successors: Mapping[str, str] = MappingProxyType({})) -> Progress:
    """The progress as the main path counts it. A page is won by its attack, and has nothing to resume.

    A level also has the stars of the retired ones that `successors` maps to it.
    """
    stars = dict(progress._stars)
    parts = ((old, new) for new, olds in SPLIT_FROM.items() for old in olds if old in successors)
    heirs = (*successors.items(), *parts)
    earned = (*progress._attacks.items(), *((new, progress.stars(old)) for old, new in heirs))
    for id, number in (each for each in earned if each[1]):
        stars[id] = max(number, stars.get(id, 0))
    left = tuple(each for each in progress.unfinished if each.level_id not in progress._attacks)
    is_same = stars == progress._stars and not progress._attacks
    return progress if is_same else replace(progress, unfinished=left, _stars=stars, _attacks={})


# A homework mark, as the student sees it.

SELECTED: Final = WeakKeyDictionary[object, object]()
"""The homework that each `Home` has selected. A home itself knows only its ID."""


class OwnMark(NamedTuple):
    """What `grade` gives for a level, before any late penalty. `text` is the export's line for it.

    A win that today's judge does not confirm keeps its `stars`, but not its `points`.
    """

    solved: bool
    stars: int
    points: int | float
    text: str
    maximum: float

    @property
    def sentence(self) -> str:
        return f"Your mark: {self.text}."


@dataclass(frozen=True, slots=True)
class _MarkedProgress(Progress):
    marks: Mapping[str, OwnMark] = field(default_factory=dict)


def with_marks(progress: Progress, marks: Mapping[str, OwnMark]) -> Progress:
    """The progress with the stars of these marks, in place of those that the games record."""
    values = {each.name: getattr(progress, each.name) for each in fields(Progress)}
    values["_stars"] = {id: each.stars for id, each in marks.items() if each.solved}
    return _MarkedProgress(**values, marks=marks)


def marks_of(progress: Progress) -> Mapping[str, OwnMark] | None:
    """The marks by level; None if the games have not been replayed."""
    return progress.marks if isinstance(progress, _MarkedProgress) else None
