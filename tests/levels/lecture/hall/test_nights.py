"""Presenting standing orders. The orders are read from the slides, as the audience would read them."""

import re
from collections import Counter
from functools import cache

import pytest

from engine.language.setup import Handlers, Line
from engine.oracle.question import SearchLimits
from levels.cards.explain.diagnosis import explain
from levels.cards.verdicts import verdicts_of
from levels.format.campaign import shipped
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of
from levels.lecture.room.room import Room
from levels.stage.turns import Stopped
from tests.levels.cards.examples import supper
from tests.levels.lecture.hall.evidence_helpers import drawn, words
from tests.levels.lecture.hall.show_helpers import PACK, WITH_NIGHTS, shown
from tests.levels.lecture.hall.truth_helpers import KEYS, slides_of, text
from tests.soak import soak_except
from tui.view.hall.show import NothingToVoteOn, Show
from tui.web.phones.polling import Polling

pytestmark = pytest.mark.usefixtures("shared_answers")

every_level = pytest.mark.parametrize("id", soak_except([*WITH_NIGHTS, "supper"], "supper"))


@cache
def presented(id):
    level = PACK.level(id) if PACK.has(id) else supper()
    return nights_of(level), slides_of(level)


def listed(night, page):
    """The blocks that a slide lists. A gap is None."""
    headings, blocks = {f"{heading}:": block for block, heading in night.headings.items()}, {}
    every = [Line(id, at) for id, card in night.cards.items() for at in range(len(card.texts))]
    for row in map(words, re.sub(r"\n {4}(?!\(no orders)", " ", "\n".join(page.table)).splitlines()):
        if row in headings:
            block, blocks[headings[row]] = headings[row], ()
        elif row != "(no orders)":
            said = re.fullmatch(r"(?:\+ )?\d+ (.*)", row)[1]
            # Two cards may have the same text.
            lines = (*night.solution[block], *night.offered(block), *night.given.get(block, ()), *every)
            line = None if said == "???" else next(each for each in lines if words(night.text(each)) == said)
            blocks[block] += (line,)
    return blocks


def followed(id):
    """Each slide with its night, and the orders that the audience has been shown by then."""
    nights, pages = presented(id)
    night, orders = nights[0], Handlers()
    for page in pages:
        if found := re.fullmatch(r"Night (\d+)", page.head):
            night = nights[int(found[1]) - 1]
        if page.head == "Tonight's orders":
            orders = Handlers() | {block: orders[block] for block in night.headings}
        orders |= listed(night, page) if not page.ballot else {}
        yield page, night, orders


def orders_by_option(page, night, orders):
    ((block, lines),) = listed(night, page).items()
    assert tuple(filter(None, lines)) == orders[block]
    by_text = {night.text(line): line for line in night.offered(block)}
    for option in page.ballot.options:
        if None in lines:
            yield option.says, orders | {block: tuple(line or by_text[option.says] for line in lines)}
        else:
            side, _, number = option.says.split()
            at, line = int(number) - (side == "before"), by_text[re.search("“(.*)”", page.ballot.question)[1]]
            yield option.says, orders | {block: (*lines[:at], line, *lines[at:])}


@pytest.mark.soak
@every_level
def test_an_option_loses_if_and_only_if_the_enemy_breaks_the_orders_that_it_describes(id):
    options, last, votes = {}, None, 0
    for page, night, orders in followed(id):
        if page.vote.isdigit():
            assert not options
            options, votes = dict(orders_by_option(page, night, orders)), votes + 1
            assert len(options) == len(page.ballot.options) > 1
        elif page.deed in ("won", "lost"):
            chosen = options.pop(page.head.removeprefix("Those who chose “")[:-1])
            assert night.verdict(chosen).holds is page.right is (page.deed == "won")
            if not page.right:
                trace = last.film.after.cards.run.trace
                assert trace.world.handlers == chosen
                assert " ".join(page.lines) == words(explain(night, trace).text)
        last = page
    assert not options
    assert votes == sum(not (night.attack_wins or night.impossible) for night in presented(id)[0])


@every_level
def test_runs_and_lessons_are_about_the_orders_on_the_slides(id):
    def stage_lesson(night):
        """The last night's conditional lesson replaces the closing text instead."""
        is_last = night.number == len(presented(id)[0])
        return (not is_last and night.lesson_for(night.solution)) or night.lesson

    lessons = 0
    for page, night, orders in followed(id):
        if page.film and not page.head.startswith("With "):
            assert page.film.after.cards.run.trace.world.handlers == orders
        elif page.lines and words(stage_lesson(night)).startswith(page.lines[0]):
            lessons += 1
            assert orders == night.solution
    assert lessons == len(presented(id)[0])


@every_level
def test_no_slide_names_a_key_or_is_cut_off_in_the_smallest_terminal(id):
    for page in presented(id)[1]:
        assert not KEYS.search(text(page)), text(page)
        seen = drawn(page).replace(" ", "")
        assert all(line.replace(" ", "") in seen for line in (*page.lines, *page.table)), text(page)
        if page.ballot and "##" not in seen:
            assert seen.count("__") == len(page.ballot.options)


@pytest.mark.soak
def test_always_choosing_the_same_position_does_not_win():
    pages = presented("paymaster")[1]
    ballots = [[each.says for each in page.ballot.options] for page in pages if page.ballot]
    winners = [page.head.removeprefix("Those who chose “")[:-1] for page in pages if page.deed == "won"]
    places = Counter(options.index(says) for options, says in zip(ballots, winners, strict=True))
    assert max(places.values()) <= len(ballots) / 2


def test_an_impossible_night_shows_each_way_to_lose_before_it_says_so():
    said = text(*presented("supper")[1]).partition("Night 3")[2]
    order = [
        "Anna worries for ever.",
        "+ 1 Stop worrying",
        "Bruno has heard nothing",
        "Impossible",
        "she can guess",
    ]
    assert sorted(order, key=said.index) == order


@pytest.mark.soak
def test_the_largest_losing_group_comes_first_and_options_without_votes_are_skipped():
    pages = shown("paymaster", "5 20 0 40")[1]
    options = next(page.ballot.options for page in pages if page.ballot)
    results = [(page.head, page.big, page.deed) for page in pages if page.of]
    says = [f"“{each.says}”" for each in options]
    assert results == [(says[1], "20", "lost"), (says[0], "5", "lost"), ("“before line 1”", "40", "won")]


def test_phones_vote_and_the_presentation_resumes_with_their_counts():
    level = supper()
    show, room = Show(level), Room()
    polling = Polling(show, room)

    def go_to(show, wanted):
        while show.is_waiting or not wanted(show.page):
            show.compute_pages()
            show.refresh_pages()
            assert wanted(show.page) or show.forward()
            polling.sync()

    go_to(show, lambda page: page.ballot)
    assert room.poll.options == tuple(each.says for each in show.page.ballot.options)
    for says in ("Start the timer", "Stop worrying", "Stop worrying"):
        room.answer(room.join(room.code), room.step, [room.poll.options.index(says)])
    go_to(show, lambda page: page.deed)
    assert (show.page.head, show.page.big, show.page.of) == ("“Stop worrying”", "2", "of 3 of you")
    again = Show(level, show.saved_state)
    go_to(again, lambda page: page.deed)
    assert (again.place, again.page) == (show.place, show.page)


def test_a_level_whose_solution_fails_is_refused():
    level = supper('{ "host.timer" = ["call", "wait"] }', '{ "host.timer" = ["call"] }')
    with pytest.raises(NothingToVoteOn, match="the solution of night 1 is missing or wrong"):
        Show(level)


def test_the_searches_that_open_a_presentation_can_be_cancelled():
    verdicts_of.cache_clear()
    with pytest.raises(Stopped):
        Show(supper(), limits=SearchLimits(stop=lambda: True))


def test_a_built_in_level_opens_before_its_solutions_are_searched(monkeypatch):
    level, searched, verdict = shipped().level("payday"), [], Night.verdict
    verdicts_of.cache_clear()
    monkeypatch.setattr(
        Night,
        "verdict",
        lambda night, *rest: searched.append(rest[0] == night.solution) or verdict(night, *rest),
    )
    show = Show(level)
    assert not any(searched)
    show.compute_pages()
    assert any(searched)
