"""Checks the numbers in the levels on the eight fallacies against a second method."""

from collections import Counter
from collections.abc import Iterable
from itertools import combinations, product

import pytest
from textual.geometry import Size

from engine.model.run import Run
from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.game.session import LevelSession
from levels.generals.tasks.plan import Plan
from levels.stage.playable import PlayableStage
from tests.campaign.machines_facts_helpers import holding, plan
from tests.earlier_levels import earlier_level
from tests.soak import soak_except
from tui.app.widgets.regions import text_height
from tui.view.draw.body import RenderContext
from tui.view.results.ending import ending
from tui.view.results.pages import pages

FALLACIES = (
    "The network is reliable",
    "Latency is zero",
    "Bandwidth is infinite",
    "The network is secure",
    "There is one administrator",
    "Transport cost is zero",
    "The network is homogeneous",
    "Topology doesn't change",
)


def earlier_plan(id: str) -> Plan:
    """The planning stage that saved games of this level still replay."""
    model = PlayableStage(earlier_level(id).stages[1]).model
    assert isinstance(model, Plan)
    return model


def test_the_fallacies_use_the_standard_wording_in_lecture_order() -> None:
    chapter = shipped().chapters[6]
    assert chapter.closing is not None
    rows = chapter.closing.rows
    assert [cells[0] for _, cells in rows] == list(FALLACIES)
    for number, ((id, _), fallacy) in enumerate(zip(rows, FALLACIES, strict=True), 1):
        if id in chapter.exercises:
            assert shipped().level(id).subtitle == f"Fallacy {number} of 8: {fallacy.lower()}"


@pytest.mark.parametrize("id", soak_except(("endless", "one-administrator", "free", "never-changing"), "free"))
def test_the_first_page_of_a_win_names_the_fallacy(id: str) -> None:
    fallacy, *_ = dict(shipped().chapter_of(id).closing.rows)[id]
    session = LevelSession(shipped().level(id))
    follow(session)
    first, *_ = pages(ending(session.step), None, RenderContext(78, text_height(Size(80, 22))), 21)
    assert fallacy.lower() in " ".join(" ".join(first.text()).split())


# reliable


# instant


def disobedient(generals: int, late: Iterable[tuple[int, ...]]) -> int:
    """How many lieutenants disobey if these letters are late: (1,) is L1's order, (1, 2) his note to L2."""
    missing = set(late)
    men = range(1, generals)
    votes = {
        me: [(you,) not in missing and (you == me or (you, me) not in missing) for you in men] for me in men
    }
    return sum(2 * sum(those) <= len(those) for those in votes.values())


def pairs(generals: int) -> Counter[int]:
    men = range(1, generals)
    letters = [*((man,) for man in men), *((a, b) for a in men for b in men if a != b)]
    return Counter(disobedient(generals, late) for late in combinations(letters, 2))


def test_three_of_36_pairs_of_late_letters_turn_all_three_lieutenants() -> None:
    assert pairs(4) == {0: 18, 1: 15, 3: 3}


def test_two_late_letters_break_five_generals_but_not_six() -> None:
    safe = {generals for generals in range(4, 7) if set(pairs(generals)) == {0}}
    assert safe == {6}


def lone_attacks(eager: int | None) -> set[frozenset[tuple[int, int]]]:
    """The sets of up to three late letters (sender, receiver) that leave one attacker in stage 2."""
    men = range(1, 6)
    letters = [(a, b) for a in range(6) for b in men if a != b]

    def attacks(me: int, late: tuple[tuple[int, int], ...]) -> bool:
        said = {you: (you == eager or (0, you) not in late) != (you == 5) for you in men}
        return sum(me == eager if (you, me) in late else said[you] for you in men) >= 3

    tries = (late for size in range(4) for late in combinations(letters, size))
    return {frozenset(late) for late in tries if sum(attacks(me, late) for me in range(1, 5)) == 1}


def test_a_lone_attack_takes_two_late_orders_and_a_late_retreat_to_the_eager_lieutenant() -> None:
    assert lone_attacks(eager=3) == {
        frozenset({(0, a), (0, b), (sender, 3)}) for a, b in combinations((1, 2, 4), 2) for sender in (a, b, 5)
    }
    assert not lone_attacks(eager=None)


# by-hand


def obeys(me: int, strangers: set[int], roads: set[frozenset[int]]) -> bool:
    """Whether one of three lieutenants reads at least two of his three votes right."""

    def misread(a: int, b: int) -> bool:
        return (a in strangers) != (b in strangers) and frozenset((a, b)) not in roads

    # A note on an order that was misread is right again for somebody who misreads the note.
    votes = [misread(0, me), *(misread(0, you) != misread(you, me) for you in {1, 2, 3} - {me})]
    return votes.count(False) >= 2


def test_the_third_lieutenant_is_misled_if_both_foreigners_read_the_order_correctly() -> None:
    roads = {frozenset((0, 2)), frozenset((0, 3))}
    assert [obeys(me, {2, 3}, roads) for me in (1, 2, 3)] == [False, True, True]


# endless


def votes_for_attack(generals: int, capacity: int) -> list[int]:
    """How many of his votes each lieutenant counts for ATTACK if nobody lies and full roads lose letters."""
    men = range(1, generals)

    def arrives(a: int, b: int, about: int) -> bool:
        """Whether a's note to b about this man is among the first that the road carries."""
        return [man for man in men if man not in (a, b)].index(about) < capacity

    def vote(me: int, about: int) -> bool:
        heard = [True, *(arrives(you, me, about) for you in men if you not in (me, about))]
        return 2 * sum(heard) > len(heard)

    return [1 + sum(vote(me, about) for about in men if about != me) for me in men]


def test_with_six_gold_only_adding_three_honest_generals_breaks_an_army_of_five() -> None:
    assert {size: set(votes_for_attack(size, 2)) for size in range(5, 9)} == {5: {4}, 6: {4}, 7: {4}, 8: {3}}
    task = plan("endless")
    assert holding(task) == {("no", "no", "3"): 6}
    # Two liars could do it, and so could one with an honest man beside him. Both are too dear.
    assert [task.cost(picks) for picks in ((1, 1, 0), (1, 0, 1))] == [10, 7]


@pytest.mark.soak
def test_only_an_army_of_seven_works_with_limited_bandwidth() -> None:
    # Against two traitors it takes more than six generals, and two rounds of notes or more.
    good = {}
    for (label, width, cost), rounds, men in product(
        (("4", 4, 0), ("7, for 30 gold", 7, 30)), (2, 3), range(7, 11)
    ):
        letters = (men - 3) * (men - 4 if rounds == 3 else 1)
        if letters <= width:
            good[label, str(rounds), str(men)] = cost
    assert holding(earlier_plan("endless")) == good
    assert [picks for picks, cost in good.items() if not cost] == [("4", "2", "7")]


def test_limited_bandwidth_lets_one_traitor_break_ten_generals() -> None:
    crowded = earlier_plan("endless").outcome((0, 1, 6))
    assert crowded.why.startswith("In the last round each road loses 3 of 7 letters, so L1 can break it: ")
    assert crowded.run is not None
    assert sum(entry.kind == "lost" for entry in crowded.run.journal) == 3 * 9 * 8


# secure


# free


def decisions(orders: tuple[tuple[str, ...], ...], gold: int) -> list[bool]:
    """Whether each of three lieutenants attacks. RETREAT is shown first, and each letter costs 1 gold."""
    gold -= sum(map(len, orders))
    seen = [set(words) for words in orders]
    for me, words in enumerate(orders):
        for word in sorted(words, reverse=True):
            for you in {0, 1, 2} - {me}:
                if gold:
                    gold -= 1
                    seen[you].add(word)
    return [words == {"attack"} for words in seen]


def test_signed_orders_break_with_seven_or_nine_gold_but_not_with_ten() -> None:
    ways = list(product(((), ("attack",), ("retreat",), ("attack", "retreat")), repeat=3))
    broken = {gold: [way for way in ways if len(set(decisions(way, gold))) > 1] for gold in (7, 9, 10, 11, 18)}
    attack, both = ("attack",), ("attack", "retreat")
    assert (attack, attack, ("retreat",)) in broken.pop(7)
    assert broken == {9: [(attack, attack, both)], 10: [], 11: [], 18: []}


# one-administrator


def test_two_versions_split_the_lieutenants_only_on_a_tie() -> None:
    model = PlayableStage(shipped().level("one-administrator").stages[0]).model
    for picks in product(range(3), repeat=4):
        run = Run(model, picks)
        said = [choice.options[pick].label for choice, pick in zip(run.choices, picks, strict=True)]
        attacks = said.count("attack") + said[:2].count("silence")
        assert (len(set(run.now.decisions[1:])) > 1) == (attacks == 2)


# never-changing


def survives_any_cut(roads: list[tuple[int, ...]], camps: int, hours: int) -> bool:
    for cut in roads:
        reached = {0}
        for _ in range(hours):
            reached |= {end for road in roads if road != cut and reached & set(road) for end in road}
        if len(reached) < camps:
            return False
    return True


def test_the_lopsided_valley_needs_a_road_from_the_commander_and_not_a_second_rung() -> None:
    task = plan("never-changing", 1)
    valley = [tuple(road) for road in task.stage.scenario.given["edges"]]
    offers = [tuple(knob.add["edges"][0]) for knob in task.knobs]
    good = [pair for pair in combinations(offers, 2) if survives_any_cut([*valley, *pair], 8, 4)]
    assert good == [((0, 4), (5, 7))]
    assert task.outcome(tuple(int(road in good[0]) for road in offers)).holds
    assert not task.outcome(tuple(int(road in ((2, 7), (5, 7))) for road in offers)).holds
