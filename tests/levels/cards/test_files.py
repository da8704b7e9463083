"""Reading a file of standing orders, and checking its nights."""

from pathlib import Path
from random import Random

import pytest

from engine.language.setup import HandlerId, Handlers, Line
from engine.oracle.question import SearchLimits
from levels.cards.certify import problems_of
from levels.format.io.errors import LevelErrors
from levels.format.io.toml_source import source_of
from levels.format.load import level_in
from levels.format.orders.stages import nights_of
from levels.game.session import LevelSession
from tests.levels.cards.examples import TEXTS, nights, nights_in, source
from tests.levels.stages import win
from tests.soak import times_scale
from tui.cli.entry import run
from tui.view.reports.certification import certify

pytestmark = pytest.mark.slow

CLERK = HandlerId("server", "PAY")


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (
            'code = "flag = True"',
            'code = "flg = True"',
            "there is no variable “flg” here: did you mean “flag”?",
        ),
        ('code = "last = number"', 'code = "import os"', "imports are not allowed: delete this line"),
        ('code = "if flag: …"', 'code = "if flag: stop()"', "write … where the setting goes"),
        ('current = "1"', 'current = "1 // 0"', "zero"),
        ('happy = "count(', 'happy = "cuont(', "did you mean “count”?"),
        ('["price-unpaid"]', '["price-unpayd"]', "did you mean “price-unpaid”?"),
        ("blocks.PAY =", "blocks.PAYS =", "did you mean “PAY”?"),
        ('kept = { paid = "()"', 'kept = { number = "()"', "“number” already means something else"),
        ("Clerk.paid, it) > 1", "Clerk.payd, it) > 1", "did you mean “paid”?"),
        ("Rider {it} has", "Rider {it has", "a brace has no partner"),
        ('["forget", "last"', '["forgot", "last"', "did you mean “forget”?"),
        ('["compare: equal to"', '["compare"', "write “compare: equal to” or “compare: below”"),
        ('start" = ["ask", "turn"]', 'start" = ["ask", "pay"]', "“client.start”: put it in “server.PAY”"),
        (', victims = ["Clerk"]', "", "say who may crash"),
        ('victims = ["Clerk"]', 'victims = ["Clark"]', "did you mean “Clerk”?"),
        ('captures = "any" }]', "capture = 1 }]", "captures"),
    ],
)
def test_a_mistake_is_reported_at_its_line_with_a_remedy(old, new, message):
    with pytest.raises(LevelErrors) as caught:
        nights_in(source("old-paymaster", old, new))
    [error] = caught.value.errors
    assert message in error.message
    assert (error.file, error.line) == (
        "old-paymaster.toml",
        TEXTS["old-paymaster"].split(old)[0].count("\n") + 1,
    )


def test_a_card_that_exists_but_was_not_dealt_is_called_that():
    with pytest.raises(LevelErrors) as caught:
        nights_in(source("old-paymaster", '["forget", "last"', '["last"'))
    [error] = caught.value.errors
    assert error.message.startswith("the player has not been dealt the card “forget”")
    assert error.message.endswith("add it to this night's “new”")
    assert "forget" in error.source_line


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("format = 2", "format = 1", "to use “faults”, write format = 2"),
        (
            'faults = { lost = "any" }',
            'faults = { lost = "any" }\nrule = "Any."',
            "remove “enemies” and",
        ),
        ('title = "Three riders"', 'title = "Three riders"\nrule = "Any."', "cannot have “rule”"),
        ('title = "Three riders"', 'title = "Three riders"\nenemies = [{}]', "needs more keys: add faults"),
        ("asynchronous = true }", "asynchronous = true }\nrounds = 2", "write rounds = 0"),
        ('lost = "any"', 'lost = "any", asynchronous = true', "cannot be combined with “lost”"),
        ('lost = "any"', 'lost = "any", bounds = { client = 2 }', "there is no bound “client”"),
        ('lost = "any"', 'lost_only = ["PAY"]', "“lost_only” needs “lost”"),
        ('lost = "any"', 'lost = "any", lost_only = ["from Clark"]', "did you mean “Clerk”?"),
        ("asynchronous = true }", "asynchronous = true, bounds = { clint = 2 } }", "did you mean “client”?"),
        ('["Clerk"] }', '["Clark"] }', "did you mean “Clerk”?"),
    ],
)
def test_a_fault_model_that_does_not_fit_is_refused(old, new, message):
    with pytest.raises(LevelErrors, match=message):
        nights_in(source("paymaster", old, new))


@pytest.mark.parametrize(
    ("faults", "rule"),
    [
        ("", "Every letter arrives on time."),
        ('lost = "any", crashes = 2', "Any letter may be lost. Anybody may faint, up to 2 times in total."),
        (
            "asynchronous = true, crashes = 1",
            "Any letter may be lost, late or repeated. One faint may strike anybody.",
        ),
        ('asynchronous = true, crashes = 1, victims = ["Clerk"]', "repeated. The clerk may faint once."),
    ],
)
def test_the_rule_is_made_from_the_fault_model(faults, rule):
    first, second, *_ = nights_in(source("paymaster", 'lost = "any"', faults))
    assert first.rule.endswith(rule)
    assert second.rule == first.rule


def test_a_redefined_card_may_not_lose_a_setting_that_a_line_could_have():
    card = '[night.cards.compare]\nrole = "server"\ntext = "Compare"\ncode = "stop()"\n'
    with pytest.raises(LevelErrors, match="any of its 4 settings: keep as many"):
        nights_in(source_of(f"{TEXTS['paymaster']}\n{card}".encode(), "paymaster.toml"))


@pytest.mark.soak
@pytest.mark.parametrize("level", TEXTS)
@pytest.mark.usefixtures("shared_verdicts")
def test_a_file_with_a_line_missing_is_refused_or_gets_verdicts(level):
    count = times_scale(40)
    lines, refused = [line for line in TEXTS[level].split("\n") if line], 0
    for line in Random(count).sample(lines, min(count, len(lines))):
        try:
            found = nights_in(source(level, line))
        except LevelErrors:
            refused += 1
        else:
            verdicts = [night.verdict(night.solution, SearchLimits(states=50)) for night in found]
            assert all(each.holds is not False or each.attack.failure for each in verdicts)
    assert refused


def test_a_card_is_offered_only_where_the_letter_has_its_fields():
    night = nights("paymaster")[2]
    assert Line("stale") in night.offered(HandlerId("client", "DONE"))
    assert {line.card for line in night.offered(HandlerId("client", "timer"))} == {"ask", "turn", "cross"}


def test_the_players_orders_carry_over_without_the_retired_cards():
    _, second, third, *_ = nights("paymaster")
    own = second.solution | {CLERK: (Line("flag"), Line("done"), Line("pay"))}
    assert third.opening(own) == own | {CLERK: (Line("done"), Line("pay"))}


@pytest.mark.soak
def test_a_level_in_format_1_passes_certification():
    certificate = certify(level_in(source("old-paymaster")))
    assert (certificate.findings, certificate.stars) == ((), 3)


@pytest.mark.parametrize(
    ("old", "new", "path", "message"),
    [
        ('timer" = ["ask", "turn"]', 'timer" = ["ask"]', ("solution",), "which fail: Anna waits for ever"),
        ('captures = "any"', "captures = 1", ("wrong", "one retry"), "this wrong design wins"),
        ('captures = "any"', "captures = 0", (), "already hold"),
        ('start" = ["ask", "turn"]', 'start" = ["ask", "turn", "turn"]', ("solution",), "shorter orders win"),
    ],
)
def test_a_night_that_is_not_as_its_author_believes_is_reported(old, new, path, message):
    problems = problems_of(nights_in(source("old-paymaster", old, new))[0], Handlers())
    assert message in {each.path: each.message for each in problems}[("night", 0, *path)]


def test_a_card_that_fails_when_it_runs_is_never_a_win_and_is_reported_at_its_code():
    first = nights_in(source("paymaster", "flag = True", "flag = paid[5]"))[0]
    assert first.verdict(first.solution).holds is None
    assert [each.path for each in problems_of(first, Handlers())] == [("cards", "flag", "code")]


TWO_PHASE_COMMIT = Path(__file__).parents[3] / "docs/examples/two-phase-commit.toml"


@pytest.mark.soak
def test_the_example_of_two_phase_commit_can_be_won_and_refutes_its_wrong_designs():
    level = level_in(source_of(TWO_PHASE_COMMIT.read_bytes(), TWO_PHASE_COMMIT.name))
    win(session := LevelSession(level))
    assert session.status == "won"
    assert all(night.verdict(each).attack for night in nights_of(level) for each in night.wrong.values())


@pytest.mark.soak
def test_the_example_of_two_phase_commit_passes_check():
    assert run(["check", str(TWO_PHASE_COMMIT)]) == 0
