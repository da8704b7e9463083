"""Tells apart students who are known only by the same name, because there is no roster."""

from collections.abc import Sequence
from dataclasses import replace

from levels.course.grading.graded import Graded
from levels.course.identity import same_id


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
