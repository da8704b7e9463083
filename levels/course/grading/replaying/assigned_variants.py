"""Finds the variant or the exam that a student was assigned, and the students who played another.

The key never leaves the lecturer. Autograders use the table instead.
"""

import hashlib
import json
import secrets
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import product
from typing import Any, Final, Protocol

from levels.course.assignment_folder import played_versions
from levels.course.grading.graded import Attempt, Graded, Suspicion
from levels.course.grading.homework import Homework
from levels.course.identity import same_id
from levels.course.roster import Roster, Student
from levels.course.sheet import Row
from levels.course.variants import variant, variants
from levels.format.level import Level

_PUBLIC_COST: Final = 2**15
_PRIVATE_COST: Final = 2**8
"""scrypt's N. A table that only course staff can read has several hashes per student, and uses cheap ones."""


class VariantLookup(Protocol):
    """Looks up the variant that a student was assigned."""

    def __call__(self, level: Level, student: str, said: str = "") -> Level:
        """The student's variant. `said` is the ID in the attempt, if it refers to the same student."""


@dataclass(frozen=True)
class ByKey:
    """Recomputes the variants from the lecturer's key."""

    homework: Homework
    key: bytes = field(repr=False)

    def __call__(self, level: Level, student: str, said: str = "") -> Level:
        """See `VariantLookup`. Without a pack, returns the level itself."""
        pack = self.homework.pack
        # This roster's main IDs may differ from those that the variants were derived from.
        return level if pack is None or level.id in pack.alike else variant(level, self.key, said or student)


@dataclass(frozen=True)
class ByTable:
    """Looks up variants in `rows`: student -> level -> play digest.

    `others` has the digests that the student got from earlier versions of a level, or under another ID.
    """

    homework: Homework
    rows: Sequence[Mapping[str, str]]
    others: Sequence[Mapping[str, Sequence[str]]] = ()

    def accepts(self, played: Level, student: str) -> bool:
        """Whether `others` lists this variant for the student in row `student`."""
        row = self.others[int(student)] if student.isdigit() and int(student) < len(self.others) else {}
        return played.play_digest in row.get(played.id, ())

    def __call__(self, level: Level, student: str, said: str = "") -> Level:
        """See `VariantLookup`. `student` is a row number. For anything else, returns the level itself."""
        pack = self.homework.pack
        if pack is None or level.id in pack.alike or not student.isdigit() or int(student) >= len(self.rows):
            return level
        digest = self.rows[int(student)].get(level.id)
        every = (
            each for version in (level, *played_versions(pack.level(level.id))) for each in variants(version)
        )
        return next((each for each in every if each.play_digest == digest), level)


class HashedRoster(Roster):
    """A hashed roster: it recognises an identifier, but cannot list the students.

    Args:
        numbers: the hash of an identifier -> the student's row in the table.
        salt, cost: the scrypt parameters. Tables in format 1 have none.
    """

    def __init__(self, numbers: Mapping[str, int], salt: str = "", cost: int = 0) -> None:
        super().__init__("students.json", "table", (), Row(0, ()))
        self.__dict__.update(numbers=dict(numbers), scrypt=(salt, cost))

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.__dict__["numbers"], *self.__dict__["scrypt"])

    def find(self, said: str) -> Student | None:
        """The student with this identifier, with their row number as the ID; None if there is none."""
        number = self.__dict__["numbers"].get(_hashed(said, *self.__dict__["scrypt"]))
        return None if number is None else Student(str(number), "", "", (), Row(0, ()))


def table_of(
    homework: Homework, roster: Roster, key: bytes | None, accounts: Mapping[str, Student] | None = None
) -> str:
    """The students' hashed identifiers and their variants, as JSON.

    For a table that will be published, pass the platform's `accounts`: then nothing else is hashed.
    """
    salt, cost = secrets.token_hex(16), _PRIVATE_COST if accounts is None else _PUBLIC_COST
    if accounts is None:
        names = (name for student in roster.students for name in (*student.ids, student.email, student.name))
        accounts = {name: student for name in names if name and (student := roster.find(name))}
    # Sorted by hash, because a position in an alphabetical roster would hint at the name.
    hashes = sorted((_hashed(name, salt, cost), student.id) for name, student in accounts.items())
    rows: dict[str, int] = {}
    numbers = {digest: rows.setdefault(id, len(rows)) for digest, id in hashes}
    variants: list[dict[str, str]] = [{} for _ in rows]
    others: list[dict[str, list[str]]] = []
    if key is not None and homework.pack is not None:
        given = ByKey(homework, key)
        variants = [{level.id: given(level, id).play_digest for level in homework.pack.levels} for id in rows]
        every = {level.id: list(played_versions(level)) for level in homework.pack.levels}
        for id, own in zip(rows, variants, strict=True):
            digests = {
                level: {given(*each).play_digest for each in product(every[level], roster.by_id[id].ids)}
                for level in every
            }
            others.append({level: sorted(digests[level] - {own[level]}) for level in every})
    table = {"format": 2, "salt": salt, "cost": cost, "students": numbers, "variants": variants}
    return json.dumps({**table, "others": others}, indent=1) + "\n"


def read_table(text: str, homework: Homework) -> tuple[HashedRoster, ByTable]:
    """The students and variants in a table that `table_of` has written."""
    table = json.loads(text)
    roster = HashedRoster(table["students"], table.get("salt", ""), table.get("cost", 0))
    return roster, ByTable(homework, tuple(table["variants"]), tuple(table.get("others", ())))


@lru_cache(maxsize=256)
def _hashed(id: str, salt: str, cost: int) -> str:
    text = same_id(id).encode()
    if not salt:
        return hashlib.sha256(b"strategikon " + text).hexdigest()[:32]
    return hashlib.scrypt(text, salt=bytes.fromhex(salt), n=cost, r=8, p=1, maxmem=2**26, dklen=16).hex()


# Finds the students who sat another exam than their class. Anybody can rehearse a number of their choice.


def with_other_exams_flagged(files: Sequence[Graded]) -> list[Graded]:
    """For grading without a pack. The class's exam is the one that the most students sat, if there is one."""
    sat = {(file.student or file.file, e.level) for file in files for e in file.attempts if e.right is not None}
    ranked = Counter(exam for _, exam in sat).most_common(2)
    if len(ranked) < 2:
        return list(files)
    (first, most), (_, fewer) = ranked
    set_exam = first if most > fewer else ""
    why = (
        f"most of the class sat {set_exam}"
        if set_exam
        else "the class sat several exams, and none is the main one"
    )

    def flagged(attempt: Attempt) -> Attempt:
        return (
            attempt
            if attempt.right is None or attempt.level == set_exam
            else replace(attempt, suspicion=Suspicion("exam", why))
        )

    return [replace(file, attempts=tuple(map(flagged, file.attempts))) for file in files]
