"""Packs: levels that are set as homework together. A student's assignment is a pack as well.

A pack is a folder with a `pack.toml` and level files, or the same files in a zip file.
"""

import hashlib
import json
import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import copy
from dataclasses import replace
from datetime import datetime, time
from typing import TYPE_CHECKING, Annotated, Any, Final, Literal
from zoneinfo import ZoneInfo

from pydantic import Field, PlainValidator, ValidationInfo, model_validator

from engine.model.machine import LEVEL_RULES
from levels.course.archive import is_archive, text_files
from levels.course.clock import (
    END_OF_DAY,
    AmbiguousDateError,
    deadline_text,
    local_deadline,
    read_time,
    zone_named,
)
from levels.course.night_marks import (
    NightMark,
    SetNights,
    has_attack,
    has_fix,
    night_marks,
    night_problems,
    part_marks,
    weight_problems,
)
from levels.format import campaign
from levels.format.exam_file import QUESTIONS
from levels.format.field_types import Id, Label, Sentence, Table, Title
from levels.format.io.errors import LevelError, LevelErrors, file_error, whole_file_error
from levels.format.io.files import TextFile
from levels.format.io.problems import Problem
from levels.format.io.sanitize import clean
from levels.format.io.toml_source import Source, source_of
from levels.format.level import Level
from levels.format.load import level_in
from levels.format.parameter_values import suggestion
from levels.format.upgrade.archived_levels import file_for_pack
from levels.format.upgrade.formats import NEWEST_PACK, PackFormat
from levels.format.validate import tables_of
from levels.game.homework import deal_of
from levels.game.stars import NightWin
from levels.store.transcript import STUDENT

if TYPE_CHECKING:
    from levels.format.page.page import ProofRule

PACK_FILE: Final = "pack.toml"
ASSIGNMENT_FILE: Final = "assignment.toml"
MAX_LEVELS: Final = 150

HOMEWORK: Final = "homework"
"""The setting that names the pack or assignment that was played last."""

PAGE_WEIGHT: Final = 4
ATTACK_AND_FIX: Final = (1, 3)
"""The default weights. Nobody guesses a protocol, so a page and its fix earn most of the marks."""

Format = Literal[1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
Digest = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]


def _deadline(value: Any, info: ValidationInfo) -> datetime:
    """Parse a deadline in the table's `time_zone`. TOML dates arrive here as ISO 8601 strings."""
    try:
        moment = read_time(value if isinstance(value, str) else "")
    except AmbiguousDateError as both:
        raise ValueError(f"could be {both}: write it as in 2026-12-24T23:59:00") from None
    except ValueError:
        raise ValueError("must be a date and a time, as in 2026-12-24T23:59:00") from None
    whole_day = moment.time() == time() and ":" not in value
    if zone := info.data.get("time_zone"):
        return local_deadline(datetime.combine(moment, END_OF_DAY) if whole_day else moment, zone)
    # A wrong `time_zone` is absent from the data, and has its own error.
    if moment.tzinfo is None and "time_zone" in info.data:
        if whole_day:
            moment = moment.replace(hour=23, minute=59)
        try:
            here = moment.astimezone().isoformat()
        except OverflowError, OSError, ValueError:
            here = f"{moment.isoformat()}+00:00"
        raise ValueError(
            f"needs a time zone: write {here} for this computer's local time, "
            'or add a line such as time_zone = "Europe/Berlin"'
        )
    return moment


TimeZone = Annotated[ZoneInfo, PlainValidator(zone_named)]
Deadline = Annotated[datetime, PlainValidator(_deadline)]


class Points(Table):
    """`[points]`: how stars become points. Without `solved` and `per_star`, a star is worth 1."""

    solved: float = Field(0, ge=0, le=1000, description="Points for solving a level.")
    per_star: float = Field(0, ge=0, le=1000, description="Points per star.")
    per_answer: float = Field(
        1, ge=0, le=1000, description="Points per correct exam answer. Exams give none for stars."
    )

    @model_validator(mode="before")
    @classmethod
    def _default_per_star(cls, given: Any) -> Any:
        """Setting only `per_answer` must not make ordinary levels worth nothing."""
        if isinstance(given, Mapping) and not {"solved", "per_star"} & given.keys():
            return {**given, "per_star": 1}
        return given


class PackTables(Table):
    """`pack.toml`."""

    format: Format = Field(
        10, description="Leave it out in new homework. A pack that says less than 10 keeps that marking scheme."
    )
    id: Id = Field(description="Lower-case words joined by hyphens.")
    title: Title = Field(description="The name that students see.")
    order: tuple[Label, ...] | None = Field(
        None,
        min_length=1,
        max_length=MAX_LEVELS,
        description="Level IDs, in order. Campaign levels need no file, and unlisted files are left out. "
        "Default: all level files in the folder, sorted by name.",
    )
    time_zone: TimeZone | None = Field(
        None, description="The course's time zone, such as Europe/Berlin. Default: the fixed offset of `due`."
    )
    due: Deadline | None = Field(
        None,
        description="The deadline in `time_zone`, such as 2027-01-15T23:59:00, or a date for the end of that "
        "day. It needs an offset without `time_zone`, or if daylight saving time repeats it.",
    )
    points: Points | None = Field(
        None,
        description="The marking scheme. Default: 4 points for solving a level and 2 per star; "
        "before format 10, 1 per star.",
    )
    weights: dict[Label, Annotated[float, Field(gt=0, le=100)]] = Field(
        default_factory=dict,
        description="From format 9: a factor on a level's points, by level. Default: 1, and from format 10, "
        "4 for a page on which students type code.",
    )
    alike: tuple[Label, ...] = Field((), max_length=MAX_LEVELS, description="IDs of levels with no variants.")
    move_hints: bool | None = Field(
        None,
        description="Whether hints may give a move away. Only `true` puts your own solutions into "
        "students' files. Default: hints give the moves that need no solution of yours.",
    )
    needs_proof: bool = Field(
        False, description="From format 4: whether only proved weathers earn points on a blank page."
    )
    nights: dict[Label, SetNights] = Field(
        default_factory=dict, description="From format 3: the nights to set and their weights, by level."
    )
    rules: dict[Label, tuple[Annotated[int, Field(ge=3, le=LEVEL_RULES)], ...]] = Field(
        default_factory=dict,
        description="Written by `pack` and `assign`: the rules version of each stage, by level.",
    )
    upgraded: bool = Field(
        False,
        description="This homework was first handed out in an earlier format. Attempts at that pack still "
        "count, by its rules.",
    )


class Assignment(Table):
    """`assignment.toml`: the student and the pack that an assignment was made for."""

    format: Literal[1] = Field(description="Always 1.")
    student: Annotated[str, Field(min_length=1, max_length=STUDENT)] = Field(description="The student's id.")
    name: Sentence | None = Field(None, description="The student's name.")
    pack: Id = Field(description="The id of the pack.")
    pack_digest: Digest = Field(description="The digest of the pack.")
    version: int = Field(ge=1, le=1000, description="The version of the rules that made the variants.")
    digest: Digest = Field(description="The digest of the student's own levels.")


_NOT_LEVELS: Final = (PACK_FILE, ASSIGNMENT_FILE, campaign.CHAPTER_FILE)


class Pack(campaign.LevelCollection):
    """Levels that are set as homework together. All of them are checked.

    Attributes:
        file: the name of the folder or file, as the caller gave it.
        id, title, due, alike, format, upgraded, move_hints, needs_proof, nights: as in `pack.toml`.
        shares_solutions: whether students' files have the lecturer's own solutions, for the hints.
        names_format: whether `pack.toml` says its format. If not, it follows a copy that was handed out.
        is_packed: whether `pack` wrote it, and so may have left the solutions out.
        assignment: the content of `assignment.toml`; None for a pack that is not personalized.
        digest: the SHA-256 of what affects play in its levels, in hexadecimal. It ignores their order, texts,
            points and dates.
        texts: the texts of its files, by name.
        single: whether this is a single level file rather than a pack.
    """

    single = False

    def __init__(
        self,
        file: str,
        tables: PackTables,
        levels: Mapping[str, Level],
        texts: Mapping[str, str],
        assignment: Assignment | None = None,
    ) -> None:
        sources = tuple(TextFile(f"{level.id}.toml", texts[name]) for name, level in levels.items())
        super().__init__((campaign.Chapter(1, tables.title, "", "", sources),))
        self.file, self.texts, self.assignment = file, texts, assignment
        self.id, self.title, self.due = tables.id, tables.title, tables.due
        self.alike = frozenset(tables.alike)
        self.format, self.upgraded = tables.format, tables.upgraded
        self.names_format = "format" in tables.model_fields_set
        default = Points(solved=4, per_star=2) if self.rewards_correctness else Points(per_star=1)
        pages = [each for each in levels.values() if has_fix(each) and self.rewards_correctness]
        self._points = tables.points or default
        self._weights = {each.id: float(PAGE_WEIGHT) for each in pages} | tables.weights
        parts = {each.id: SetNights(weights=ATTACK_AND_FIX) for each in pages if has_attack(each)}
        self.move_hints, self.shares_solutions = tables.move_hints is not False, tables.move_hints is True
        self.is_packed = "alike" in tables.model_fields_set and is_archive(file)
        self.nights, self.needs_proof = parts | tables.nights, tables.needs_proof
        self._loaded = {
            level.id: self._for_play(level.with_stage_rules(tables.rules.get(level.id, level.stage_rules)))
            for level in levels.values()
        }
        self.digest = digest_of(self.id, self.levels)

    def _for_play(self, level: Level) -> Level:
        level, dealer = self.with_scheme(level.as_homework()), self.id if self._format.is_separate else ""
        if level.has_nights:
            level = replace(level, counts_lines=self._format.marks_each_night and not level.counts_tricks)
        if self._format.marks_each_night:
            level = replace(level, hints=tuple(h for h in level.hints if not getattr(h, "outline", False)))
        if level.has_nights and (table := self.nights.get(level.id)):
            from levels.format.orders.stages import with_nights

            level = with_nights(level, table.first, table.last or len(level.stages))
        if (dealer, self.move_hints) == (level.dealer, level.move_hints):
            return level
        deal = deal_of(dealer, self.student) if dealer and self.student else 0
        return replace(level.with_deal(deal), dealer=dealer, move_hints=self.move_hints)

    def with_scheme(self, level: Level) -> Level:
        """Any version of a level, with this pack's rules on stars, and on protocols that are only tested."""
        if not level.is_page:
            return level
        from levels.format.upgrade.page_copies import with_current_attacks
        from levels.typed.proofs import with_scheme

        if self.single:
            return with_scheme(level, "optional")
        if self.upgraded or not self._format.has_edge_cases:
            level = with_current_attacks(level)
        rule: ProofRule = "required" if self.needs_proof else "optional"
        has_par = self._format.has_par and not self.upgraded
        rule = rule if self._format.accepts_tests else "to win"
        return with_scheme(level, rule, has_par, self.win_earns_all(level))

    def win_earns_all(self, level: Level) -> bool:
        """Whether a level is a blank page whose records are only for fun."""
        return self.rewards_correctness and level.is_page and not has_attack(level)

    @property
    def _format(self) -> PackFormat:
        return PackFormat(self.format)

    @property
    def rewards_correctness(self) -> bool:
        """Homework that was first handed out in an earlier format keeps its scheme."""
        return self._format.rewards_correctness and not self.upgraded

    @property
    def had_other_judge(self) -> bool:
        """Whether a release with another judge can have played it, and recorded a win that is none today."""
        return self.upgraded or not self._format.needs_current_judge

    def in_format(self, format: Format, *, move_hints: bool | None = None) -> Pack:
        """The same levels in this format. `move_hints` is like that key, but cannot override its `false`."""
        other = copy(self)
        other.upgraded = PackFormat(format).is_separate and (self.upgraded or self.format < format)
        other.format, other.move_hints = format, self.move_hints and move_hints is not False
        other.shares_solutions = other.move_hints and (self.shares_solutions or move_hints is True)
        other._loaded = {id: other._for_play(level) for id, level in self._loaded.items()}
        return other

    def gives_solution(self, id: str) -> bool:
        """Whether students' files may have a level's solutions. Those of a built-in level are public anyway."""
        from levels.cards.orders_code import is_built_in

        return self.shares_solutions or (self.move_hints and is_built_in(self.level(id)))

    def with_points_of(self, other: Pack) -> Pack:
        pack = copy(self)
        pack._points, pack._weights = other._points, other._weights
        return pack

    def as_handed_out(self, earlier: Pack) -> Pack:
        """Without a `format` of its own, a pack keeps the marking scheme that students were given."""
        if self.names_format or earlier.format >= self.format:
            return self
        pack = self.in_format(earlier.format).with_points_of(earlier)
        pack._weights = {id: each for id, each in earlier._weights.items() if id in self.ids}
        pack.nights = {id: each for id, each in self.nights.items() if not has_attack(self.level(id))}
        pack.nights |= {id: e for id, e in earlier.nights.items() if id in self.ids and id not in pack.nights}
        return pack

    def with_due(self, due: datetime | None) -> Pack:
        pack = copy(self)
        pack.due = due
        return pack

    def under_own_rules(self, variant: Level) -> Level:
        """A variant of one of the levels, under that level's rules. It has no reference to tell them by."""
        rules = self.level(variant.id).stage_rules
        return variant.with_stage_rules(rules) if len(rules) == len(variant.stages) else variant

    @property
    def levels(self) -> tuple[Level, ...]:
        return tuple(self._loaded.values())

    @property
    def student(self) -> str:
        """The ID of the student whose assignment this is; "" if it is for everybody."""
        return "" if self.assignment is None else self.assignment.student

    @property
    def head(self) -> dict[str, Any]:
        """The content of a `pack.toml` for these levels, as data."""
        due = {} if self.due is None else {"due": deadline_text(self.due)}
        if self.due is not None and isinstance(self.due.tzinfo, ZoneInfo):
            due["time_zone"] = self.due.tzinfo.key
        points = {name: round_points(value) for name, value in self._points}
        # Nights never depend on their references, and `rules` would need a version for the omitted ones too.
        rules = {level.id: level.stage_rules for level in self.levels if not level.set_nights}
        nights = {id: table.model_dump(exclude_none=True) for id, table in self.nights.items()}
        return {
            "format": self.format,
            "id": self.id,
            "title": self.title,
            "order": list(self.ids),
            **due,
            **({"move_hints": self.move_hints} if self.shares_solutions or not self.move_hints else {}),
            **({"needs_proof": True} if self.needs_proof and self._format.accepts_tests else {}),
            **({"upgraded": True} if self.upgraded else {}),
            "points": points,
            **({"weights": {id: round_points(e) for id, e in self._weights.items()}} if self._weights else {}),
            **({"nights": nights} if nights and self._format.marks_each_night else {}),
            **({"rules": rules} if rules else {}),
        }

    def points(self, stars: int, solved: bool, answers: int | None = None) -> int | float:
        """The points for one level of weight 1. `answers` is how many are right, if it is an exam."""
        given = self._points
        if answers is not None:
            return round_points(given.per_answer * answers)
        return round_points(given.solved + given.per_star * stars if solved else 0)

    def level_points(self, id: str, stars: int, solved: bool, answers: int | None = None) -> int | float:
        """The `points` of this level, before its weight."""
        return self.points(3 if self.win_earns_all(self.level(id)) else stars, solved, answers)

    def share(self, stars: Sequence[int], stages: int) -> int | float:
        """The points for the stages won so far, given the stars after each. Playing on never lowers them."""
        # A page has no star before it is won. Without points for solving it, its weathers share the first star.
        whole = (self.points(each, True) or self.points(1, True) for each in stars)
        shares = (points * won / stages for won, points in enumerate(whole, 1))
        return round_points(round(max(shares, default=0), 2))

    def weighted(self, id: str, points: float) -> int | float:
        """These points, times a level's weight."""
        return round_points(points * self._weights.get(id, 1))

    def night_marks(self, id: str, wins: Sequence[NightWin]) -> tuple[NightMark, ...]:
        """What each night earns, in a level that is marked by night; or a page's attack and fix."""
        weights = self.nights.get(id, SetNights()).weights
        marks = part_marks if has_attack(self.level(id)) else night_marks
        return marks(self.level(id), weights, wins, lambda stars: self.weighted(id, self.points(stars, True)))

    def night_points(self, id: str, wins: Sequence[NightWin]) -> int | float:
        return round_points(round(sum(each.points for each in self.night_marks(id, wins)), 2))

    @property
    def max_points(self) -> int | float:
        return round_points(sum(self.max_points_of(id) for id in self.ids))

    def max_points_of(self, id: str) -> int | float:
        return self.weighted(id, self.points(3, True, QUESTIONS if self.level(id).exam else None))


def digest_of(id: str, levels: Iterable[Level]) -> str:
    played = sorted([level.id, level.play_digest, *level.set_nights] for level in levels)
    return hashlib.sha256(json.dumps([id, played]).encode()).hexdigest()


def round_points(number: float) -> int | float:
    """Round away floating-point noise, and drop a needless ".0"."""
    return int(number) if number == int(number) else round(number, 6)


def read_assignment(path: str | os.PathLike[str]) -> Assignment:
    """Read an assignment's metadata without its levels. Raises `LevelErrors` for any other file."""
    raw = text_files(path, ASSIGNMENT_FILE)[ASSIGNMENT_FILE]
    return tables_of(Assignment, source_of(raw, f"{os.fspath(path)}/{ASSIGNMENT_FILE}"))


def pack_id(path: str | os.PathLike[str]) -> object:
    """A pack's `id`, without loading its levels. Raises `LevelErrors` for any other file."""
    return source_of(text_files(path, PACK_FILE)[PACK_FILE], PACK_FILE, dates=True).data.get("id")


def is_pack(path: str | os.PathLike[str]) -> bool:
    """Whether a path is a folder, its `pack.toml` or a zip file, and so may be a pack."""
    return os.path.isdir(path) or is_archive(path) or os.path.basename(path) == PACK_FILE


def open_pack(path: str | os.PathLike[str]) -> Pack:
    """Load a pack from a folder, a zip file or an assignment. Raises `LevelErrors` if it is invalid."""
    file = os.fspath(path)
    if os.path.basename(file) == PACK_FILE and os.path.isfile(file):
        # Treat `pack.toml` as the folder that contains it.
        path = file = os.path.dirname(file) or "."
    if not os.path.exists(path):
        raise file_error(file, "there is no such file or folder")
    lines = 'id = "week-1" and title = "Week 1"'
    files = text_files(path, PACK_FILE, f"write one with the lines {lines}")
    source = source_of(files[PACK_FILE], f"{file}/{PACK_FILE}", dates=True)
    tables = tables_of(PackTables, source, newest=NEWEST_PACK)
    assignment = None
    if ASSIGNMENT_FILE in files:
        assignment = tables_of(Assignment, source_of(files[ASSIGNMENT_FILE], f"{file}/{ASSIGNMENT_FILE}"))
    levels: dict[str, Level] = {}
    texts = {PACK_FILE: source.text}
    errors: list[LevelError] = []
    for name, raw in _level_files(files, tables, source).items():
        try:
            read = source_of(raw, f"{file}/{name}")
            level = level_in(read)
        except LevelErrors as failure:
            errors += failure.errors
            continue
        duplicate = next((other for other in levels.values() if other.id == level.id), None)
        if duplicate is not None:
            errors.append(whole_file_error(level.file, f"{duplicate.file} has the same id, “{level.id}”"))
        levels[name], texts[name] = level, read.text
    ids = [level.id for level in levels.values()]
    unknown = [
        Problem((key, at), f"there is no level “{id}” in this pack{suggestion(id, ids)}")
        for key, named in (("alike", enumerate(tables.alike)), ("weights", ((e, e) for e in tables.weights)))
        for at, id in named
        if id not in ids
    ]
    unknown += _wrong_rules(tables, levels.values())
    fix = f"write format = {NEWEST_PACK}, unless this homework is already handed out"
    if "needs_proof" in tables.model_fields_set and not PackFormat(tables.format).accepts_tests:
        unknown.append(Problem(("needs_proof",), f"format {tables.format} does not have this key: {fix}", True))
    if tables.weights and not PackFormat(tables.format).has_weights:
        unknown.append(Problem(("weights",), f"format {tables.format} does not have this key: {fix}", True))
    unknown += _unwinnable_pages(tables, levels.values())
    if tables.nights and not PackFormat(tables.format).marks_each_night:
        unknown.append(Problem(("nights",), f"format {tables.format} cannot set nights: {fix}", True))
    elif not errors:
        nights = dict(tables.nights)
        for level in levels.values():
            if has_attack(level) and level.id in nights:
                unknown += weight_problems(level, nights.pop(level.id))
        unknown += night_problems(nights, levels.values(), tables.upgraded)
    if errors or unknown:
        raise LevelErrors([*source.errors(unknown), *errors])
    return Pack(file, tables, levels, texts, assignment)


def _unwinnable_pages(tables: PackTables, levels: Iterable[Level]) -> Iterator[Problem]:
    for level in filter(has_fix, levels):
        from levels.format.page.page import page_of  # Only packs with pages need the checker.

        if has_attack(level) and (tables.upgraded or not PackFormat(tables.format).marks_attacks):
            key, fix = (
                ("upgraded", "set it in a new pack")
                if tables.upgraded
                else ("format", f"write format = {NEWEST_PACK}")
            )
            yield Problem(
                (key,), f"“{level.id}” opens with an attack, which earlier formats cannot mark: {fix}"
            )
            continue
        if all(each.setups[0].provable for each in page_of(level).weathers):
            continue
        why = f"nobody could win “{level.id}”, because it is only tested"
        if not PackFormat(tables.format).accepts_tests:
            yield Problem(
                ("format",), f"{why}, and format {tables.format} needs proofs: write format = {NEWEST_PACK}"
            )
        elif tables.needs_proof:
            yield Problem(("needs_proof",), f"{why}: remove this line, or set that level in another pack")


def _wrong_rules(tables: PackTables, levels: Iterable[Level]) -> Iterator[Problem]:
    for level in levels:
        if len(tables.rules.get(level.id, level.stages)) != len(level.stages):
            yield Problem(("rules", level.id), "needs one version for each stage: delete this line")


def _level_files(files: Mapping[str, bytes], tables: PackTables, source: Source) -> dict[str, bytes]:
    """The pack's level files by name, in order, taken from the pack itself or from the campaign."""
    own = {name: raw for name, raw in files.items() if name not in _NOT_LEVELS}
    if tables.order is None:
        if not own:
            message = "there are no levels in it: add level files, or list campaign levels in “order”"
            raise file_error(os.path.dirname(source.file), message)
        return own
    shipped = campaign.shipped()
    problems: list[Problem] = []
    found: dict[str, bytes] = {}
    for i, entry in enumerate(tables.order):
        id = entry.removesuffix(".toml")
        name = f"{id}.toml"
        if name in found:
            problems.append(Problem(("order", i), f"{id} is listed twice"))
        elif name in own:
            found[name] = own[name]
        elif (source_file := shipped.source(id)) is not None:
            found[name] = (file_for_pack(id, PackFormat(tables.format)) or source_file).read_bytes()
        elif advice := dict(misnamed_levels(own)).get(id):
            problems.append(Problem(("order", i), advice))
        else:
            known = [*(name.removesuffix(".toml") for name in own), *shipped.ids]
            message = f"there is no level “{id}” in this pack or in the campaign{suggestion(id, known)}"
            problems.append(Problem(("order", i), message))
    if problems:
        raise LevelErrors(source.errors(problems))
    return found


# Finds level files that are not named after their ID. A pack's `order` looks levels up by file name.


def misnamed_levels(files: Mapping[str, bytes]) -> Iterator[tuple[str, str]]:
    """The ID of each such level, and a message with the fix."""
    for name, content in files.items():
        try:
            source = source_of(content, name)
        except LevelErrors:
            continue
        id = source.level
        if id and "text" in source.data and name != f"{id}.toml":
            fix = "change its id" if f"{id}.toml" in files else f"rename it to {id}.toml"
            yield id, f"{clean(name)} is not named after its id, “{id}”: {fix}"


# Finds the levels in which students cannot share their answers to a series of cases.


def has_own_cases(level: Level) -> bool:
    """Whether a pack deals each student their own series of cases in this level."""
    return bool(level.dealer) and any(
        (stage.task is not None and stage.task.kind == "cases") or (stage.claim and stage.claim.play)
        for stage in level.stages
    )
