"""Writes orders into a friend code, and opens such a code as a puzzle. It has no run and no par."""

from collections.abc import Iterator

from engine.language.setup import Handlers, Line
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.puzzle import NoPuzzleError, puzzle_file, puzzle_par
from levels.format import campaign
from levels.format.friend_code import FriendCodeError, OrdersCode
from levels.format.io.toml_text import toml_text
from levels.format.level import Level
from levels.format.orders.night import MAX_LINES, Night
from levels.format.orders.stages import nights_of
from levels.format.upgrade.archived_levels import earlier_versions

OWN_LEVEL = "a code works only for a built-in level, which your friend's game has too"


def _versions(id_: str) -> Iterator[Level]:
    """A level of the campaign, and then its earlier versions."""
    shipped = campaign.shipped()
    if id_ in shipped.all_ids:
        yield shipped.level(id_)
        yield from earlier_versions(id_)


def is_built_in(level: Level) -> bool:
    """Whether a friend's game has this level too."""
    return any(each.play_digest == level.play_digest for each in _versions(level.id))


def code_of(level: Level, night: Night, orders: Handlers, limits: SearchLimits = DEFAULT_LIMITS) -> OrdersCode:
    """Encode breakable orders as a friend code.

    Raises `NoPuzzleError`, or `Stopped` if the search is cancelled.
    """
    if not (night.attack_wins or is_built_in(level)):
        raise NoPuzzleError(OWN_LEVEL)
    puzzle_par(night, orders, limits)
    lines = 0
    for block in reversed(night.open):
        # A line is a digit, and 0 ends its block.
        digits = (None, *night.offered(block))
        for line in (None, *reversed(orders[block])):
            lines = lines * len(digits) + digits.index(line)
    return OrdersCode(level.id, OrdersCode.version_of(level.play_digest), night.number, lines)


def _orders_in(number: int, night: Night) -> Handlers | None:
    """Decode the orders in a friend code's number; None if it is invalid.

    The blocks that are not open are the same for every player.
    """
    orders = night.solution
    for block in night.open:
        digits, lines = (None, *night.offered(block)), list[Line]()
        while line := digits[(parts := divmod(number, len(digits)))[1]]:
            number = parts[0]
            lines.append(line)
        if len(lines) > MAX_LINES:
            return None
        number, orders = parts[0], orders | {block: tuple(lines)}
    return None if number else orders


def level_of(code: OrdersCode) -> Level:
    """The version of a built-in level that a friend code was made for. Raises `FriendCodeError`."""
    versions = (each for each in _versions(code.level) if code.version_of(each.play_digest) == code.version)
    if (level := next(versions, None)) is None:
        raise FriendCodeError("this code is for a level that your game lacks: you both need the same release")
    return level


def puzzle_text(code: OrdersCode, limits: SearchLimits = DEFAULT_LIMITS) -> str:
    """The level file for a code. Raises `FriendCodeError`, or `Stopped` if the search is cancelled."""
    level = level_of(code)
    night = next((each for each in nights_of(level) if each.number == code.night), None)
    if night is None or (orders := _orders_in(code.lines, night)) is None:
        raise FriendCodeError("this code has orders that no game could have sent")
    try:
        return toml_text(puzzle_file(level, night, orders, "a friend", "Break my orders", limits))
    except NoPuzzleError as error:
        raise FriendCodeError(f"this code is not a puzzle: {error}") from None
