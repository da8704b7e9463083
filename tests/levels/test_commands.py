"""Output and exit codes of the headless commands."""

import json
from collections.abc import Callable
from pathlib import Path

import pytest
import tomli

from levels.certification.random_plays import RandomPlayout
from levels.certification.reference_play import follow
from levels.format import campaign
from levels.format.load import load
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay, resume
from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.earlier_levels import earlier_file
from tests.levels.commands_helpers import said
from tests.levels.stages import win
from tui.cli.commands.check import check_paths
from tui.cli.commands.export import export_levels
from tui.cli.commands.list_levels import list_levels
from tui.cli.commands.new_level import write_template
from tui.cli.commands.replay import replay_files
from tui.cli.commands.selftest import selftest
from tui.cli.commands.solve import solve_files

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("few_random_plays")]


@pytest.fixture
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty folder to stand in, with a home of its own."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    return tmp_path


def played(id: str, home: Home) -> Path:
    """The transcript of a play by the reference."""
    session = open_session(campaign.shipped().level(id), home=home, student="ada")
    follow(session)
    return next(home.transcripts.glob(f"{id}-*.jsonl"))


@pytest.mark.soak
@pytest.mark.usefixtures("shared_answers")
def test_selftest_wins_levels_with_three_stars(monkeypatch: pytest.MonkeyPatch) -> None:
    # What it does for every shipped level, tests/campaign does for each.
    pack = campaign.LevelCollection(campaign.shipped().chapters[:1])
    monkeypatch.setattr(campaign, "shipped", lambda: pack)
    code, out, _ = said(selftest)
    assert code == 0
    assert out.splitlines() == [f"ok   {id}: 3 of 3 stars" for id in pack.ids]
    code, out, _ = said(selftest, as_json=True)
    assert code == 0
    assert all(json.loads(line)["holds"] for line in out.splitlines())


def test_a_new_level_passes_check_unchanged(here: Path) -> None:
    assert said(write_template, "seven-tents")[0] == 0
    assert said(check_paths, ["seven-tents.toml"]) == (
        0,
        "seven-tents.toml: seven-tents is correct: winnable, par 3 lies; guessing earns 10 of 10 points; "
        "still to write: idea, theorem, before and won\n",
        "",
    )
    code, _, err = said(write_template, "seven-tents")
    assert (code, err) == (2, "seven-tents.toml: already exists; nothing was written\n")
    assert said(write_template, "../evil")[0] == 2
    assert said(write_template, "¿?")[0] == 2


def test_check_finds_a_wrong_par_and_fix_writes_the_proved_one(here: Path) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    right = file.read_text(encoding="utf-8")
    file.write_text(right.replace("par = 3", "par = 44"), encoding="utf-8")
    code, out, err = said(check_paths, [str(file)])
    assert (code, out) == (1, "")
    assert err.startswith(f"{file}:25:1: par is not 44: the oracle proves 3")
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    assert file.read_text(encoding="utf-8") == right
    without = "\n".join(line for line in right.split("\n") if not line.startswith("par ="))
    file.write_text(without, encoding="utf-8")
    assert said(check_paths, [str(file)])[0] == 1
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    assert load(file).stages[0].goal.par == 3


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        ('expect = "winnable"\npar = 3', 'expect = "impossible"', "this goal is winnable"),
        ('"retreat" },\n]', '"attack" },\n]', "the reference does not win"),
        ("generals = 7", "generals = 8", "the oracle proves 4"),
        ('break = "agreement"', 'break = "validity"', "does not apply here"),
    ],
)
def test_check_rejects_a_level_with_a_false_statement(here: Path, old: str, new: str, sentence: str) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    text = file.read_text(encoding="utf-8")
    text = text.replace("  # `strategikon check --fix` writes what the oracle proves", "").replace(
        "par = 3              ", "par = 3"
    )
    assert old in text
    text = text.replace(old, new)
    if "impossible" in new:
        text = text[: text.index("[reference]")] + '[reference]\nclaim = "impossible"\n'
    file.write_text(text, encoding="utf-8")
    code, _, err = said(check_paths, [str(file)])
    assert code == 1
    assert sentence in err


def test_check_has_output_formats_for_editors_and_pull_requests(here: Path) -> None:
    (here / "bad.toml").write_text('format = 1\nidd = "x"\n', encoding="utf-8")
    code, out, _ = said(check_paths, ["bad.toml"], style="github")
    assert code == 2
    assert "::error file=bad.toml,line=2,col=1::unknown key “idd”; did you mean “id”?" in out.splitlines()
    code, out, _ = said(check_paths, ["bad.toml"], style="json")
    found = json.loads(out.splitlines()[-1])
    assert (found["file"], found["line"], found["column"]) == ("bad.toml", 2, 1)
    assert found["error"] == found["message"] == "unknown key “idd”; did you mean “id”?"
    code, _, err = said(check_paths, ["bad.toml", "none.toml", str(here)])
    assert code == 2
    assert "did you mean" in err
    assert "none.toml: there is no such file" in err


def test_check_takes_a_folder_of_levels(here: Path) -> None:
    said(write_template, "one")
    said(write_template, "two")
    code, out, _ = said(check_paths, ["."])
    assert code == 0
    assert [line.split(":")[0] for line in out.splitlines()] == ["one.toml", "two.toml"]
    (here / "empty").mkdir()
    assert said(check_paths, ["empty"])[0] == 2


@pytest.mark.parametrize("command", [check_paths, solve_files])
def test_a_level_file_is_read_and_parsed_once(
    command: Callable[..., int], here: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    said(write_template, "seven-tents")
    parse, parsed = tomli.loads, []
    monkeypatch.setattr(tomli, "loads", lambda text: parsed.append(text) or parse(text))
    assert said(command, ["seven-tents.toml"])[0] == 0
    assert parsed.count((here / "seven-tents.toml").read_text(encoding="utf-8")) == 1


def test_check_reports_vacuous_pars_and_references(here: Path) -> None:
    """A par in a measure that the player cannot spend, and a reference that captures a nonexistent letter."""
    text = CITY.replace("capture = [4]", "capture = [4, 99]")
    (here / "city.toml").write_text(text, encoding="utf-8")
    code, _, err = said(check_paths, ["city.toml"])
    assert (code, err) == (
        1,
        "city.toml:21:15: there is no letter 99: this run has 4 letters. Correct or remove it\n",
    )
    (here / "city.toml").write_text(CITY.replace('"captures"', '"lies"'), encoding="utf-8")
    code, _, err = said(check_paths, ["city.toml"])
    assert (code, err) == (
        1,
        'city.toml:15:1: the player cannot spend lies here: write measure = "captures"\n',
    )


CITY = """format = 1
id = "city"
title = "One letter"
source = "slides 3-5"
idea = "One."
theorem = "Two Generals"
[scenario]
protocol = "acknowledgements"
depth = 4
order = "attack"
[player]
role = "city"
[goal]
break = "agreement"
measure = "captures"
par = 1
[text]
before = "Take one letter."
won = "Done."
[reference]
capture = [4]
"""

PLAN = """
[scenario]
protocol = "messenger-plan"
order = "attack"
messages = [{{from = 0, after = 0}}, {{from = 1, after = 1}}]
marches = {marches}
[goal]
break = "agreement"
measure = "captures"
"""


@pytest.mark.parametrize(
    ("marches", "verdict", "par", "rule"),
    [
        ("[1, 1]", "winnable", 1, "fewest captures"),
        ("[2, 1]", "winnable", 0, "breaks itself"),
        ("[5, 5]", "impossible", None, "never attacks"),
        ("[0, 0]", "impossible", None, "always attacks"),
    ],
)
def test_solve_judges_messenger_plans(
    here: Path, marches: str, verdict: str, par: int | None, rule: str
) -> None:
    (here / "plan.toml").write_text(PLAN.format(marches=marches), encoding="utf-8")
    code, out, _ = said(solve_files, ["plan.toml"], as_json=True)
    answer = json.loads(out)
    assert code == 0
    assert (answer["verdict"], answer["par"], answer["because"]["rule"]) == (verdict, par, rule)
    assert list(answer) == [
        "file", "stage", "verdict", "measure", "par", "line", "because", "states", "seconds",
    ]  # fmt: skip


ARMY = """
[scenario]
protocol = "oral-messages"
generals = {n}
depth = {m}
order = "attack"
traitors = {traitors}
[goal]
break = "{condition}"
measure = "lies"
"""


@pytest.mark.parametrize(
    ("n", "m", "traitors", "condition", "verdict", "par"),
    [
        (7, 1, "[0, 6]", "agreement", "winnable", 3),
        (7, 2, "[0, 6]", "agreement", "impossible", None),
        (6, 2, "[4, 5]", "validity", "winnable", 6),
        (3, 1, "[0]", "validity", "vacuous", None),
        (10, 3, "[7, 8, 9]", "consistency", "impossible", None),
    ],
)
def test_solve_counts_lies(
    here: Path, n: int, m: int, traitors: str, condition: str, verdict: str, par: int | None
) -> None:
    (here / "army.toml").write_text(ARMY.format(n=n, m=m, traitors=traitors, condition=condition), "utf-8")
    code, out, _ = said(solve_files, ["army.toml"], as_json=True)
    answer = json.loads(out)
    assert (code, answer["verdict"], answer["par"]) == (0, verdict, par)
    assert sum(pick["cost"] for pick in answer["line"]) == (par or 0)


@pytest.mark.soak
@pytest.mark.usefixtures("shared_answers")
def test_solve_gives_the_expected_verdicts_for_shipped_levels() -> None:
    pack = campaign.shipped()
    ids = [chapter.names[0] for chapter in pack.chapters]
    code, out, _ = said(solve_files, ids, as_json=True)
    assert code == 0
    answers = [json.loads(line) for line in out.splitlines()]
    goals = [stage.goal for id in ids for stage in pack.level(id).stages]
    assert [(a["verdict"], a["par"]) for a in answers] == [(g.expect, g.par) for g in goals]


def test_solve_continues_after_an_unreadable_file(here: Path) -> None:
    (here / "plan.toml").write_text(PLAN.format(marches="[1, 1]"), encoding="utf-8")
    (here / "goalless.toml").write_text(PLAN.format(marches="[1, 1]").split("[goal]")[0], encoding="utf-8")
    (here / "huge.toml").write_text(
        ARMY.format(n=30, m=9, traitors="[0]", condition="agreement"), encoding="utf-8"
    )
    code, out, err = said(solve_files, ["none.toml", "goalless.toml", "huge.toml", "plan.toml"])
    assert code == 2
    assert out.startswith("plan.toml, stage 1: winnable, par 1 capture")
    assert "goalless.toml: there is nothing to solve" in err
    assert "huge.toml:5:9: this would send" in err


def test_the_list_hides_par_from_players_and_shows_it_to_lecturers() -> None:
    code, out, _ = said(list_levels)
    assert code == 0
    assert "[" not in out
    assert "impossible" not in out.replace(", or call it impossible", "")  # A goal may offer that choice.
    for id in campaign.shipped().ids:
        assert id in out
    _, answers, _ = said(list_levels, answers=True)
    assert "[impossible]" in answers
    assert "[winnable, par 3 lies]" in answers
    _, records, _ = said(list_levels, as_json=True)
    assert all("par" not in json.loads(line) for line in records.splitlines())


@pytest.mark.usefixtures("number_claims")
def test_replay_does_not_trust_the_recorded_result(here: Path) -> None:
    file = played("the-fourth-general", Home.default())
    code, out, _ = said(replay_files, [str(file)])
    assert code == 0
    assert "won, 3 of 3 stars" in out
    text = file.read_text(encoding="utf-8")
    forged = here / "forged.jsonl"
    forged.write_text(text.replace('"number":2', '"number":3'), encoding="utf-8")
    code, out, _ = said(replay_files, [str(forged)])
    assert code == 1
    assert "The file says won with 3 stars, but the result is not won." in out
    code, out, _ = said(replay_files, [str(forged)], as_json=True)
    assert json.loads(out)["diverges"]["line"] > 1
    stranger = here / "stranger.jsonl"
    stranger.write_text(text.replace("the-fourth-general", "no-such-level"), encoding="utf-8")
    code, out, err = said(replay_files, [str(stranger)])
    assert (code, out) == (2, "")
    assert "there is no built-in level called no-such-level" in err
    assert said(replay_files, ["none.jsonl"])[0] == 2


def test_a_saved_game_resumes_only_on_its_own_level(here: Path) -> None:
    home = Home.default()
    level = campaign.shipped().level("retreat-to-be-safe")
    session = open_session(level, home=home)
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    (unfinished,) = home.progress().unfinished
    again = resume(unfinished.path, level, home)
    assert again.drafts == {0: "retreat"}
    assert again.step.position.snapshot.spent == {"lies": 1}
    again.dispatch()
    assert again.status == "between"
    win(again)
    assert home.progress().stars("retreat-to-be-safe") == 3
    with pytest.raises(Refused, match="not of the-order"):
        resume(unfinished.path, campaign.shipped().level("the-order"), home)
    transcript = read_transcript(unfinished.path)
    assert replay(transcript, level).won


def test_the_best_attempts_are_exported_together(here: Path) -> None:
    home = Home.default()
    played("the-order", home)
    played("the-fourth-general", home)
    code, out, _ = said(export_levels, ["the-order", "the-fourth-general"], "mine.jsonl")
    assert (code, out) == (0, "mine.jsonl: 2 attempts\n")
    headers = [
        json.loads(line)
        for line in (here / "mine.jsonl").read_text(encoding="utf-8").splitlines()
        if '"format"' in line
    ]
    assert [header["level"] for header in headers] == ["the-order", "the-fourth-general"]
    assert said(export_levels, ["the-order"], "mine.jsonl")[0] == 2
    assert said(export_levels, ["last-word"], "more.jsonl")[0] == 1
    assert said(export_levels, ["no-such"], "more.jsonl")[0] == 2


def test_a_game_of_a_custom_level_is_replayed_with_its_file(here: Path) -> None:
    (here / "city.toml").write_text(CITY, encoding="utf-8")
    session = open_session(load("city.toml"), home=Home.default())
    follow(session)
    (play,) = Home.default().transcripts.glob("city-*.jsonl")
    code, _, err = said(replay_files, [str(play)])
    assert (code, "pass --levels FILE" in err) == (2, True)
    for levels in ("city.toml", "."):
        assert said(replay_files, [str(play)], levels=[levels])[:2] == (0, "city: 9 moves, won, 3 of 3 stars\n")
    (here / "city.toml").write_text(CITY.replace("depth = 4", "depth = 5"), encoding="utf-8")
    code, _, err = said(replay_files, [str(play)], levels=["city.toml"])
    assert (code, err) == (2, f"{play}: city: The level has changed since this was played.\n")


def test_all_attempts_in_a_submission_are_replayed(here: Path) -> None:
    home = Home.default()
    played("the-order", home)
    played("rule-forge", home)
    said(export_levels, ["the-order", "rule-forge"], "mine.jsonl")
    code, out, err = said(replay_files, ["mine.jsonl"])
    assert (code, err) == (0, "")
    assert [line.split()[0] for line in out.splitlines()] == ["the-order", "rule-forge"]
    assert out.count("won, 3 of 3 stars") == 2


@pytest.mark.parametrize("within", [2, 3])
def test_solve_respects_the_spending_limit(here: Path, within: int) -> None:
    text = ARMY.format(n=7, m=1, traitors="[0, 6]", condition="agreement") + f"within = {within}\n"
    (here / "army.toml").write_text(text, encoding="utf-8")
    _, out, _ = said(solve_files, ["army.toml"], as_json=True)
    assert json.loads(out)["verdict"] == ("winnable" if within == 3 else "impossible")


@pytest.mark.parametrize("condition", ["termination", "worlds", "laws"])
def test_a_goal_with_an_unknown_property_is_reported_at_its_line(here: Path, condition: str) -> None:
    text = ARMY.format(n=7, m=1, traitors="[0, 6]", condition=condition)
    (here / "army.toml").write_text(text, encoding="utf-8")
    code, _, err = said(solve_files, ["army.toml"])
    assert code == 2
    assert err.startswith(f"army.toml:9:9: oral-messages has no property “{condition}”")


def test_fix_preserves_every_byte_that_it_does_not_correct(here: Path) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    text = file.read_text(encoding="utf-8")
    crlf = text.replace("par = 3", "par = 0x9").replace("\n", "\r\n").encode()
    file.write_bytes(b"\xef\xbb\xbf" + crlf)
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    assert file.read_bytes() == b"\xef\xbb\xbf" + text.replace("\n", "\r\n").encode()
    goal = text[text.index("[goal]") : text.index("[text]")]
    unusual = 'goal = { break = "agreement", measure = """lies""", expect = "winnable" }\n'
    text = text.replace(goal, "").replace("[scenario]", unusual + "\n[scenario]")
    file.write_text(text, encoding="utf-8")
    assert said(check_paths, [str(file)], fix=True)[0] == 1
    assert file.read_text(encoding="utf-8") == text


@pytest.mark.parametrize(
    ("goal", "mended"),
    [
        (
            'goal = { break = "agreement", measure = "lies", expect = "winnable" }  # a goal',
            'goal = { break = "agreement", measure = "lies", par = 3, expect = "winnable" }  # a goal',
        ),
        (
            "goal = {break='agreement',measure  =  'lies'}",
            "goal = {break='agreement',measure  =  'lies', par = 3}",
        ),
        (
            'goal = { par = 11, break = "agreement", measure = "lies" }',
            'goal = { par = 3, break = "agreement", measure = "lies" }',
        ),
        (
            'goal = {\n  measure = "lies",  # counted\n  break = "agreement",\n}',
            'goal = {\n  measure = "lies", par = 3,  # counted\n  break = "agreement",\n}',
        ),
        (
            'goal.measure = "lies"\ngoal.break = "agreement"',
            'goal.measure = "lies"\ngoal.par = 3\ngoal.break = "agreement"',
        ),
    ],
)
def test_fix_corrects_a_goal_in_any_toml_syntax(here: Path, goal: str, mended: str) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    text = file.read_text(encoding="utf-8")
    text = text.replace(text[text.index("[goal]") : text.index("[text]")], "")
    file.write_text(text.replace("[scenario]", f"{goal}\n[scenario]"), encoding="utf-8")
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    assert file.read_text(encoding="utf-8") == text.replace("[scenario]", f"{mended}\n[scenario]")


def test_fix_does_not_write_a_par_that_other_checks_refute(here: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    wrong = file.read_text(encoding="utf-8").replace("par = 3", "par = 4")
    # Where what the oracle proves does not stand a play, its par proves nothing.
    refuted = "the oracle's line costs 1, not 2"
    monkeypatch.setattr(RandomPlayout, "problems", lambda *_: iter([refuted]))
    file.write_text(wrong, encoding="utf-8")
    code, _, err = said(check_paths, [str(file)], fix=True)
    assert code == 1
    assert refuted in err
    assert file.read_text(encoding="utf-8") == wrong


@pytest.mark.soak
def test_a_wrong_claim_number_is_reported_once_at_its_line(here: Path) -> None:
    text = earlier_file("three-all").read_text(encoding="utf-8")
    assert text.count("number = 4") == 1
    (here / "three.toml").write_text(text.replace("number = 4", "number = 77"), encoding="utf-8")
    code, _, err = said(check_paths, ["three.toml"])
    assert code == 1
    assert len(err.splitlines()) == 1
    before = text[: text.index("number = 4")]
    line, column = before.count("\n") + 1, len(before) - before.rfind("\n")
    assert err.startswith(f"three.toml:{line}:{column}: the answer to the claim's question is 4, not 77")


@pytest.mark.soak
def test_an_infeasible_script_is_caught_by_check(here: Path) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    text = file.read_text(encoding="utf-8").replace("traitors = [0, 6]", "traitors = [0, 6]\ncrashes = 1")
    crash = "[cast.scheduler]\ncrash = [{ general = 1, round = 1, reaches = [2] }]\n\n[player]"
    file.write_text(text.replace("[player]", crash), encoding="utf-8")
    code, _, err = said(check_paths, [str(file)])
    assert code == 1
    assert "a script cannot be followed: L1 does not send to all of these in round 1" in err


@pytest.mark.soak
def test_check_still_notices_the_placeholder_of_an_older_template(here: Path) -> None:
    said(write_template, "seven-tents")
    file = here / "seven-tents.toml"
    text = file.read_text(encoding="utf-8")
    assert "in about 18 words" in text
    file.write_text(text.replace("in about 18 words", "in at most 100 words"), encoding="utf-8")
    assert "still to write: idea, theorem, before and" in said(check_paths, ["seven-tents.toml"])[1]
