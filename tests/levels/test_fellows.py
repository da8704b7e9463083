"""Choosing a seat when the cast has another traitor, and casting a city that does nothing."""

from pathlib import Path

import pytest

from levels.format.load import loads
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from tui.cli.commands.solve import stages_of

LEVEL = """
format = 1
id = "a-seat"
title = "A seat"
source = "nowhere"
idea = "A fellow of the cast is nobody's to play."
theorem = "None."
[scenario]
protocol = "oral-messages"
generals = {generals}
depth = 1
order = "attack"
traitors = [{fellow}]
[player]
role = "traitor"
{player}
[goal]
break = "consistency"
measure = "lies"
[cast."traitor:{fellow}"]
agent = "{habit}"
[text]
before = "Break it."
won = "Broken."
"""


def solved(generals: int, fellow: int, habit: str, player: str, traitors: str = "") -> tuple[str, int | None]:
    text = LEVEL.format(generals=generals, fellow=fellow, habit=habit, player=player)
    if traitors:
        text = text.replace(f"traitors = [{fellow}]", f"traitors = {traitors}")
    solution = solve(PlayableStage(loads(text).stages[0]))
    return solution.verdict, solution.par


@pytest.mark.parametrize("habit", ["loyal", "silent", "flip", "split"])
@pytest.mark.parametrize(("generals", "fellow"), [(4, 0), (4, 3), (5, 0), (5, 4)])
def test_a_choice_of_seats_solves_to_the_best_single_seat(generals: int, fellow: int, habit: str) -> None:
    """The ally follows its habit for any seat: the oracle plays only the player's seat."""
    seats = [p for p in range(generals) if p != fellow]
    one_by_one = [
        solved(generals, fellow, habit, f"seats = [{seat}]", str(sorted({seat, fellow}))) for seat in seats
    ]
    pars = [par for verdict, par in one_by_one if verdict == "winnable" and par is not None]
    expected = ("winnable", min(pars)) if pars else ("impossible", None)
    assert solved(generals, fellow, habit, f"choose = {seats}") == expected


SCENARIO = """
[scenario]
protocol = "oral-messages"
generals = 7
depth = 2
order = "attack"
traitors = [0, 1, 2]
[goal]
break = "agreement"
measure = "lies"
"""


def test_a_loyal_city_changes_nothing(tmp_path: Path) -> None:
    pars = []
    for more in ("", '[cast.network]\nagent = "loyal"\n'):
        file = tmp_path / "army.toml"
        file.write_text(SCENARIO + more, encoding="utf-8")
        ((playing, _),) = stages_of(str(file))
        pars.append((solve(playing).par, solve(playing).because.rule))
    assert pars[0] == pars[1] == (5, "fewest lies")
