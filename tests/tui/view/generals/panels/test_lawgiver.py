"""The lawgiver's board: the law, the chosen world and the laws already broken."""

from itertools import permutations

from engine.model.orders import ATTACK, RETREAT
from levels.game.session import LevelSession
from levels.generals.tasks.law import cell, fewest_worlds, law_labels, surviving_laws
from tests.tui.view.generals.panels.reading import cells, events, grid, ids, opened, panel, rows, table
from tui.view.draw.field import Field
from tui.view.draw.timeline import Timeline
from tui.view.game_board import board_of


def strike(session: LevelSession, law: str, traitor: str, first: str, second: str) -> None:
    words = {"A": "attack", "R": "retreat"}
    for place, letter in enumerate(law):
        session.set(place, words[letter])
    for place, label in ((8, traitor), (9, words[first]), (10, words[second])):
        session.set(place, label)


def test_the_forge_before_the_first_strike() -> None:
    session = opened("rule-forge")
    made = board_of(session)
    assert ids(made) == ["law", "world", "fallen", "goal", "field", "timeline", "chronicle"]
    assert grid(made, "law").columns == ("other's report", "L1 will", "L2 will")
    assert table(made, "law") == ["A A A A", "A R R R", "R A R R", "R R R R"]
    assert [cell.place for row in grid(made, "law").rows for cell in row.cells] == [
        None, 0, 4, None, 1, 5, None, 2, 6, None, 3, 7,
    ]  # fmt: skip
    assert made.header.spent == "worlds 0"


def test_no_panel_gives_the_verdict_before_enter() -> None:
    session = opened("rule-forge")
    for traitor, second in (("L2", "A"), ("L2", "R"), ("C", "R")):
        strike(session, "ARRRARRR", traitor, "A", second)
        made = board_of(session)
        assert (made.act, made.status, made.scene.narration.cause, made.scene.exhibit.revealed) == (
            "strike",
            "",
            "",
            False,
        )
        assert rows(made, "world").below == ()
        assert set(panel(made, "timeline").body.decisions) == {""}


def test_forge_after_one_strike_with_the_forecast() -> None:
    session = opened("rule-forge")
    session.update_position(oracle_on=True)
    strike(session, "ARRRARRR", "L2", "A", "R")
    assert cells(board_of(session), "world") == [
        ("traitor", "L2"),
        ("C tells both", "ATTACK"),
        ("he says C said", "RETREAT"),
    ]
    outcome = [line.text for line in rows(board_of(session), "world").below]
    assert outcome == ["L1 retreats, although a loyal C ordered ATTACK."]
    session.dispatch()
    assert board_of(session).header.spent == "worlds 1"
    assert board_of(session).status.startswith("World 1 breaks your law: L1 retreats, although")
    assert table(board_of(session), "law")[1] == "A R R× R"
    strike(session, "AARRAARR", "C", "A", "R")
    made = board_of(session)
    assert table(made, "law") == ["A A A A", "A R A! A", "R A R R", "R R R R"]
    assert [line.text for line in grid(made, "law").below] == [
        "This law: each obeys C.",
        "! settled by world 1.",
    ]
    outcome = [line.text for line in rows(made, "world").below]
    assert outcome == ["L1 attacks but L2 retreats."]
    assert [line.text for line in panel(made, "fallen").body.lines] == [
        "World 1: C orders ATTACK, and the traitor L2 reports RETREAT. 128 laws fell."
    ]
    free, fixed = grid(made, "law").rows[2].cells[2], grid(made, "law").rows[1].cells[1]
    assert free.why == "If C orders RETREAT and L1 reports ATTACK, L2 retreats."
    assert fixed.why == "If C orders ATTACK and L2 reports RETREAT, L1 attacks. World 1 requires ATTACK."
    assert made.status == "That world breaks this law: L1 attacks but L2 retreats."


def test_three_worlds_break_every_law_and_end_the_level() -> None:
    session = opened("rule-forge")
    strike(session, "ARRRARRR", "L2", "A", "R")
    session.dispatch()
    strike(session, "AARRAARR", "C", "A", "R")
    session.dispatch()
    strike(session, "AARRAAAR", "L1", "R", "A")
    session.dispatch()
    assert session.status == "won"
    made = board_of(session)
    assert events(made) == [
        "World 1: C orders ATTACK, and the traitor L2 reports RETREAT. 128 laws fell.",
        "World 2: the traitor C sends ATTACK to L1 and RETREAT to L2. 64 laws fell.",
        "World 3: C orders RETREAT, and the traitor L1 reports ATTACK. 64 laws fell.",
    ]
    assert made.scene.exhibit.broken == (cell(2, RETREAT, ATTACK),)
    assert (
        made.scene.narration.headline
        == "Worlds 1 and 2 need ATTACK in the marked cell, but world 3 needs RETREAT."
    )
    assert made.letters == ()


def test_the_marked_cell_is_contradictory_whichever_world_comes_last() -> None:
    for worlds in permutations(fewest_worlds()[1][0]):
        session = opened("rule-forge")
        for world in worlds:
            for place, label in law_labels(session.run, world).items():
                session.set(place, label)
            session.dispatch()
        scene = board_of(session).scene
        (marked,) = scene.exhibit.broken
        (needed,) = {law[marked] for law in surviving_laws(frozenset(worlds[:-1]))}
        flipped = [
            *scene.exhibit.law[:marked],
            ATTACK if needed == RETREAT else RETREAT,
            *scene.exhibit.law[marked + 1 :],
        ]
        assert not worlds[-1].breaks(tuple(flipped))
        assert f"{needed.upper()} in the marked cell" in scene.narration.headline


def test_chosen_world_is_shown_on_the_map_under_the_drafted_law() -> None:
    session = opened("rule-forge")
    session.update_position(oracle_on=True)
    strike(session, "AARRAARR", "C", "A", "R")
    field = panel(board_of(session), "field").body
    assert isinstance(field, Field)
    assert [(camp.kind, camp.order) for camp in field.camps] == [
        ("traitor", ""),
        ("loyal", "ATTACK"),
        ("loyal", "RETREAT"),
    ]
    assert [(r.sender, r.receiver, r.order, r.lie) for r in field.roads] == [
        (0, 1, "ATTACK", False),
        (0, 2, "RETREAT", True),
        (1, 2, "ATTACK", False),
        (2, 1, "RETREAT", False),
    ]
    timeline = panel(board_of(session), "timeline").body
    assert isinstance(timeline, Timeline)
    assert timeline.decisions == ("", "attack", "retreat")
