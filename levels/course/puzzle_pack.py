"""Makes the files of a pack in which students attack their class's most common wrong orders."""

from collections.abc import Iterable
from contextlib import suppress
from typing import Any

from levels.cards.puzzle import NoPuzzleError, puzzle_file
from levels.course.grading.homework import Homework
from levels.course.grading.reports.misconceptions import WrongOrders
from levels.course.pack import PACK_FILE
from levels.format.io.toml_text import toml_text
from levels.format.orders.stages import nights_of
from levels.typed.attack.dare import dare_file, dare_of, ruling_on
from levels.typed.puzzle import typed_puzzle_file


def puzzles_of(wrong: Iterable[WrongOrders], most: int) -> list[tuple[WrongOrders, dict[str, Any]]]:
    """The most common mistakes that make a puzzle, in their given order, each with its level file.

    A title does not name the mistake, which would give the attack away.
    """
    found: dict[int, tuple[WrongOrders, dict[str, Any]]] = {}
    for place, each in sorted(enumerate(wrong), key=lambda pair: -pair[1].students):
        if len(found) < most:
            with suppress(NoPuzzleError):
                found[place] = each, _file_of(each)
    return [
        (each, {**file, "title": f"Puzzle {number}: {each.level.title}"[:60]})
        for number, (_, (each, file)) in enumerate(sorted(found.items()), 1)
    ]


def _file_of(wrong: WrongOrders) -> dict[str, Any]:
    level, orders = wrong.level, wrong.orders
    if isinstance(orders, str):
        with suppress(NoPuzzleError):
            return typed_puzzle_file(level, orders, "your class", level.title)
        return dare_file(level, dare_of(ruling_on(level, orders)), "your class", level.title)
    return puzzle_file(level, nights_of(level)[wrong.night - 1], orders, "your class", "")


def pack_texts(homework: Homework, puzzles: Iterable[dict[str, Any]]) -> dict[str, str]:
    """File name -> content."""
    files = {each["id"]: each for each in puzzles}
    head = {
        "format": 2,
        "id": f"{homework.id[:32].rstrip('-')}-puzzles",
        "title": f"Break these orders: {homework.title}"[:60],
        "order": list(files),
    }
    return {PACK_FILE: toml_text(head)} | {f"{id_}.toml": toml_text(each) for id_, each in files.items()}
