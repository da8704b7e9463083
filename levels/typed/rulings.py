"""Judges the text of a protocol against a page, and caches the verdicts by what the code does."""

import ast
import hashlib
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import chain, groupby
from typing import Any, Final
from unicodedata import category

from engine.checker.search.costs import (
    SILENT_HOURS,
    Cost,
    ServiceCost,
    cost_of,
    keeps_sending,
    last_round,
    scored_run,
    service_cost,
    silent_hours,
)
from engine.checker.search.fault_models import outgrows_proofs
from engine.checker.search.rounds.forgery import situations
from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.judge.driver import Options, check
from engine.language.parse.outline import MAX_CHARACTERS
from engine.language.parse.syntax import CodeError
from engine.language.program import Program, program_of
from engine.language.run.interpreter import Record, evaluate
from engine.language.setup import IN_PROTOCOL, Setup, Simulation
from engine.language.values import brief
from engine.oracle.question import DEFAULT_LIMITS, Result, SearchLimits
from engine.simulator.host import SimulatorUnavailableError
from levels.cards.text.file import OrdersText, read_text, text_of
from levels.explain.story import Story
from levels.format.io.errors import LevelError, LevelErrors
from levels.format.io.sanitize import clean
from levels.format.page.page import Page, Weather
from levels.format.page.tables import NameTable
from levels.format.verdict_store import VerdictStore
from levels.stage.turns import Stopped
from levels.typed.proofs import hidden_flaw, require_enough_steps, under_rule, weathers_earned
from levels.typed.unsupported import unsupported_in

MAX_CACHED: Final = 256
LONGER: Final = 10
"""The factor by which the effort grows with each longer attack."""

_COMMENT: Final = re.compile(
    r"""(?ms)^[ ]*(?P<quotes>"{3}|'{3}).*?(?P=quotes)"""
    r"""|(?P<text>"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')|#[^\n]*"""
)

_searched: dict[str, Any] = {}
"""The results of this process's own searches, as data."""

ASKED_FOR_EXACT: Final = "To use the simulator too, omit --slower-enemy. It needs Deno: `pip install deno`."


@dataclass(frozen=True, eq=False)
class Ruling:
    """The result of judging one protocol against a page.

    Attributes:
        program: None if the text or the level has a mistake.
        passed: the number of weathers that it survives, from the first on. Some may be only `tested`.
        verdict: on the next weather, or on all. Its `error` is a mistake in the level, not in the text.
            `holds` says whether it wins, so it is None if the page needs a proof that is missing.
        calm, cost, name: of a win: its scored run, what that costs if it has a score, and its real name.
        setups: the situations of all weathers, with its program.
        effort: see `Options`. Stars and marks use only 1.
        own_scores: for the measures that the level defines.
        full_proof: see `Options`.
        no_simulator: why only the exact search ran, and the remedy; "" if the simulator ran too.
        follows_win: whether it comes from the search for a proof after a tested win.
    """

    page: Page
    text: str
    program: Program | None = None
    mistake: CodeError | None = None
    passed: int = 0
    verdict: Verdict = Verdict(None, 0)  # noqa: RUF009  # It is immutable.
    calm: Trace | None = None
    cost: Cost | ServiceCost | None = None
    name: NameTable | None = None
    setups: tuple[Setup, ...] = ()
    keeps_sending: bool = False
    effort: int = 1
    own_scores: Mapping[str, int] = field(default_factory=dict)
    no_simulator: str = ""
    full_proof: bool = True
    follows_win: bool = False

    @property
    def weather(self) -> Weather:
        """The first weather that the protocol does not survive, or else the last."""
        return self.page.weathers[min(self.passed, len(self.page.weathers) - 1)]

    @property
    def results(self) -> dict[Weather, Result]:
        """The verdict on each weather, up to the first that fails."""
        return dict(zip(self.page.weathers, self.verdict.results, strict=False))

    @property
    def tested(self) -> list[Weather]:
        """The weathers with neither a failing run nor a proof."""
        return [weather for weather, result in self.results.items() if result == "tested"]

    @property
    def undecided(self) -> list[Weather]:
        """The weathers that the exact search could not settle without the simulator."""
        return [weather for weather, result in self.results.items() if result == "undecided"]

    @property
    def is_final(self) -> bool:
        """Whether the simulator has run, or could find nothing that the exact search has not."""
        survived = (each.setups[0] for each in self.page.weathers[: self.passed])
        return not self.no_simulator or not (self.undecided or any(map(outgrows_proofs, survived)))

    @property
    def lacks_proof(self) -> bool:
        """Whether the protocol would win, if the page did not need a proof."""
        return self.verdict.holds is None and bool(self.tested)

    @property
    def earned(self) -> int:
        """The number of weathers that earn points."""
        return weathers_earned(self.page.proofs, self.passed, self.verdict)

    @property
    def best(self) -> dict[str, int]:
        """The page's best known score in each measure."""
        return self.page.records

    @property
    def scores(self) -> dict[str, int]:
        """The protocol's score in each measure that has a record.

        Messages cannot be counted if it `keeps_sending`.
        """
        if self.cost is None:
            return {}
        scores = {**self.cost.scores, **self.own_scores}
        if self.keeps_sending:
            del scores["letters"]
        return {each: scores[each] for each in self.best if each in scores}

    @property
    def records(self) -> frozenset[str]:
        """The measures in which the protocol equals or beats the record."""
        return frozenset(each for each, score in self.scores.items() if score <= self.best[each])

    @property
    def error(self) -> CodeError | None:
        """The error in the protocol's code: the `mistake`, or else one that ends the failing run."""
        if self.program and self.verdict.attack and (found := Story(self.program, self.verdict.attack).mistake):
            return CodeError(found[1], found[0])
        return self.mistake

    @property
    def wrong_line(self) -> int:
        """The line of the `error`; 0 if there is none."""
        return error.line if (error := self.error) else 0

    @property
    def title(self) -> str:
        """The protocol's name: the comment on its first line, or else its real name."""
        first = self.text.lstrip().partition("\n")[0]
        is_own_comment = first.startswith("#") and first not in self.page.file.page.starter
        own = first.lstrip("# ") if is_own_comment else ""
        return own or (self.name.title if self.name else "Unnamed")


class ErrorInRun(LevelErrors):
    """An error in a protocol's code that only some run causes. The `ruling` has that run."""

    def __init__(self, errors: Iterable[LevelError], ruling: Ruling) -> None:
        super().__init__(errors)
        self.ruling = ruling


def cleaned(text: str) -> str:
    """Replace tabs with spaces, and remove control characters."""
    lines = "\n".join(text_of(text, "").lines).expandtabs(4)
    if lines.isascii():
        return clean(lines, len(lines) + 1, lines=True)
    # `clean` replaces the characters that are newer than this Python, but a text must be the same on all.
    parts = ((is_new, "".join(each)) for is_new, each in groupby(lines, _is_unassigned))
    return "".join(part if is_new else clean(part, len(part) + 1, lines=True) for is_new, part in parts)


def _is_unassigned(character: str) -> bool:
    return not character.isascii() and category(character) == "Cn" and ord(character) & 0xFFFE != 0xFFFE


def tidied(text: str) -> str:
    """Clean a text into the form in which it is judged and saved. One that is too long stays too long."""
    return cleaned(text)[: MAX_CHARACTERS + 1]


def without_comments(text: str) -> str:
    """Remove comments and the text of docstrings, where students write their names."""

    def kept(found: re.Match[str]) -> str:
        if quotes := found["quotes"]:
            return found[0].partition(quotes)[0] + quotes + "\n" * found[0].count("\n") + quotes
        return found["text"] or ""

    return "\n".join(line.rstrip() for line in _COMMENT.sub(kept, text).rstrip().split("\n"))


@lru_cache(maxsize=16)
def read(page: Page, text: str) -> Program:
    """Parse and check a protocol for a page. Raises `CodeError`."""
    try:
        return program_of(text, page.scored, page.public, old_syntax=page.old_syntax)
    except CodeError as error:
        for first in [] if error.origin else unsupported_in(page, text)[:1]:
            if (first.line, str(first)) != (error.line, str(error)):
                raise CodeError(str(first), first.line) from None
        raise


def fingerprint(program: Program) -> str:
    """A hash of a program's syntax trees, equal for texts that differ only in comments and layout."""
    codes = [(name, code) for role in program.roles.values() for name, code in role.variables.items()]
    codes += ((f"{block} {own[0].origin[2:]}", own[0]) for block, own in program.cards.items())
    kept = [sorted(role.kept) for role in program.roles.values()]
    dumps = [(name, list(map(ast.dump, code.body))) for name, code in codes]
    return hashlib.sha256(repr((kept, dumps)).encode()).hexdigest()


def rule(
    page: Page,
    text: str,
    limits: SearchLimits = DEFAULT_LIMITS,
    store: VerdictStore | None = None,
    rough: bool = False,
    effort: int = 1,
    *,
    full_proof: bool = True,
    exact: bool = False,
    reuses_replies: bool = False,
) -> Ruling:
    """Judge a protocol: parse it, search each of the page's fault models for a failing run, and score a win.

    `text` must be `tidied`. An error in it, or in the level's code, is returned in the ruling. Verdicts are
    cached in memory, and in the `store` if there is one. If `rough`, a failing run need not be short.

    Stars and marks do without the `full_proof`, unless the page needs proofs. If `exact`, or if the simulator
    cannot run, only the exact search does. See `Workers` for `reuses_replies`.

    Raises `Stopped` if cancelled, with the number of the weather if a search was in one. A longer attack raises
    `SimulatorUnavailableError` without the simulator.
    """
    needs_proof, no_simulator = page.proofs != "optional", ASKED_FOR_EXACT
    options = Options(effort, needs_proof, shortens=not rough, reuses_replies=reuses_replies)
    try:
        if not exact:
            try:
                return _ruling(
                    page, text, limits, store, replace(options, full_proof=full_proof or needs_proof)
                )
            except SimulatorUnavailableError as error:
                if effort > 1:
                    raise
                no_simulator = error.in_one_line
        ruling = _ruling(page, text, limits, store, replace(options, exact=True))
        return replace(ruling, no_simulator=no_simulator)
    except CodeError as error:
        return _rejected(page, text, error)


def final(ruling: Ruling) -> Ruling:
    """A ruling that a mark or a check can rest on. Raises `SimulatorUnavailableError` for any other."""
    if not ruling.is_final:
        raise SimulatorUnavailableError(ruling.no_simulator)
    return ruling


def _ruling(
    page: Page, text: str, limits: SearchLimits, store: VerdictStore | None, options: Options
) -> Ruling:
    program = read(page, text)
    weathers = [situations(program, each.setups) for each in page.weathers]
    passed, found = under_rule(page.proofs, *_judged(page, program, weathers, limits, store, options))
    if found.error:
        raise found.error
    require_enough_steps(found, weathers)
    if page.target and found.holds and "tested" in found.results:
        starter, fix = map(without_comments, (page.target.starter.text, text))
        if hidden := hidden_flaw(starter, fix, found.never_ran):
            raise hidden
    ruling = Ruling(page, text, program, None, passed, found, setups=tuple(chain(*weathers)))
    ruling = replace(ruling, effort=options.effort, full_proof=options.full_proof)
    return with_cost(ruling, program) if found.holds else ruling


def _rejected(page: Page, text: str, error: CodeError) -> Ruling:
    """The ruling for an error, which blames either the protocol or the level.

    An error's origin is empty while the text is parsed, and otherwise says whose code has failed.
    """
    if error.origin[:1] in ((), (IN_PROTOCOL,)):
        return Ruling(page, text, mistake=error)
    return Ruling(page, text, verdict=Verdict(None, 0, error=error))


def mistake_in(page: Page, text: str) -> Ruling | None:
    """The ruling on a text, if it can be rejected without a search."""
    try:
        read(page, text)
    except CodeError as error:
        return _rejected(page, text, error)
    return None


def scores_if_won(page: Page, text: str) -> dict[str, int]:
    """The scores that a text gets if it holds. This needs no search."""
    try:
        program = read(page, text)
        return with_cost(Ruling(page, text, program), program).scores
    except CodeError:
        return {}


def as_typed(ruling: Ruling, text: OrdersText) -> Ruling:
    """The ruling, with its mistake explained for the text before it was tidied."""
    if mistake := ruling.mistake:
        return replace(ruling, mistake=CodeError(text.message_for(mistake, mistake.line), mistake.line))
    return ruling


def rule_file(
    page: Page,
    file: str,
    limits: SearchLimits = DEFAULT_LIMITS,
    effort: int = 1,
    *,
    full_proof: bool = True,
    store: VerdictStore | None = None,
    exact: bool = False,
    reuses_replies: bool = False,
) -> Ruling:
    """Read a protocol from a file, and judge it with `rule`.

    Raises `LevelErrors` for a mistake in the code (an `ErrorInRun` if a run causes it), or `Stopped`.
    """
    text = read_text(file)
    code = tidied("\n".join(text.lines))
    ruling = rule(
        page,
        code,
        limits,
        store,
        effort=effort,
        full_proof=full_proof,
        exact=exact,
        reuses_replies=reuses_replies,
    )
    if error := ruling.error:
        errors = [
            each
            for mistake in unsupported_in(page, ruling.text) or [error]
            for each in text.error(mistake.line, text.message_for(mistake, mistake.line)).errors
        ]
        raise ErrorInRun(errors, ruling) if ruling.verdict.attack else LevelErrors(errors)
    return ruling


def _judged(
    page: Page,
    program: Program,
    weathers: list[list[Setup]],
    limits: SearchLimits,
    store: VerdictStore | None,
    options: Options,
) -> tuple[int, Verdict]:
    """The number of weathers passed and the verdict, from the store, the cache or a new search.

    A store is asked even if the result is known here, since it expects a `put` for each miss.
    """
    setups = [each for own in weathers for each in own]
    key = _cache_key(page, program, setups[0].simulation, limits, options)

    def parsed(data: Any) -> tuple[int, Verdict] | None:
        found = from_data(with_lines(data, program), setups, program.handlers)
        is_valid = found and data.get("passed") in range(len(weathers) + 1) and not found.error
        return (data["passed"], found) if found and is_valid else None

    if store and (result := parsed(store.get(key))):
        return result
    if not (result := parsed(_searched.get(key))):
        if limits.stopped:
            raise Stopped
        result = check(weathers, program.handlers, limits, options)
        if limits.stopped:
            raise Stopped(*(result[1].undecided if result[1].holds is None else ()))
        if len(_searched) >= MAX_CACHED:
            _searched.clear()
        _searched[key] = {**with_ranks(to_data(result[1], setups), program), "passed": result[0]}
    if store:
        store.put(key, _searched[key])
    return result


def _cache_key(
    page: Page, program: Program, simulation: Simulation, limits: SearchLimits, options: Options
) -> str:
    """The cache key of a verdict, which covers all that it depends on."""
    asked = (
        limits.states,
        options.effort,
        options.needs_proof,
        options.shortens,
        options.exact,
        options.full_proof,
    )
    outside_digest = simulation.playbook, brief(simulation.inputs), page.file.edge_case
    attacks = hashlib.sha256(repr(outside_digest).encode()).hexdigest()[:16]
    return f"{page.digest} {attacks} {asked} {fingerprint(program)}"


def with_cost(ruling: Ruling, program: Program) -> Ruling:
    page = ruling.page
    calm = scored_run(World(program.within(page.scored), program.handlers))
    cost = service_cost(calm) if page.is_service else cost_of(calm)
    if cost is None:
        return replace(ruling, calm=calm)
    name = None
    with suppress(CodeError):  # A mistake in a name's condition must not cost the player a win.
        name = name_for(page, cost, last_round(calm))
    is_endless = not page.is_service and keeps_sending(calm)  # A service may send heartbeats.
    names, own = _cost_names(page, cost, last_round(calm)), {}
    unknown = {"letters"} if is_endless else set()
    if SILENT_HOURS not in names and any(SILENT_HOURS in code.reads for code in page.measures.values()):
        names[SILENT_HOURS] = silent_hours(calm.world.setup, program.handlers)
        unknown |= {SILENT_HOURS} if names[SILENT_HOURS] is None else set()
    for measure, code in page.measures.items():
        if unknown.isdisjoint(code.reads):
            own[measure] = evaluate(code, names)
            if type(own[measure]) is not int:
                raise CodeError(f"this is {brief(own[measure])[:60]}: give a whole number", origin=code.origin)
    return replace(ruling, calm=calm, cost=cost, name=name, keeps_sending=is_endless, own_scores=own)


def name_for(page: Page, cost: Cost | ServiceCost, rounds: int = 0) -> NameTable | None:
    """The real name of a protocol with this cost. Raises `CodeError`."""
    names = _cost_names(page, cost, rounds)
    return next((table for code, table in page.names if evaluate(code, names)), None)


def _cost_names(page: Page, cost: Cost | ServiceCost, rounds: int) -> dict[str, Any]:
    own = {name.replace("messages", "letters"): value for name, value in cost._asdict().items()}  # As in files.
    names = {"rounds": rounds, **page.scored.constants, **own}
    for name in {"letters", "all_letters"}.intersection(own):
        names[name] = tuple(Record("letter", each._asdict()) for each in names[name])
    return names


# Carries the lines that never ran from one text to another that differs only in comments and blank lines.

_NEVER_RAN: Final = "never ran"


def with_ranks(data: Mapping[str, Any], program: Program) -> dict[str, Any]:
    """A verdict's data, with each line that never ran replaced by its rank among the lines that have code."""
    if _NEVER_RAN not in data:
        return dict(data)
    lines, layout = _layout(program)
    ranks = [rank for rank, line in enumerate(lines) if line in data[_NEVER_RAN]]
    return {**data, _NEVER_RAN: ranks, "layout": layout}


def with_lines(data: Any, program: Program) -> Any:
    """Turn the ranks from `with_ranks` back into this program's line numbers.

    Returns None if the data is damaged, or the code is split into lines differently.
    """
    if not isinstance(data, dict) or _NEVER_RAN not in data:
        return data
    lines, layout = _layout(program)
    if data.get("layout") != layout or not isinstance(data[_NEVER_RAN], list):
        return None
    return {**data, _NEVER_RAN: [line for rank, line in enumerate(lines) if rank in data[_NEVER_RAN]]}


def _layout(program: Program) -> tuple[list[int], str]:
    """The numbers of the lines that have code, and a digest of which node is on which of them."""
    statements = (each for own in program.cards.values() for each in own[0].body)
    nodes = [line for each in statements for node in ast.walk(each) if (line := getattr(node, "lineno", 0))]
    lines = sorted(set(nodes))
    ranks = {line: rank for rank, line in enumerate(lines)}
    return lines, hashlib.sha256(repr([ranks[line] for line in nodes]).encode()).hexdigest()[:16]
