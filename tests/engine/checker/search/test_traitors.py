"""The search in rounds is compared with a brute-force simulation that shares no code with the engine."""

import re
from collections.abc import Iterator
from functools import cache
from itertools import combinations_with_replacement, permutations, product
from typing import NamedTuple

import pytest

from engine.checker.search.rounds.forgery import FORGERY_DETAILS, FORGERY_RULE, situations
from engine.checker.search.rounds.proof import bag_places
from engine.checker.search.rounds.typed_search import verdict_in_rounds
from engine.oracle.question import SearchLimits
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.typed.briefing import proof, sections
from levels.typed.certify import summary
from levels.typed.finale import finale_run
from levels.typed.rulings import read, rule
from tests.levels.typed.samples import NAMES, page_for, text_of
from tests.quick_wins import quick_wins

pytestmark = pytest.mark.slow

PAGE = page_for("oral")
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
    first = frozenset([("Anna", "ORDER", order)] if traitor != "Anna" else [])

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
QUICK = (Variant(),)


@pytest.mark.parametrize(
    "variant",
    [pytest.param(Variant(*each), marks=[pytest.mark.soak] if each not in QUICK else []) for each in FAMILY],
    ids=lambda each: "-".join(map(str, each)),
)
@pytest.mark.usefixtures("short_attacks")
def test_the_verdict_is_that_of_brute_force(variant: Variant) -> None:
    situations = product((*LIEUTENANTS, "Anna"), ("attack", "retreat"))
    assert rule(PAGE, variant.text).verdict.holds is all(survives(variant, *each) for each in situations)


@pytest.mark.parametrize(
    ("handler", "lie"),
    [
        ("UNUSED():\n    retreat()", "UNUSED"),
        ("ODD(x):\n    if x is None: retreat()", "ODD(x=None)"),
        ("ODD(x):\n    if x == 42: retreat()", "ODD(x=42)"),
        ("ODD(x):\n    if x and x != 'banana': retreat()", "ODD(x=banana1)"),
        ("ODD(x):\n    if x == sender: retreat()", "ODD(x=Bruno)"),
        ("ODD(x):\n    if x == round: retreat()", "ODD(x="),
        ("ODD(x, y):\n    if (x, y) == ('open', 'sesame'): retreat()", "ODD(x=open, y=sesame)"),
    ],
)
def test_a_traitor_sends_what_no_loyal_general_would(handler: str, lie: str) -> None:
    text = summary(rule(PAGE, f"{SILENT}\nlieutenant, on {handler}\n"))
    assert re.search(rf"the traitor \w+'s {re.escape(lie)}.* sends nothing else", text)


@pytest.mark.soak
def test_there_is_no_bound_on_the_number_of_lies() -> None:
    counting = "lieutenant, on NAG():\n    nags = min(nags + 1, 9)\n    if nags == 9: retreat()\n"
    text = SILENT.replace("eager = set()", "eager = set()\n    nags = 0") + counting
    assert rule(PAGE, text).verdict.holds is False


@pytest.mark.usefixtures("short_attacks")
def test_a_search_that_cannot_end_gives_no_proof() -> None:
    text = SILENT.replace("eager = set()", "eager = set()\n    nags = 0")
    text += "lieutenant, on NAG():\n    nags += 1\n"
    found = rule(PAGE, f"{text}    assert nags > 0\n", SearchLimits(states=400)).verdict
    assert found.results[-1] == "tested"
    assert "nags" in found.grew
    assert rule(PAGE, text).verdict.results[-1] == "proved", "nothing reads the count"


@pytest.mark.parametrize(
    ("use", "is_bag"),
    [
        ("votes.count(1) > len(votes)", True),
        ("1 in votes or len(set(votes))", True),
        ("sum(1 for each in votes if each)", True),
        ("votes[0]", False),
        ("votes == [1, 2]", False),
        ("[each for each in votes][0]", False),
        ("len([1 for each in votes if seen.pop()])", False),
        ("max(votes, key=lambda each: votes.count(each))", False),
    ],
)
def test_a_list_is_sorted_only_if_its_order_is_never_read(use: str, is_bag: bool) -> None:
    text = "lieutenant, memory:\n    votes = []\n    seen = [1]\nlieutenant, on NOTE(word):\n"
    setup = read(PAGE, f"{text}    votes.append(word)\n    if {use}: attack()").within(PAGE.scored)
    place = list(setup.roles["lieutenant"].variables).index("votes")
    assert (place in bag_places(setup, "lieutenant")) is is_bag


RELAY_EVERY_LIE = ("oral-right-decides-early", "oral-right-silence")
"""Only the proof can end for these."""
ONLY_SIMULATED = ("council-wrong-longer-list", "council-wrong-second-order")
"""One needs an invented lie, and the other has too many states."""
COMPARED = [each for each in NAMES if each.startswith(("oral", "council-wrong")) and each not in ONLY_SIMULATED]


@pytest.mark.soak
@pytest.mark.parametrize("name", [each for each in COMPARED if each not in RELAY_EVERY_LIE])
def test_the_proof_agrees_with_the_search_for_an_attack(name: str, monkeypatch) -> None:
    """Each decides alone, so that the small search for an attack cannot hide a false proof."""
    page, search = page_for(name), "engine.checker.search.rounds.typed_search"
    program = read(page, text_of(name))
    setups, limits = situations(program, page.weathers[-1].setups), SearchLimits()
    with monkeypatch.context() as patch:
        patch.setattr(f"{search}.BUDGETS", ())
        is_proven = verdict_in_rounds(setups, program.handlers, SearchLimits()).holds
    monkeypatch.setattr(f"{search}.Proof.holds", lambda *_: False)
    assert bool(is_proven) is verdict_in_rounds(setups, program.handlers, limits).holds is ("-right-" in name)


@pytest.mark.usefixtures("short_attacks")
def test_a_flood_of_letters_gets_no_proof() -> None:
    flood = "lieutenant, on start():\n    for n in range(60): send(OTHERS, HI, n)\n"
    flood += "lieutenant, on HI(n):\n    pass\n"
    assert rule(PAGE, SILENT + flood).verdict.results[-1] == "tested"


@pytest.mark.usefixtures("short_attacks")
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


@pytest.mark.soak
@quick_wins()
def test_a_list_that_grows_with_every_lie_is_reported_early():
    found = rule(PAGE, KEEPS_A_LIST).verdict
    assert found.results[-1] == "tested"
    assert "“votes” took" in found.grew
    assert found.states < 20_000


@pytest.mark.soak
@quick_wins()
def test_a_search_that_uses_up_its_work_gives_no_proof(monkeypatch):
    """The list of votes grows with every lie."""
    for module in ("typed_search", "proof"):
        monkeypatch.setattr(f"engine.checker.search.rounds.{module}.is_exhausted", is_exhausted_early)
    found = rule(PAGE, KEEPS_A_LIST).verdict
    assert (found.results[-1], found.error) == ("tested", None)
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
