"""Draws the tents around the city, or in columns if they do not fit."""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from itertools import groupby
from operator import itemgetter
from typing import NamedTuple

from engine.model.orders import ATTACK, ORDERS
from levels.key_text import KeyText
from levels.phrases import initial, shown
from tui.view.draw.body import RenderContext, Row
from tui.view.draw.cells import cell_len
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import Glyphs, spell
from tui.view.draw.lines import (
    Drawing,
    InkLine,
    Line,
    Place,
    Span,
    Spot,
    all_prose,
    crop,
    fill,
    fit,
    tint,
    tone_of,
    width_of,
    wrap,
)
from tui.view.draw.sketch import COMPUTER, LARGE_COMPUTER, LARGE_TENT, TENT, Point
from tui.view.draw.toned import CAMP_WIDTH, YOU, Caption, in_tone, joined, lines_of, tones_of, wording_for
from tui.view.generals.exhibits import siege as art
from tui.view.generals.headline import account_of, is_army
from tui.view.generals.panels import votes
from tui.view.stage.account import Account
from tui.view.stage.visibility import Visibility

# Describes each process as a `Tent`, from the account of its protocol.

DecisionReason = tuple[Caption, ...]
"""The lines below a tent that say why it decides as it does."""


def tents(sight: Visibility, after: int | None = None) -> tuple[Tent, ...]:
    """The tents now, or as they were after an earlier round."""
    account = account_of(sight, after)
    return tuple(_tent(account, process, verdict=after is None) for process in sight.processes)


def _tent(account: Account, process: int, verdict: bool) -> Tent:
    sight = account.sight
    name, kind = sight.name(process), sight.kind(process)
    rank = account.rank(process) or (
        "commander" if process == 0 and sight.has_commander and is_army(sight) else ""
    )
    mine, given = process in sight.seats, sight.model.inputs[process]
    if kind == "traitor":
        faulty = "traitor" if is_army(sight) else "faulty"
        # The player writes no orders to their own traitors.
        told = () if sight.run.over or 0 in sight.seats else _told(account, process, 0, "was told")
        captions = ((joined(YOU, f", {faulty}") if mine else faulty,), *told)
        return Tent(name, "gold" if mine else "lie", rank, captions)
    if kind == "unknown":
        told = _told(account, sight.seats[0], process, joined("told ", YOU)) if sight.seats else ()
        return Tent(name, "muted", rank, (), evidence=told)
    if kind == "crashed":
        return Tent(name, "muted", rank, (("crashed",),))
    order = sight.decided[process] or sight.provisional[process]
    if rank == "commander":
        return Tent(name, "gold" if mine else given, rank, ((f"orders {shown(given)}", shown(given)),), order)
    if any(choice.subject.kind == "seat" for choice in sight.scene.batch):
        role = (f"plans to {shown(given)}", shown(given)) if given else ("lieutenant",)
        return Tent(name, "loyal", rank, (role,))
    if not verdict:
        order = ""
    return Tent(
        name,
        "gold" if mine else order if order in ORDERS else "loyal",
        rank,
        _verdict(account, process, order) if verdict else (),
        order,
        account.detail(process),
        evidence=account.evidence(process),
    )


def _told(account: Account, receiver: int, sender: int, verb: str) -> DecisionReason:
    """The order in the first letter from one general to another, once it has arrived."""
    letters = account.sight.messages_to.get(receiver, ()) if not account.sight.stepwise else ()
    last = min(account.rounds, account.sight.rounds_over) if account.sight.has_commander else 0
    order = next((t.order for t in letters if t.sender == sender and t.round <= last), "")
    return ((joined(verb, f" {shown(order)}"), shown(order)),) if order in ORDERS else ()


def _verdict(account: Account, process: int, order: str) -> DecisionReason:
    sight = account.sight
    if not order and not (sight.run.over and is_army(sight)):
        return ()
    if order and order not in ORDERS:
        return ((sight.model.machine.decision_text(sight.ahead.now.decisions[process]), order),)
    if process in account.voted_out():
        verb = "is voted out"
    elif order and not sight.decided[process]:
        verb = joined("will ", in_tone(order, order))
    else:
        verb = in_tone(f"{order}s", order) if order else "waits forever"
    return ((*(joined(reason, " ", verb) for reason in account.reason(process)), verb),)


# The player's letters, and the detail pane that lists those for which a tent has no room.

_LIE = " (lie)"
LIST_HEIGHT = 3
"""The height of a `Hand` with four to six letters on the smallest screen."""


class EditableMessage(NamedTuple):
    """A message that the player can change. It reads `lead`, `value`; `mark` is a shorter `lead`.

    `tail` is what else there is to know about it, such as its seals. If `explained`, it says why the
    message counts as a lie, and there is no such label.
    """

    place: int
    row: Row
    sender: int
    receiver: int
    lead: str
    value: str
    tail: str
    mark: str
    explained: bool = False

    def line(self, lead: str, selected: bool, glyphs: Glyphs, lie: str = _LIE) -> InkLine:
        left, right, style = ("‹", "›", "gold bold") if selected else ("[", "]", "muted")
        spans = (
            *tint(f"{lead} ".lstrip(), "gold" if selected else "plain", letters=False),
            (left, style),
            (self.value, f"{tone_of(self.value, 'plain')} bold{' chosen' if selected else ''}"),
            (right, style),
            (lie if self.row.lie and not self.explained else "", "lie"),
        )
        return tuple((spell(text, glyphs), style) for text, style in spans)

    def width(self, lead: str) -> int:
        """The width of `line` with any order in it, so that a change does not move other letters."""
        return len(lead) + 3 + max(len(self.value), len("RETREAT")) + len(_LIE) * (self.sender >= 0)


@dataclass(frozen=True)
class Hand(Exhibit):
    """Without the focus, the first letter is selected, since that is the one that keys change."""

    title: str
    letters: tuple[EditableMessage, ...]
    notes: tuple[Line, ...]

    def choices(self) -> Mapping[Place, Row]:
        return {(index, 0): letter.row for index, letter in enumerate(self.letters)}

    def draw(self, room: RenderContext) -> Drawing:
        selected = room.cursor[0] if room.cursor and room.lit else 0
        keys = "the arrows reach" if room.lit else "{next-panel} reaches"
        title, notes = Line(KeyText(f"{self.title} ({keys} the other letters):")), self.notes
        for letter in self.letters[selected:][:1]:
            if letter.explained:
                # It appears with a change, when the pane has no line to spare.
                title = Line(letter.tail)
            elif letter.tail:
                notes = (Line(letter.tail), *notes)
        lines, spots = all_prose((title,), room.width, room.glyphs), []
        width = 2 + max((letter.width(letter.mark) for letter in self.letters), default=0)
        for index, letter in enumerate(self.letters):
            x = index % max(1, room.width // width) * width
            text = letter.line(letter.mark, index == selected, room.glyphs)
            lines.append((*fill(lines.pop(), x), *text) if x else text)
            spots.append(Spot((index, 0), len(lines) - 1, x, width_of(text)))
        return Drawing(lines + all_prose(notes, room.width, room.glyphs), spots)


# The picture.

MAX_IN_RING = 10
MAX_AT_TENT = 2
"""The number of letters that are shown below a tent. If there are more, the detail pane lists them."""
_ARMY_REACH = 12
"""The distance from the middle at which soldiers appear."""


# The table of votes in the middle of the ring: a column for each loyal tent, and a row for each sender.

MIN_TENTS = 5
"""In a smaller army, the lines below the tents say as much as the table."""

_LEGEND: InkLine = (
    ("A", "attack"), (" ", "muted"), ("ATTACK", "attack bold"), (", ", "muted"),
    ("R", "retreat"), (" ", "muted"), ("RETREAT", "retreat bold"),
)  # fmt: skip


class VoteTable(NamedTuple):
    """`columns` maps each tent to its votes by sender. A vote that is not known yet is ""."""

    names: tuple[str, ...]
    mine: tuple[int, ...]
    columns: tuple[tuple[int, tuple[tuple[int, str], ...]], ...]

    def lines(self, selected: Collection[tuple[int, int]], most: int) -> list[InkLine]:
        """The table. If it needs more than `most` lines, the loyal lieutenants' notes are only counted.

        `selected` holds pairs of sender and receiver.
        """
        columns = {tent: dict(column) for tent, column in self.columns}
        senders = sorted({sender for column in columns.values() for sender in column})
        lines: list[InkLine] = [(("votes to", "muted"), *((f" {self.names[p]:<2}", "plain") for p in columns))]
        counted = set(columns) if len(senders) >= most else set()
        for sender in (sender for sender in senders if sender not in counted):
            label = f"from {self.names[sender]:<3}", "gold" if sender in self.mine else "muted"
            cells = (_cell(column.get(sender), (sender, p) in selected) for p, column in columns.items())
            lines.append((label, *cells))
        notes = [[vote for sender, vote in column.items() if sender in counted] for column in columns.values()]
        for order in ORDERS if counted else ():
            counts = ((f" {each.count(order)} ", order) if all(each) else _cell("", False) for each in notes)
            lines.append((*tint(f"loyal {initial(order)} ", "muted"), *counts))
        return lines + ([_LEGEND] if len(lines) < most else [])


def _cell(vote: str | None, selected: bool) -> tuple[str, str]:
    if not vote:
        return " - " if vote is None else " ? ", "muted"
    return f" {initial(vote)} ", f"{tone_of(vote)} bold{' chosen' if selected else ''}"


def vote_table(sight: Visibility) -> VoteTable | None:
    """The votes of the Votes panel, if the player may see them and the army is large enough to need them."""
    if sight.viewers is not None or not sight.relays_orders or len(sight.processes) < MIN_TENTS:
        return None
    columns = tuple((p, tuple(column.items())) for p, column in votes.by_tent(sight).items())
    return VoteTable(tuple(map(sight.name, sight.processes)), sight.seats, columns) if columns else None


class Tent(NamedTuple):
    """A process, as far as the player may know it.

    Attributes:
        captions: its role or its decision.
        detail: a sentence for the detail pane.
        cross_check: the lines of a count that settled one of its votes. They are drawn in the centre.
        evidence: what it holds, by sender. It is drawn above the captions if all of it fits.
        marked: whether the result was decided here.
    """

    name: str
    tone: str
    rank: str
    captions: tuple[Caption, ...]
    order: str = ""
    detail: str = ""
    cross_check: str = ""
    evidence: tuple[Caption, ...] = ()
    marked: bool = False


class Rider(NamedTuple):
    round: int
    sender: int
    receiver: int
    mark: str
    lost: bool


@dataclass(frozen=True)
class RingPicture:
    """The picture of the ring. A cursor position is a process and the index of a letter below its tent.

    Attributes:
        roads: the links, unless the graph is complete.
        clock: a note for the top left corner.
        army: whether there is a city to attack. If not, the processes are drawn as computers.
        ride, march: the progress of the `riders` (None unless animating) and of the attackers, from 0 to 1.
        united: whether all loyal generals attack.
        votes: a table for the centre. It gets its space before the city, and replaces the trees.
    """

    tents: tuple[Tent, ...]
    letters: tuple[EditableMessage, ...] = ()
    roads: tuple[tuple[int, int], ...] = ()
    riders: tuple[Rider, ...] = ()
    clock: str = ""
    army: bool = True
    ride: float | None = None
    march: float = 0
    united: bool = False
    votes: VoteTable | None = field(default=None, kw_only=True)

    def letters_at(self, process: int) -> tuple[EditableMessage, ...]:
        """The letters that a tent receives."""
        return tuple(letter for letter in self.letters if letter.receiver == process)

    def draw(self, room: RenderContext) -> Drawing:
        count = len(self.tents)
        if count > MAX_IN_RING or room.width < 36:
            return self._columns(room)
        side = max(1, (count - 1) // 2)
        sheet = art.Siege(room, max(room.height, 3 * side, 8 if count % 2 else 10))
        tallest = min(7, sheet.height // side, sheet.height - 3 if count % 2 else (sheet.height - 2) // 2)
        size = (min(CAMP_WIDTH, room.width // 3), tallest)
        tops = art.ring(count, sheet.width, sheet.height, size)
        bottoms = [self._camp(sheet, process, top, size) for process, top in enumerate(tops)]
        clock = wrap(self.clock, size[0]) if self.clock else []
        in_corner, end = len(clock) <= tops[-1][1], sheet.height if count % 2 else tops[count // 2][1]
        end -= len(clock) * (not in_corner)
        for y, line in enumerate(clock if in_corner or end >= bottoms[0] else (), 0 if in_corner else end):
            sheet.write(1 if in_corner else (sheet.width - cell_len(line)) // 2, y, line, "muted")
        if count == 3 and tops[1][1] > 6:
            # The city stays clear of the road between the lower tents.
            end = tops[1][1] + 1
        city = self._centre(sheet, range(bottoms[0], end), size[0])
        # Roads pass below the top tent, so that they do not seem to lead through it.
        self._traffic(sheet, [(x, max(y + 1, bottoms[0] * bool(p))) for p, (x, y) in enumerate(tops)], city)
        return sheet.drawing()

    def _camp(self, sheet: art.Siege, process: int, top: Point, size: Point) -> int:
        """Draw a tent and the lines below it, and return the next free line."""
        tent, (x, y), (width, height) = self.tents[process], top, size
        shape = ((TENT, LARGE_TENT) if self.army else (COMPUTER, LARGE_COMPUTER))[height > 6]
        cursor, half, wide = sheet.room.cursor, len(shape[-1]) // 2, width > 20
        name = tent.name
        if height > 4:
            sheet.sprite(x, y, shape, tent.tone)
            y += len(shape)
            if wide:
                right = x + half + 2 + len(tent.rank) <= sheet.width
                sheet.put(x + half + 2 if right else x - half - 1 - len(tent.rank), y - 1, tent.rank, "muted")
        else:
            # There is no line for the tent, so it stands beside the name.
            if wide and tent.rank and len(name + tent.rank) < width - 7:
                name += f", {tent.rank}"
            sheet.sprite(x - cell_len(name) // 2 - 2, y, shape, tent.tone)
        here = cursor is not None and cursor[0] == process
        named = f"‹{name}›" if here and not 0 < len(self.letters_at(process)) <= MAX_AT_TENT else name
        sheet.label(x + 3 * (height <= 4), y, named, "gold bold" if here or tent.marked else "plain bold")
        sheet.spots += [Spot((process, 0), line, x - 5, 11) for line in range(top[1], y + 1)]
        for index, line in self._lines(sheet, process, width, top[1] + height - y - 1):
            y += 1
            left = x - width_of(line) // 2
            sheet.spans(left, y, line)
            if index is not None:
                sheet.spots.append(Spot((process, index), y, x - min(width, 20) // 2, min(width, 20)))
        return y + 1

    def _lines(self, sheet: art.Siege, process: int, width: int, most: int) -> list[tuple[int | None, InkLine]]:
        """The lines below a tent. Those of letters come with their index."""
        tent, letters, room = self.tents[process], self.letters_at(process), sheet.room
        lines: list[tuple[int | None, InkLine]] = []
        if len(letters) > MAX_AT_TENT:
            lies = sum(letter.row.lie for letter in letters)
            count = f"{len(letters)} letters"
            told = (f"{count}, {lies} {'lie' if lies == 1 else 'lies'}",) if lies else ()
            lines.append((0, ((_fitting((*told, count), width - 1, sheet), "lie" if lies else "muted"),)))
        else:
            for index, letter in enumerate(letters):
                selected = room.cursor == (process, index)
                wordings = [
                    letter.line(lead, selected, room.glyphs, lie)
                    for lead in (letter.lead, letter.mark, "")
                    for lie in ((" (lie)", " lie") if lead else (" (lie)", " lie", "lie"))
                ]
                # The last column stays free, so that the lines of neighbouring tents do not touch.
                line = next((each for each in wordings if width_of(each) < width), wordings[-1][:-1])
                lines.append((index, crop(line, width, room.glyphs)))
        lines += [(None, self._caption(sheet, tent, each, width - 3 * tent.marked)) for each in tent.captions]
        # Among tents that each get many letters, only the selected one lists its senders.
        busy = len(letters) > MAX_AT_TENT and tent.evidence[1:] and (room.cursor or (-1,))[0] != process
        if not busy and len(lines) + len(tent.evidence) <= most:
            lines[:0] = [(None, self._caption(sheet, tent, each, width)) for each in tent.evidence]
        if tent.marked and lines and width_of(last := lines[-1][1]) <= width - 2:
            rule = room.glyphs.rule * max(0, (width - width_of(last)) // 2 - 2) + " "
            if width_of(last) > width - 4:
                rule = ""
            left, right = room.glyphs.slope_right + rule, rule[::-1] + room.glyphs.slope_left
            lines[-1] = (lines[-1][0], ((left, "gold"), *last, (right, "gold")))
        return lines[:most]

    def _caption(self, sheet: art.Siege, tent: Tent, caption: Caption, width: int) -> InkLine:
        """A caption in its own tones. The names of the player's tents are gold."""
        text = _fitting(caption, width - 1, sheet)
        tones = list(tones_of(wording_for(caption, width - 1)))
        for name in (each.name for each in self.tents if each.tone == "gold"):
            for found in re.finditer(rf"\b{re.escape(name)}\b", text):
                tones[found.start() : found.end()] = ["gold"] * len(name)
        style = tent.tone if tent.tone in ("gold", "lie") else "plain"
        spans: list[Span] = []
        for tone, letters in groupby(zip(text, [*tones, ""], strict=False), itemgetter(1)):
            part = spell("".join(each for each, _ in letters), sheet.glyphs)
            spans += [(part, f"{tone} bold")] if tone else tint(part, style)
        return tuple((part, f"{tone} chosen" if tent.marked else tone) for part, tone in spans)

    def _centre(self, sheet: art.Siege, gap: range, width: int) -> range:
        """Draw the card and the city in these lines, and return those on which armies march."""
        x, g = sheet.width // 2, sheet.glyphs
        card = self._card(sheet, len(gap)) if width == CAMP_WIDTH else []
        free = len(gap) - len(card) - bool(card)
        cities = (g.city_large, g.city, g.city_small) if width > 20 else (g.city_small,)
        walls = next((walls for walls in cities if len(walls) + 2 * (len(walls) - 3) * 2 <= free), ())
        if not self.army:
            walls = ()
        # Soldiers appear only if there is a line for the caption that explains them.
        battle = free > len(walls)
        above = len(walls) + battle + bool(card) if walls else 0
        y = gap.start + max(0, len(gap) - len(card) - above) // 2
        for down, line in enumerate(card, y + above):
            sheet.spans(x - width_of(line) // 2, down, line)
        if not walls:
            return range(0)
        sheet.fortress((x, y + len(walls) // 2), walls, self.united and self.march > 0.7)
        if self.march > 0.7 and width > 20 and battle:
            sheet.label(x, y + len(walls), self._battle(), "muted")
        return range(y, y + len(walls) * battle)

    def _card(self, sheet: art.Siege, most: int) -> list[InkLine]:
        """The cross-check of a vote, or else the table of all votes, if it fits in `most` lines."""
        card: list[InkLine] = []
        if tent := next((tent for tent in self.tents if tent.cross_check), None):
            card = [self._caption(sheet, tent, (line,), CAMP_WIDTH) for line in lines_of(tent.cross_check)]
        elif self.votes and not sheet.room.hides_table:
            card = self.votes.lines(self._links(sheet.room.cursor), most)
        return card if len(card) <= most and all(width_of(line) <= CAMP_WIDTH for line in card) else []

    def _battle(self) -> str:
        attackers = [tent.name for tent in self.tents if tent.order == ATTACK]
        if self.united:
            return "the armies take the city" if attackers[1:] else "the city falls"
        return f"{attackers[0]} attacks alone" if len(attackers) == 1 else "a split army is beaten"

    def _links(self, cursor: Point | None) -> list[tuple[int, int]]:
        """The roads to highlight: those of the selected letters."""
        letters = self.letters_at(cursor[0]) if cursor else ()
        if cursor and len(letters) <= MAX_AT_TENT:
            letters = letters[cursor[1] :][:1] or tuple(e for e in self.letters if e.sender == cursor[0])
        return [(letter.sender, letter.receiver) for letter in letters if letter.sender >= 0]

    def _traffic(self, sheet: art.Siege, entrances: list[Point], city: range) -> None:
        """Draw the ground, messengers and soldiers.

        Paths are found first, so only camps and walls block them.
        """
        links = dict.fromkeys(self.roads, "muted") | dict.fromkeys(self._links(sheet.room.cursor), "gold")
        roads = [(sheet.path(entrances[a], entrances[b], 2), style) for (a, b), style in links.items()]
        # Letters are spelled out if only a few travel at once.
        words = {"A": "ATTACK", "R": "RETREAT"} if len(self.tents) < 5 and sheet.width > 60 else {}
        riders = [
            (r, sheet.path(entrances[r.sender], entrances[r.receiver], 5 if words else 2))
            for r in self.riders
            if self.ride
        ]
        armies = self._armies(sheet, entrances, city) if city and self.march else []
        for path, style in roads:
            sheet.trail(path, style, arrow=style == "gold")
        if self.army and not self.votes:
            sheet.scenery()
        for rider, path in riders:
            stopped = rider.lost and (self.ride or 0) > 0.5
            part, mark = (0.5, "x") if stopped else (self.ride or 0, rider.mark)
            sheet.rider(path, part, words.get(mark, mark), {"A": "attack", "R": "retreat"}.get(mark, "network"))
        for path in armies:
            sheet.march(path, self.march, beaten=not self.united)

    def _armies(self, sheet: art.Siege, entrances: list[Point], city: range) -> list[list[Point]]:
        """The attackers' paths. Each runs along a line of the wall, well clear of the captions."""
        middle, paths = sheet.width // 2, []
        doors = [x for (x, _), tent in zip(entrances, self.tents, strict=True) if tent.order == ATTACK]
        for side in (1, -1):
            count = sum((x >= middle) == (side > 0) for x in doors)
            for y in city[:0:-1][:count]:
                path = sheet.path((middle + _ARMY_REACH * side, y), (middle, y), 2)
                near = [line for line in city if abs(line - y) < 2]
                paths.append([(x, y) for x, _ in path if all(sheet.is_clear(x + 2 * side, n, 2) for n in near)])
        return paths

    def _columns(self, context: RenderContext) -> Drawing:
        columns, top = max(1, context.width // 36), 4 * self.army
        most = MAX_AT_TENT if any(len(self.letters_at(p)) == MAX_AT_TENT for p in range(len(self.tents))) else 1
        rows, width = -(-len(self.tents) // columns), context.width // columns
        sheet = art.Siege(context, top + rows * most)
        if self.army:
            sheet.fortress((context.width // 2, 1), context.glyphs.city_small, self.united and self.march > 0.7)
        for process, tent in enumerate(self.tents):
            x, y = process // rows * width, top + process % rows * most
            sheet.put(x + 1, y, context.glyphs.tent * 2 if self.army else context.glyphs.square, tent.tone)
            sheet.choice(x + 7, y, fit(tent.name, 7, context.glyphs), (process, 0))
            for down, (index, line) in enumerate(self._lines(sheet, process, width - 13, most)):
                sheet.spans(x + 12, y + down, line)
                if index:
                    sheet.spots.append(Spot((process, index), y + down, x + 4, 7))
        return sheet.drawing()


def _fitting(caption: Caption, width: int, sheet: art.Siege) -> str:
    return fit(wording_for(caption, width), max(1, width), sheet.glyphs)
