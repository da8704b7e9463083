"""`strategikon whoami`: shows or sets the student ID."""

import shlex
import sys
from typing import TextIO

from engine.util.grammar import quantity
from levels.format.io.errors import error_object
from levels.format.io.sanitize import clean
from levels.store.home import Home
from levels.store.records import Students, clean_id, same_student
from levels.store.transcript import STUDENT
from tui.cli.commands.output import print_json


def show_student(*, as_json: bool = False, out: TextIO) -> int:
    home = Home.default()
    plays = home.count_plays()
    me, students = home.student, home.students
    if home.warning:
        print(home.warning, file=sys.stderr)
    mine = sum(number for name, number in plays.items() if same_student(students.owner(name), me))
    others = {name: number for name, number in plays.items() if name and not same_student(name, me)}
    if as_json:
        print_json({"student": me, "plays": mine, "others": others}, out)
        return 0
    print(
        f"{me}: {quantity(mine, 'game')}" if me else "You have not set an ID yet: strategikon whoami ID",
        file=out,
    )
    if others:
        names = ", ".join(f"{name} ({number})" for name, number in others.items())
        print(f"Other students who have played here: {names}", file=out)
    return 0


def set_student(id: str, *, mine: bool | None = None, as_json: bool = False, out: TextIO, err: TextIO) -> int:
    """Set the student ID. `mine` claims games saved without an ID; by default, only if nobody has yet."""
    home, name = Home.default(), clean_id(id)
    if not name or len(" ".join(id.split())) > STUDENT:
        return _refuse(f"“{clean(id, 80)}” is not a valid ID: use 1 to {STUDENT} characters", as_json, out, err)
    before = home.students
    if mine is None:
        # Anonymous games go to the first student who sets an ID, unless the saved games name someone else.
        mine = not before.said and same_student(before.unnamed or name, name)
        unnamed = name if mine else before.unnamed
    else:
        unnamed = name if mine else "" if same_student(before.unnamed, name) else before.unnamed
    students = Students(name, unnamed)
    if not home.save_students(students):
        once = f"To use this ID once: strategikon play --student {shlex.quote(name)}"
        return _refuse(f"{home.warning} {once}", as_json, out, err)
    home.student = name
    if as_json:
        return show_student(as_json=True, out=out)
    print(f"You are {name}.", file=out)
    number = home.count_plays().get("", 0)
    if mine and number:
        print(f"{quantity(number, 'game')} without an ID now assigned to you. To undo this, run:", file=out)
        print(f"strategikon whoami {shlex.quote(name)} --not-mine", file=out)
    return 0


def _refuse(why: str, as_json: bool, out: TextIO, err: TextIO) -> int:
    if as_json:
        print_json(error_object(why), out)
    print(why, file=err)
    return 2
