"""The shipped scenarios: one per protocol, ready to play, with a suggestion of what to try."""

import io
from pathlib import Path

import pytest

from engine.oracle.ask import ask
from engine.oracle.question import Question
from engine.protocols import PROTOCOLS
from levels.game.moves import AskVerdict
from levels.war_room import Sandbox, example, open_war_room
from levels.war_room.examples import EXAMPLES_FOLDER
from levels.war_room.form import form
from tui.cli.commands.solve import solve_files
from tui.view.game_board import board_of


def test_there_is_exactly_one_for_each_protocol() -> None:
    assert {path.stem for path in EXAMPLES_FOLDER.glob("*.toml")} == set(PROTOCOLS)


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_each_is_playable_and_suggests_what_to_try(protocol: str) -> None:
    found = example(protocol)
    assert found is not None
    assert found.setting.scenario["protocol"] == protocol
    assert found.setting.faults == ()
    assert found.setting.mine
    assert found.sentence.endswith((".", "?", "!"))
    assert len(found.sentence) <= 110
    session = open_war_room(found.setting)
    assert session.batch
    assert board_of(session).panels
    assert board_of(session).scene is not None


def test_four_generals_are_too_few_against_a_lying_phase_king(tmp_path: Path) -> None:
    scenario = (EXAMPLES_FOLDER / "phase-king.toml").read_text(encoding="utf-8")
    file = tmp_path / "phase-king.toml"
    file.write_text(f'{scenario}\n[goal]\nbreak = "agreement"\nmeasure = "lies"\n', encoding="utf-8")
    out = io.StringIO()
    assert solve_files([str(file)], out=out, err=out) == 0
    assert "winnable, par 2 lies" in out.getvalue()


def test_two_traitors_on_two_of_three_paths_make_a_loyal_general_disobey() -> None:
    shipped = example("oral-messages-on-graph")
    assert shipped is not None
    session = Sandbox(shipped.setting)
    mine = session.turns.owners
    assert mine == {"traitor:2", "traitor:3"}
    found = ask(Question(session.run, "validity", False, mine, session.turns.cast, "lies"))
    assert (found.verdict, found.cost) == ("winnable", 2)
    session.consult()
    session.play(AskVerdict())
    assert "validity: can be broken, 2 more lies" in (session.oracle or ())


def test_the_rumour_reaches_everyone_unless_three_captures_isolate_a_camp() -> None:
    shipped = example("push-gossip")
    assert shipped is not None
    spared, told = Sandbox(shipped.setting), set()
    while not spared.over:
        told |= {choice.subject.receiver for choice in spared.batch if choice.subject.process == 0}
        spared.dispatch()
    assert len(told) > 1, "chance chooses whom the first camp tells"
    assert None not in spared.run.now.decisions
    kept = []
    for camp in range(1, 8):
        session = Sandbox(shipped.setting)
        while not session.over:
            for place, choice in enumerate(session.batch):
                if (
                    choice.subject.receiver == camp
                    and session.step.position.snapshot.spent.get("captures", 0) < 3
                ):
                    session.set(place, "capture")
            session.dispatch()
        kept.append(session.run.now.decisions[camp] is None)
    assert any(kept)
    assert not all(kept), "it matters which camp"


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_each_form_is_valid(protocol: str) -> None:
    found = example(protocol)
    assert found is not None
    values = {name: value for name, value in found.setting.scenario.items() if name != "protocol"}
    laid = form(protocol, values, found.setting)
    assert laid.error == ""
    assert [field.error for field in laid.fields if field.error] == []
    assert laid.setting is not None
    assert laid.setting.digest == found.setting.digest
