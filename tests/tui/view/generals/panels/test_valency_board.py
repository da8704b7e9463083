"""The valency panel: which decisions remain possible and what a delivery settles, without leaking secrets."""

from typing import Any

import pytest

from engine.model.transitions import Model
from engine.oracle.possible_decisions import valences
from engine.oracle.question import SearchLimits
from engine.oracle.solver import Valences
from levels.format.load import loads
from levels.game.moves import Finish
from levels.game.session import LevelSession
from levels.war_room import Sandbox, Setting
from tests.tui.view.generals.panels.reading import ids, panel
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Prose
from tui.view.draw.lines import Line
from tui.view.draw.rows import Rows
from tui.view.game_board import board_of
from tui.view.generals.panels import valency

BEN_OR: dict[str, Any] = {"protocol": "ben-or", "generals": 3, "faults": 1, "rounds": 2, "crashes": 1}
ONES = ["retreat", "retreat", "retreat"], ["retreat", "retreat", "attack"], ["retreat", "attack", "attack"]
ALL = [*ONES, ["attack", "attack", "attack"]]

LEVEL = """\
format = 1
id = "undecided"
title = "Undecided"
source = "Fischer, Lynch, Paterson 1985"
idea = "Whoever delivers last decides."
theorem = "FLP"
[scenario]
protocol = "ben-or"
generals = 3
faults = 1
rounds = 2
crashes = 1
coin = "parity"
inputs = ["retreat", "retreat", "attack"]
[player]
role = "scheduler"
[goal]
break = "termination"
measure = "steps"
[text]
before = "You are the road."
won = "Nobody decides."
"""


@pytest.fixture(autouse=True)
def nothing_kept() -> None:
    valency._valences.cache_clear()


def ben_or(inputs: list[str], coin: str = "parity", **plays: Any) -> Sandbox:
    return Sandbox(Setting({**BEN_OR, "coin": coin, "inputs": inputs}, plays or {"scheduler": "you"}))


def lines(board: Board) -> list[Line]:
    body = panel(board, "valency").body
    assert isinstance(body, Rows | Prose)
    return list(body.above if isinstance(body, Rows) else body.lines)


def rows(board: Board) -> list[tuple[str, ...]]:
    body = panel(board, "valency").body
    assert isinstance(body, Rows)
    return [row.cells for row in body.rows]


def found(session: Sandbox | LevelSession) -> Valences:
    model = session.turns.model
    assert isinstance(model, Model)
    return valences(model, session.run.now)


# The closed forms of the three rules.


@pytest.mark.parametrize(
    ("coin", "marks"),
    [("zero", ["R", "R", "A R", "A"]), ("parity", ["R", "A R", "A", "A"])],
)
def test_possible_outcomes_of_a_coin_rule_by_number_of_ones(coin: str, marks: list[str]) -> None:
    for inputs, mark in zip(ALL, marks, strict=True):
        line, end = lines(board_of(ben_or(inputs, coin)))
        assert end.text == "Everybody gives up after 2 rounds. Later decisions are not counted."
        assert line.text.endswith(f"[{mark}]")
        assert (line.tone == "gold") == (len(mark) > 1)
        if len(mark) == 1:
            assert line.text.startswith(f"Only {'ATTACK' if mark == 'A' else 'RETREAT'} is still possible.")
        else:
            assert line.text.startswith("ATTACK and RETREAT are both still possible.")


def test_giving_up_is_not_mentioned_if_nobody_gives_up() -> None:
    endless = {name: value for name, value in BEN_OR.items() if name != "rounds"}
    session = Sandbox(Setting({**endless, "coin": "parity", "inputs": ONES[1]}, {"scheduler": "you"}))
    assert len(lines(board_of(session))) == 1


def test_each_option_has_a_row_that_matches_the_oracle() -> None:
    session = ben_or(ONES[1])
    for _ in range(12):
        if session.over or session.run.pending is None:
            break
        assert session.run.pending.subject.kind == "delivery"
        true, told = found(session), rows(board_of(session))
        labels = [option.label for option in session.run.pending.options]
        assert [row[0] for row in told] == labels
        for row, after in zip(told, true.each, strict=True):
            assert after is not None
            assert row[1] == f"[{' '.join(sorted(order[0].upper() for order in after)) or '–'}]"
            assert row[2] == ("settles it" if true.bivalent and len(after) == 1 else "")
        # Whoever keeps both open plays on for longest.
        keeps = next((n for n, after in enumerate(true.each) if after and len(after) == 2), 0)
        session.set(0, labels[keeps])
        session.dispatch()
    assert session.run.now.steps > 5


def test_some_delivery_eventually_settles_the_outcome() -> None:
    """With bounded rounds in Ben-Or, some delivery along the way determines the outcome."""
    session, settled = ben_or(ONES[1]), 0
    while session.run.pending is not None and found(session).bivalent:
        settled += sum(row[2] == "settles it" for row in rows(board_of(session)))
        keeps = next((n for n, after in enumerate(found(session).each) if after and len(after) == 2), 0)
        session.set(0, session.run.pending.options[keeps].label)
        session.dispatch()
    assert settled


# Where it is not shown.


def test_no_valency_panel_in_round_based_protocols() -> None:
    om = {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack", "traitors": [3]}
    assert "valency" not in ids(board_of(Sandbox(Setting(om, {"traitor:3": "you"}))))


def test_no_valency_panel_with_a_restricted_view() -> None:
    setting = Setting({**BEN_OR, "coin": "parity", "inputs": ONES[1]}, {"general:1": "you"}, sees="own-view")
    blind = Sandbox(setting)
    if not blind.over:
        assert blind.part.own_view
        assert "valency" not in ids(board_of(blind))


def test_no_valency_panel_without_an_agreement_problem() -> None:
    queue = {"protocol": "lamport-mutex", "generals": 2}
    assert "valency" not in ids(board_of(Sandbox(Setting(queue, {"scheduler": "you"}))))


def test_levels_do_not_mark_individual_deliveries() -> None:
    session = LevelSession(loads(LEVEL, "undecided.toml"))
    shown = panel(board_of(session), "valency")
    assert isinstance(shown.body, Prose)
    assert shown.help == valency.HELP
    assert lines(board_of(session))[0].text == "ATTACK and RETREAT are both still possible.  [A R]"
    assert panel(board_of(ben_or(ONES[1])), "valency").help == valency.MARKS_HELP


# What it costs.


def test_valency_is_computed_once_across_redraws(monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[Any] = []

    def counted(model: Model, now: Any, limits: SearchLimits) -> Valences:
        asked.append(now)
        return valences(model, now, limits)

    monkeypatch.setattr(valency, "valences", counted)
    session = ben_or(ONES[1])
    for _ in range(3):
        assert board_of(session).panels
    assert len(asked) == 1
    session.dispatch()
    assert board_of(session).panels
    assert len(asked) == 2


def test_timed_out_search_is_reported_as_unknown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(valency, "valences", lambda *_: Valences(None, ()))
    board = board_of(ben_or(ONES[1]))
    if "valency" in ids(board):
        assert [line.text for line in lines(board)] == [
            "The search did not find the possible decisions in time."
        ]


def test_one_order_remains_at_the_end() -> None:
    session = ben_or(ONES[0])
    session.play(Finish())
    assert session.over
    shown: Panel = panel(board_of(session), "valency")
    assert isinstance(shown.body, Prose)
    assert lines(board_of(session))[0].text == "Only RETREAT is still possible.  [R]"


def test_wording_for_several_values_and_for_none() -> None:
    assert valency._current_valency(Valences(frozenset(), ())).text == "Nobody can decide any more."
    three = valency._current_valency(Valences(frozenset({"a", "b", "c"}), ()))
    assert "are all still possible" in three.text
    assert valency._mark(None) == "[?]"
    assert valency._mark(frozenset()) == "[–]"
