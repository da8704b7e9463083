"""What the source says about itself, in the docstrings of its modules."""

import ast
from pathlib import Path

ROOT = Path(__file__).parents[2]


def summary(file: Path) -> str:
    """The first paragraph of a module's docstring, and the one that says what it needs of a level."""
    first, *rest = (ast.get_docstring(ast.parse(file.read_text("utf-8"))) or "").split("\n\n")
    return " ".join([first, *(paragraph for paragraph in rest if paragraph.startswith("Needs "))])
