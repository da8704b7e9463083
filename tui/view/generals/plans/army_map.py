"""The picture of an army around the city: tents, roads to build, generals to bribe, and the attack."""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from itertools import pairwise, permutations, product
from math import sin, tau
from typing import ClassVar, Final, NamedTuple

from engine.model.nicknames import label_of
from engine.model.orders import ATTACK, ORDERS
from levels.phrases import initial, shown
from tui.view.draw.body import Row
from tui.view.draw.lines import Place, wrap
from tui.view.draw.sketch import COMPUTER, LARGE_COMPUTER, LARGE_TENT, TENT, Point, Sketch, between
from tui.view.generals.plans import props, road_loads, road_map
from tui.view.generals.plans.draft import Dial
from tui.view.generals.plans.knobs import PlanView
from tui.view.generals.plans.report import Block, Leg
from tui.view.generals.plans.road_loads import HUB, RoadLoads
from tui.view.generals.plans.road_map import MIN_MAP, KnobColumn, RoadMap, paint_evidence

Pair = tuple[int, int]
_SHIP: Final = ("█▄        ", "███████▪▄▄", " ▄██▀▀    ")
_MAX_TRAILS: Final = 4
_ORDER, _NOTES = 0.4, 0.8
"""The progress at which the commander's order has arrived, and at which the notes have."""


class PlannedCamp(NamedTuple):
    """A general. `order` is the decision, or "" if it is not known; `note` is a remark about him.

    `arrival` says when the order arrives, and replaces the decision in a plan against cut roads.
    """

    name: str
    person: str
    traitor: bool
    order: str
    note: str
    arrival: str = ""


class SignedDelivery(NamedTuple):
    """A signed order that reaches a camp for the first time."""

    night: int
    sender: int
    receiver: int
    order: str


@dataclass(frozen=True, kw_only=True)
class Army(PlanView):
    """A ring of tents, and beside it a column with the knobs and the evidence.

    Attributes:
        roads: the links that exist without the plan; () if the graph is complete.
        burnt, cut: the links removed by the plan, and by the attack.
        bribes, links: (knob, general) for each bribe, and (knob, ends) for each road or interpreter for sale.
        torches: (knob, option, road) for each option that burns one road.
        sizes: the knobs that set the number of generals.
        harm: (sender and receiver, fault) for the messages that break the plan.
        rides: how signed orders spread.
        routes: the legs by which orders reached the marked tent.
        marked: the tent that went wrong, or else came closest to it.
        evidence: the blocks of text about the run. Those that do not fit are left out.
        loads: the letters on each road, if its capacity is limited.
    """

    LISTS_ANSWERS: ClassVar[bool] = True

    camps: tuple[PlannedCamp, ...]
    roads: tuple[Pair, ...]
    burnt: tuple[Pair, ...]
    cut: tuple[Pair, ...]
    bribes: tuple[tuple[Dial, int], ...]
    links: tuple[tuple[Dial, Pair], ...]
    sizes: tuple[Dial, ...]
    harm: tuple[tuple[Pair, str], ...]
    machines: bool
    rides: tuple[SignedDelivery, ...] = ()
    marked: int | None = None
    evidence: tuple[Block, ...] = ()
    routes: tuple[Leg, ...] = ()
    torches: tuple[tuple[Dial, int, Pair], ...] = ()
    loads: RoadLoads | None = None

    @property
    def _signposts(self) -> dict[int, list[tuple[Dial, int]]]:
        """(knob, destination) of the roads for sale at each camp; {} if they must be listed instead.

        They are listed if their prices differ, or if a camp would need more than two signposts.
        """
        posts: dict[int, list[tuple[Dial, int]]] = {index: [] for index in range(len(self.camps))}
        roads = Counter(end for _, ends in self.links for end in ends)
        for dial, ends in self.links:
            here, there = sorted(ends, key=lambda end: (len(posts[end]), roads[end]))
            posts[here].append((dial, there))
        fit = len({dial.price for dial, _ in self.links}) == 1 and max(map(len, posts.values())) < 3
        return posts if self.roads and fit and not self.bribes else {}

    @property
    def _column(self) -> KnobColumn:
        placed = {*dict(self.bribes), *dict(self.links), *(dial for dial, _, _ in self.torches)}
        links, legend = self.links, ""
        if self._signposts:
            price = links[0][0].price
            links, legend = (), f"Each + is a road: {price}" if price else "Each + is a road to build"
        return KnobColumn(
            listed=() if self._answers else tuple(dial for dial in self.dials if dial not in placed),
            sizes=self.sizes,
            links=tuple((dial, f"{self.camps[a].name}-{self.camps[b].name}") for dial, (a, b) in links),
            legend=legend,
            heading="Roads to build" if self.roads else "Interpreters",
            cost=self.cost,
            cost_style=self.cost_style,
        )

    @property
    def _answers(self) -> int:
        return len(self.dials[0].options) if self.is_question else 0

    @property
    def _levels(self) -> int:
        return len(self.camps) // 2 + 1

    @property
    def _nights(self) -> float:
        return self.progress * max(ride.night for ride in self.rides)

    @property
    def _over(self) -> bool:
        return self.progress == 1 if self.rides else self.progress > _NOTES

    def min_height(self, width: int) -> int:
        left, knobs = self._column.place(width)
        lines = road_map.min_height(len(self.camps)) if self.roads else 2 * self._levels
        if self._fans_out(left - 1 if left else width):
            lines = len(self.camps) + 1
        return (max(lines, knobs) if left else lines + knobs) + self._answers

    def choices(self) -> Mapping[Place, Row]:
        burning = {dial.place for dial, _, _ in self.torches}
        rows = {at: row for at, row in super().choices().items() if at[0] not in burning}
        for dial, index, _ in self.torches:
            label = dial.options[index]
            rows[dial.place, index] = replace(dial.row, turns=dial.options[0] if dial.value == label else label)
        return dict(sorted(rows.items()))

    def caption(self, dial: Dial) -> str:
        return f"Bribe {self.camps[dict(self.bribes)[dial]].person}" if dial in dict(self.bribes) else ""

    def paint_cost(self, sheet: Sketch) -> None:
        """The total is part of the column."""

    def paint(self, sheet: Sketch) -> None:
        (left, knobs), bottom = self._column.place(sheet.width), sheet.height - self._answers
        width, height = (left - 1, bottom) if left else (sheet.width, bottom - knobs)
        if self._fans_out(width):
            self._paint_fan(sheet, height)
        else:
            (self._paint_map if self.roads else self._paint_ring)(sheet, width, height)
        self._column.paint(sheet, left, 0 if left else height)
        if left:
            evidence = self.evidence if self._over else ()
            if self.loads:
                has_legend = self._fans_out(width) and not self.evidence
                legend = road_loads.legend(sheet, self.camps[HUB].name) if has_legend else ()
                evidence = (self.loads.summary, legend, *evidence)
            paint_evidence(sheet, evidence, left, range(knobs + bool(knobs), bottom))
        if self._answers:
            props.answers(sheet, bottom, self.dials[0])

    def _fans_out(self, width: int) -> bool:
        """Whether the picture is that of one lieutenant's roads, with their loads."""
        is_small = len(self.camps) <= road_loads.MOST_CAMPS and all(len(each.name) < 4 for each in self.camps)
        return self.loads is not None and is_small and not self.links and width >= road_loads.MIN_WIDTH

    def _paint_fan(self, sheet: Sketch, height: int) -> None:
        """Draw the roads of one lieutenant, and the camp at the end of each."""
        assert self.loads is not None
        lines = road_loads.paint_roads(sheet, self.loads, len(self.camps), height)
        for index, camp in enumerate(self.camps):
            (style, word), y = self._state(index, True), lines[index]
            x = road_loads.HUB_LEFT if index == HUB else road_loads.CAMPS_LEFT
            marked = index == self.marked and self._over
            if index == HUB:
                sheet.sprite(x + 3, y, LARGE_TENT[1:], style)
                y += 1
            else:
                sheet.sprite(x + 2, y, TENT, style)
                x += 6
            sheet.write(x, y, camp.name, "gold bold" if marked else style)
            x += len(camp.name) + 1
            if dial := next((dial for dial, seat in self.bribes if seat == index), None):
                text, word = "bribed" if dial.on else dial.price or "bribe", "" if dial.on else word
                dial.draw(sheet, x + (len(text) + 2) // 2, y, text, "lie" if dial.on else "muted")
                x += len(text) + 3
            sheet.write(x, y, word, f"{style} bold chosen" if marked else style)

    def _paint_ring(self, sheet: Sketch, width: int, height: int) -> None:
        """Draw an army in which everybody can write to everybody."""
        spare = height // self._levels
        shapes = (COMPUTER, LARGE_COMPUTER) if self.machines else (TENT, LARGE_TENT)
        roof = 2 if spare > 4 else int(spare > 2)
        points = self._points(width, height, roof)
        self._paint_roads(sheet, points)
        for index, point in points.items():
            self._paint_camp(sheet, index, point, shapes[roof > 1], bool(roof), width >= MIN_MAP)
        if not self.links:
            self._paint_middle(sheet, (width // 2, height // 2), height)
        for a, b in self.cut:
            text = f"{sheet.glyphs.cross} cut"
            if spot := _free_spot(sheet, points[a], points[b], len(text)):
                sheet.centre(*spot, text, "lie bold")
        self._paint_letters(sheet, lambda a, b, part: between(points[a], points[b], part))

    def _paint_map(self, sheet: Sketch, width: int, height: int) -> None:
        """Draw the roads that exist, the one that is selected, and the routes of the orders."""
        built = [ends for dial, ends in self.links if dial.on]
        offers = [ends for dial, ends in self.links if dial.selected(sheet) and not (dial.on or self.headline)]
        roads, legs = (*self.roads, *built, *offers), self.routes if self._over else ()
        clockwise = _clockwise_order(len(self.camps), self.roads)
        land = RoadMap(sheet, clockwise, roads, (width, height), road_map.bypassed_camps(clockwise, self.roads))
        broken = dict.fromkeys(self.burnt, "burnt") | dict.fromkeys(self.cut, "cut")
        for a, b in roads:
            if (a, b) in broken or (b, a) in broken:
                land.draw(a, b, "lie", dashed=True)
            elif (a, b) in offers:
                land.draw(a, b, "gold", dashed=True)
            else:
                land.draw(a, b, "loyal" if (a, b) in built else "muted" if legs else "plain")
        for sender, receiver, order in legs:
            land.draw(sender, receiver, f"{order} bold", arrow=True)
        for (a, b), word in broken.items():
            if word == "cut" or all((a, b) != road for _, _, road in self.torches):
                land.label(a, b, f"{sheet.glyphs.cross} {word}", "lie bold")
        for dial, index, (a, b) in self.torches:
            lit = dial.value == dial.options[index]
            text, style = ("burnt", "lie bold") if lit else ("burn", "muted")
            if spot := land.label_spot(a, b):
                dial.draw(sheet, *spot, text, style, index)
        for index in land.camps:
            self._paint_stop(sheet, land, index)
        closed = {frozenset(ends) for ends in (*self.burnt, *offers)}
        self._paint_letters(sheet, lambda a, b, part: None if {a, b} in closed else land.along(a, b, part))

    def _paint_stop(self, sheet: Sketch, land: RoadMap, index: int) -> None:
        """Draw a camp of the road map."""
        camp, (x, y), (style, word) = self.camps[index], land.camps[index], self._state(index, True)
        marked = index == self.marked and self._over
        sheet.sprite(x, y, COMPUTER if self.machines else TENT, style)
        sheet.centre(x, y + 1, camp.name[:3], "gold bold" if marked else f"{style} bold", tinted=False)
        dial = next((dial for dial, seat in self.bribes if seat == index), None)
        price = "" if dial is None else "bribed" if dial.on else dial.price or "bribe"
        lines = wrap(word or camp.note, road_map.CAPTION) if not (dial and dial.on) else []
        posts = [(each, f"+{self.camps[there].name[:3]}") for each, there in self._signposts.get(index, ())]
        signs = "".join(f"[{text}]" for _, text in posts)
        texts = [
            signs if self._signposts else camp.name if camp.name[3:] else "",
            price and f"[{price}]",
            *lines,
        ]
        for place, (text, (left, top)) in enumerate(zip(texts, land.captions(index, texts), strict=True)):
            if posts and not place:
                for each, sign in posts:
                    each.draw(
                        sheet, left + (len(sign) + 2) // 2, top, sign, "loyal bold" if each.on else "plain"
                    )
                    left += len(sign) + 2
            elif dial and place == 1:
                dial.draw(sheet, left + len(text) // 2, top, price, "lie" if dial.on else "muted")
            else:
                sheet.write(left, top, text, f"{style} bold chosen" if marked and place else style)

    def _points(self, width: int, height: int, roof: int) -> dict[int, Point]:
        """The position of each name, evenly spaced vertically so that neighbours never share a line."""
        count, points = len(self.camps), {}
        reach = max(0, width // 2 - (9 if width >= MIN_MAP else 8))
        for seat in range(count):
            side = (2 * seat < count) - (2 * seat > count) if seat else 0
            x = width // 2 + side * min(reach, max(9, round(abs(sin(tau * seat / count)) * reach)))
            points[seat] = x, roof + min(seat, count - seat) * (height - 2 - roof) // max(1, count // 2)
        return points

    def _paint_roads(self, sheet: Sketch, points: dict[int, Point]) -> None:
        glyphs = sheet.glyphs

        def trail(a: int, b: int, symbol: str, style: str) -> None:
            start, end, seats = points[min(a, b)], points[max(a, b)], list(points)
            stops = [start, end]
            gap = abs(seats.index(a) - seats.index(b))
            if 1 < min(gap, len(seats) - gap) < len(seats) / 2:
                # A straight line would seem to lead through the camps in between.
                centre = points[0][0], (points[0][1] + max(y for _, y in points.values())) // 2
                stops.insert(1, between(between(start, end, 0.5), centre, 0.5))
                sheet.put(*stops[1], symbol, style)
            for leg in pairwise(stops):
                props.trail(sheet, *leg, symbol, style)

        for _, (a, b) in self.links:
            trail(a, b, glyphs.road, "line")
        for dial, (a, b) in self.links:
            if dial.on:
                trail(a, b, glyphs.bullet, "loyal")
            elif dial.selected(sheet) and sheet.room.lit and not self.headline:
                trail(a, b, glyphs.hollow, "gold")
        few = len(self.harm) <= _MAX_TRAILS
        harm = [ends for ends, kind in self.harm if few or (ends[1] == self.marked and kind != "lost")]
        for a, b in harm[:_MAX_TRAILS] if self._over else ():
            built = any(dial.on and set(ends) == {a, b} for dial, ends in self.links)
            trail(a, b, glyphs.bullet if built else glyphs.road, "lie")

    def _paint_middle(self, sheet: Sketch, middle: Point, height: int) -> None:
        """Draw the city or the ship, unless it would cover a camp."""
        art = _SHIP if self.machines else sheet.glyphs.city if height >= 18 else sheet.glyphs.city_small
        x, y, half = middle[0], middle[1] - len(art) // 2, len(art[0]) // 2 + 1
        cells = product(range(x - half, x + half + 1), range(y, y + len(art)))
        if any(sheet.at(*cell) not in (" ", sheet.glyphs.road) for cell in cells):
            return
        sheet.sprite(x, y, art, "muted")
        united = {camp.order for camp in self.camps if not camp.traitor} == {ATTACK}
        if united and self.headline and self._over and not self.machines:
            sheet.flames(x, y, len(art[0]))

    def _paint_camp(
        self, sheet: Sketch, index: int, point: Point, shape: tuple[str, ...], above: bool, wide: bool
    ) -> None:
        """Draw a tent above its name or beside it, and a line below."""
        camp, (x, y) = self.camps[index], point
        style, word = self._state(index, wide)
        name = camp.person if wide and (above or len(self.camps) < 7) else camp.name
        name = f"{camp.name}, {camp.note}" if camp.note and wide else name
        marked = index == self.marked and self._over
        sheet.centre(x + 3 * (not above), y, f" {name} ", "gold bold" if marked else style)
        sheet.sprite(*((x, y - len(shape)) if above else (x - len(name) // 2 - 1, y)), shape, style)
        dial = next((dial for dial, seat in self.bribes if seat == index), None)
        if dial is not None:
            text, word = "bribed" if dial.on else dial.price or "bribe", "" if dial.on or not index else word
            if not wide:
                word = ""
            shift = (len(word) + 1) // 2 if word else 0
            dial.draw(sheet, x - shift, y + 1, text, "lie" if dial.on else "muted")
            x += (len(text) + 1) // 2 + 2 - shift + len(word) // 2
        if word:
            text = word if len(word) > 15 else f" {word} "
            sheet.centre(x, y + 1, text, f"{style} bold chosen" if marked else style)

    def _state(self, index: int, wide: bool) -> tuple[str, str]:
        """A camp's colour, and what it does."""
        camp = self.camps[index]
        order = camp.order if self._over else ""
        style = "lie" if camp.traitor else order if order in ORDERS else "network" if camp.note else "plain"
        word = f"{order}s" if order in ORDERS else shown(order) or ("" if wide else camp.note)
        if camp.traitor:
            word = "faulty" if self.machines else "traitor"
        elif order and not index and (self.machines or label_of(camp.name) == "C"):
            word = f"{'sends' if self.machines else 'orders'} {shown(order)}"
        elif camp.arrival:
            word = order and camp.arrival
        elif self.rides and wide and index:
            word = self._orders_received(index, order)
        return style, word

    def _orders_received(self, index: int, order: str) -> str:
        heard = [ride for ride in self.rides if ride.receiver == index and ride.night <= self._nights]
        if len(heard) == 1:
            return f"night {heard[0].night}: {shown(heard[0].order)}"
        if order:
            return f"{'has both' if heard else 'no order'}: {shown(order)}"
        return "has both" if heard else ""

    def _paint_letters(self, sheet: Sketch, along: Callable[[int, int, float], Point | None]) -> None:
        """Draw the letters in transit: the commander's, then those between the lieutenants."""
        if self._over or self.holds is None or not any(camp.order for camp in self.camps):
            return
        if self.rides:
            past, part = divmod(self._nights, 1)
            sheet.write(1, 0, f"{'Hour' if self.camps[-1].arrival else 'Night'} {past + 1:.0f}", "gold")
            for ride in self.rides:
                if ride.night == past + 1 and (spot := along(ride.sender, ride.receiver, 0.2 + 0.6 * part)):
                    sheet.centre(*spot, f"[{initial(ride.order)}]", f"{ride.order} bold")
            return
        first, lies = self.progress <= _ORDER, dict(self.harm)
        part = self.progress / _ORDER if first else (self.progress - _ORDER) / (_NOTES - _ORDER)
        for a, b in permutations(range(len(self.camps)), 2):
            if b and (a == 0) == first and (first or len(self.camps) < 7 or b == (self.marked or 1)):
                spot = along(a, b, 0.15 + 0.7 * part)
                if spot and (self.roads or sheet.at(*spot) in (" ", sheet.glyphs.road, sheet.glyphs.bullet)):
                    sheet.stamp(*spot, sheet.glyphs.square, "lie" if (a, b) in lies else "gold")


def _free_spot(sheet: Sketch, start: Point, end: Point, width: int) -> Point | None:
    """The point nearest to the middle of a road where a text covers nothing but roads."""
    ground = (" ", sheet.glyphs.road, sheet.glyphs.bullet, sheet.glyphs.hollow)
    for step in sorted(range(-8, 9), key=abs):
        x, y = between(start, end, 0.5 + step / 20)
        if all(sheet.at(x - width // 2 + dx, y) in ground for dx in range(-1, width + 1)):
            return x, y
    return None


def _clockwise_order(count: int, roads: tuple[Pair, ...]) -> list[int]:
    """Order the generals clockwise: from the commander along the roads that are listed first, then the rest."""
    order = [0]
    while onward := [end for road in roads if order[-1] in road for end in road if end not in order]:
        order.append(onward[0])
    return order + [index for index in reversed(range(count)) if index not in order]
