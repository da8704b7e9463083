"""The folder with a player's transcripts, progress and settings.

It contains `transcripts/` with one file for each game, `progress.json` with their summaries, `student.json`,
`settings.json`, `signs.txt` with the symbols already explained, `drafts/` with the texts of blank pages, and
the cache `verdicts/`. If something cannot be read or written, the game goes on, and `Home.warning` reports it.
"""

import os
import time
import weakref
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from threading import Lock
from typing import Final

from levels.format.io.files import reason, try_lock
from levels.format.io.sanitize import clean
from levels.store.drafts import DRAFTS, DraftFile, move_draft
from levels.store.owners import draft_stem, personal_key
from levels.store.progress import ATTACKS, GameSummary, Progress, attack_stars, best_attacks, progress_of
from levels.store.recorder import Recorder
from levels.store.records import (
    KnownSymbols,
    Records,
    SentLetters,
    Setting,
    Settings,
    Students,
    clean_id,
    count_by_student,
    infer_students,
    same_student,
)
from levels.store.saved_games import SavedGames
from levels.store.transcript import SANDBOX, Header, Transcript, read_transcript, time_text
from levels.store.verdict_cache import VerdictCache

_STUDENTS_BYTES: Final = 64 * 2**10
_STUDENTS: Final = "student.json"


class Home:
    """The folder with a player's data. It is created when there is something to save.

    Attributes:
        pack: the ID of the current pack; "" for the campaign.
        digests: the play digests of levels whose games count for this pack even if played outside it.
        is_reworded: whether a game is of one of the pack's levels under other wording, and so counts too.
        levels: the play digests of the pack's levels; if empty, all its games count. Two courses
            may use the same pack ID.
        nights: the nights that the pack sets, by level. Games with other nights do not count.
        signs: the symbols and terms that have been explained to the player.
        sent: what really happened in the games that were sent to a friend.
        verdicts: the cached verdicts on the player's standing orders.
    """

    def __init__(self, path: str | os.PathLike[str]) -> None:
        self.path = Path(path)
        self._missing = ""
        """Why no folder is available; "" if it exists or can be created."""
        self._failure = ""
        """The first failure to save. Any others most likely have the same cause."""
        self._damaged: dict[str, None] = {}
        """A sentence on each file that cannot be read."""
        self._recorders: weakref.WeakSet[Recorder] = weakref.WeakSet()
        self._unsaved: set[Recorder] = set()
        """The games that could not be saved. They stay in memory after they are left."""
        self._drafts: dict[Path, DraftFile] = {}
        self._lock = Lock()
        """Protects `_recorders`: games are opened in another thread while the screen reads `warning`."""
        self._records = Records(self.path, self._warn, self._report_damage)
        self._settings = Settings(self._records)
        self._stored = SavedGames(self.transcripts, self._records, self._warn, self._report_damage)
        self._student = ""
        """The current student ID; "" until one is set."""
        self._ids: tuple[str, ...] = ()
        """The cache of `_own_ids`."""
        self._inferred: Students | None = None
        """The student inferred from the first release's saved games; None until they are read."""
        self.pack = ""
        self.digests: frozenset[str] = frozenset()
        self.is_reworded: Callable[[Header], bool] = lambda header: False
        self.levels: frozenset[str] = frozenset()
        self.nights: Mapping[str, tuple[int, ...]] = {}
        self.sent = SentLetters(self._records)
        self.verdicts = VerdictCache(self.path / "verdicts")
        self.signs = KnownSymbols(self.path / "signs.txt", self._warn, self._own_keys)

    @classmethod
    def default(cls) -> Home:
        """The folder in STRATEGIKON_HOME, or the system's usual folder for application data."""
        named = os.environ.get("STRATEGIKON_HOME")
        if named:
            folder = os.path.expanduser(named)
            missing = f"the home folder in {clean(named, 80)} is not known"
        else:
            # Imported here, since it is not needed if STRATEGIKON_HOME is set.
            from platformdirs import user_data_dir

            missing = "there is no home folder; set STRATEGIKON_HOME to choose one"
            try:
                folder = user_data_dir("strategikon", appauthor=False)
            except RuntimeError:
                folder = "~"
        if not folder.startswith("~"):
            return cls(folder)
        home = cls(os.devnull)
        home._missing = missing
        home._warn(f"Nothing will be saved: {missing}.")
        return home

    @property
    def transcripts(self) -> Path:
        return self.path / "transcripts"

    @property
    def warnings(self) -> list[str]:
        """What cannot be saved or read, with a sentence for each problem."""
        games = (recorder.warning for recorder in self._open_recorders if recorder.warning)
        return list(filter(None, (next(games, self._failure), *self._damaged)))

    @property
    def warning(self) -> str:
        return " ".join(self.warnings)

    @property
    def has_unsaved_game(self) -> bool:
        return any(recorder.warning for recorder in self._open_recorders)

    def save_again(self) -> str:
        """Retry whatever could not be saved. Returns why a game or a draft still is not; "" if all are."""
        self._settings.save_again()
        for draft in list(self._drafts.values()):
            draft.save_again()
        self._save_games_again()
        problems = (
            *(each.warning for each in self._unsaved),
            *(each.problem for each in self._drafts.values()),
        )
        return " ".join(dict.fromkeys(filter(None, problems)))

    def _save_games_again(self) -> None:
        for recorder in list(self._unsaved):
            self._unsaved.discard(recorder)
            recorder.save()

    @property
    def _open_recorders(self) -> list[Recorder]:
        with self._lock:
            return list(self._recorders)

    def _track(self, recorder: Recorder) -> None:
        recorder.on_failure = self._unsaved.add
        with self._lock:
            self._recorders.add(recorder)

    def _warn(self, sentence: str) -> None:
        self._failure = self._failure or clean(sentence, 300)

    def _report_damage(self, sentence: str) -> None:
        self._damaged[clean(sentence, 400)] = None

    # Students.

    @property
    def student(self) -> str:
        """The current student ID, or "". The default comes from `whoami`; setting it affects this run only."""
        if not self._student:
            # Cached, so that `whoami` in another window does not affect this run.
            self._student = self.students.student
        return self._student

    @student.setter
    def student(self, id: str) -> None:
        self._student = clean_id(id)
        self._ids = ()

    @property
    def students(self) -> Students:
        """The default student, and the owner of games saved without an ID."""
        record = self._records.read(_STUDENTS, _STUDENTS_BYTES)
        if record is not None:
            try:
                return Students.of(record)
            except ValueError:
                self._records.set_aside(_STUDENTS)
        if self._inferred is None:
            self._summaries()
        return self._inferred or Students()

    @property
    def _own_ids(self) -> tuple[str, ...]:
        """The student's ID, followed by "" if the work without an ID is theirs too."""
        if not self._ids:
            me = self.student
            self._ids = (me, "") if me and same_student(me, self.students.unnamed) else (me,)
        return self._ids

    def _own_keys(self, name: str) -> list[str]:
        return [personal_key(id, name) for id in self._own_ids]

    def personal(self, name: str) -> str:
        """The key of one of this student's own settings. A new one must be added to `owners.is_personal`."""
        key, *without_id = self._own_keys(name)
        return name if without_id and name in self.settings else key

    def count_plays(self) -> dict[str, int]:
        """The number of saved games per student, in alphabetical order; "" counts those without an ID."""
        return count_by_student(play.header.student for play in self._summaries().values())

    def save_students(self, students: Students) -> bool:
        """Save the default student, and return whether that succeeded. If not, `warning` says why."""
        stored = self._records.read(_STUDENTS, _STUDENTS_BYTES) or {}
        return self._records.write(_STUDENTS, stored | students.record, "Your ID is not being saved")

    def _own_games(self, plays: Mapping[str, GameSummary], *, outdated: bool = False) -> dict[str, GameSummary]:
        """Keep only the games of the current student and pack, and perhaps those at its `outdated` levels."""
        me, students = self.student, self.students
        names = {name for name in _names(plays) if same_student(students.owner(name), me)}
        return {
            file: play
            for file, play in plays.items()
            if play.header.student in names
            and (self._in_pack(play.header) or (outdated and play.header.pack == self.pack))
        }

    def _in_pack(self, header: Header) -> bool:
        """Whether a game belongs to the current pack. War room games belong to every pack."""
        if header.level == SANDBOX:
            return True
        if header.pack == self.pack:
            is_known = not self.levels or header.digest in self.levels or self.is_reworded(header)
            return is_known and header.nights == self.nights.get(header.level, header.nights)
        has_same_nights = header.nights == self.nights.get(header.level, ())
        return header.digest in self.digests and not header.pack and has_same_nights

    # Saved games.

    def plays(self, *, outdated: bool = False) -> dict[Path, GameSummary]:
        """`outdated` adds the games at other versions of the pack's levels."""
        own = self._own_games(self._summaries(), outdated=outdated)
        return {self.transcripts / file: play for file, play in sorted(own.items())}

    def begin(self, header: Header) -> Recorder:
        """A recorder for a new game. Its file is created at the first move.

        The student and the pack default to the current ones.
        """
        header = replace(
            header,
            student=header.student or self.student,
            play=header.play or os.urandom(16).hex(),
            began=header.began or time_text(time.time()),
            pack="" if header.level == SANDBOX else header.pack or self.pack,
        )
        recorder = Recorder(header, lambda: self._new_file(header.level))
        self._track(recorder)
        return recorder

    def resume(self, path: str | os.PathLike[str]) -> tuple[Transcript, Recorder]:
        """Continue a saved game, in only one window at a time.

        If the file cannot be written, new moves are kept in memory, and `warning` says so.

        Raises:
            Busy: the game is open in another window.
            TranscriptError: the transcript cannot be read.
        """
        file = Path(path)
        self._save_games_again()
        self._release(file)
        try:
            transcript, recorder = Recorder.resume(file)
        except OSError as error:
            transcript = read_transcript(file)
            recorder = Recorder(transcript.header, None)
            recorder.warning = f"This game is not being saved: {reason(error)}."
        self._track(recorder)
        return transcript, recorder

    def _release(self, file: Path) -> None:
        """Close the file of a game that this process still has open."""
        for recorder in self._open_recorders:
            if recorder.path == file:
                recorder.close()
                with self._lock:
                    self._recorders.discard(recorder)

    def _new_file(self, level: str) -> Path:
        if self._missing:
            raise FileNotFoundError(0, self._missing)
        return self._stored.new_file(level)

    # Progress.

    def progress(self) -> Progress:
        """The player's progress, as the games record it. They can be edited, so no mark rests on this."""
        every = self._summaries()
        plays = self._own_games(every)
        progress = progress_of(plays, self.transcripts, self._is_free)
        attacks = (
            {} if self.pack else attack_stars(best_attacks(*map(self.settings.get, self._own_keys(ATTACKS))))
        )
        return replace(progress, others=self._others(every), _attacks=attacks)

    def _others(self, plays: Mapping[str, GameSummary]) -> tuple[str, ...]:
        """The other students with saved games here; see `Progress`."""
        me, students = self.student, self.students
        claimed = students.said or bool(students.unnamed)
        return tuple(
            name
            for name in count_by_student(_names(plays))
            if not same_student(name, me) and (name or not claimed)
        )

    def _summaries(self) -> dict[str, GameSummary]:
        """The summaries of all students' games, by file name."""
        self._save_games_again()
        plays = self._stored.summaries()
        if self._inferred is None:
            self._inferred = infer_students(play.header for play in plays.values())
        return plays

    def _is_free(self, file: Path) -> bool:
        """Whether no other window has this game open."""
        if any(recorder.path == file for recorder in self._open_recorders):
            return True
        try:
            descriptor = os.open(file, os.O_RDONLY | getattr(os, "O_BINARY", 0))
        except OSError:
            return False
        try:
            return try_lock(descriptor)
        finally:
            os.close(descriptor)

    def draft(self, level: str) -> DraftFile:
        """The text on a blank page. Each student and pack has its own."""
        path = self.draft_file(level)
        if earlier := self._drafts.get(path):
            earlier.save_again()
        self._drafts[path] = DraftFile(path, self._report_damage)
        return self._drafts[path]

    def draft_file(self, level: str) -> Path:
        """A draft that was begun without an ID stays in its file. If the student has both, they are merged."""
        own, *others = (self.path / DRAFTS / f"{draft_stem(level, id, self.pack)}.txt" for id in self._own_ids)
        for without_id in filter(os.path.lexists, others):
            if os.path.lexists(own):
                with suppress(OSError):
                    move_draft(without_id, own)
                    return own
            return without_id
        return own

    # Settings.

    @property
    def settings(self) -> dict[str, Setting]:
        """A copy of the settings. Unknown keys of a newer version are kept."""
        return self._settings.now

    def save_settings(self, settings: Mapping[str, Setting]) -> None:
        """Save the settings. If this fails, they apply until the game ends, and `warning` says so."""
        self._settings.save(settings)


def _names(plays: Mapping[str, GameSummary]) -> set[str]:
    return {play.header.student for play in plays.values()}
