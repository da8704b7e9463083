"""Tells a student why their last try at a level failed."""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from engine.checker.search.verdict_data import to_data
from engine.checker.search.verdicts import Verdict
from engine.language.setup import Orders
from levels.cards.explain.diagnosis import explain
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.format.io.sanitize import clean
from levels.format.orders.night import Night
from levels.typed.rulings import Ruling

_MAX_LINE = 2_000


@dataclass(frozen=True, slots=True)
class LastTry:
    """A failed try in words.

    Attributes:
        steps: the run that breaks a protocol, line by line.
        night, orders, attack: for cards, whose steps only the interface can describe. See `FailedTry`.
    """

    heading: str
    cause: str
    steps: tuple[str, ...] = ()
    night: int = 0
    orders: Orders | None = None
    attack: str = ""

    def lines(self, steps: Iterable[str] = ()) -> Iterator[str]:
        """`steps` describe the `attack`."""
        yield self.heading
        yield from (f"    {clean(each, _MAX_LINE)}" for each in (self.cause, *(self.steps or steps)) if each)


def last_protocol(ruling: Ruling) -> LastTry | None:
    verdict, weather = ruling.verdict, ruling.weather.title
    if verdict.holds:
        return None
    if verdict.error:
        return _unjudged("Your last protocol", verdict)
    if ruling.mistake:
        return LastTry("Your last protocol has an error.", f"Line {ruling.mistake.line}: {ruling.mistake}")
    if ruling.program is None or verdict.attack is None:
        heading = f"Your last protocol is only tested in the weather “{weather}”. This homework needs a proof."
        return LastTry(heading, verdict.grew)
    narrator = Narrator(ruling.page, Story(ruling.program, verdict.attack))
    heading = f"Your last protocol fails in the weather “{weather}”."
    return LastTry(heading, narrator.text, tuple(narrator.numbered_steps(folded=True)))


def last_orders(night: Night, orders: Orders, verdict: Verdict) -> LastTry | None:
    if verdict.holds:
        return None
    if verdict.error:
        return _unjudged("Your last orders", verdict)
    if verdict.attack is None:
        heading = f"The search gave up on your last orders for night {night.number}."
        return LastTry(f"{heading} That does not count as a win.", verdict.grew)
    heading, cause = f"Your last orders for night {night.number} fail.", explain(night, verdict.attack).text
    return LastTry(heading, cause, (), night.number, orders, json.dumps(to_data(verdict, night.setups)))


def _unjudged(what: str, verdict: Verdict) -> LastTry:
    heading = f"{what} could not be judged, because of a mistake in the level. Please tell your lecturer."
    return LastTry(heading, str(verdict.error))
