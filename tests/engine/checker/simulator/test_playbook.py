"""The `[simulation]` table of a page: what each instruction of a play does, and the generated inputs."""

import re
from pathlib import Path
from random import Random

import pytest

from engine.checker._earlier.enemy.instructions import perform
from engine.checker._earlier.enemy.plays import edited, renamed
from engine.checker._earlier.enemy.run import Run
from engine.checker.replay.counterexample import simulated_world
from engine.checker.replay.playbook import parse_play
from levels.classroom.pack import open_pack
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.engine.checker.simulated import weathers_of
from tests.levels.page.doorbell import doorbell, doorbell_text
from tests.levels.page.samples import page_for, text_of
from tests.soak import soak
from tui.cli.entry import run

ROAD = page_for("road")
NAMES, ROLES = zip(*ROAD.file.page.cast.items(), strict=True)


def steps_of(play, before="", name="road-right-paxos"):
    """What a play does to Paxos, after both generals have sent their first ASK."""
    weathers, orders = weathers_of(ROAD, text_of(name))
    paxos = Run(simulated_world(weathers[-1][0], orders))
    paxos.catch_up()
    for instruction in parse_play(before, NAMES) if before else ():
        perform(paxos, instruction)
    start, steps = len(paxos.acts), []
    for instruction in parse_play(play, NAMES):
        perform(paxos, instruction)
    for process, event, crash in paxos.acts[start:]:
        if crash is not None:
            event = "crash"
        elif isinstance(event, int):
            letter = paxos.world.envelope(event).letter
            event = f"{letter.kind} {letter.values[0]}"
        steps.append(f"{NAMES[process]} {event}")
    return ", ".join(steps)


@pytest.mark.parametrize(
    ("before", "play", "steps"),
    [
        ("", "timeout Anna", "Anna timer"),
        ("", "deliver Anna S1 S3", "S1 ASK 1, S3 ASK 1"),
        ("deliver Anna S1", "deliver Anna S1", ""),
        ("", "tear S1; deliver Anna S1", "S1 ASK 1"),
        ("", "crash S2", "S2 crash"),
        ("", "crash Anna; timeout S1", ""),
        ("delay", "deliver Anna S1", ""),
        ("hold Anna S1; deliver Anna S1", "late S1", "S1 ASK 1"),
        ("delay; timeout Anna", "late S1", "S1 ASK 1, S1 ASK 2"),
        (
            "",
            "talk Anna S1 S2",
            "S1 ASK 1, S2 ASK 1, Anna REPORT 1, Anna REPORT 1, S1 WRITE 1, S2 WRITE 1, "
            "Anna HOLDS 1, Anna HOLDS 1",
        ),
        ("", "attempt Anna S1 S2", "S1 ASK 1, S2 ASK 1, Anna REPORT 1, Anna REPORT 1"),
        ("attempt Anna S1 S2", "attempt Anna S1\nlate S3", "S1 WRITE 1, Anna HOLDS 1, S3 ASK 1, S3 WRITE 1"),
        ("deliver Bruno S1", "attempt Anna S1", "S1 ASK 1, Anna timer, S1 ASK 3, Anna REPORT 3"),
    ],
)
def test_each_instruction(before, play, steps):
    assert steps_of(play, before) == steps


def test_tear_crashes_a_process_only_between_two_things_that_it_does():
    assert steps_of("tear S1; deliver Anna S1", "attempt Anna S1 S2", "road-wrong-torn-write") == "S1 crash"


def test_a_renamed_or_edited_play_keeps_roles_apart_and_stays_valid():
    playbook, rng = [parse_play(each, NAMES) for each in ROAD.file.simulation.plays], Random(0)
    for play in playbook:
        other = renamed(play, ROLES, rng)
        pairs = {pair for a, b in zip(play, other, strict=True) for pair in zip(a[1], b[1], strict=True)}
        assert len(pairs) == len(dict(pairs)) == len(set(dict(pairs).values()))
        assert all(ROLES[old] == ROLES[new] for old, new in pairs)
        for _ in range(20):
            new = edited(play, playbook, ROLES, rng)
            text = ";".join(" ".join((verb, *(NAMES[each] for each in own))) for verb, own in new)
            assert parse_play(text, NAMES) == new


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
    ("format_", "edit", "has_playbook"), [(3, "", True), soak(4, "", False), soak(3, '"S2", ', False)]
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
