"""Interprets and checks the rows of a decisions file."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, time, timedelta
from itertools import combinations
from typing import Final

from engine.util.grammar import join_names
from levels.course.clock import END_OF_DAY, AmbiguousDateError, end_of_minute, read_time
from levels.course.grading.homework import Homework
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.doubts import LATE, NAMESAKE, TEAM, Doubt
from levels.course.numbers import points_text
from levels.course.roster import Roster

EVERYBODY: Final = ""
"""The key of the decisions that apply to the whole class."""
KINDS: Final = {
    "case-solution": "everybody who won with a solution that comes with the page",
    "case-exam": "everybody who sat another exam than the class",
    "case-early": "everybody whose work began long before the homework was assigned",
    "case-enemy": "everybody whose game recorded more points than today's judge gives",
    "case-old-game": "everybody whose game recorded no result for a try that may have earned more",
}
"""The code that stands for all cases of a kind, and whom it concerns."""

_SUSPICION: Final = re.compile(r"case-[0-9a-f]{10}")
_RULINGS: Final = ("accepted", "confirmed", "undecided", "")
_WITH_VALUE: Final = ("mark", "extension", "late")
_SYNONYMS: Final = {
    **dict.fromkeys(("accept", "passed", "pass"), "accepted"),
    **dict.fromkeys(("confirm", "failed", "fail"), "confirmed"),
    **dict.fromkeys(("override", "overridden"), "mark"),
}
_DAYS: Final = re.compile(r"\+?(\d{1,3})(?:[.,]0{1,2})?(?: ?d| days?)?", re.IGNORECASE)


@dataclass(slots=True)
class Decisions:
    """What the lecturer decided about one student.

    Attributes:
        cases: the decision on each case in the file, or the value that answers a `Doubt`; "" if it is open.
        mark: the mark that replaces the computed one.
        extension: the time added to the deadline.
        late: the number of days late, which replaces the computed one.
        lines: the line of each case, and of "mark", "extension" and "late".
        comments: the whole text of the rows with "mark" and "late".
        for_all: the decision in each row for the whole class, by its code.
        work: the fingerprints of the attempts that "mark" and "late" cover.
        oral: the result of the oral check on the current work, by level.
        bound: the attempts that each decision was made for, to be recorded. A new value is a new decision.
        doubts: the open questions, apart from those about times.
        _released: the cases of copying that the decisions about the other students have settled.
    """

    cases: dict[str, str] = field(default_factory=dict)
    mark: float | None = None
    extension: timedelta | None = None
    late: int | None = None
    lines: dict[str, int] = field(default_factory=dict)
    work: dict[str, frozenset[str]] = field(default_factory=dict)
    comments: dict[str, str] = field(default_factory=dict)
    for_all: Mapping[str, str] = field(default_factory=dict)
    oral: dict[str, str] = field(default_factory=dict)
    bound: dict[str, frozenset[str]] = field(default_factory=dict)
    doubts: list[Doubt] = field(default_factory=list)
    _released: set[str] = field(default_factory=set, repr=False)

    @property
    def suspicions(self) -> dict[str, str]:
        """The `cases` that are about a suspicion, and not about a `Doubt` or an oral check."""
        return {code: word for code, word in self.cases.items() if _SUSPICION.fullmatch(code)}

    def value_of(self, name: str) -> object:
        """What was decided about a case, or as "mark", "extension" or "late"; None if nothing."""
        return getattr(self, name) if name in _WITH_VALUE else self.cases.get(name) or None

    def inherit(self, team: Decisions) -> None:
        """Take over a team's decisions, except where the student has their own."""
        for name, line in team.lines.items():
            if self.value_of(name) is not None:
                continue
            self.lines[name] = line
            if name in _WITH_VALUE:
                setattr(self, name, getattr(team, name))
            else:
                self.cases[name] = team.cases[name]
            if name in team.comments:
                self.comments[name] = team.comments[name]

    def ruling(self, case: str, kind: str = "") -> str:
        """The decision on a case, or on its `kind`. A mark settles the cases that the file had then."""
        if case in self._released:
            return "accepted"
        if not self.cases.get(case) and self.for_all.get(kind):
            return self.for_all[kind]
        return self.cases.get(case, "undecided") or ("undecided" if self.mark is None else "mark")


def read_decisions(file: DecisionsFile, roster: Roster, homework: Homework) -> dict[str, Decisions]:
    """The decisions by student ID. Raises `LevelErrors` with every wrong line."""
    for line, id in file.homeworks():
        if id != homework.id:
            message = f"these decisions are for {id}, not {homework.id}: use one decisions file per homework"
            raise file.error({line: message})
    decisions: dict[str, Decisions] = {}
    errors = {}
    teams: dict[tuple[str, ...], Decisions] = {}
    for line, record in file.records():
        if any(record[name] for name in ("student", "decision", "value", "case", "comment", "name")):
            try:
                if not any(record[name] for name in ("decision", "value", "case")):
                    raise ValueError("this row has no decision: fill in “decision”, or start the row with #")
                if record["case"] in KINDS or record["case"].startswith(TEAM):
                    if record["decision"].lower() in _WITH_VALUE or record["student"].lower() not in (
                        "",
                        "all",
                    ):
                        raise ValueError("this row is for “all”, and takes only accepted or confirmed")
                    own = decisions.setdefault(EVERYBODY, Decisions())
                elif members := _team(record["student"], roster):
                    own = teams.setdefault(members, Decisions())
                else:
                    own = decisions.setdefault(_student(record["student"], roster), Decisions())
                _add(own, record, line, homework)
            except ValueError as error:
                errors[line] = str(error)
    for (one, first), (other, second) in combinations(teams.items(), 2):
        for name in first.lines if set(one) & set(other) else ():
            if second.value_of(name) is not None and first.value_of(name) not in (None, second.value_of(name)):
                errors[second.lines[name]] = f"this contradicts line {first.lines[name]} for a member of both"
    if errors:
        raise file.error(errors)
    for members, shared in teams.items():
        for id in members:
            decisions.setdefault(id, Decisions()).inherit(shared)
    return decisions


def _team(text: str, roster: Roster) -> tuple[str, ...]:
    """The members of the group that a row names, as in `Owls` or `team of ada`; nobody for a student."""
    text = text.removeprefix("'")
    if roster.candidates(text):
        return ()
    if not (named := re.fullmatch(r"(?i)(?:team|group) of (.+)", text)) or roster.directory.group(text):
        # A bare number is more likely a mistyped student number.
        return () if text.isdigit() else roster.directory.group(text)
    groups = roster.directory.groups_of(_student(named[1], roster))
    if len(groups) != 1:
        fix = "write the group's name" if groups else "fill in the roster's “group” column"
        raise ValueError(f"“{named[1]}” is in {'several groups' if groups else 'no group'}: {fix}")
    return groups[0]


def _student(text: str, roster: Roster) -> str:
    found = roster.candidates(text.removeprefix("'"))
    if len(found) > 1:
        raise ValueError(f"“{text}” fits {join_names([each.label for each in found])}: write the exact ID")
    if not found:
        raise ValueError(f"there is no student “{text}”: write an ID from the roster, or delete the row")
    return found[0].id


def _add(own: Decisions, record: dict[str, str], line: int, homework: Homework) -> None:
    word, text, case = record["decision"].lower(), record["value"], record["case"]
    word = _SYNONYMS.get(word, word)
    if case.startswith(LATE) and word in ("late", "accepted", "confirmed"):
        if word == "confirmed":
            raise ValueError("this case needs a time: write late, and the number of days under “value”")
        word = str(_late(text, homework) if text or word == "late" else 0)
    elif case == NAMESAKE and word in ("account", "accepted", "confirmed"):
        if word != "account" or not text:
            raise ValueError("this case needs a row of the gradebook: write account, and its ID under “value”")
        word = text
    elif word in _RULINGS:
        if text:
            raise ValueError(f"the value “{text}” needs the decision mark, extension or late")
        if word and not case:
            raise ValueError(f"“{word}” needs a case: delete this row, and decide in the row that `grade` adds")
    elif parse := {"mark": _mark, "extension": _extension, "late": _late}.get(word):
        value = parse(text, homework)
        if getattr(own, word) not in (None, value):
            raise ValueError(f"this “{word}” contradicts line {own.lines[word]}: delete one of them")
        setattr(own, word, value)
        own.lines[word] = line
        if word != "extension":
            own.comments[word] = " ".join([own.comments.get(word, ""), *record.values()]).lower()
        word = ""
    else:
        raise ValueError(
            f"“{word}” is not a decision: write accepted, confirmed, passed, failed, extension, late or mark"
        )
    if case and not own.cases.get(case):
        own.cases[case], own.lines[case] = word, line
    elif case and word and word != own.cases[case]:
        raise ValueError(f"“{word}” contradicts line {own.lines[case]}: delete one of them")


def _mark(text: str, homework: Homework) -> float:
    if not re.fullmatch(r"\d{1,6}([.,]\d+)?|[.,]\d+", text):
        raise ValueError(f"“{text}” is not a mark: write the points under “value”, such as 7.5")
    points = float(text.replace(",", "."))
    if re.fullmatch(r"[1-9]\d*[.,]\d{3}", text) and points * 1000 <= homework.max_points:
        raise ValueError(f"“{text}” could be {points:g} or {points * 1000:g}: write it without three decimals")
    if homework.expected and points > round(homework.max_points, 6):
        raise ValueError(f"the mark {text} is too high: the maximum is {points_text(homework.max_points)}")
    return points


def _late(text: str, _: Homework) -> int:
    if days := _DAYS.fullmatch(text):
        return int(days[1])
    raise ValueError(f"“{text}” is not a number of days: write a whole number under “value”")


def _extension(text: str, homework: Homework) -> timedelta:
    if days := _DAYS.fullmatch(text):
        return timedelta(days=int(days[1]))
    try:
        until, due = read_time(text), homework.due
    except AmbiguousDateError as both:
        fix = "write a number of days, which spreadsheets do not rewrite"
        raise ValueError(f"“{text}” could be {both}: {fix}") from None
    except ValueError:
        fix = "write a number of days or a date (YYYY-MM-DD) as “value”"
        raise ValueError(f"“{text}” is not an extension: {fix}") from None
    if due is None:
        raise ValueError("the pack has no `due` date to extend: write a number of days")
    if until.time() == time() and ":" not in text:
        until = datetime.combine(until, END_OF_DAY)
    elif until.time() == time():
        raise ValueError(
            f"“{text}” could be the start or the end of that day: write 23:59, or a number of days"
        )
    if until.tzinfo and abs(until.year - due.year) < 2:
        until = until.astimezone(due.tzinfo)
    # The difference on the clock, which `days_rounded_up` expects.
    extension = end_of_minute(until).replace(tzinfo=None) - due.replace(tzinfo=None)
    if not 0 <= extension.days < 365:
        raise ValueError(
            f"“{text}” is not in the year after the deadline, {due:%Y-%m-%d %H:%M}: correct the date"
        )
    return extension
