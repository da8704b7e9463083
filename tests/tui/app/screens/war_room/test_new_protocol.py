"""A protocol is one file and one registration. The commands and the war room need nothing else."""

import io
import json
from pathlib import Path

import pytest

from engine import plugins
from levels.game.moves import AskVerdict
from levels.war_room import Sandbox, Setting, initial
from levels.war_room.form import form
from tests.engine.protocols.added.first_reply import FIRST_REPLY
from tests.tui.app.screens.player import player
from tests.tui.app.screens.war_room.war_room_helpers import sandbox, to_the_desk
from tui.cli.commands.simulate import simulate
from tui.cli.commands.solve import solve_files

SCENARIO = '[scenario]\nprotocol = "first-reply"\ngenerals = 3\ninputs = {}\n'


@pytest.fixture(autouse=True)
def registered(monkeypatch):
    protocol = plugins.protocol
    monkeypatch.setattr(plugins, "PROTOCOL_IDS", (*plugins.PROTOCOL_IDS, "first-reply"))
    monkeypatch.setattr(plugins, "protocol", lambda id: FIRST_REPLY if id == "first-reply" else protocol(id))


def test_new_protocol_can_be_simulated(tmp_path: Path) -> None:
    file = tmp_path / "run.toml"
    file.write_text(SCENARIO.format(["retreat", "attack", "attack"]), encoding="utf-8")
    assert simulate(file)["decisions"] == {"0": "attack", "1": "retreat", "2": "retreat"}


@pytest.mark.parametrize(
    ("first", "verdict", "par"), [("retreat", "winnable", 6), ("attack", "impossible", None)]
)
def test_new_protocol_can_be_solved(tmp_path: Path, first: str, verdict: str, par: int | None) -> None:
    file, out = tmp_path / "goal.toml", io.StringIO()
    goal = '[goal]\nbreak = "agreement"\nmeasure = "steps"\n'
    file.write_text(SCENARIO.format([first, "attack", "attack"]) + goal, encoding="utf-8")
    assert solve_files([str(file)], as_json=True, out=out, err=out) == 0
    answer = json.loads(out.getvalue())
    assert (answer["verdict"], answer["par"]) == (verdict, par)


def test_form_infers_the_timing_model_without_an_example() -> None:
    fields = form("first-reply", initial("first-reply")).fields
    assert [field.name for field in fields if field.network] == ["edges"]


def test_the_oracle_checks_the_property_that_it_suggests() -> None:
    game = Sandbox(Setting({"protocol": "first-reply", "generals": 2, "order": "attack"}, {"scheduler": "you"}))
    game.consult()
    game.play(AskVerdict())
    assert game.oracle == ("agreement: cannot be broken", "termination: cannot be broken")


async def test_new_protocol_is_listed_drawn_and_playable_in_the_war_room(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await to_the_desk(somebody, "first-reply")
        scenario = {"protocol": "first-reply", "generals": 2, "order": "attack"}
        somebody.app.show_war_room(Setting(scenario, {"scheduler": "you"}))
        await somebody.press("p")
        assert all(text in somebody.shown() for text in ("Ada", "Bo", "first reply: awaited"))
        await somebody.press("enter enter")
        assert sandbox(somebody).run.now.decisions == ("attack", "attack")
