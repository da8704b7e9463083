"""Divides the tests between `make test`, which runs those in `quick.txt`, and `make check`."""

from pathlib import Path

TESTS = Path(__file__).parent
SUITES = ("quick", "rest")

_LINES = (TESTS / "quick.txt").read_text(encoding="utf-8").splitlines()
QUICK = frozenset(TESTS / line for line in _LINES if line and not line.startswith("#"))


def suite_of(file: Path) -> str:
    return "rest" if QUICK.isdisjoint((file, *file.parents)) else "quick"
