"""The search in rounds is compared with a brute-force simulation that shares no code with the engine."""

from collections.abc import Iterator
from functools import cache
from itertools import combinations_with_replacement, permutations, product
from typing import NamedTuple

import pytest

from engine.oracle.question import SearchLimits
from engine.standing_orders.search.rounds.forgery import FORGERY_DETAILS, FORGERY_RULE
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.page.briefing import proof, sections
from levels.page.certify import summary
from levels.page.explain.narrator import Narrator
from levels.page.explain.story import Story
from levels.page.finale import finale_run
from levels.page.rulings import rule

PAGE = page_of(shipped().level("council"))
ORAL, SILENT = PAGE.solutions
LIEUTENANTS = ("Bruno", "Carla", "Dora")
LIES = tuple(product(("ORDER", "NOTE"), ("attack", "retreat", None, 7)))

Letter = tuple[str, str, object]
"""The sender, the kind and the word."""
Votes = frozenset[tuple[str, object]]


class Variant(NamedTuple):
    """OM(1), with some of its checks left out. `once` is how it tells that it has had an order."""

    from_anna: bool = True
    on_time: bool = True
    once: str = "me not in votes"
    from_others: bool = True
    needed: int = 2

    @property
    def text(self) -> str:
        checks = [*["sender == Anna"] * self.from_anna, *["round == 1"] * self.on_time, self.once]
        return (
            ORAL.replace("sender == Anna and round == 1 and me not in votes", " and ".join(checks))
            .replace("sender in OTHERS", "sender in OTHERS" if self.from_others else "True")
            .replace(">= 2", f">= {self.needed}")
        )

    def read(self, me: str, before: Votes, letters: tuple[Letter, ...], round_: int) -> tuple[Votes, Votes]:
        """The votes after these letters, and the words that are passed on."""
        votes, passed = dict(before), set()
        for sender, kind, word in letters:
            is_first = {"me not in votes": me not in votes, "votes.get(me) is None": votes.get(me) is None}
            is_order = (sender == "Anna" or not self.from_anna) and (round_ == 1 or not self.on_time)
            if kind == "NOTE":
                votes |= {sender: word} if sender != "Anna" or not self.from_others else {}
            elif is_order and is_first.get(self.once, True):
                votes[me] = word
                passed.add((me, word))
        return frozenset(votes.items()), frozenset(passed)


def arrivals(inbox: frozenset[Letter], traitor: str, most: int) -> Iterator[tuple[Letter, ...]]:
    for lies in (each for n in range(most + 1) for each in combinations_with_replacement(LIES, n)):
        yield from permutations((*inbox, *((traitor, *each) for each in lies)))


def survives(variant: Variant, traitor: str, order: str) -> bool:
    """Each lieutenant is told up to two lies in round 1, and one in round 2."""
    loyal = [each for each in LIEUTENANTS if each != traitor]
    first = frozenset([("Anna", "ORDER", order)] * (traitor != "Anna"))

    @cache
    def decisions(me: str, votes: Votes, notes: frozenset[Letter]) -> set[bool]:
        ends = {variant.read(me, votes, each, 2)[0] for each in arrivals(notes, traitor, 1)}
        return {sum(word == "attack" for _, word in each) >= variant.needed for each in ends}

    after = [
        {variant.read(me, frozenset(), each, 1): 0 for each in arrivals(first, traitor, 2)} for me in loyal
    ]
    for choice in product(*after):
        notes = [(sender, "NOTE", word) for _, passed in choice for sender, word in passed]
        done = set() if traitor == "Anna" else {order == "attack"}
        for me, (votes, _) in zip(loyal, choice, strict=True):
            done |= decisions(me, votes, frozenset(each for each in notes if each[0] != me))
        if len(done) > 1:
            return False
    return True


BOTH = (True, False)
FAMILY = product(BOTH, BOTH, ("me not in votes", "votes.get(me) is None", "True"), BOTH, (1, 2, 3))
QUICK = (Variant(), Variant(on_time=False))


@pytest.mark.parametrize(
    "variant",
    [pytest.param(Variant(*each), marks=[pytest.mark.soak] * (each not in QUICK)) for each in FAMILY],
    ids=lambda each: "-".join(map(str, each)),
)
def test_the_verdict_is_that_of_brute_force(variant: Variant) -> None:
    situations = product((*LIEUTENANTS, "Anna"), ("attack", "retreat"))
    assert rule(PAGE, variant.text).verdict.holds is all(survives(variant, *each) for each in situations)


@pytest.mark.sample(every=2)
@pytest.mark.parametrize(
    ("handler", "lie"),
    [
        ("UNUSED():\n    retreat()", "UNUSED to"),
        ("ODD(x):\n    if x is None: retreat()", "ODD None"),
        ("ODD(x):\n    if x == 42: retreat()", "ODD 42"),
        ("ODD(x):\n    if x and x != 'banana': retreat()", "ODD banana1"),
        ("ODD(x):\n    if x == sender: retreat()", "ODD Bruno"),
        ("ODD(x):\n    if x == round: retreat()", "ODD "),
        ("ODD(x, y):\n    if (x, y) == ('open', 'sesame'): retreat()", "ODD open sesame"),
    ],
)
def test_a_traitor_sends_what_no_loyal_general_would(handler: str, lie: str) -> None:
    assert f"sends only {lie}" in summary(rule(PAGE, f"{SILENT}\nlieutenant, on {handler}\n"))


@pytest.mark.soak
def test_there_is_no_bound_on_the_number_of_lies() -> None:
    counting = "lieutenant, on NAG():\n    nags = min(nags + 1, 9)\n    if nags == 9: retreat()\n"
    text = SILENT.replace("eager = set()", "eager = set()\n    nags = 0") + counting
    assert rule(PAGE, text).verdict.holds is False


def test_a_search_that_cannot_end_is_no_win() -> None:
    text = (
        SILENT.replace("eager = set()", "eager = set()\n    nags = 0")
        + "lieutenant, on NAG():\n    nags += 1\n"
    )
    found = rule(PAGE, text, SearchLimits(states=400)).verdict
    assert found.holds is None
    assert "nags" in found.grew


def test_a_flood_of_letters_is_no_win() -> None:
    flood = "lieutenant, on start():\n    for n in range(60): send(OTHERS, HI, n)\n"
    flood += "lieutenant, on HI(n):\n    pass\n"
    assert not rule(PAGE, SILENT + flood).verdict.holds


def test_three_generals_fail_in_the_finale() -> None:
    ruling = rule(PAGE, SILENT)
    assert ruling.program
    assert (run := finale_run(ruling))
    assert "Dora" not in Narrator(PAGE, Story(ruling.program, run)).text


def test_the_rule_says_which_lies_are_tried() -> None:
    assert FORGERY_RULE in PAGE.weathers[-1].rule
    assert FORGERY_DETAILS in proof(PAGE)


def test_the_round_is_among_the_names():
    assert "round" in dict(dict(sections(PAGE))["Names you can use"])


def test_a_search_that_uses_up_its_work_is_undecided(monkeypatch):
    """The list of votes grows with every lie."""
    monkeypatch.setattr("engine.standing_orders.search.rounds.typed_search.is_exhausted", is_exhausted_early)
    found = rule(PAGE, KEEPS_A_LIST).verdict
    assert (found.holds, found.error) == (None, None)
    assert "“votes” took" in found.grew


def is_exhausted_early(world):
    return world.machine.meter.used > 2_000


KEEPS_A_LIST = """
commander, on start():
    if order == "attack": send(LIEUTENANTS, ORDER)
lieutenant, memory:
    votes = []
lieutenant, on ORDER():
    if sender == Anna and round == 1:
        votes.append(sender)
        send(OTHERS, NOTE)
lieutenant, on NOTE():
    if sender != Anna: votes.append(sender)
lieutenant, on dawn():
    attack() if len(set(votes)) >= 2 else retreat()
"""
