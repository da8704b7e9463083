"""Random games cross-check the oracle: each deliberately injected error is detected."""

import io
import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

import levels.certification.random_plays
import levels.stage.advice.hints
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.certification.random_plays import RandomPlayout
from levels.format.campaign import shipped
from levels.format.level import Level
from levels.format.load import loads
from levels.generals.tasks.law import LawDesign, law_hint, law_labels
from levels.stage.advice.hints import HintContext, OracleHint, Tier
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from tests.earlier_levels import number_claim_pack
from tests.levels.samples import STAGED, TWO_ROUNDS
from tests.quick_wins import quick_wins
from tests.soak import soak, times_scale
from tui.cli.commands.check import check_paths
from tui.view.reports.certification import certify

PACK = number_claim_pack()
PLAYS = 12

Wrong = Callable[[PlayableStage, Run[Any], Solution], Solution]


def erring(monkeypatch: pytest.MonkeyPatch, wrong: Wrong) -> None:
    """The plays at random hear what a wrong oracle says; the rest of the game hears the true one."""

    def said(
        playing: PlayableStage, run: Run[Any] | None = None, limits: SearchLimits = DEFAULT_LIMITS
    ) -> Solution:
        at = playing.begin() if run is None else run
        return wrong(playing, at, solve(playing, at, limits))

    monkeypatch.setattr(levels.certification.random_plays, "solve", said)


def faults(level: Level, plays: int = PLAYS) -> list[str]:
    """What is found, each once."""
    found = (fault for stage in level.stages for fault in RandomPlayout(stage).problems(plays))
    return list(dict.fromkeys(found))


def two_rounds() -> Level:
    return loads(TWO_ROUNDS, "two-rounds.toml")


# The true oracle.


@pytest.mark.soak
@pytest.mark.parametrize("id", shipped().ids)
@pytest.mark.usefixtures("shared_answers")
@quick_wins()
def test_a_correct_level_has_no_findings(id: str) -> None:
    level = shipped().level(id)
    # With standing orders, the oracle needs several verdicts for each new position.
    assert faults(level, times_scale(2 if level.has_nights else 20)) == []


def test_a_rule_level_has_no_findings() -> None:
    assert faults(PACK.level("rule-forge"), 2) == []


@pytest.mark.parametrize("text", [TWO_ROUNDS, STAGED])
def test_other_levels_have_no_findings(text: str) -> None:
    assert faults(loads(text, "a.toml")) == []


def test_the_same_seeds_give_the_same_games() -> None:
    (stage,) = two_rounds().stages
    once, again = RandomPlayout(stage), RandomPlayout(stage)
    assert list(once.problems(PLAYS)) == list(again.problems(PLAYS)) == []
    assert once._checked == again._checked
    assert len(once._checked) > 5


# Oracles that err.


def _dearer(_: PlayableStage, __: Run[Any], true: Solution) -> Solution:
    return true if true.par is None else replace(true, par=true.par + 1)


def _dearer_at_first(playing: PlayableStage, run: Run[Any], true: Solution) -> Solution:
    first = run.picks == playing.begin().picks
    return _dearer(playing, run, true) if first else true


def _cheaper(_: PlayableStage, __: Run[Any], true: Solution) -> Solution:
    return replace(true, par=true.par - 1) if true.par else true


def _dearer_by_its_line(playing: PlayableStage, run: Run[Any], true: Solution) -> Solution:
    """It proves a line that wins, and there is a cheaper one: only another play shows that."""
    if true.par is None or run.picks != playing.begin().picks:
        return true
    line = playing.finish(playing.dispatch(run, {0: "retreat", 1: "retreat"}))
    while not playing.judge(line).reached:
        line = _everything(playing, run)
    return replace(true, par=playing.spent(line), run=line, turn=None, shows=())


def _everything(playing: PlayableStage, run: Run[Any]) -> Run[Any]:
    """The line in which all that can be a lie is one."""
    while batch := playing.batch(run):
        run = playing.dispatch(run, dict.fromkeys(range(len(batch)), "retreat"))
    return run


def _honest_line(playing: PlayableStage, run: Run[Any], true: Solution) -> Solution:
    return true if true.run is None else replace(true, run=playing.finish(run), turn=None, shows=())


def _hopeless(_: PlayableStage, __: Run[Any], true: Solution) -> Solution:
    return replace(true, verdict="impossible", par=None, run=None, argument=("It cannot be.",))


@pytest.mark.parametrize("wrong", [_dearer, _dearer_at_first, _cheaper])
@pytest.mark.parametrize("level", ["two-rounds", "retreat-to-be-safe", "last-word", soak("three-all")])
def test_a_wrong_par_is_detected(wrong: Wrong, level: str, monkeypatch: pytest.MonkeyPatch) -> None:
    erring(monkeypatch, wrong)
    found = faults(two_rounds() if level == "two-rounds" else PACK.level(level))
    assert any(re.fullmatch(r"the oracle's line after \d choices costs \d, not \d", fault) for fault in found)


def test_a_par_that_a_random_game_beats_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    erring(monkeypatch, _dearer_by_its_line)
    found = faults(two_rounds())
    assert any(fault.endswith("but a play wins with 2") for fault in found)
    assert not any("costs" in fault and "line" in fault for fault in found)


@pytest.mark.parametrize("level", ["two-rounds", "retreat-to-be-safe", "three-all"])
def test_a_solution_that_does_not_win_is_detected(level: str, monkeypatch: pytest.MonkeyPatch) -> None:
    erring(monkeypatch, _honest_line)
    found = faults(two_rounds() if level == "two-rounds" else PACK.level(level))
    assert any(re.fullmatch(r"the oracle's line after \d choices does not win", fault) for fault in found)


@pytest.mark.parametrize("id", ["two-rounds", "last-word", "retreat-to-be-safe", "three-tents", "the-order"])
def test_a_false_impossible_verdict_is_refuted_by_a_win(id: str, monkeypatch: pytest.MonkeyPatch) -> None:
    erring(monkeypatch, _hopeless)
    found = faults(two_rounds() if id == "two-rounds" else PACK.level(id), 60)
    assert any(fault.endswith("but a play wins from there") for fault in found)


def test_a_false_winnable_verdict_is_refuted_by_its_solution(monkeypatch: pytest.MonkeyPatch) -> None:
    def hopeful(playing: PlayableStage, run: Run[Any], true: Solution) -> Solution:
        return replace(true, verdict="winnable", par=1, run=playing.finish(run))

    erring(monkeypatch, hopeful)
    assert "the oracle's line after 7 choices does not win" in faults(PACK.level("another-round"), 1)


def test_an_oracle_that_gives_up_midway_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    def tired(playing: PlayableStage, run: Run[Any], true: Solution) -> Solution:
        return true if run.picks == playing.begin().picks else replace(true, verdict="unknown", par=None)

    erring(monkeypatch, tired)
    assert any(fault.startswith("the oracle gives up after 2 choices: ") for fault in faults(two_rounds()))


def test_an_unknown_verdict_gives_no_findings(monkeypatch: pytest.MonkeyPatch) -> None:
    erring(monkeypatch, lambda _, __, true: replace(true, verdict="unknown", par=None))
    assert faults(two_rounds()) == []


# Hints that err.


@pytest.mark.parametrize(
    ("tier", "wrong", "fault"),
    [
        (1, {"process": 3}, "names a general who does not matter"),
        (2, {"round": 3}, "leads to a position that is impossible"),
        (3, {"label": "attack"}, "is not a move of the winning line"),
        (3, {"place": 1}, "is not a move of the winning line"),
    ],
)
def test_a_wrong_hint_is_detected(
    tier: Tier, wrong: dict[str, Any], fault: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    true = levels.stage.advice.hints.hint

    def misleading(asked: HintContext, told: Tier) -> OracleHint:
        right = true(asked, told)
        at_first = asked.run.picks == asked.playing.begin().picks
        return replace(right, text="Trust me.", **wrong) if told == tier and at_first else right

    monkeypatch.setattr(levels.stage.advice.hints, "hint", misleading)
    found = faults(two_rounds())
    assert f"hint {tier} after 0 choices, “Trust me.”, {fault}" in found


def test_a_hint_with_a_wrong_cell_value_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    true = levels.stage.advice.hints.hint

    def misleading(asked: HintContext, told: Tier) -> OracleHint:
        right = true(asked, told)
        return replace(right, label="retreat" if right.label == "attack" else "attack") if told == 3 else right

    monkeypatch.setattr(levels.stage.advice.hints, "hint", misleading)
    (fault, *_) = faults(PACK.level("count-the-notes"), 1)
    assert fault.startswith("hint 3 after 0 choices")
    assert fault.endswith("names a wrong value")


def test_an_empty_hint_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(levels.stage.advice.hints, "hint", lambda _, tier: OracleHint(tier, ""))
    assert faults(PACK.level("another-round"), 1)[0] == "hint 1 after 7 choices, “”, is empty"


def test_a_rule_hint_that_repeats_a_world_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    true = law_hint

    def stale(run: Run[Any], tier: int) -> Any:
        # The world of the beginning is named for ever.
        return true(Run(run.model), tier)

    monkeypatch.setattr("levels.generals.tasks.law.law_hint", stale)
    walk = RandomPlayout(PACK.level("rule-forge").stages[0])
    assert isinstance(walk.playing.model, LawDesign)
    first = true(walk.playing.begin(), 1)[1]
    labels = law_labels(walk.playing.begin(), first)
    after = walk.playing.dispatch(walk.playing.begin(), labels)
    found = list(walk.along([after]))
    assert found
    assert all(fault.endswith("names a world that breaks no remaining law") for fault in found)


# Plays that stop.


STILL = """\
format = 1
id = "still"
title = "Still"
source = "Lamport 1998"
idea = "None."
theorem = "None."
[scenario]
protocol = "lamport-mutex"
generals = 2
captures = 1
[player]
role = "city"
[goal]
break = "mutual-exclusion"
measure = "captures"
par = 1
[text]
before = "Letters."
won = "Won."
"""


def test_a_stuck_game_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    level = loads(STILL, "still.toml")
    standstill = "a play is stuck: it is not over, and the player has no choice"
    assert standstill not in faults(level)
    # The others may go so far before the player is asked again, and no further.
    monkeypatch.setattr("levels.stage.turns.MAX_PREVIEW_CHOICES", 1)
    assert standstill in faults(level)


def test_a_game_that_ends_without_a_result_is_detected(monkeypatch: pytest.MonkeyPatch) -> None:
    true = PlayableStage.judge

    def undecided(self: PlayableStage, run: Run[Any]) -> Any:
        judgement = true(self, run)
        return replace(judgement, reached=None, why="nobody knows") if run.over else judgement

    monkeypatch.setattr(PlayableStage, "judge", undecided)
    assert "a play ends without a result: nobody knows" in faults(two_rounds(), 2)


# What `check` says of it.


def test_check_reports_the_finding_at_the_goal(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    erring(monkeypatch, _honest_line)
    file = tmp_path / "two-rounds.toml"
    file.write_text(TWO_ROUNDS, encoding="utf-8")
    line = TWO_ROUNDS.split("\n").index("[goal]") + 1
    out, err = io.StringIO(), io.StringIO()
    assert check_paths([str(file)], out=out, err=err) == 1
    told = err.getvalue().splitlines()
    assert told[0] == (
        f"{file}:{line}:2: the oracle's line after 0 choices does not win. This may be a bug in Strategikon: "
        "please report it with this file, and try another goal or scenario"
    )
    # One finding is enough to look for the cause.
    assert len(told) == 3
    assert out.getvalue() == ""


def test_check_names_the_stage(monkeypatch: pytest.MonkeyPatch) -> None:
    def in_the_second(playing: PlayableStage, _: Run[Any], true: Solution) -> Solution:
        return _dearer(playing, _, true) if playing.stage.scenario.depth == 5 else true

    erring(monkeypatch, in_the_second)
    findings = certify(loads(STAGED, "two-boards.toml"), plays=4).findings
    walked = [finding for finding in findings if "line after" in finding.message]
    assert walked
    assert {finding.path for finding in walked} == {("stage", 1, "goal")}


def test_positions_of_the_reference_solution_are_checked_too(monkeypatch: pytest.MonkeyPatch) -> None:
    """The reference solution visits a position that no random game reaches."""
    level = two_rounds()
    monkeypatch.setattr(RandomPlayout, "problems", lambda *_: iter(()))
    assert certify(level).findings == ()
    erring(monkeypatch, _dearer)
    assert {finding.path for finding in certify(level).findings} == {("goal",)}
    assert certify(level, plays=0).findings == ()
