"""`strategikon oral`: writes questions about each student's own protocol, and their answers."""

import hmac
import json
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor, as_completed
from contextlib import suppress
from hashlib import sha256
from multiprocessing import get_context
from pathlib import Path
from random import Random
from typing import Any, Final, TextIO

from engine.simulator.host import JUDGE_BYTES
from engine.simulator.workers import use_one_worker
from engine.util.resources import START_METHOD, processes_that_fit
from levels.course.grading.graded import Attempt, Graded, Winner
from levels.course.grading.homework import Homework
from levels.course.grading.marking.decisions import oral_case, read_decisions
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.ownership.submissions import find_submissions
from levels.course.grading.replaying.workers import grade_all, raise_enemy_error
from levels.course.keys import make_key, read_key
from levels.course.oral.flaws import QUESTIONS
from levels.course.oral.questions import Pool, Sheet, chosen, protocol_of, winners_to_examine
from levels.course.oral.sheets import examiners_file, students_file
from levels.course.roster import roster_of
from levels.format.io.errors import file_error, write_file
from levels.format.io.sanitize import clean
from levels.phrases import count
from levels.store.verdict_cache import engine_digest
from tui.cli.commands.assign import require_private
from tui.cli.commands.class_work import ClassWork, class_work, with_progress
from tui.cli.commands.output import output_files, print_json
from tui.cli.commands.overwrites import require_outside
from tui.cli.progress import show_count
from tui.view.oral import pool_of

STUDENTS: Final = "oral-questions.html"
EXAMINER: Final = "oral-answers.html"

Examined = tuple[str, Winner]
"""A level's ID, and a protocol that has won it."""


class _Saved:
    """The seed and the results of finished searches, so that another run resumes, and asks the same."""

    def __init__(self, folder: Path) -> None:
        seed = folder / "seed"
        self._secret = read_key(seed) if seed.exists() else make_key(seed)
        self._folder = folder / engine_digest()[:12]

    def random(self, subject: str) -> Random:
        return Random(hmac.digest(self._secret, subject.encode(), "sha256"))

    def get(self, subject: str) -> Any:
        with suppress(OSError, ValueError):
            return json.loads(self._file(subject).read_bytes())
        return None

    def put(self, subject: str, data: object) -> None:
        write_file(self._file(subject), json.dumps(data).encode())

    def _file(self, subject: str) -> Path:
        return self._folder / f"{sha256(subject.encode()).hexdigest()[:32]}.json"


def _key(examined: Examined) -> str:
    id, (digest, night, orders) = examined
    return ascii((id, digest, night, orders if isinstance(orders, str) else json.dumps(sorted(orders.bodies))))


def oral(
    paths: Sequence[str],
    *,
    levels: str | None,
    earlier: Sequence[str],
    roster: str | None,
    gradebook: str | None,
    key_file: str | None,
    teams: bool,
    decisions: str | None,
    output: str,
    seconds: float,
    as_json: bool,
    out: TextIO,
    err: TextIO,
) -> int:
    """Write both sheets into the folder `output`. Returns 1 if a student's work could not be graded."""
    for option, path in {"-o": output, "--decisions": decisions}.items():
        require_outside(path, option, paths)
        require_private(option, path)
    if Path(output).is_file():
        raise file_error(output, "is a file: give -o a folder")
    work = class_work(paths, levels, earlier, roster, gradebook, key_file, teams)
    if decisions is not None and work.students is not None:
        read_decisions(DecisionsFile(decisions), work.students, work.homework)
    saved = _Saved(Path(output, ".oral"))
    files = _graded(work, paths, seconds, saved, err)
    raise_enemy_error(files)
    sheets = _sheets(work, _by_student(work, files), saved)
    with output_files(err) as outputs:
        for name, render in ((STUDENTS, students_file), (EXAMINER, examiners_file)):
            outputs.write(Path(output, name), render(work.homework.title, sheets).encode())
    for each in sheets if as_json else ():
        print_json(_record(each), out)
    notes = [*work.notes, *(f"{clean(each.label)}: {each.shortage}" for each in sheets if each.shortage)]
    notes += [
        f"{clean(each.file)}: left out, because it matches no student" for each in files if not each.student
    ]
    pending = [
        each.file for each in files if each.pending or any(e.verdict == "pending" for e in each.attempts)
    ]
    notes += [f"{clean(each)}: not fully graded: run this again with a higher --seconds" for each in pending]
    for note in notes:
        print(note, file=err)
    report, students = err if as_json else out, count(sum(bool(each.asked) for each in sheets), "student")
    print(
        f"{clean(str(Path(output, STUDENTS)))}: questions for {students}, each on their own pages", file=report
    )
    print(f"{clean(str(Path(output, EXAMINER)))}: the answers, for the examiner only", file=report)
    if decisions is None:
        print("To record who has passed, run this again with --decisions FILE", file=report)
    else:
        _add_rows(DecisionsFile(decisions), work, sheets)
        print(f"{clean(decisions)}: write passed or failed in each student's row, and run grade", file=report)
    return int(bool(pending))


def _graded(work: ClassWork, paths: Sequence[str], seconds: float, saved: _Saved, err: TextIO) -> list[Graded]:
    """Only a protocol that wins on this computer is asked about."""
    grader, verdicts, by_number = work.grader(), saved.get("verdicts") or {}, {}
    grader.exact_scores, known = False, len(verdicts)
    done = grade_all(grader, find_submissions(paths), seconds=seconds, verdicts=verdicts)
    for number, graded in with_progress(done, paths, err):
        by_number[number] = graded
        if known != len(verdicts):
            saved.put("verdicts", {key: each for key, each in verdicts.items() if each})
            known = len(verdicts)
    return work.with_owners([graded for _, graded in sorted(by_number.items())])


def _by_student(work: ClassWork, files: Sequence[Graded]) -> dict[str, list[Examined]]:
    """The protocols of those who have submitted something, in the order of the roster."""
    attempts: dict[str, list[Attempt]] = {id: [] for id in (work.students.by_id if work.students else ())}
    for graded in (each for each in files if each.student):
        for id in (graded.student, *graded.teammates):
            attempts.setdefault(id, []).extend(graded.attempts)
    return {id: winners_to_examine(work.homework, own) for id, own in attempts.items() if own}


def _sheets(work: ClassWork, protocols: Mapping[str, Sequence[Examined]], saved: _Saved) -> list[Sheet]:
    """Search each student's first protocol, and then the next for as long as they lack questions."""
    known = work.students.by_id if work.students else {}
    sheets = {id: Sheet(id, known[id].name if id in known else "", (), ()) for id in protocols}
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


def _pools(homework: Homework, wanted: Sequence[Examined], saved: _Saved) -> Iterator[tuple[Examined, Pool]]:
    """Search on all cores, and save each result as soon as it is known."""
    missing = [each for each in wanted if saved.get(_key(each)) is None]
    if missing:
        with ProcessPoolExecutor(
            min(len(missing), processes_that_fit(JUDGE_BYTES)), get_context(START_METHOD), use_one_worker
        ) as workers:
            jobs = {workers.submit(_search, homework, each, saved.random(_key(each))): each for each in missing}
            show_count(0, len(jobs), "protocols")
            try:
                for done, job in enumerate(as_completed(jobs), 1):
                    saved.put(_key(jobs[job]), job.result().model_dump())
                    show_count(done, len(jobs), "protocols")
            finally:
                workers.shutdown(cancel_futures=True)
    return ((each, Pool.model_validate(saved.get(_key(each)))) for each in wanted)


def _search(homework: Homework, examined: Examined, random: Random) -> Pool:
    return pool_of(protocol_of(homework, *examined), random)


def _record(sheet: Sheet) -> dict[str, Any]:
    questions = [
        {"level": pool.level, "night": pool.night, "line": each.line, "old": each.old, "new": each.new}
        | each.answer.model_dump(include={"goal", "consequence", "faults", "cause", "words", "attack", "code"})
        for pool, questions in sheet.by_pool
        for each in questions
    ]
    return {"student": sheet.student, "name": sheet.name, "questions": questions, "note": sheet.shortage}


def _add_rows(file: DecisionsFile, work: ClassWork, sheets: Sequence[Sheet]) -> None:
    """Add a row for each student and level that is asked about, unless it is there."""
    decided = read_decisions(file, work.students or roster_of(each.student for each in sheets), work.homework)
    rows = [
        {
            "student": sheet.student,
            "name": sheet.name,
            "problem": f"oral check on {level}. Write passed, or failed for no points at that level",
            "case": oral_case(level),
        }
        for sheet in sheets
        for level in dict.fromkeys(pool.level for pool, _ in sheet.by_pool)
        if sheet.student not in decided or oral_case(level) not in decided[sheet.student].cases
    ]
    file.append(rows, "" if file.homeworks() else work.homework.id)
