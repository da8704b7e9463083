"""The `[simulation]` table of a page: its plays, and the generated inputs."""

import re
from pathlib import Path

import pytest

from levels.course.pack import open_pack
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.levels.typed.doorbell import doorbell, doorbell_text
from tests.levels.typed.samples import page_for
from tests.soak import soak
from tui.cli.entry import run

ROAD = page_for("road")


INPUT = 'inputs = { TIMES = "(1, 2)" }'
ROUNDS = {"page": "rounds = 1", "weather": "traitors = 1"}


@pytest.mark.parametrize(
    ("line", "parts", "message"),
    [
        ('plays = ["kill Anna"]', {}, "“kill” is no instruction: write one of attempt, crash, "),
        ('plays = ["delay", "timeout Dora"]', {}, "nobody is called “Dora”: use a name from “cast”"),
        ('plays = ["deliver Anna"]', {}, "write “deliver” as in: deliver Anna Bruno"),
        ('plays = ["delay Anna"]', {}, "write “delay” as in: delay"),
        ('plays = [" ; "]', {}, "this play is empty: write instructions, such as timeout Anna"),
        ('plays = ["delay"]', ROUNDS, "a page with rounds has no plays: remove them"),
        ('inputs = { TIME = "1" }', {}, "there is no input “TIME” here: did you mean “TIMES”?"),
        ('inputs = { TIMES = "die[0]" }', {}, "did you mean “dice”?"),
        ('inputs = { TIMES = "dice[0] +" }', {}, "invalid syntax: write this line as in Python"),
        ('inputs = { TIMES = "dice[12]" }', {}, "index out of range"),
    ],
)
def test_a_mistake_in_the_table_is_reported_at_its_line(line, parts, message, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    text = doorbell_text(**{"page": INPUT, **parts}, rest=f"[simulation]\n{line}")
    Path("doorbell.toml").write_text(text, encoding="utf-8")
    assert run(["check", "doorbell.toml"]) == 2
    said = " ".join("".join(capsys.readouterr()).split())
    assert f"doorbell.toml:{text.splitlines().index(line) + 1}:" in said
    assert message in said


def test_generated_inputs_are_seeded_and_distinct_and_leave_saved_games_valid():
    table = '[simulation]\ninputs = { TIMES = "3 + dice[5] % 3" }'
    one, other = (doorbell(page=INPUT, rest=table).weathers[1].setups[0] for _ in range(2))
    assert one.simulation.inputs == other.simulation.inputs
    assert sorted(each.constants["TIMES"] for each in one.with_generated_inputs) == [3, 4, 5]
    assert doorbell(page=INPUT, rest=table).digest == doorbell(page=INPUT).digest


@pytest.mark.parametrize(
    ("format_", "edit", "has_playbook"),
    [(3, "", True), soak(4, "", True), soak(6, "", False), soak(3, '"S2", ', False)],
)
def test_an_unchanged_copy_of_road_in_an_old_pack_gets_the_playbook(format_, edit, has_playbook, tmp_path):
    text = shipped().source("road").read_text(encoding="utf-8")
    text, found = re.subn(r"(?ms)^\[simulation\].*?^\]$", "", text)
    assert found == 1
    (tmp_path / "road.toml").write_text(text.replace(edit, ""), encoding="utf-8")
    (tmp_path / "pack.toml").write_text(f'format = {format_}\nid = "week"\ntitle = "Week"\n')
    page = page_of(open_pack(str(tmp_path)).levels[0])
    playbooks = {each.simulation.playbook for weather in page.weathers for each in weather.setups}
    assert playbooks == {ROAD.file.simulation.plays if has_playbook else ()}
