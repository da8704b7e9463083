"""Shares a submission with the rest of its group where that is safe, and tells apart students with one name.

A roster's groups may be teams, or just tutorial groups. So a file that is named after one student is not
enough to give the others a mark.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from engine.util.grammar import join_names
from levels.course.grading.graded import Graded
from levels.course.grading.ownership.owners import group_named, named_after
from levels.course.grading.platforms.downloads import parse_path, path_parts
from levels.course.identity import GROUP_WORDS, plain_words, same_id
from levels.course.roster import Roster

_FIX = "If they worked together, pass --teams. The roster's “group” column must have them in one group"


def shared_with_groups(files: Sequence[Graded], roster: Roster) -> list[Graded]:
    """Give a member's file in their group's folder to the whole group, unless another member has their own."""
    submitters = _credited(files)

    def shared(file: Graded) -> Graded:
        # In a platform's download, the student chose the rest of the name.
        if file.teammates or not file.attempts or file.submitted or parse_path(file.file):
            return file
        parts = path_parts(file.file)
        for depth in range(len(parts), 0, -1):
            members = group_named(parts[depth - 1], roster)
            # A folder that has the work of outsiders is not the group's, whatever its name.
            inside = (each for each in files if path_parts(each.file)[:depth] == parts[:depth])
            if submitters.intersection(members) == {file.student} and _credited(inside) <= set(members):
                return replace(file, teammates=tuple(id for id in members if id != file.student))
        return file

    return [shared(file) for file in files]


def team_notes(files: Sequence[Graded], roster: Roster | None) -> Iterator[str]:
    """Name everybody who shares a file's mark, and those who have none but may belong to a team."""
    for file in sorted(
        (each for each in files if each.attempts and each.teammates), key=lambda each: each.file
    ):
        yield f"{file.file} counts for the whole group: {_labels((file.student, *file.teammates), roster)}"
    if roster is None:
        return
    credited = _credited(files)
    missing = [each.id for each in roster.students if each.id not in credited and not each.has_left]
    left_out: dict[tuple[str, ...], list[str]] = {}
    apart: dict[tuple[str, ...], None] = {}
    for file in sorted((each for each in files if each.attempts and each.student), key=lambda each: each.file):
        if not file.teammates:
            named = (group_named(part, roster) for part in path_parts(file.file))
            apart |= {ids: None for ids in named if file.student in ids and len(credited.intersection(ids)) > 1}
        if missing and (related := _related(file, roster, missing)):
            left_out.setdefault(related, []).append(file.file)
    for ids, names in left_out.items():
        where = names[0] + (f" and {len(names) - 1} more" if names[1:] else "")
        yield f"Nothing was credited to {_labels(ids, roster)}, who may belong to the team of {where}"
    for ids in apart:
        yield f"Graded separately, although a file or folder is named after their group: {_labels(ids, roster)}"
    if left_out or apart:
        yield _FIX


def _related(file: Graded, roster: Roster, missing: Sequence[str]) -> tuple[str, ...]:
    """Those of `missing` who share a group with the file's owners, or whom its path may refer to."""
    owners = (file.student, *file.teammates)
    # A file that counts for a group says nothing about the other groups of its members.
    groups = () if file.teammates else roster.directory.groups_of(file.student)
    found = {id for members in groups for id in members}
    # An owner's name in the path does not refer to their namesakes.
    names = {plain_words(roster.by_id[id].name) for id in owners if id in roster.by_id} - {""}
    for part in path_parts(file.file):
        members = group_named(part, roster)
        found.update(members if set(owners) - set(members) else ())
        found.update(each.id for each in named_after(part, roster) if plain_words(each.name) not in names)
        words = (word.rstrip("0123456789") for word in plain_words(part).split())
        if not (groups or members or file.teammates) and GROUP_WORDS.intersection(words):
            # The roster does not know this group, so anybody without one may be in it.
            found.update(id for id in missing if not roster.directory.groups_of(id))
    return tuple(id for id in missing if id in found)


def _credited(files: Iterable[Graded]) -> set[str]:
    return {id for file in files if file.attempts for id in (file.student, *file.teammates)}


def _labels(ids: Sequence[str], roster: Roster | None) -> str:
    return join_names([roster.by_id[id].label if roster and id in roster.by_id else id for id in ids])


# Tells apart students who are known only by the same name, because there is no roster.


def with_namesakes_apart(files: Sequence[Graded]) -> list[Graded]:
    """Add the account's number to a name that several accounts of the platform have: “Ada Lovelace 47”."""

    def number(file: Graded) -> str:
        return file.account.value if file.account and file.source == "file name" else ""

    accounts: dict[str, set[str]] = {}
    for file in filter(number, files):
        accounts.setdefault(same_id(file.student), set()).add(number(file))
    return [
        replace(file, student=f"{file.student} {number(file)}")
        if number(file) and len(accounts[same_id(file.student)]) > 1
        else file
        for file in files
    ]
