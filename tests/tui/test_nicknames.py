"""Generals get their names where a text is composed. An author's text is never searched for them."""

import re
from contextlib import suppress
from dataclasses import dataclass, fields
from random import Random

import pytest

from engine.language.run.interpreter import fill
from levels.course.exchange import Exchange
from levels.format.campaign import shipped
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_text import toml_text
from levels.format.load import loads
from levels.format.nicknames import with_names, with_nicknames
from levels.format.orders.stages import nights_of
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.war_room.free_play import CAESAR, LOYAL, Dials
from levels.war_room.opening import Sandbox
from tests.released.versions import released_level
from tests.soak import soak_except
from tests.tui.readable.moments import steps
from tests.tui.snapshots.states import solved
from tui.app.screens.campaign.overview import Overview
from tui.capture.screenshots import studio
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import UNICODE, Glyphs
from tui.view.draw.lines import plain
from tui.view.game_board import board_of

pytestmark = pytest.mark.slow

RELEASED = ("three-worlds", "own-medicine", "the-forgery", "ask-them-twice")
NICKNAMED = (*RELEASED, "borrowed-seals", "third-round", "seventh-general")
ROMAN_CARDS = ("the-voting-urn", "chain-of-seals", "count-the-seals", "last-spring")
OTHER_NAMES = re.compile(
    r"\b(C(?![)+]|\. Plans)|L\d+(?! cache)|Primus|Secundus|Tertius|Quartus|Quintus|Sextus)\b"
)
OWN = """\
format = 1
id = "plan-c"
title = "44 B.C. Plans"
source = "Week 1"
idea = "Lies split."
theorem = "None."
score = { free = true }
board = { nicknames = NICKNAMES }
scenario = { protocol = "oral-messages", generals = 3, depth = 1, order = "attack" }
player = { role = "traitor", choose = [0, 1, 2] }
goal = { break = "consistency" }
text = { before = "{L1} writes C++ for an L2 cache.", won = "Broken." }
"""


def own_level(nicknames, **changes):
    text = OWN.replace("NICKNAMES", str(nicknames).lower())
    for old, new in changes.items():
        text = text.replace(old, new)
    return loads(text)


def texts_of(session):
    """The board, its drawer, its description, its hints and its result."""
    board, room = board_of(session), RenderContext(100, 40, UNICODE)
    yield from (*board.describe, board.story, board.rules, board.header.role, session.feedback)
    yield from (
        board.scene.narration.headline,
        board.scene.narration.cause,
        board.scene.narration.story,
        *session.step.hints,
    )
    for body in (board.scene, *(panel.body for panel in board.panels)):
        yield from map(plain, body.draw(room).lines)


def labels_in(session):
    return {text for text in texts_of(session) if OTHER_NAMES.search(text)}


def play_at_random(session, random, turns):
    for _ in range(turns):
        with suppress(Refused):
            for place, choice in enumerate(session.batch):
                session.play(moves.Draft(place, random.choice(choice.labels)))
            session.play(moves.Dispatch())
        yield


@pytest.mark.parametrize(
    ("nicknames", "story"),
    [(False, "{L1} writes C++ for an L2 cache."), (True, "Geta writes C++ for an L2 cache.")],
)
async def test_an_authors_text_is_shown_as_written(nicknames, story):
    async with studio((120, 36)) as game:
        game.app.open_level(own_level(nicknames))
        await game.pilot.pause()
        await game.app.workers.wait_for_complete()
        await game.pilot.pause()
        shown = "\n".join(strip.text for strip in game.app.screen._compositor.render_strips())
    assert "44 B.C. Plans" in shown
    assert story in shown
    assert ("Numa" in shown) == nicknames


async def test_a_subclass_of_glyphs_can_have_a_field_of_its_own():
    @dataclass(frozen=True)
    class Flags(Glyphs):
        flag: str = "F"

    flags = Flags(*(getattr(UNICODE, each.name) for each in fields(Glyphs)), "!")
    assert [each.name for each in fields(Flags)][-2:] == ["keys", "flag"]
    assert flags.flag == "!"


def test_nicknames_are_refused_where_labels_are_built_in():
    with pytest.raises(LevelErrors, match="“nicknames” needs"):
        own_level(True, score='names = { L1 = "Anna" }\nscore')


def test_a_seat_is_saved_by_its_label():
    plain_game, named = LevelSession(own_level(True)), LevelSession(with_nicknames(own_level(True)))
    assert named.batch[0].labels == plain_game.batch[0].labels == ("C", "L1", "L2")
    assert not labels_in(named)


@pytest.mark.parametrize("id", RELEASED)
def test_without_nicknames_a_level_is_as_it_was_released(id):
    level, released = shipped().level(id), released_level(id, "73296f3e")
    assert level.play_digest == with_nicknames(level).play_digest == released.play_digest
    assert not re.search(r"\{(C|L\d|Caesar)", repr(level))


@pytest.mark.parametrize("id", [id for id in NICKNAMED if id not in shipped().successors])
def test_a_card_has_the_text_of_its_level(id):
    level = shipped().level(id)
    assert shipped_card(id).before == level.text.before
    assert with_names(shipped_card(id).before) == with_nicknames(level).text.before
    assert not re.search(r"\{(C|L\d|Caesar)", repr(level))


def shipped_card(id):
    return next(card for chapter in shipped().chapters for card in chapter.cards if card.id == id)


@pytest.mark.parametrize("id", soak_except(NICKNAMED, "three-worlds"))
def test_nicknames_leave_the_transcript_alone(id):
    def transcript(level):
        records = []
        session, random = LevelSession(level, record=records.append), Random(id)
        for number in range(len(level.stages)):
            if number:
                session.play(moves.NextStage())
            start = session.step
            list(play_at_random(session, random, 4))
            records.append(session.status)
            session.commit(start)
            solved(session)
        return records, session.status, session.stars

    assert transcript(with_nicknames(shipped().level(id))) == transcript(shipped().level(id))


@pytest.mark.parametrize("id", soak_except((*NICKNAMED, *ROMAN_CARDS), "three-worlds"))
def test_no_text_of_the_path_has_a_label(id):
    session, found = LevelSession(with_nicknames(shipped().level(id))), set()
    for moment, step in dict(steps(session)).items():
        session.commit(step)
        found |= labels_in(session)
        if moment.endswith("first"):
            with suppress(Refused):
                for _ in range(5):
                    session.play(moves.Hint())
            found |= labels_in(session)
            found.update(
                text for _ in play_at_random(session, Random(moment), 4) for text in labels_in(session)
            )
    assert not found, "\n".join(sorted(found))


@pytest.mark.parametrize("role", [CAESAR, LOYAL])
@pytest.mark.parametrize("seals", ["no", "yes"])
def test_free_play_has_nicknames(role, seals):
    session = Sandbox(Dials(role, seals=seals).setting(Random(0)))
    found = labels_in(session)
    found.update(text for _ in play_at_random(session, Random(0), 3) for text in labels_in(session))
    assert not found, "\n".join(sorted(found))


def test_a_variant_exchanges_placeholders_like_labels():
    def variant(nicknames, before):
        army = {"generals = 3": "generals = 6, traitors = [0]", "choose = [0, 1, 2]": "seats = [0]"}
        exchange = Exchange(own_level(nicknames, **army, **{"{L1} writes C++ for an L2 cache.": before}))
        return exchange.groups, loads(toml_text(exchange.data((0, 2, 1, 5, 4, 3))))

    groups, level = variant(True, "{L1} and {L2} trust {L3} to {L5}, but {L1} hates {L3}.")
    assert groups == variant(False, "L1 and L2 trust L3 to L5, but L1 hates L3.")[0]
    assert level.text.before == "L1 and L2 trust L3 to L5, but L2 hates L5."
    assert with_nicknames(level).text.before == "Geta and Numa trust Otho to Livy, but Numa hates Livy."


@pytest.mark.parametrize(("shown", "printed"), [("Geta", "Geta"), ("the butler", "Primus")])
def test_an_expression_prints_a_capitalised_display_name(shown, printed):
    text = shipped().source("the-voting-urn").read_text(encoding="utf-8")
    text = text.replace('Primus = "Geta"', f'Primus = "{shown}"')
    text = text.replace("Dawn comes, and the lieutenants neither attack nor retreat.", "Primus: {it}; {ARMY}")
    says = nights_of(loads(text))[0].consequences["undecided"]
    assert fill(says, {"it": "Primus", "ARMY": ("Primus", "Secundus")}) == f"Primus: {printed}; {printed}, Numa"


@pytest.mark.parametrize("id", [id for id in NICKNAMED if id not in shipped().successors])
async def test_the_title_screen_previews_a_level_with_the_names_of_its_board(id):
    async with studio((120, 36)) as game:
        preview = Overview(game.app, game.app.home.progress()).about(shipped_card(id), 36).plain
    assert with_nicknames(shipped().level(id)).text.before in preview
    assert not OTHER_NAMES.search(preview)
