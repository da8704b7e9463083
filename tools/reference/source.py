"""What the source says about itself, in the docstrings of its modules."""

import ast
from pathlib import Path

from tools.core import is_optional, modules
from tools.reference.markdown import grid

ROOT = Path(__file__).parents[2]


def summary(file: Path) -> str:
    """The first paragraph of a module's docstring, and the one that says what it needs of a level."""
    first, *rest = (ast.get_docstring(ast.parse(file.read_text("utf-8"))) or "").split("\n\n")
    return " ".join([first, *(paragraph for paragraph in rest if paragraph.startswith("Needs "))])


def side(folder: Path) -> str:
    """The note on a package that has optional modules."""
    found = modules(ROOT / folder)
    inside = [name for name, file in found.items() if file != ROOT / folder / "__init__.py"] or found
    sides = set(map(is_optional, inside))
    return " (mixed)" if len(sides) > 1 else " (optional)" if True in sides else ""


def packages(layer: str) -> str:
    files = sorted((ROOT / layer).rglob("__init__.py"), key=lambda file: file.parent.parts)
    folders = ((file.parent.relative_to(ROOT), file) for file in files)
    shown = ((folder, file) for folder, file in folders if len(folder.parts) <= 2)
    rows = ((f"`{folder.as_posix()}/`{side(folder)}", summary(file)) for folder, file in shown)
    return grid(("package", "job"), rows)
