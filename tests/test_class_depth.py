"""Our own class hierarchies are at most three levels deep. Beyond that, use composition."""

from importlib import import_module
from inspect import isclass
from pathlib import Path

ROOT = Path(__file__).parents[1]
LAYERS = ("engine", "levels", "tui")
EXCEPTIONS = {
    # Programs can subclass both `SigningMachine` and `CollusionMachine`, which give traitors different moves.
    "SignedMessages": ["SignedMessages", "CollusionMachine", "SigningMachine", "Machine"],
    # It is drawn as an `Exam`, but is built from a date and judged differently.
    "Today": ["Today", "Exam", "Task", "Transitions"],
    # Each overrides a few methods of today's checker, to read code as 0.5.0 did.
    "EarlierChecker": ["EarlierChecker", "_EarlierExpressions", "CallChecker", "ExpressionChecker"],
    "EarlierLevelChecker": ["EarlierLevelChecker", "_EarlierExpressions", "CallChecker", "ExpressionChecker"],
}
"""Released chains in which no two classes can be merged. Do not add to them."""


def longest_chain(cls: type) -> list[str]:
    """The names of a class and its ancestors, without those from libraries."""
    if cls.__module__.partition(".")[0] not in (*LAYERS, "strategikon"):
        return []
    return [cls.__name__, *max(map(longest_chain, cls.__bases__), key=len)]


def test_no_class_is_more_than_three_levels_deep() -> None:
    files = [file.relative_to(ROOT) for layer in LAYERS for file in (ROOT / layer).rglob("*.py")]
    modules = [import_module(".".join(file.with_suffix("").parts).removesuffix(".__init__")) for file in files]
    chains = [longest_chain(value) for module in modules for value in vars(module).values() if isclass(value)]
    assert ["PlayScreen", "BoardScreen", "GameScreen"] in chains
    too_deep = {chain[0]: chain for chain in chains if len(chain) > 3}
    assert too_deep == EXCEPTIONS
