"""Translates a protocol with its level's goals and model, and describes them for `js/model/program.js`."""

from dataclasses import dataclass
from functools import cache
from typing import Any

from engine.language.origins import level_variables
from engine.language.parse.syntax import MAX_NUMBER, PROTOCOL_LIMITS, Code
from engine.language.run.call_frame import MAX_SET_DEPTH
from engine.language.run.model_function import ModelFunction
from engine.language.run.typed_machine import TypedMachine
from engine.language.seals import MAX_SEALED
from engine.language.setup import CRASHES, DEED_LOG, Setup
from engine.simulator.translation.functions import expression_function, handler_function
from engine.simulator.translation.tables import Tables


@dataclass(frozen=True)
class Translation:
    """A protocol in the form that the simulator loads.

    `data` is JSON, and has the module's text as "code". `lines` has the line numbers of each basic block.
    """

    data: dict[str, Any]
    lines: list[set[int]]


def translated(machine: TypedMachine) -> Translation:
    """Translate a machine's protocol, with its level's goals and model, to JavaScript.

    The result serves every setup of the level, since those differ only in their constants and faults.
    """
    translator, setup = _Translator(), machine.setup
    model = setup.service.model.apply if setup.service and setup.service.model else None
    assert model is None or isinstance(model, ModelFunction)
    data: dict[str, Any] = {
        "protocol": translator.protocol(machine, is_watched=True),
        "model": model and {**translator.protocol(model.machine, is_watched=False), "process": model.process},
        "goals": [
            {
                "when": goal.when,
                "fails": translator.goal(goal.fails),
                "each": goal.each and translator.goal(goal.each),
            }
            for goal in setup.goals
        ],
    }
    tables, (size, nesting, work) = translator.tables, PROTOCOL_LIMITS
    limits = {"number": MAX_NUMBER, "setDepth": MAX_SET_DEPTH, "sealed": MAX_SEALED, "zeros": _zeros()}
    data |= {
        "code": translator.module(),
        "limits": {"size": size, "nesting": nesting, "work": work, **limits},
        "texts": tables.texts.values,
        "names": tables.names.values,
        "attributes": tables.attributes.values,
        "blocks": len(tables.blocks.values),
        "comparisons": len(tables.comparisons.values),
    }
    return Translation(data, [tables.lines[block] for block in range(len(tables.blocks.values))])


@cache
def _zeros() -> list[int]:
    """The code point of the digit 0 in each script that this Python knows. All are in the first two planes."""
    return [ord(each) for each in filter(str.isdecimal, map(chr, range(0x20000))) if int(each) == 0]


class _Translator:
    """Collects the functions of a JavaScript module, and builds the data that refers to them by index."""

    def __init__(self) -> None:
        self.tables, self._functions = Tables(), list[str]()

    def _add(self, code: str) -> int:
        self._functions.append(self.tables.define(code))
        return len(self._functions) - 1

    def goal(self, code: Code) -> dict[str, Any]:
        return {"function": self._add(expression_function(self.tables, code, {})), "reads": sorted(code.reads)}

    def protocol(self, machine: TypedMachine, is_watched: bool) -> dict[str, Any]:
        setup = machine.setup
        return {
            "cast": list(setup.cast.items()),
            "letters": [(kind, len(fields)) for kind, fields in setup.letters.items()],
            "tellsTrueFromOne": machine.boxes_booleans,
            "roles": [self._role(setup, id_, is_watched) for id_ in setup.roles],
        }

    def _role(self, setup: Setup, id_: str, is_watched: bool) -> dict[str, Any]:
        role, variables = setup.roles[id_], []
        places, own = {name: at for at, name in enumerate(role.variables)}, level_variables(role)
        for at, (name, code) in enumerate(role.variables.items()):
            earlier = {each: place for each, place in places.items() if place < at}
            first = self._add(expression_function(self.tables, code, earlier))
            variables.append(
                {"name": name, "first": first, "isKept": name in role.kept, "isLevels": name in own}
            )
        blocks = ((block.partition("."), codes[0]) for block, codes in setup.cards.items())
        return {
            "id": id_,
            "variables": variables,
            "crashes": places[CRASHES] if CRASHES in own else -1,
            "deedLog": places.get(DEED_LOG, -1),
            "deeds": [{"name": name, **deed._asdict()} for name, deed in role.deeds.items()],
            "handlers": [
                (event, self._add(handler_function(self.tables, code, places, is_watched)))
                for (owner, _, event), code in blocks
                if owner == id_
            ],
        }

    def module(self) -> str:
        definitions = (f"const d{at} = {code};" for at, code in enumerate(self.tables.definitions.values))
        return "\n".join((
            "export default function (runtime, commands, texts) {",
            f"const {{ {', '.join(sorted({'frame', *self.tables.used}))} }} = runtime;",
            *definitions,
            f"return [{', '.join(self._functions)}];",
            "}",
        ))  # fmt: skip
