"""The plan that the player is drafting, and its knobs."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from engine.model.run import Run
from engine.util.grammar import amount, upper
from levels.format.plan_tables import TICK
from levels.generals.tasks.plan import Plan
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.description import OrderBlock
from tui.view.board.letter_keys import choice_row
from tui.view.draw.body import Row
from tui.view.draw.lines import Place
from tui.view.draw.sketch import Sketch
from tui.view.generals.bands.army import dial_line


@dataclass(frozen=True)
class Dial:
    """A knob with its current value. `price` is the cost of selecting it, such as "2 gold"."""

    place: int
    title: str
    value: str
    options: tuple[str, ...]
    price: str
    open: bool
    text: str = ""

    @property
    def on(self) -> bool:
        return self.value == TICK[1]

    @property
    def row(self) -> Row:
        why = f"{upper(self.title)}: {shown(self.value)}."
        row = choice_row((self.title, shown(self.value)), self.place, self.value, self.options, why, self.open)
        return replace(row, slides=self.options != TICK)

    def selected(self, sheet: Sketch) -> bool:
        return sheet.room.cursor == (self.place, 0)

    def draw(
        self, sheet: Sketch, x: int, y: int, text: str = "", style: str = "plain bold", part: int = 0
    ) -> None:
        """Draw the knob centred on `x`, with its value or a text. `part` numbers its buttons."""
        ends = "[]"
        if sheet.room.cursor == (self.place, part):
            ends, style = "‹›", "gold bold" if sheet.room.lit else "muted"
        sheet.centre(x, y, f"{ends[0]}{text or shown(self.value)}{ends[1]}", style, at=(self.place, part))


class Draft:
    """The plan on the board. `outcome` is None while the player may not know it."""

    def __init__(self, snapshot: Snapshot) -> None:
        assert isinstance(snapshot.model, Plan)
        task, now = snapshot.model, snapshot.run.now
        picks = task.picks_of(snapshot.drafts if snapshot.batch else {}, now)
        shown = task.closest(now.handed[::-1]) if snapshot.claimed else None
        picks = shown or picks
        self.snapshot, self.task, self.setting = snapshot, task, task.setting(picks)
        self.picks, self.submitted = picks, bool(shown) or picks in now.handed[-1:]
        self.outcome = task.outcome(picks) if self.submitted or task.previews(snapshot.forecast) else None
        self.dials = tuple(map(self._dial, range(len(picks))))

    def _dial(self, place: int) -> Dial:
        knob, terms = self.task.knobs[place], self.task.terms
        cost = self.task.price(knob)
        obvious = knob.buy == {terms.unit: cost} and cost == 1  # A road costs one road.
        price = amount(cost, terms.unit) if knob.tick and cost and not obvious else ""
        value, open_ = self.setting.labels[place], bool(self.snapshot.batch)
        return Dial(place, knob.title, value, knob.labels, price, open_, knob.text or "")

    @property
    def judged(self) -> bool:
        """Whether the judge's answer may be drawn. A plan that is invalid or over budget has none."""
        return self.outcome is not None and self.outcome.holds is not None and not self.outcome.verdict

    @property
    def failed(self) -> bool:
        """Whether this plan has been submitted and rejected."""
        return self.submitted and self.outcome is not None and not self.outcome.holds

    @property
    def cost(self) -> str:
        """What the plan costs, with the budget if there is one."""
        terms = self.task.terms
        budget = f" (budget {terms.purse:,})" if isinstance(terms.purse, int) else ""
        return amount(sum(self.snapshot.spent.values()), terms.unit) + budget

    def details[D](self, kind: type[D]) -> D | None:
        """The outcome's details, if they are of this type and the player may see them."""
        return self.outcome.details if self.outcome and isinstance(self.outcome.details, kind) else None

    def example(self) -> Run[Any] | None:
        """A run that illustrates the verdict, if the player may know it."""
        return self.task.example(self.picks) if self.judged else None

    def fields(self, *covers: str) -> dict[str, Any]:
        """The keyword arguments of a `PlanView` that replaces these panels and the list of knobs."""
        outcome, terms, spent = self.outcome, self.task.terms, self.snapshot.spent
        over = isinstance(terms.purse, int) and sum(spent.values()) > terms.purse
        label = "Over" if over else "Total"
        return {
            "dials": self.dials,
            "holds": outcome.holds if outcome else None,
            "why": outcome.why if outcome else "",
            "cost": f"{label}: {self.cost}" if spent else "",
            "over_budget": over,
            "headline": outcome.why if outcome and self.snapshot.run.now.holds else "",
            "cause": outcome.why if outcome and self.failed else "",
            "covers": ("plan", *covers),
        }


def of_plan(dials: Iterable[Dial]) -> tuple[tuple[OrderBlock, ...], Mapping[Place, Row]]:
    """A line of Orders for each setting of a plan, and the rows of those that can be changed."""
    placed = {(each.place, 0): each for each in dials}
    lines = (dial_line(each.title, each.value, at if each.open else None) for at, each in placed.items())
    rows = {at: replace(each.row, why=each.text) for at, each in placed.items() if each.open}
    return (OrderBlock("", tuple(lines)),), rows
