"""A stopped search names its limit in `solve`, `check`, hints and the war room."""

import io
import json
from pathlib import Path
from typing import Any

import pytest

from engine.oracle.question import SearchLimits
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.stage.advice.hints import HintContext, hint
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from levels.war_room import Sandbox, example
from tui.cli.commands.solve import solve_files
from tui.view.reports.certification import certify

LEVEL = """
format = 1
id = "echoes"
title = "Echoes"
source = "Bracha 1987"
idea = "Traitors echo too."
theorem = "Two traitors among four are too many."
scenario = { protocol = "reliable-broadcast", generals = 4, order = "attack", traitors = [0, 1] }
player = { role = "traitor", seats = [0, 1] }
goal = { break = "agreement", measure = "lies" }
text = { before = "Split them.", won = "They disagree.", lost = "They agree." }
"""


@pytest.fixture
def little_memory(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("engine.oracle.explore.MAX_WEIGHT", 100)


def solved(folder: Path, text: str, **limits: Any) -> Any:
    file, out = folder / "echoes.toml", io.StringIO()
    file.write_text(text, encoding="utf-8")
    solve_files([str(file)], as_json=True, out=out, err=out, **limits)
    return json.loads(out.getvalue())


def war_room(protocol: str, limits: SearchLimits) -> str:
    found = example(protocol)
    assert found is not None
    session = Sandbox(found.setting)
    session.consult()
    position = session.step.position
    return "\n".join(position.game.ask_verdict(position, limits).oracle or ())


@pytest.mark.parametrize(
    ("limits", "limit", "words"),
    [({"seconds": 0}, "time", "time limit"), ({"states": 5}, "states", "state limit")],
)
def test_solve_names_the_limit(tmp_path: Path, limits: dict[str, int], limit: str, words: str) -> None:
    answer = solved(tmp_path, LEVEL, **limits)
    assert (answer["verdict"], answer["because"]["limit"]) == ("unknown", limit)
    assert words in answer["because"]["text"]
    assert answer["because"]["text"].endswith("The goal can be reached, but its lowest cost is not known.")


def test_solve_says_why_par_is_missing(tmp_path: Path) -> None:
    answer = solved(tmp_path, 'scenario = { protocol = "pbft", generals = 4 }\ngoal.break = "office"', states=5)
    assert (answer["verdict"], answer["par"]) == ("winnable", None)
    assert answer["because"]["text"].endswith("Par is not known: its search ran out of states.")


@pytest.mark.usefixtures("little_memory")
def test_the_memory_limit(tmp_path: Path) -> None:
    assert solved(tmp_path, LEVEL)["because"]["limit"] == "memory"
    level = loads(LEVEL, "echoes.toml")
    message = certify(level, plays=0).findings[0].message
    assert "stopped by its memory limit" in message
    assert "--" not in message
    playing = PlayableStage(level.stages[0])
    found = solve(playing)
    assert "memory limit" in hint(HintContext(playing, playing.begin(), {}, found, found, "", False), 1).text
    assert "memory limit" in war_room("lock-service", SearchLimits())


@pytest.mark.parametrize(
    "protocol", ["acknowledgements", "interactive-consistency", "signed-messages", "flood-set", "lock-service"]
)
def test_the_state_limit_of_each_solver_in_the_war_room(protocol: str) -> None:
    assert "stopped by its state limit" in war_room(protocol, SearchLimits(states=1))


@pytest.mark.soak
def test_the_limits_of_a_plan() -> None:
    stage = shipped().level("spot-the-mutant").stages[0]
    assert "time limit" in solve(PlayableStage(stage), limits=SearchLimits(stop=lambda: True)).because.text
