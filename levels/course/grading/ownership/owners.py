"""Decides who gets credit for a submitted file: from the platform's data, the file name, or the saved games."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Literal

from engine.util.grammar import join_names
from levels.course.columns import PARTICIPANT
from levels.course.grading.platforms.downloads import DownloadName, parse_path, path_parts
from levels.course.identity import (
    GROUP_WORDS,
    Identifier,
    Identity,
    contradict,
    names_differ,
    plain_words,
    values,
)
from levels.course.roster import Roster, Student

Source = Literal["file name", "hand-in", "assignment", ""]


@dataclass(frozen=True, slots=True)
class Owners:
    """Who a file belongs to.

    Attributes:
        ids: one student, the members of a group, or nobody.
        source: what identified them.
        account: the Canvas or Moodle account that submitted the file, for an individual submission.
        doubt: why nobody, or not everybody, could be identified.
        candidates: the students who fit equally well, if that is why.
    """

    ids: tuple[str, ...] = ()
    source: Source = ""
    account: Identifier | None = None
    doubt: str = ""
    candidates: tuple[str, ...] = ()


def player_id(roster: Roster | None, text: str) -> str:
    """The main ID of the student named in a saved game; "" if the roster has no such student."""
    if roster is None or not text:
        return text
    student = roster.find(text)
    # `find` also accepts a platform's internal number, which a typed ID can equal only by chance.
    return student.id if student and (not student.identifiers or student in roster.candidates(text)) else ""


def owners_of(
    path: str, roster: Roster | None, players: Sequence[str] = (), submitters: Sequence[Identity] = ()
) -> Owners:
    """Identify the owners of a file. `players` come from its saved games, and `submitters` from Gradescope."""
    owners = _identified(path, roster, players, submitters)
    if roster is None or not roster.teams:
        return owners
    groups = [roster.directory.groups_of(id) for id in owners.ids]
    # Of several groups, any could be the team.
    ids = tuple(dict.fromkeys((*owners.ids, *(id for each in groups if len(each) == 1 for id in each[0]))))
    return owners if ids == owners.ids else replace(owners, ids=ids, account=None)


def _identified(
    path: str, roster: Roster | None, players: Sequence[str], submitters: Sequence[Identity]
) -> Owners:
    known = [id for text in players if (id := player_id(roster, text))]
    player = max(known, key=known.count, default="")
    download = parse_path(path)
    if roster is None:
        names = [_describe(each) for each in submitters] or (
            [download.name] if download and download.name else []
        )
        account = download.account if download else None
        if download and PARTICIPANT.match(download.name):
            names = [f"{download.name} {download.number}"]
        if player and len(names) < 2:
            return Owners((player,), "hand-in", account)
        return Owners(tuple(names), "file name" if names else "", account)
    if submitters:
        alone = player if len(submitters) == 1 else ""
        members = [_decide(roster, each, roster.matching(*each), alone) for each in submitters]
        ids = tuple(dict.fromkeys(id for member in members for id in member.ids))
        doubt = "; ".join(member.doubt for member in members if member.doubt)
        return Owners(ids, max(member.source for member in members), doubt=doubt)
    if download is not None:
        return _from_download(download, roster, player)
    for part in reversed(path_parts(path)):
        students, group = named_after(part, roster), group_named(part, roster)
        named = {student.id for student in students}
        # “week/3” is not the work of group 3 if someone else played it, and “Team Red” is not by Ms Red.
        if group and (player in group if player else not named) and named.isdisjoint(group):
            return Owners(group, "file name")
        if students:
            return _decide(roster, (), students, player)
    return _decide(roster, (), (), player)


def _decide(roster: Roster, submitter: Identity, candidates: Sequence[Student], player: str) -> Owners:
    """Take the only candidate, or else the player, unless the evidence contradicts that."""
    # A row of the roster may have been corrected beyond recognition.
    ids = [player if player in student.enrolled_later else student.id for student in candidates]
    if len(ids) == 1:
        return Owners((ids[0],), "file name")
    if player in ids or (
        player and not ids and not contradict(submitter, roster.directory.people.get(player, ()))
    ):
        return Owners((player,), "hand-in", doubt="" if ids else _other_submitter(roster, submitter, player))
    if ids:
        both = join_names([student.label for student in candidates])
        return Owners(doubt=f"{both} match equally well", candidates=tuple(ids))
    if _describe(submitter):
        return Owners(doubt=f"submitted by {_describe(submitter)}, who matches nobody in the roster")
    return Owners(doubt="neither the file name nor its attempts name a student in the roster")


def _other_submitter(roster: Roster, submitter: Identity, player: str) -> str:
    """A warning if the platform names a group or a person other than the player; else ""."""
    name = next(iter(values(submitter, "name")), "")
    if PARTICIPANT.match(name) or not names_differ(submitter, roster.directory.people.get(player, ())):
        return ""
    return (
        f"submitted by “{name}” but credited only to {player}, who played it: "
        "add that student to the roster, or that group to its “group” column"
    )


def _describe(identity: Identity) -> str:
    return next(iter(values(identity, "email") + [each.value for each in identity if each.value]), "")


def _from_download(download: DownloadName, roster: Roster, player: str) -> Owners:
    name = Identifier("name", download.name)
    if download.platform == "blackboard":
        # Both the assignment's title and the login may contain underscores.
        words = download.name.split("_")
        for text in ("_".join(words[start:]) for start in range(len(words))):
            if found := roster.matching(Identifier("login", text)):
                break
            if group := roster.directory.group(text):
                return Owners(group, "file name")
        return _decide(roster, (Identifier("login", text),), found, player)
    if not roster.matching(name) and (group := _group(download, roster)):
        return Owners(group, "file name")
    account = download.account
    if account is None:
        return _decide(roster, (name,), roster.candidates(download.name), player)

    found = roster.matching(name, account)
    if not found and not player:
        # A student's own “ada_3_2026_final.jsonl” only looks like a download.
        found = tuple(s for s in roster.candidates(download.name) if not contradict((account,), s.identifiers))
    owners = replace(_decide(roster, (name, account), found, player), account=account)
    if len(found) != 1:
        return owners
    identity = found[0].identifiers
    if download.platform == "canvas" and account in identity and values(identity, "name"):
        # Canvas uses the gradebook's name, so require all of it: the group “atoms” contains “tom”.
        if found[0] in roster.matching(name):
            return owners
    elif not names_differ((name,), identity):
        return owners
    if download.platform == "canvas quiz" or PARTICIPANT.match(download.name):
        return owners
    # Canvas numbers a group's file after one member. Moodle uses the group's own number, which is nobody's.
    doubt = f"“{download.name}” looks like a group: list its members in a “group” column of the roster"
    return replace(owners, doubt=doubt) if download.platform == "canvas" else Owners(doubt=doubt)


def _group(download: DownloadName, roster: Roster) -> tuple[str, ...]:
    """The members of the group that a download is named after, as “Group” or “Group-Member”."""
    names = [download.name] if download.name else []
    for dash in re.finditer("-", download.name):
        if roster.matching(Identifier("name", download.name[dash.end() :])):
            names.append(download.name[: dash.start()])
    return next((members for name in names if (members := roster.directory.group(name))), ())


def group_named(part: str, roster: Roster) -> tuple[str, ...]:
    """The members of the group that a file or folder is named after: `Team Red`, `hw_team-red (1).zip`."""
    stem = re.sub(r"\.[^\W\d]\w{0,9}\Z", "", part)
    if whole := roster.directory.group(part) or roster.directory.group(stem):
        return whole
    words = plain_words(stem).split()
    for length in range(min(len(words), 8), 0, -1):
        runs = (" ".join(words[start : start + length]) for start in range(len(words) - length + 1))
        # Among other words, a number or an initial is more likely a week or a version.
        names = (run for run in runs if sum(map(str.isalpha, run)) > 2 and run not in GROUP_WORDS)
        if found := set(filter(None, map(roster.directory.group, names))):
            return found.pop() if len(found) == 1 else ()
    return ()


def named_after(part: str, roster: Roster) -> tuple[Student, ...]:
    """The students a file or folder may be named after: `ada.jsonl`, `ada_week-3.jsonl`, `week 3 ada.txt`."""
    stem = re.sub(r"\.\w{1,10}\Z", "", part)
    if whole := roster.candidates(part) or roster.candidates(stem):
        return whole
    gaps = list(re.finditer(r"[\s_.,-]+", stem))
    ends = [stem[: gap.start()] for gap in gaps] + [stem[gap.end() :] for gap in gaps]
    found = (each for text in ends if len(text) > 2 or not text.isdigit() for each in roster.candidates(text))
    return tuple(dict.fromkeys(found))
