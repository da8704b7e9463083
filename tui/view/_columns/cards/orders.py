"""The Orders of a level of cards, in the order in which things happen, and the spare cards of a block."""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from itertools import groupby
from typing import NamedTuple

from engine.checker.parse.syntax import CodeError
from engine.checker.setup import DAWN, RESTART, START, TIMER, Block, Line, Orders
from engine.checker.world.transitions import World
from levels.format.orders.night import Night
from tui.view._columns.cards.entries import idle_blocks
from tui.view._columns.cards.wording import loyal_run
from tui.view._columns.description import (
    DETAIL,
    DIGITS,
    EVIDENCE,
    FEW_OPTIONS,
    HELPFUL,
    LOYAL,
    NOTHING,
    OrderBlock,
    OrderLine,
    digit_for,
)
from tui.view.scenes.orders.listing import Listing, place_of
from tui.view.scenes.orders.run import Run


@lru_cache(maxsize=16)
def blocks_in_order(night: Night) -> tuple[Block, ...]:
    """The blocks as they first run under the author's orders, and then the rest. No edit moves them."""
    ran = list[Block | None]()
    with suppress(CodeError):
        run = Run(night, loyal_run(World(night.setups[0], night.solution)))
        ran = [run.block(step) for step in range(len(run.reactions))]

    def rank(block: Block) -> tuple[int, int]:
        phase = {START: 0, DAWN: 4, RESTART: 5}.get(
            block.event, 1 if block in ran else 2 + (block.event != TIMER)
        )
        return phase, ran.index(block) if block in ran else len(ran)

    return tuple(sorted((each for each in night.headings if each not in idle_blocks(night)), key=rank))


def orders_of(listing: Listing, can_select: bool, attack: Run | None = None) -> tuple[OrderBlock, ...]:
    """Outside the editor, a block without lines is left out unless the run is in it.

    During the player's `attack`, so are the blocks of a role that only traitors have. Those that the attack has
    run are folded first, since Messages shows what they do.
    """
    traitors = attack.trace.world.enemy.traitors if attack else ()
    ran = {attack.block(step) for step in range(len(attack.reactions))} if attack else set()
    marked = {each[0] for each in (listing.blamed, listing.progress) if each}
    wanted = {*marked, *(listing.night.open if listing.editable else ())}
    blocks = (each for each in blocks_in_order(listing.night) if listing.orders[each] or each in wanted)
    roles = {role for name, role in listing.night.setups[0].cast.items() if name not in traitors}
    return tuple(_block(listing, each, can_select, each in ran) for each in blocks if each.role in roles)


def _block(listing: Listing, block: Block, can_select: bool, has_run: bool) -> OrderBlock:
    night, progress = (
        listing.night,
        listing.progress if listing.progress and listing.progress.block == block else None,
    )
    is_fixed, lines = listing.editable and block not in night.open, []
    for at, line in enumerate(listing.orders[block]):
        text, place = night.text(line), place_of(night, block, at) if can_select else None
        if not listing.editable or is_fixed:
            text = night.cards[line.card].text.replace("[…]", night.cards[line.card].settings[line.setting])
        if listing.blamed == (block, at):
            lines.append(OrderLine(text, "lie bold", place, "!"))
        elif progress and progress.lit:
            mark = (
                " " if at >= progress.lines else "■" if progress.stopped and at == progress.lines - 1 else "●"
            )
            lines.append(OrderLine(text, "plain" if at < progress.lines else "muted", place, mark))
        else:
            lines.append(OrderLine(text, "muted" if is_fixed else "plain", place))
    if not lines:
        lines.append(OrderLine(NOTHING, "muted", place_of(night, block, 0) if can_select else None))
    if progress and progress.crashed:
        lines.insert(progress.lines, OrderLine(f"{night.words.crashes} here", "lie bold", mark="×"))
    is_blamed = listing.blamed is not None and listing.blamed[0] == block
    style = "lie" if listing.blamed == (block, None) else "muted" if is_fixed else LOYAL
    rank = EVIDENCE if is_blamed or progress else DETAIL if is_fixed or has_run else HELPFUL
    return OrderBlock(night.headings[block], tuple(lines), style, rank)


class Card(NamedTuple):
    """A line that a block can get, with a key that stays the same all night.

    A card with many settings is dealt once for each. `is_setting` tells these apart.
    """

    key: str
    line: Line
    is_setting: bool


def _dealt(night: Night, block: Block) -> list[tuple[Line, bool]]:
    by_card = [list(own) for _, own in groupby(night.offered(block), lambda line: line.card)]
    dealt = [own if len(own) > FEW_OPTIONS else own[:1] for own in by_card]
    if sum(map(len, dealt)) > len(DIGITS):
        dealt = [own[:1] for own in by_card]
    return [(line, len(own) > 1) for own in dealt for line in own]


@lru_cache(maxsize=16)
def _digits(night: Night) -> dict[Line, str]:
    """A line has the same digit in every block, as long as there are enough digits."""
    hands, found = [{line for line, _ in _dealt(night, each)} for each in night.open], dict[Line, str]()
    for line in (
        line for block in blocks_in_order(night) if block in night.open for line, _ in _dealt(night, block)
    ):
        taken = {found.get(other) for hand in hands if line in hand for other in hand}
        found.setdefault(line, next((each for each in DIGITS if each not in taken), ""))
    return found


@lru_cache(maxsize=64)
def cards_for(night: Night, block: Block) -> tuple[Card, ...]:
    dealt, digits = _dealt(night, block), _digits(night)
    if not all(digits.get(line) for line, _ in dealt):
        return tuple(Card(digit_for(at), *each) for at, each in enumerate(dealt))
    return tuple(
        sorted((Card(digits[each[0]], *each) for each in dealt), key=lambda each: DIGITS.index(each.key))
    )


def spare_cards(night: Night, orders: Orders, block: Block) -> Iterator[Card]:
    """The cards that a block lacks. One that the author's own orders use twice there is spare until then."""
    used, needed = (Counter(line.card for line in each[block]) for each in (orders, night.solution))
    for each in cards_for(night, block):
        if (
            each.line not in orders[block]
            if each.is_setting
            else used[each.line.card] < max(1, needed[each.line.card])
        ):
            yield each
