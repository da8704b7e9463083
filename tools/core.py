"""The boundary between the core and the optional code, which pyproject.toml lists.

This is the import-linter contract for it. `python -m tools.core` counts the lines on each side.
"""

import tomllib
from collections import Counter
from functools import cache
from pathlib import Path

from grimp import ImportGraph
from importlinter import Contract, ContractCheck, fields, output

ROOT = Path(__file__).parents[1]
LAYERS = ("engine", "levels", "tui")


@cache
def entries() -> tuple[str, ...]:
    contracts = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["importlinter"]["contracts"]
    return next(tuple(contract["optional"]) for contract in contracts if contract["type"] == "core")


def covers(entry: str, module: str) -> bool:
    """An entry is "PACKAGE: NAME ..." or "PACKAGE: all but NAME ...". A subpackage includes its modules."""
    package, _, names = entry.partition(": ")
    if not module.startswith(f"{package}."):
        return False
    child = module.removeprefix(f"{package}.").partition(".")[0]
    return (child in names.split()) != names.startswith("all")


def is_optional(module: str) -> bool:
    return any(covers(entry, module) for entry in entries())


def modules(folder: Path) -> dict[str, Path]:
    """Name -> file, for all modules in a package and its subpackages."""
    names = {file: ".".join(file.relative_to(ROOT).with_suffix("").parts) for file in folder.rglob("*.py")}
    return {name.removesuffix(".__init__"): file for file, name in names.items()}


class CoreContract(Contract):
    """No module imports an optional one unless it is optional too, even in a function or for a type."""

    optional = fields.ListField(subfield=fields.StringField())

    def check(self, graph: ImportGraph, verbose: bool) -> ContractCheck:
        crossing = [
            f"{importer} -> {imported} (l.{each['line_number']})"
            for imported in filter(is_optional, graph.modules)
            for importer in graph.find_modules_that_directly_import(imported)
            if importer.partition(".")[0] in LAYERS and not is_optional(importer)
            for each in graph.get_import_details(importer=importer, imported=imported)
        ]
        return ContractCheck(kept=not crossing, metadata={"crossing": sorted(crossing)})

    def render_broken_contract(self, check: ContractCheck) -> None:
        for line in check.metadata["crossing"]:
            output.print_error(line, bold=False)


def main() -> None:
    lines: Counter[tuple[str, bool]] = Counter()
    for layer in LAYERS:
        for name, file in modules(ROOT / layer).items():
            count = len(file.read_text("utf-8").splitlines())
            lines.update({(row, is_optional(name)): count for row in (layer, "total")})
    print(f"{'lines':8}{'core':>9}{'optional':>10}")
    for row in (*LAYERS, "total"):
        print(f"{row:8}{lines[row, False]:>9,}{lines[row, True]:>10,}")


if __name__ == "__main__":
    main()
