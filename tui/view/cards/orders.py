"""The Orders of a level of cards, in the order in which things happen, and the spare cards of a block."""

from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import count
from typing import NamedTuple

from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import DAWN, RESTART, START, TIMER, HandlerId, Handlers, Line
from engine.util.grammar import quantity
from levels.format.orders.night import MAX_LINES, Night
from tui.view.board.description import (
    ASIDE,
    DETAIL,
    DIGITS,
    EVIDENCE,
    FEW_OPTIONS,
    HELPFUL,
    LOYAL,
    OrderBlock,
    OrderLine,
    digit_for,
)
from tui.view.cards.entries import idle_blocks
from tui.view.cards.listing import BlockProgress, Listing, place_of
from tui.view.cards.run import NightRun
from tui.view.cards.wording import loyal_run
from tui.view.draw.lines import Place


@lru_cache(maxsize=16)
def blocks_in_order(night: Night) -> tuple[HandlerId, ...]:
    """The blocks as they first run under the author's orders, and then the rest. No edit moves them."""
    ran = list[HandlerId | None]()
    with suppress(CodeError):
        run = NightRun(night, loyal_run(World(night.setups[0], night.solution)))
        ran = [run.block(step) for step in range(len(run.reactions))]

    def rank(block: HandlerId) -> tuple[int, int]:
        phase = {START: 0, DAWN: 4, RESTART: 5}.get(
            block.event, 1 if block in ran else 2 + (block.event != TIMER)
        )
        return phase, ran.index(block) if block in ran else len(ran)

    return tuple(sorted((each for each in night.headings if each not in idle_blocks(night)), key=rank))


def orders_of(listing: Listing, cursor: Place | None, attack: NightRun | None = None) -> tuple[OrderBlock, ...]:
    """Outside the editor, a block without lines is left out unless the run is in it.

    During the player's `attack`, so are the blocks of a role that only traitors have. Those that the attack has
    run are folded first, since Messages shows what they do.
    """
    night, traitors = listing.night, attack.trace.world.faults.traitors if attack else ()
    ran = {attack.block(step) for step in range(len(attack.reactions))} if attack else set()
    marked = {each[0] for each in (listing.blamed, listing.progress) if each}
    wanted = {*marked, *(night.open if listing.editable else ())}
    blocks = (e for e in blocks_in_order(night) if e in wanted or (listing.orders[e] and e not in night.hidden))
    roles = {role for name, role in night.setups[0].cast.items() if name not in traitors}
    return tuple(_block(listing, each, cursor, each in ran) for each in blocks if each.role in roles)


def _block(listing: Listing, block: HandlerId, cursor: Place | None, has_run: bool) -> OrderBlock:
    night, progress = listing.night, listing.progress
    progress = progress if progress and progress.block == block else None
    is_open = listing.editable and block in night.open
    is_fixed = listing.editable and not is_open
    lines = [_line(listing, block, at, progress) for at in range(len(listing.orders[block]))]
    if progress and progress.crashed:
        lines.insert(
            progress.lines, OrderLine(f"{night.words.crashes} here", "lie bold", mark="×", is_card=False)
        )
    cards, used = spare_cards(night, listing.orders, block), {each.card for each in listing.orders[block]}
    spare = len({e.line.card for e in cards if not (e.is_setting and e.line.card in used)}) if is_open else 0
    if spare:
        _add_slot(lines, place_of(night, block, len(listing.orders[block])), spare, cursor)
    elif not listing.orders[block]:
        lines.append(OrderLine("(nothing)", "muted", is_card=False))
    style = "lie" if listing.blamed == (block, None) else "muted" if is_fixed else LOYAL
    rank = ASIDE if block in night.folded and not is_open else DETAIL if is_fixed or has_run else HELPFUL
    rank = EVIDENCE if progress or (listing.blamed and listing.blamed[0] == block) else rank
    return OrderBlock(night.headings[block], tuple(lines), style, rank, spare)


def _line(listing: Listing, block: HandlerId, at: int, progress: BlockProgress | None) -> OrderLine:
    night, line = listing.night, listing.orders[block][at]
    text, place = (
        night.text(line),
        place_of(night, block, at) if listing.editable and block in night.open else None,
    )
    if place is None:
        text = night.cards[line.card].text.replace("[…]", night.cards[line.card].settings[line.setting])
    if listing.blamed == (block, at):
        return OrderLine(text, "lie bold", place, "!")
    if progress and progress.lit:
        mark = " " if at >= progress.lines else "■" if progress.stopped and at == progress.lines - 1 else "●"
        return OrderLine(text, "plain" if at < progress.lines else "muted", place, mark)
    return OrderLine(text, "muted" if listing.editable and place is None else "plain", place)


def _add_slot(lines: list[OrderLine], end: Place, spare: int, cursor: Place | None) -> None:
    """A new card lands below the selected line, or in the last slot. In other blocks, that counts them."""
    selected = next((n for n, each in enumerate(lines) if cursor and each.at == cursor), None)
    text = "a new card goes here" if selected is not None or cursor == end else quantity(spare, "spare card")
    is_empty = not any(each.is_card for each in lines)
    slot = OrderLine(f"+ {text}", "gold", end if is_empty else None, is_card=False)
    lines.insert(len(lines) if selected is None else selected + 1, slot)


class Card(NamedTuple):
    """A line that a block can get, with its digit.

    A card with many settings is dealt once for each. `is_setting` tells these apart.
    """

    key: str
    line: Line
    is_setting: bool


@lru_cache(maxsize=64)
def dealt_to(night: Night, block: HandlerId) -> tuple[tuple[Line, bool], ...]:
    cards = dict.fromkeys(line.card for line in night.offered(block))
    by_card = [[Line(card, setting) for setting in night.cards[card].shown] for card in cards]
    dealt = [own if len(own) > FEW_OPTIONS else own[:1] for own in by_card]
    if sum(map(len, dealt)) > len(DIGITS):
        dealt = [own[:1] for own in by_card]
    return tuple((line, len(own) > 1) for own in dealt for line in own)


def other_settings(night: Night, line: Line) -> list[Line]:
    """The lines that the key for changing a setting leads through."""
    shown = night.cards[line.card].shown
    at = shown.index(line.setting)
    return [Line(line.card, each) for each in (*shown[at + 1 :], *shown[:at])]


@lru_cache(maxsize=16)
def _repeatable(night: Night) -> frozenset[str]:
    """The cards that the author's own orders, right or wrong, use twice in a block. Without those, any card."""
    if not night.has_solutions:
        return frozenset(night.hand)
    blocks = (orders[block] for orders in (night.solution, *night.wrong.values()) for block in night.open)
    return frozenset(card for lines in blocks for card, n in Counter(e.card for e in lines).items() if n > 1)


@lru_cache(maxsize=16)
def _digits(night: Night, opening: Handlers) -> dict[tuple[Line, bool], int]:
    """Each card's index among the digits, which is the same in every block.

    Those that are spare in the stage's `opening` orders come first. Cards that never meet may share a digit.
    """
    hands = {block: dealt_to(night, block) for block in night.open}
    dealt = [(block, card) for block, cards in hands.items() for card in cards]
    digits = dict[tuple[Line, bool], int]()
    for _, card in sorted(dealt, key=lambda each: not _is_spare(night, opening[each[0]], each[1])):
        taken = {digits.get(other) for cards in hands.values() if card in cards for other in cards}
        digits.setdefault(card, next(each for each in count() if each not in taken))
    return digits


def _is_spare(night: Night, lines: Sequence[Line], card: tuple[Line, bool]) -> bool:
    (line, is_setting), used = card, {each.card for each in lines} - _repeatable(night)
    return line not in lines if is_setting else line.card not in used and len(lines) < MAX_LINES


def spare_cards(
    night: Night, orders: Handlers, block: HandlerId, opening: Handlers | None = None
) -> list[Card]:
    """The cards that a block lacks, or may have again. If the digits run out, these are numbered afresh."""
    digits = _digits(night, opening or orders)
    spare = [each for each in dealt_to(night, block) if _is_spare(night, orders[block], each)]
    if any(digits.get(each, len(DIGITS)) >= len(DIGITS) for each in spare):
        digits = {each: at for at, each in enumerate(spare)}
    return [Card(digit_for(digits[each]) or " ", *each) for each in sorted(spare, key=digits.__getitem__)]
