"""Loading a setting from a file, data or a transcript, and the errors for invalid ones."""

import io
import json
from pathlib import Path
from typing import Any

import pytest

from levels.format.io.errors import LevelErrors
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.war_room import (
    ID,
    InvalidSetting,
    Setting,
    example,
    initial,
    open_war_room,
    resume_war_room,
    setting_of_file,
    with_value,
)
from levels.war_room.form import form
from tui.cli.commands.replay import replay_files
from tui.cli.commands.simulate import simulate

OM = {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack", "traitors": [3]}


def nested(depth: int) -> Any:
    """Lists in lists."""
    data: Any = []
    for _ in range(depth):
        data = [data]
    return data


def file(folder: Path, text: str) -> Path:
    path = folder / "army.toml"
    path.write_text(text, encoding="utf-8")
    return path


def toml(cast: str = "", **changed: Any) -> str:
    lines = [f"{name} = {json.dumps(value)}" for name, value in {**OM, **changed}.items()]
    return "\n".join(["[scenario]", *lines, cast])


def test_the_player_gets_every_uncast_adversary_role(tmp_path: Path) -> None:
    setting = setting_of_file(file(tmp_path, toml(generals=7, depth=2, traitors=[0, 6])))
    assert setting.plays == {"traitor:0": "you", "traitor:6": "you"}
    assert setting.title == "army"
    cast = '[cast."traitor:6"]\nagent = "flip"\n'
    assert setting_of_file(file(tmp_path, toml(cast, generals=7, depth=2, traitors=[0, 6]))).plays == {
        "traitor:0": "you",
        "traitor:6": "flip",
    }


def test_a_script_for_all_traitors_is_split_among_them(tmp_path: Path) -> None:
    cast = """
[cast.traitor]
says = [
  { general = 0, heard = [], to = 1, order = "retreat" },
  { general = 6, heard = [0], to = 1, order = "retreat" },
]
"""
    setting = setting_of_file(file(tmp_path, toml(cast, generals=7, depth=1, traitors=[0, 6])))
    assert [row["to"] for row in setting.scripts["traitor:0"]["says"]] == [1]
    assert setting.plays == {"traitor:0": "script", "traitor:6": "script"}
    session = open_war_room(setting)
    assert session.status == "over"
    assert session.run.spent() == {"lies": 2}


@pytest.mark.parametrize(
    ("name", "text"),
    [("generals", "99"), ("generals", "many"), ("depth", "-1"), ("traitors", "7"), ("order", "perhaps")],
)
def test_the_form_and_simulate_give_the_same_errors(tmp_path: Path, name: str, text: str) -> None:
    values = with_value(
        "oral-messages", {key: value for key, value in OM.items() if key != "protocol"}, name, text
    )
    wrong = [line.error for line in form("oral-messages", values).fields if line.error]
    assert len(wrong) == 1
    with pytest.raises(LevelErrors) as caught:
        simulate(file(tmp_path, toml(**{name: values[name]})))
    assert [error.message for error in caught.value.errors] == wrong


def test_a_missing_value_is_reported_at_its_field() -> None:
    found = form("oral-messages", {"generals": 4, "order": "attack"})
    assert [line.name for line in found.fields if line.error] == ["depth"]
    assert found.setting is None


def test_a_valid_form_gives_a_setting_that_keeps_the_roles() -> None:
    values = initial("oral-messages") | {"traitors": [0]}
    before = Setting({}, {"traitor:0": "you", "traitor:3": "flip"}, title="mine")
    made = form("oral-messages", values, before).setting
    assert made is not None
    assert made.plays == {"traitor:0": "you"}
    assert made.title == "mine"
    parts = {part.owner: part.who for part in form("oral-messages", values, before).parts}
    assert parts["traitor:0"] == "you"
    assert parts["general:2"] == "loyal"


def test_new_traitors_go_to_the_player_and_existing_ones_keep_their_roles() -> None:
    values = initial("oral-messages") | {"generals": 7, "traitors": [0, 2, 3]}
    before = Setting({}, {"traitor:0": "flip", "traitor:2": "loyal"})
    found = form("oral-messages", values, before, new_traitors="you")
    assert found.setting is not None
    assert found.setting.plays == {"traitor:0": "flip", "traitor:2": "loyal", "traitor:3": "you"}


@pytest.mark.parametrize(
    ("protocol", "name", "text", "network", "value"),
    [
        ("oral-messages", "traitors", "C, L1", False, [0, 1]),
        ("oral-messages", "traitors", "l2 0", False, [2, 0]),
        ("interactive-consistency", "traitors", "L1", False, [0]),
        ("oral-messages", "edges", "C:L1, 0:L2", True, [[0, 1], [0, 2]]),
        ("flood-set", "cuts", "G1:G2:1:3", True, [{"a": 0, "b": 1, "since": 1, "until": 3}]),
        ("naming", "edges", "Old camp:R1", True, [[1, 3]]),
        ("group-communication", "senders", "P1", False, [1]),
        ("oral-messages", "traitors", "L99", False, ["L99"]),
        ("flood-set", "cuts", "G1:G2:G3", True, [{"a": 0, "b": 1, "since": "G3"}]),
    ],
)
def test_a_process_can_be_given_by_its_name(
    protocol: str, name: str, text: str, network: bool, value: Any
) -> None:
    found = example(protocol)
    assert found is not None
    before = {key: value for key, value in found.setting.scenario.items() if key != "protocol"}
    after = with_value(protocol, before, name, text, network)
    assert (after["network"] if network else after)[name] == value


@pytest.mark.parametrize(
    "data",
    [
        {"scenario": {**OM, "generals": 99}},
        {"scenario": OM, "plays": {"traitor:2": "you"}},
        {"scenario": OM, "plays": {"traitor:3": "script"}},
        {"scenario": OM, "plays": {"traitor:3": "nobody"}},
        {"scenario": OM, "more": 1},
        {"scenario": OM, "title": "\x1b[2J"},
        [],
        {"scenario": {"protocol": "no-such"}},
        {"scenario": nested(3_000)},
    ],
)
def test_invalid_setting_data_is_refused(data: Any) -> None:
    with pytest.raises(InvalidSetting):
        Setting.of(data)


def test_a_game_is_saved_with_its_setting_and_resumes_and_replays_anywhere(tmp_path: Path) -> None:
    home = Home(tmp_path)
    setting = Setting(OM, {"traitor:3": "you"})
    session = open_war_room(setting, home=home)
    session.set(0, "retreat")
    session.dispatch()
    assert session.status == "over"
    session.undo()
    (left,) = home.progress().unfinished
    assert left.level_id == ID
    again = resume_war_room(left.path, home)
    assert again.setting == setting
    assert again.drafts == session.drafts
    transcript = read_transcript(left.path)
    assert transcript.header.setting == setting.data
    out = io.StringIO()
    assert replay_files([str(left.path)], out=out, err=out) == 0
    assert out.getvalue() == "war-room: 4 moves, playing\n"


def test_a_transcript_with_an_edited_setting_is_refused(tmp_path: Path) -> None:
    home = Home(tmp_path)
    session = open_war_room(Setting(OM, {"traitor:3": "you"}), home=home)
    session.set(0, "retreat")
    path = next(home.transcripts.iterdir())
    path.write_text(
        path.read_text(encoding="utf-8").replace('"order":"attack"', '"order":"retreat"'), encoding="utf-8"
    )
    err = io.StringIO()
    assert replay_files([str(path)], out=err, err=err) == 2
    assert "were changed after" in err.getvalue()
