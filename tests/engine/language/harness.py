"""Runs a protocol's handlers in the game's interpreter, and in Python for comparison."""

import re
from collections import deque
from dataclasses import is_dataclass
from enum import Enum
from textwrap import dedent, indent
from typing import Any

from engine.language.parse.sharing.nodes import SHARING
from engine.language.program import Program, program_of
from engine.language.run.interpreter import evaluate, logged
from engine.language.values import FrozenDict
from levels.typed.rulings import tidied
from tests.levels.typed.treaty import PAGE

GIVEN = {"me": "Anna", "Anna": "Anna", "Bruno": "Bruno", "Carla": "Carla", "willing": True}


def parsed(text: str) -> Program:
    return program_of(tidied(text), PAGE.scored, PAGE.public)


def protocol(memory: str, start: str, timer: str = "pass", top: str = "") -> str:
    """With one line of memory, the code of `start` begins in line 4."""
    parts = {"memory": memory, "on start()": start, "on timer()": timer}
    return "".join(f"city, {name}:\n{_block(code)}\n" for name, code in parts.items()) + top


def in_the_game(memory: str, start: str, timer: str = "pass", top: str = "") -> dict[str, Any]:
    """Anna's variables after her start and one timeout. Raises `CodeError`."""
    program, names = parsed(protocol(memory, start, timer, top)), {**GIVEN, "OTHERS": ("Bruno", "Carla")}
    names |= first_values(program, names)
    for event in ("start", "timer"):
        [code] = program.cards[str(next(each for each in program.headings if each.event == event))]
        names = {name: value for name, value in names.items() if "." not in name}
        if error := logged(code, names, None)[1]:
            raise error
    return {name: names[name] for name in program.variables["city"]}


def first_values(program: Program, given: dict[str, Any]) -> dict[str, Any]:
    """Those of the player's variables, and of the record of what they share."""
    names, variables = dict(given), program.roles["city"].variables
    own = [name for name in variables if name in (*program.variables["city"], SHARING)]
    for name in own:
        names[name] = evaluate(variables[name], names)
    return {name: names[name] for name in own}


def in_python(memory: str, start: str, timer: str = "pass", top: str = "") -> dict[str, Any]:
    """The same, with the variables as globals of every function."""
    variables = re.findall(r"(\w+) =", memory)
    shared = f"\n    global {', '.join(variables)}\n"
    functions = f"{top}\ndef start():\n{_block(start)}\ndef timer():\n{_block(timer)}\n"
    functions = re.sub(r"(?m)^(def .*:)\n", lambda found: found[1] + shared, functions)
    names = {**GIVEN, "OTHERS": ["Bruno", "Carla"], "print": lambda *values, **options: None}
    exec(f"{functions}\n{memory}\nstart()\ntimer()", names)
    return {name: _frozen(names[name]) for name in variables}


def _block(code: str) -> str:
    return indent(dedent(code).strip("\n"), "    ")


def _frozen(value: Any) -> Any:
    if isinstance(value, Enum):
        return value.value if isinstance(value, int | str) else str(value)
    if is_dataclass(value):
        if value.__dataclass_params__.order:
            return tuple(map(_frozen, vars(value).values()))
        return _frozen({"class": type(value).__name__, **vars(value)})
    if isinstance(value, dict):
        return FrozenDict({_frozen(key): _frozen(item) for key, item in value.items()})
    if isinstance(value, list | tuple | deque):
        return tuple(map(_frozen, value))
    return frozenset(map(_frozen, value)) if isinstance(value, set | frozenset) else value
