"""Compares the assignments that a roster needs with those that an earlier run left in the folder."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Literal

from levels.course.assignment import (
    SUFFIX,
    assigned_level,
    assignment_of,
    file_names,
    file_stem,
    id_suffix,
    without_solution,
)
from levels.course.exchange import Exchange, NotExchangeable, seat_groups
from levels.course.identity import same_id
from levels.course.pack import Assignment, Pack, digest_of, open_pack, read_assignment
from levels.course.roster import Roster, Student
from levels.course.variants import variant
from levels.format import campaign
from levels.format.io.errors import LevelErrors, file_error
from levels.format.level import Level
from levels.format.play_digest import identity
from levels.format.upgrade.archived_levels import earlier_versions, released_versions
from levels.format.upgrade.formats import PackFormat
from levels.store.outputs import HANDOUT


@dataclass(frozen=True, slots=True)
class StudentFile:
    """An assignment to write. If it replaces different levels, `cause` says why they differ."""

    student: Student
    path: Path
    content: bytes
    status: Literal["new", "unchanged", "changed"]
    cause: str = ""


def in_assigned_format(pack: Pack, folder: Path | None) -> Pack:
    """The pack in the format of any assignments in `folder`, so that late students are graded like the rest."""
    earlier = folder and earlier_assignment(pack, folder)
    if not earlier:
        return pack
    if earlier.format < pack.format and pack.names_format and not pack.upgraded:
        fix = f"write format = {earlier.format} in pack.toml, or pass --replace if no student has it yet"
        raise file_error(
            earlier.file, f"has format {earlier.format}, but the pack has format {pack.format}: {fix}"
        )
    return pack.as_handed_out(earlier).in_format(earlier.format)


def earlier_assignment(pack: Pack, folder: Path) -> Pack | None:
    """The first readable assignment of this pack in a folder, or else the one file that everybody got."""
    for path in sorted(folder.glob(f"*{SUFFIX}")):
        with suppress(LevelErrors):
            if read_assignment(path).pack == pack.id:
                return open_pack(path)
    return shared_pack(pack, folder)


def shared_pack(pack: Pack, folder: Path) -> Pack | None:
    with suppress(LevelErrors):
        return open_pack(folder / HANDOUT / f"{pack.id}.pack")
    return None


def has_assignments(folder: Path) -> bool:
    return any(folder.glob(f"*{SUFFIX}"))


def same_levels(theirs: Iterable[Level], ours: Iterable[Level]) -> bool:
    """Whether only their texts may differ."""
    first, second = (
        {each.id: (identity(each), each.set_nights) for each in levels} for levels in (theirs, ours)
    )
    return first == second


def as_assigned(pack: Pack, folder: Path, key: bytes) -> Pack:
    """The pack with the versions of its campaign levels that the folder's assignments were made from.

    An update may change a campaign level while the homework is out. Late students then get what the others got.
    """
    if not has_assignments(folder) and (shared := shared_pack(pack, folder)):
        return _with_versions_of(shared, pack, pack, key)
    found: Pack | None = None
    for path in sorted(folder.glob(f"*{SUFFIX}")):
        with suppress(LevelErrors):
            about, best = read_assignment(path), found or pack
            if about.pack != pack.id or (found and about.pack_digest != found.digest):
                continue
            # Versions that differ only in their texts share a digest and may share a student's variant.
            levels = [assigned_level(best, id, key, about.student) for id in pack.ids]
            if (about.pack_digest, about.digest) != (best.digest, digest_of(pack.id, levels)):
                best = _with_versions_of(open_pack(path), best, pack, key)
            if best.digest == about.pack_digest:
                found = best
    return found or pack


def _with_versions_of(assignment: Pack, best: Pack, pack: Pack, key: bytes) -> Pack:
    """`best`, with those versions of the pack's levels that give a student this assignment."""
    given = {level.play_digest for level in assignment.levels}
    earlier = copy(best)
    earlier._loaded = dict(best._loaded)
    for level in pack.levels:
        for version in (best.level(level.id), *versions(level)):
            theirs = version if level.id in pack.alike else variant(version, key, assignment.student)
            if theirs.play_digest in given:
                earlier._loaded[level.id] = (
                    pack._for_play(version) if PackFormat(pack.format).marks_each_night else version
                )
                break
    earlier.digest = digest_of(pack.id, earlier.levels)
    return earlier


class AssignmentFolder:
    """Plans a run of `assign` without writing anything. `files` has one entry per student, in roster order."""

    def __init__(self, folder: Path, pack: Pack, key: bytes, roster: Roster) -> None:
        self._folder, self._pack, self._key, self._roster = folder, pack, key, roster
        # By lower-case name, because Windows and macOS ignore case.
        self._earlier: dict[str, tuple[Path, Assignment]] = {}
        for path in sorted(folder.glob(f"*{SUFFIX}")):
            with suppress(LevelErrors):
                self._earlier[path.name.lower()] = path, read_assignment(path)
        names = file_names(roster.by_id)
        self.files = [self._file(student, names[student.id]) for student in roster.students]

    def _file(self, student: Student, name: str) -> StudentFile:
        """Students keep their file names, even if someone with a similar ID joins or leaves."""
        content = assignment_of(self._pack, self._key, student.id, student.name)
        unique = file_stem(student.id) + id_suffix(student.id) + SUFFIX
        for candidate in (name, unique, file_stem(student.id) + SUFFIX):
            if candidate.lower() in self._earlier:
                path, earlier = self._earlier[candidate.lower()]
                if same_id(earlier.student) == same_id(student.id):
                    cause = self._difference(path, earlier)
                    return StudentFile(student, path, content, "changed" if cause else "unchanged", cause)
        path = self._folder / (unique if name.lower() in self._earlier else name)
        if path.exists():
            return StudentFile(student, path, content, "changed", "the old file is damaged")
        return StudentFile(student, path, content, "new")

    def _difference(self, path: Path, earlier: Assignment) -> str:
        """Why a student would now get different levels; "" if only texts, points or dates may differ."""
        pack = self._pack
        levels = [assigned_level(pack, id, self._key, earlier.student) for id in pack.ids]
        if earlier.digest == digest_of(pack.id, levels):
            return ""
        with suppress(LevelErrors):
            if earlier.pack == pack.id and same_levels(open_pack(path).levels, levels):
                return ""
        if earlier.pack_digest != pack.digest:
            return "the pack has changed"
        return "the key or a level's set of variants has changed"

    def leftovers(self) -> Iterator[str]:
        """Warnings about earlier assignments whose ID is not in the roster."""
        enrolled = {same_id(id) for id in self._roster.by_id}
        new = {file.student.id for file in self.files if file.status == "new"}
        absent: dict[str, list[str]] = {}
        for path, earlier in self._earlier.values():
            if same_id(earlier.student) in enrolled:
                continue
            found = self._roster.candidates(earlier.student) or self._roster.candidates(earlier.name or "")
            if renamed := [student.label for student in found if student.id in new]:
                yield (
                    f"changed ID: {' or '.join(renamed)} was “{earlier.student}”. Variants depend on the ID: "
                    f"restore it in the roster's “id” column, or send the new file and delete {path}"
                )
            else:
                absent.setdefault(self._difference(path, earlier), []).append(earlier.student)
        for cause, ids in absent.items():
            outdated = f" but out of date, because {cause}" if cause else ""
            yield f"not in the roster: {', '.join(ids)}. Their files are kept{outdated}"


# The versions of a level that students may have been given.
#
# A pack can name campaign levels instead of containing them, so an update may change them while homework is
# out.


def versions(level: Level) -> Iterator[Level]:
    """The level, and then its earlier versions if it is an unedited campaign level."""
    yield level
    shipped = campaign.shipped()
    if shipped.has(level.id):
        current = shipped.level(level.id)
        released = list(released_versions(current))
        earlier = earlier_versions(level.id)
        if any(level.play_digest == each.play_digest for each in (current, *released, *earlier)):
            # A pack's own copy keeps its texts, and so its variants, in every update.
            # An autograder's copy has no solutions, so they are left out of the comparison.
            named = without_solution(level, move_hints=False) == without_solution(current, move_hints=False)
            yield from (each for each in released if named or each.play_digest != level.play_digest)
            yield from (each for each in earlier if each.digest != level.digest)


def played_versions(level: Level) -> Iterator[Level]:
    """The versions to grade by: `versions`, and `unrestricted`."""
    yield from versions(level)
    yield from unrestricted(level)


def unrestricted(level: Level) -> Iterator[Level]:
    """The level with all its variants, if a text rules some out. It may have been written after `assign`."""
    free = replace(level, seat_groups=seat_groups(level), digest=f"{level.digest} unrestricted")
    if _groups(free) != _groups(level):
        yield free


def _groups(level: Level) -> tuple[tuple[int, ...], ...]:
    with suppress(NotExchangeable):
        return Exchange(level).groups
    return ()
