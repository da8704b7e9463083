"""The levels of standing orders, and ways to vary them."""

from dataclasses import replace
from functools import cache
from importlib.resources import files
from pathlib import Path

from levels.cards.edits import edits
from levels.format.io.toml_source import source_of
from levels.format.load import level_in
from levels.format.orders.stages import nights_of
from levels.format.upgrade.archived_levels import FOLDER

TEXTS = {
    "paymaster": (files("levels") / "archive/retired/paymaster.toml").read_text("utf-8"),
    "urn": (files("levels") / "archive/retired/urn.toml").read_text("utf-8"),
    "half-the-army": (files("levels") / "archive/retired/half-the-army.toml").read_text("utf-8"),
    "granary": (files("levels") / "archive/retired/granary.toml").read_text("utf-8"),
    # As released in format 1, whose nights list their `enemies`.
    "old-paymaster": next(FOLDER.glob("paymaster.*.toml")).read_text("utf-8"),
}


def source(level, old="", new=""):
    """A level's file, with the first `old` replaced."""
    assert old in TEXTS[level]
    return source_of(TEXTS[level].replace(old, new, 1).encode(), f"{level}.toml")


def nights_in(source):
    return nights_of(level_in(source))


@cache
def nights(level):
    return nights_in(source(level))


def against(setup, enemy, **changes):
    """A setup with only this enemy, and no narrow parts even if it is the same as before."""
    return replace(setup, faults=enemy, narrow=(), searched=None, **changes)


def random_orders(night, rng):
    """The solution or a wrong design after a few edits. Orders made from nothing almost all fail at once."""
    orders = rng.choice([night.solution, rng.choice([night.solution, *night.wrong.values()])])
    for _ in range(rng.choice((1, 1, 2, 3, 8))):
        possible = list(edits(night, orders))
        kind = rng.choice(sorted({each.kind for each in possible}))
        orders = rng.choice([each for each in possible if each.kind == kind]).applied_to(orders)
    return orders


SUPPER = Path(__file__).with_name("supper.toml").read_text("utf-8")


def supper(old="", new=""):
    """The smallest level with every kind of night, with the first `old` replaced."""
    assert old in SUPPER
    return level_in(source_of(SUPPER.replace(old, new, 1).encode(), "supper.toml"))
