"""The oral sheets: questions about each student's own protocol, and their answers."""

import hmac
import json
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor, as_completed
from contextlib import suppress
from dataclasses import replace
from hashlib import sha256
from multiprocessing import get_context
from pathlib import Path
from random import Random
from typing import Any, TextIO

from engine.simulator.host import JUDGE_BYTES
from engine.simulator.workers import use_one_worker
from engine.util.grammar import quantity
from engine.util.resources import START_METHOD, processes_that_fit
from levels.course.grading.class_work import ClassWork
from levels.course.grading.graded import Attempt, Graded, Winner
from levels.course.grading.homework import Homework
from levels.course.grading.marking.decided_work import fingerprints, oral_case
from levels.course.grading.marking.decisions import read_decisions
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.doubts import ORAL
from levels.course.grading.replaying.class_replay import ClassReplay
from levels.course.keys import read_or_make_key
from levels.course.oral.flaws import QUESTIONS
from levels.course.oral.questions import OralSheet, Pool, chosen, protocol_of, winners_to_examine
from levels.course.oral.sheets import EXAMINER, STUDENTS, examiners_file, students_file
from levels.course.roster import roster_of
from levels.format.io.errors import write_file
from levels.format.io.sanitize import clean
from levels.store.verdict_cache import engine_digest
from tui.cli.commands.output import output_files, print_json
from tui.cli.progress import show_count
from tui.view.reports.oral import pool_of

Examined = tuple[str, Winner]
"""A level's ID, and a protocol that has won it."""


class _Saved:
    """The seed and the results of finished searches, so that another run resumes, and asks the same."""

    def __init__(self, folder: Path) -> None:
        self._secret = read_or_make_key(folder / "seed")
        self._folder = folder / engine_digest()[:12]
        self._earlier = sorted(each for each in folder.iterdir() if each.is_dir())

    def random(self, subject: str) -> Random:
        return Random(hmac.digest(self._secret, subject.encode(), "sha256"))

    def get(self, subject: str) -> Any:
        with suppress(OSError, ValueError):
            return json.loads(self._file(subject).read_bytes())
        return None

    def pool(self, examined: Examined) -> Pool | None:
        """The sheets may be printed already, so the questions that an earlier version has found come first."""
        for folder in (*self._earlier, self._folder):
            with suppress(OSError, ValueError):
                return Pool.model_validate_json((folder / self._file(_key(examined)).name).read_bytes())
        return None

    def put(self, subject: str, data: object) -> None:
        write_file(self._file(subject), json.dumps(data).encode())

    def _file(self, subject: str) -> Path:
        return self._folder / f"{sha256(subject.encode()).hexdigest()[:32]}.json"


def _key(examined: Examined) -> str:
    id, (digest, night, orders) = examined
    return ascii((id, digest, night, orders if isinstance(orders, str) else json.dumps(sorted(orders.bodies))))


class OralSheets:
    """The two files in `folder`, and the students' rows in the decisions file."""

    def __init__(self, work: ClassWork, folder: str) -> None:
        self._work, self._folder, self._saved = work, Path(folder), _Saved(Path(folder, ".oral"))

    def replayed(self, replay: ClassReplay) -> Iterator[tuple[int, Graded]]:
        """Only a protocol that wins on this computer is asked about. The verdicts are saved, to resume."""
        verdicts = self._saved.get("verdicts") or {}
        known = len(verdicts)
        for result in replace(replay, verdicts=verdicts):
            yield result
            if known != len(verdicts):
                self._saved.put("verdicts", {key: each for key, each in verdicts.items() if each})
                known = len(verdicts)

    def update(self, files: Sequence[Graded], err: TextIO) -> Iterator[str]:
        """Write the sheets again if anybody's protocols have changed, and yield a note."""
        exist = all((self._folder / name).exists() for name in (STUDENTS, EXAMINER))
        if not exist or self._saved.get("sheets") != self._digest(_attempts(self._work, files)):
            self.write(files, err)
            yield f"The oral sheets in {clean(str(self._folder))} are current for all stored submissions"

    def write(self, files: Sequence[Graded], err: TextIO) -> list[OralSheet]:
        work, attempts = self._work, _attempts(self._work, files)
        protocols = {id: winners_to_examine(work.homework, own) for id, own in attempts.items()}
        sheets = _sheets(work, protocols, self._saved)
        with output_files(err) as outputs:
            for name, render in ((STUDENTS, students_file), (EXAMINER, examiners_file)):
                # The earlier ones may be printed.
                outputs.write(self._folder / name, render(work.homework.title, sheets).encode(), keep=True)
        if work.options.decisions is not None:
            _add_rows(DecisionsFile(work.options.decisions), work, sheets, attempts)
        self._saved.put("sheets", self._digest(attempts))
        return sheets

    def report(
        self, files: Sequence[Graded], sheets: Sequence[OralSheet], *, as_json: bool, out: TextIO, err: TextIO
    ) -> int:
        """Print what `strategikon oral` says. Returns 1 if a student's work could not be graded."""
        for sheet in sheets if as_json else ():
            print_json(_record(sheet), out)
        notes = [f"{clean(each.label)}: {each.shortage}" for each in sheets if each.shortage]
        notes += [f"{clean(e.file)}: left out, because it matches no student" for e in files if not e.student]
        pending = [each.file for each in files if _is_pending(each)]
        notes += [f"{clean(e)}: not fully graded: run this again with a higher --seconds" for e in pending]
        for note in notes:
            print(note, file=err)
        students, decisions = (
            quantity(sum(bool(e.asked) for e in sheets), "student"),
            self._work.options.decisions,
        )
        for line in (
            f"{self._folder / STUDENTS}: questions for {students}, each on their own pages",
            f"{self._folder / EXAMINER}: the answers, for the examiner only",
            f"{decisions}: write passed or failed in each student's row, and run grade"
            if decisions
            else "To record who has passed, run this again with --decisions FILE",
        ):
            print(clean(line), file=err if as_json else out)
        return int(bool(pending))

    def _digest(self, attempts: Mapping[str, Sequence[Attempt]]) -> str:
        known = self._work.students.by_id if self._work.students else {}
        people = [
            (known[id].label if id in known else id, sorted(fingerprints(e for e in own if e.counts)))
            for id, own in attempts.items()
        ]
        return sha256(ascii((self._work.homework.digest, people)).encode()).hexdigest()


def _is_pending(file: Graded) -> bool:
    return file.pending or any(
        each.verdict == "pending" and each.beaten_by != "a win" for each in file.attempts
    )


def _attempts(work: ClassWork, files: Sequence[Graded]) -> dict[str, list[Attempt]]:
    """The attempts of those who have submitted something, in the order of the roster."""
    known = work.students.by_id if work.students else {}
    attempts: dict[str, list[Attempt]] = {id: [] for id in known}
    for graded in (each for each in files if each.student):
        for id in (graded.student, *graded.teammates):
            attempts.setdefault(id, []).extend(graded.attempts)
    return {id: own for id, own in attempts.items() if own and not (id in known and known[id].has_left)}


def _sheets(work: ClassWork, protocols: Mapping[str, Sequence[Examined]], saved: _Saved) -> list[OralSheet]:
    """Search each student's first protocol, and then the next for as long as they lack questions."""
    known = work.students.by_id if work.students else {}
    sheets = {id: OralSheet(id, known[id].name if id in known else "", (), ()) for id in protocols}
    pools: dict[Examined, Pool] = {}
    for at in range(max(map(len, protocols.values()), default=0)):
        wanted = {
            id: own[at] for id, own in protocols.items() if own[at:] and len(sheets[id].asked) < QUESTIONS
        }
        pools |= _pools(
            work.homework, [each for each in dict.fromkeys(wanted.values()) if each not in pools], saved
        )
        for id, each in wanted.items():
            own = (*sheets[id].pools, pools[each])
            sheets[id] = sheets[id]._replace(pools=own, asked=list(chosen(own, saved.random(ascii(id)))))
    return list(sheets.values())


def _pools(homework: Homework, wanted: Sequence[Examined], saved: _Saved) -> dict[Examined, Pool]:
    """Search on all cores, and save each result as soon as it is known."""
    pools = {each: pool for each in wanted if (pool := saved.pool(each))}
    if missing := [each for each in wanted if each not in pools]:
        with ProcessPoolExecutor(
            min(len(missing), processes_that_fit(JUDGE_BYTES)), get_context(START_METHOD), use_one_worker
        ) as workers:
            jobs = {workers.submit(_search, homework, each, saved.random(_key(each))): each for each in missing}
            show_count(0, len(jobs), "protocols")
            try:
                for done, job in enumerate(as_completed(jobs), 1):
                    saved.put(_key(jobs[job]), job.result().model_dump())
                    pools[jobs[job]] = Pool.model_validate(saved.get(_key(jobs[job])))
                    show_count(done, len(jobs), "protocols")
            finally:
                workers.shutdown(cancel_futures=True)
    return pools


def _search(homework: Homework, examined: Examined, random: Random) -> Pool:
    return pool_of(protocol_of(homework, *examined), random)


def _record(sheet: OralSheet) -> dict[str, Any]:
    questions = [
        {"level": pool.level, "night": pool.night, "line": each.line, "old": each.old, "new": each.new}
        | each.answer.model_dump(include={"goal", "consequence", "faults", "cause", "words", "attack", "code"})
        for pool, questions in sheet.by_pool
        for each in questions
    ]
    return {"student": sheet.student, "name": sheet.name, "questions": questions, "note": sheet.shortage}


def _add_rows(
    file: DecisionsFile, work: ClassWork, sheets: Sequence[OralSheet], attempts: Mapping[str, Sequence[Attempt]]
) -> None:
    """Add a row for each student and level that is asked about, unless it is there."""
    decided = read_decisions(file, work.students or roster_of(each.student for each in sheets), work.homework)
    rows = []
    for sheet in sheets:
        listed = decided[sheet.student].cases if sheet.student in decided else {}
        for level in dict.fromkeys(pool.level for pool, _ in sheet.by_pool):
            code = oral_case(level, attempts[sheet.student])
            if code not in listed and ORAL + level not in listed:
                problem = f"oral check on {level}. Write passed, or failed for no points at that level"
                rows.append({"student": sheet.student, "name": sheet.name, "problem": problem, "case": code})
    file.append(rows, "" if file.homeworks() else work.homework.id)
