"""Generates the tables in docs/reference/ from the code. Run it with `make docs`.

A page marks each table with `<!-- generated: NAME ARGUMENT... -->` and `<!-- end -->`.
NAME is a key of `BLOCKS`.
"""

import re
from collections.abc import Callable
from pathlib import Path

from tools.reference import files, interface

FOLDER = Path(__file__).parents[2] / "docs" / "reference"
BLOCK = re.compile(r"(<!-- generated: ([^>]+) -->\n).*?(<!-- end -->)", re.DOTALL)
BLOCKS: dict[str, Callable[..., str]] = {
    "commands": interface.commands,
    "json": interface.json_output,
    "keys": interface.keys,
    "placeholders": interface.placeholders,
    "table": files.table,
    "tasks": files.tasks,
    "judges": files.judges,
    "arguments": files.arguments,
    "protocols": files.protocols,
    "network": files.network,
    "moves": files.moves,
    "mutants": files.mutants,
}


def regenerated(page: str) -> str:
    def block(found: re.Match[str]) -> str:
        name, *arguments = found[2].split()
        return f"{found[1]}\n{BLOCKS[name](*arguments)}\n\n{found[3]}"

    return BLOCK.sub(block, page)
