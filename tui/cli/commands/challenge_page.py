"""`strategikon challenge LEVEL` for a blank page: describes it, or writes or checks a protocol's file."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from textwrap import fill
from typing import Any, Final, TextIO

from engine.oracle.question import SearchLimits
from levels.cards.text.file import read_text
from levels.cards.text.writing import command_for, create
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.format.verdict_store import VerdictStore
from levels.store.home import Home
from levels.typed.briefing import sections
from levels.typed.caveats import proved_label
from levels.typed.certify import level_mistake
from levels.typed.rulings import ErrorInRun, Ruling, rule_file, tidied
from levels.typed.wins import awaits_proof
from tui.cli.commands.output import print_json
from tui.cli.progress import show_progress, status
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain
from tui.view.typed.notes import PROVING, enemy_note, proof_note
from tui.view.typed.report import as_object, report
from tui.view.typed.results import AttackFindings, following, result_text, search_limit, section_lines
from tui.view.typed.why import NoSuchLinkError, hanging_indent

_WIDTH: Final = 79


@dataclass(frozen=True)
class _SavedRuns:
    """Saves each verdict, so that --why needs no search. Only --why reads them: they can be edited."""

    cache: VerdictStore
    is_read: bool

    def get(self, key: str) -> Any:
        return self.cache.get(key) if self.is_read else None

    def put(self, key: str, data: Any) -> None:
        self.cache.put(key, data)


def print_task(level: Level, *, as_json: bool, out: TextIO) -> int:
    parts = (section_lines(each, _WIDTH, UNICODE) for each in sections(page_of(level)))
    task = "\n\n".join("\n".join(map(plain, lines)) for lines in parts)
    if as_json:
        print_json({"challenge": level.id, "summary": level.title, "task": task}, out)
    else:
        start = f"Get started: {command_for(level, '--starter')} protocol.txt"
        print(level.title, task, start, sep="\n\n", file=out)
    return 0


def write_starter(level: Level, file: str, *, as_json: bool, out: TextIO) -> int:
    if not create(Path(file), page_of(level).file.page.starter.encode()):
        raise file_error(file, "already exists; choose another name, or omit --starter to check it")
    if as_json:
        print_json({"challenge": level.id, "file": clean(file)}, out)
    else:
        print(f"{clean(file)} created. Check it:\n  {command_for(level, file)}", file=out)
    return 0


def check_file(
    level: Level,
    file: str,
    *,
    as_json: bool,
    out: TextIO,
    err: TextIO,
    effort: int = 1,
    why: Sequence[int] = (),
    exact: bool = False,
) -> int:
    """Attack a protocol, and print the result. `why` has the numbers of the links to follow in a failure."""
    page, is_printed = page_of(level), False
    store = _SavedRuns(Home.default().verdicts, is_read=bool(why))
    try:
        with _ticking(page, tidied("\n".join(read_text(file).lines)), err) as limits:
            full_proof = as_json or effort > 1
            ruling = rule_file(
                page, file, limits, effort=effort, full_proof=full_proof, store=store, exact=exact
            )
        if awaits_proof(ruling):
            if is_printed := bool(ruling.verdict.holds) and not why:
                _print_report(ruling, out)
                print(f"\n{PROVING}", file=out, flush=True)
            with _ticking(page, ruling.text, err) as limits:
                ruling = rule_file(page, file, limits, store=store, reuses_replies=True)
            ruling = replace(ruling, follows_win=is_printed)
    except ErrorInRun as stopped:
        with _following_links():
            if as_json:
                print_json(
                    {**stopped.errors[0].as_object(), "run": as_object(level.id, stopped.ruling, why)}, out
                )
            else:
                _print_report(stopped.ruling, out, why)
        out.flush()
        print(stopped.errors[0], file=err)
        return 2
    if mistake := ruling.verdict.error:
        raise file_error(level.file, f"{file} {level_mistake(mistake)}")
    if why and not ruling.verdict.attack:
        raise file_error(file, "the enemy found no failing run to ask about; omit --why")
    with _following_links():
        if as_json:
            print_json(as_object(level.id, ruling, why), out)
        elif is_printed and ruling.verdict.holds:
            verdicts = (result_text(*each) for each in ruling.results.items())
            for text in filter(None, (proof_note(ruling), *verdicts, search_limit(ruling))):
                print(fill(text, _WIDTH), file=out)
        else:
            _print_report(ruling, out, why)
    if ruling.undecided and not ruling.verdict.attack:
        if as_json:
            print(enemy_note(ruling), file=err)
        return 2
    return 0 if ruling.verdict.holds else 1


@contextmanager
def _following_links() -> Iterator[None]:
    """Reports a wrong number in --why like any other bad input."""
    try:
        yield
    except NoSuchLinkError as error:
        raise file_error("", f"--why: {error}") from None


@contextmanager
def _ticking(page: Page, text: str, err: TextIO) -> Iterator[SearchLimits]:
    """Provide limits that show an attack's progress in one line of a terminal, and erase it at the end."""

    def tick(progress: AttackFindings) -> None:
        labels = {at: proved_label(page) if each == "proved" else each for at, each in progress.results.items()}
        results = (f"{page.weathers[at].title}: {each}." for at, each in sorted(labels.items()))
        show_progress(" ".join(filter(None, (progress.percent, progress.score, *results, "Working..."))))

    with status("Working...", err):
        yield following(page, text, tick)


def _print_report(ruling: Ruling, out: TextIO, why: Sequence[int] = ()) -> None:
    for part in report(ruling, _WIDTH, why):
        if isinstance(part, str):
            print(fill(part, _WIDTH, subsequent_indent=hanging_indent(part)), file=out)
        elif part:
            print(*part, sep="\n", file=out)
