"""`check` catches an author's mistakes, and no letter vanishes without a word."""

import json
from pathlib import Path
from random import Random

import pytest

from engine.language.setup import HandlerId, Line
from levels.cards.certify import lint
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.format.orders.stages import nights_of
from levels.game import moves
from levels.war_room.own_clusters import open_cluster
from tests.levels.cards.examples import SUPPER, random_orders
from tests.levels.cards.reference import Reference
from tests.tui.view.cards.card_boards import board_text
from tui.cli.entry import run
from tui.view.cards.run import NightRun
from tui.view.reports.orders_file import run_text

WHEN = 'when = "step.captured"'
WAIT = "wait = {"
DIAGNOSIS = ("diagnosis", 0, "when")
TO_SELF = ('code = "send(Bruno, COME)"', 'code = "send(Bruno, COME); send(me, YES)"')


def changed(*pairs, format=1):
    text = SUPPER.replace("format = 1", f"format = {format}")
    for old, new in pairs:
        assert old in text
        text = text.replace(old, new, 1)
    return text


def when(condition):
    return WHEN, f'when = "{condition}"'


def card(table):
    return WAIT, f'extra = {{ role = "host", text = "Extra", {table} }}\n{WAIT}'


def problems(*pairs):
    return {each.path: each.message for part in lint(nights_of(loads(changed(*pairs)))) for each in part}


@pytest.fixture
def check(tmp_path, monkeypatch, capsys):
    """The exit code and the output of `check`."""
    monkeypatch.chdir(tmp_path)

    def checked(text, *options):
        Path("supper.toml").write_text(text, encoding="utf-8")
        return run(["check", "supper.toml", *options]), "".join(capsys.readouterr())

    return checked


@pytest.mark.parametrize(
    ("change", "path", "message"),
    [
        (when("'cal' in step.ran"), DIAGNOSIS, "no card “cal” here: did you mean “call”?"),
        (when("step.cards[:1] == ('wiat',)"), DIAGNOSIS, "did you mean “wait”?"),
        (when("{'rlax'} <= set(step.ran)"), DIAGNOSIS, "did you mean “relax”?"),
        (when("step.event in ('COME', 'YESS')"), DIAGNOSIS, "did you mean “YES”?"),
        (when("any(count(s.sent, 'COM') for s in steps)"), DIAGNOSIS, "did you mean “COME”?"),
        (when("steps[-1].who != 'Ana'"), DIAGNOSIS, "did you mean “Anna”?"),
        (when("step.who == Anna"), DIAGNOSIS, "never equals a name: add .name"),
        (when("step.sure"), DIAGNOSIS, "no attribute of a step called “sure”"),
        (when("step.before.captured"), DIAGNOSIS, "called “captured”"),
        (("{step.event} was", "{step.event == 'tmer'} was"), ("diagnosis", 0, "says"), "did you mean “timer”?"),
        (
            ("not Bruno.calls", "not Anna.calls"),
            ("goals", "fooled", "never"),
            "variable of a host called “calls”",
        ),
        (("not Bruno.calls", "any(g.sure for g in guests)"), ("goals", "fooled", "never"), "of a guest called"),
        (("not Bruno.calls", "Bruno.name == 'Brunno'"), ("goals", "fooled", "never"), "did you mean “Bruno”?"),
        (("calls = min", "if sender == 'Ann': stop()\\ncalls = min"), ("cards", "answer", "code"), "“Anna”?"),
        (("sure = True; ", "if sure == 'yse': sure = 'yes'\\n"), ("cards", "relax", "code"), "mean “yes”?"),
        (
            ('captures = "any"', 'captures = "any", captures_only = "kind == \'CME\'"'),
            ("night", 0, "enemies", 0, "captures_only"),
            "did you mean “COME”?",
        ),
        (
            ("[roles.host]", '[words]\nnames = { Ana = "Ann" }\n[roles.host]'),
            ("words", "names", "Ana"),
            "“Anna”?",
        ),
        (card('code = "stop()"'), ("cards", "extra"), "never dealt"),
        (
            ("nagged = {", 'spare = { never = "False", says = "No." }\nnagged = {'),
            ("goals", "spare"),
            "no night",
        ),
        (when("step.early"), DIAGNOSIS, "can never apply"),
        (when("step.captured and step.event == 'timer'"), DIAGNOSIS, "can never apply"),
        (when("step.event == 'YES' and 'answer' in step.ran"), DIAGNOSIS, "can never apply"),
        (when("any(s.crashed and s.who == 'Anna' for s in steps)"), DIAGNOSIS, "can never apply"),
        (when("step.event == 'restart' or False"), DIAGNOSIS, "can never apply"),
        (
            (
                "[[night]]",
                '[[diagnosis]]\ngoal = ["worried"]\nsays = "No."\n'
                'when = "step.at and step.captured"\n[[night]]',
            ),
            ("diagnosis", 1, "when"),
            "an earlier one fits whenever it does",
        ),
        (TO_SELF, ("cards", "call", "code"), "write format = 2"),
    ],
    ids=lambda value: value[1][:40] if isinstance(value, tuple) and isinstance(value[1], str) else "",
)
def test_a_mistake_is_reported_once_at_its_key(change, path, message):
    found = problems(change)
    assert list(found) == [path]
    assert message in found[path]


@pytest.mark.parametrize(
    "condition",
    [
        "not step.early",
        "step.who < 'M'",
        "step.event[:3] == 'sta'",
        "step.early or step.captured",
        "step.crashed and step.who == 'Bruno'",
        "step.event in ('timer', step.event)",
        "step.sender[0] == 'A' and step.before.calls",
        "step.who == Anna.name and any(s.event == 'COME' and 'YES' in s.sent for s in steps)",
    ],
)
def test_a_condition_that_can_hold_is_not_reported(condition):
    assert problems(when(condition)) == {}


@pytest.mark.parametrize(
    ("opened", "message"), [("", "fits no open block"), ('"host.restart", ', "can never run")]
)
def test_a_card_that_is_dealt_but_can_never_run_is_reported(opened, message):
    found = problems(
        card('code = "stop()", only = ["restart"]'),
        ("blocks = { start", 'blocks = { restart = "Later", start'),
        ("new = [", 'new = ["extra", '),
        ("open = [", f"open = [{opened}"),
    )
    assert message in found["cards", "extra"]


def test_a_value_that_looks_misspelt_is_only_a_doubt():
    text = changed(("sure = True; ", "if sure == 'yse': sure = 'yes'\\n"), format=2)
    assert list(map(len, lint(nights_of(loads(text))))) == [0, 1]


def test_a_constant_that_only_a_later_night_defines_is_reported():
    found = problems(
        ("calls + 1, 2", "calls + 1, MOST or 2"), ("attack_wins", 'constants = { MOST = "2" }\nattack_wins')
    )
    assert found == {
        ("cards", "answer", "code"): "“MOST” has no value in night 1: add it to that night's “constants”"
    }


@pytest.mark.soak
def test_the_campaign_has_none_of_these_mistakes():
    for level in (each for each in shipped().levels if each.has_nights):
        assert lint(nights_of(level)) == ([], [])


@pytest.mark.soak
def test_an_unknown_name_is_an_error_in_format_2_and_a_warning_in_format_1(check):
    message = "there is no card “cal” here: did you mean “call”?"
    code, output = check(changed(when("'cal' in step.ran")))
    assert (code, output.splitlines()[-1]) == (0, f"supper.toml: warning: line 32: {message}")
    assert check(changed(when("'cal' in step.ran"), format=2)) == (1, f"supper.toml:32:1: {message}\n")


@pytest.mark.soak
def test_a_process_that_is_compared_with_a_variable_gets_a_warning(check):
    code, output = check(changed(when("Anna.sure == Bruno"), format=2))
    assert code == 0
    assert "warning: line 32: “Bruno” is a process, which never equals a name: add .name to it" in output


@pytest.mark.soak
def test_a_part_that_never_applies_is_only_a_warning(check):
    code, output = check(changed(when("step.early"), format=2), "--format", "json")
    assert code == 0
    assert json.loads(output)["warnings"][0].startswith("line 32: this diagnosis can never apply")


@pytest.mark.soak
def test_the_run_that_breaks_a_solution_is_shown_in_every_format(check):
    text = changed(('"host.timer" = ["call", "wait"]', '"host.timer" = ["call"]'))
    code, output = check(text)
    steps = [line.strip() for line in output.splitlines()[1:8]]
    assert code == 1
    assert steps == [
        "1. Anna begins.",
        "call: sends COME to Bruno",
        "wait: starts the timer",
        "2. The enemy captures COME.",
        "3. Anna's timer runs out.",
        "call: sends COME to Bruno",
        "4. The enemy captures COME.",
    ]
    assert json.loads(check(text, "--format", "json")[1].splitlines()[0])["run"] == steps
    assert "%0A  4. The enemy captures COME.\n" in check(text, "--format", "github")[1]


def test_a_letter_to_oneself_arrives_in_format_2_only():
    old, new = (loads(changed(TO_SELF, format=each)) for each in (1, 2))
    assert old.play_digest != new.play_digest
    [old, new] = nights_of(old)[0], nights_of(new)[0]
    assert old.verdict(old.solution).holds
    fooled = NightRun(new, new.verdict(new.solution).attack)
    assert fooled.trace.failure.goal == "fooled"
    assert "YES to self" in board_text(fooled)


def test_a_letter_to_oneself_arrives_in_the_live_cluster():
    night = nights_of(loads(changed(TO_SELF, format=2)))[0]
    session = open_cluster(night, night.solution | {HandlerId("guest", "COME"): ()})
    session.play(moves.RunTo(90))
    assert session.run.now.states[0].variables == (True,)


def test_verdicts_with_letters_to_oneself_agree_with_the_second_method():
    level = loads(
        changed(TO_SELF, ('"fooled", "worried"', '"worried"'), ('"any" }', "1, reorders = true }"), format=2)
    )
    night, rng = nights_of(level)[0], Random(2)
    tried = [random_orders(night, rng) for _ in range(30)]
    found = [attack and attack.fault_count for attack in (night.verdict(each).attack for each in tried)]
    assert found == [Reference(night.setups[0], each).fewest_tricks() for each in tried]
    assert len(set(found)) > 1


@pytest.mark.parametrize(
    ("change", "night", "line"),
    [
        (TO_SELF, 0, "call: sends COME to Bruno; YES to Anna is dropped, as a message to oneself"),
        (("[cards]", 'ignores = { COME = "True" }\n[cards]'), 0, "COME never reaches Bruno: Bruno ignores it"),
        (("", ""), 2, "COME never reaches Bruno: Bruno is dead by then"),
    ],
)
def test_a_run_accounts_for_the_letters_that_nobody_reads(change, night, line):
    night = nights_of(loads(changed(change)))[night]
    attack = night.verdict(night.solution | {HandlerId("host", "timer"): (Line("call"),)}).attack
    assert line in [each.strip() for each in run_text(NightRun(night, attack))]
