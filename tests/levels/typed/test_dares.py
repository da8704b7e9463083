"""A wrong protocol on any page becomes a dare, whose known attack can be played by hand."""

import zlib
from dataclasses import replace
from io import StringIO
from random import Random

import pytest

from levels.cards.puzzle import NoPuzzleError
from levels.format.campaign import shipped
from levels.format.friend_code import FriendCodeError, OrdersCode, parse_friend_code
from levels.format.io.toml_text import toml_text
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.game.dares import dare_with
from levels.game.fooled import open_sent
from levels.game.move_rules import Refused
from levels.typed.attack.dare import DARE_NIGHT, MAX_BYTES, dare_code, dare_file, dare_of, ruling_on, setups_in
from levels.typed.certify import problems_of
from levels.typed.rulings import rule, tidied
from tests.levels.typed.dares import checked_target, wrong_protocols
from tests.released.page_codes_helpers import LEVEL, STARTER, with_noise
from tests.soak import soak, times_scale
from tui.cli.entry import run

pytestmark = pytest.mark.slow

PAGES = [each.id for each in shipped().levels if each.is_page]
QUICK = ("first-page", "sealed-orders", "one-gate", "town-crier")


def line_with(packed: bytes, level: str = LEVEL.id) -> str:
    return OrdersCode(level, OrdersCode.version_of(LEVEL.play_digest), DARE_NIGHT, int.from_bytes(packed)).line


@pytest.mark.parametrize(
    ("id_", "count"), [*((each, 1) for each in QUICK), *(soak(each, times_scale(3)) for each in PAGES)]
)
def test_wrong_protocols_become_dares(id_, count):
    level, targets, reasons = shipped().level(id_), [], []
    for _, text in wrong_protocols(level)[:count]:
        try:
            ruling = rule(page_of(level), tidied(text), full_proof=False)
            targets.append(checked_target(dare_code(level, ruling).line))
        except NoPuzzleError as error:
            reasons.append(str(error))
    assert targets, reasons
    for reason in reasons:
        assert any(each in reason for each in ("fails even if", "a dare may take", "too many", "endless lies"))


def test_a_code_is_the_same_whatever_the_comments_and_passes_check():
    line = dare_with(LEVEL, ruling_on(LEVEL, STARTER)).line
    assert dare_with(LEVEL, ruling_on(LEVEL, f"# By Ada\n{STARTER}")).line == line
    assert not list(problems_of(page_of(open_sent(line, None))))


def test_a_longer_attack_makes_a_dare_too():
    checked_target(dare_with(LEVEL, replace(ruling_on(LEVEL, STARTER), effort=10)).line)


@pytest.mark.parametrize("id_", ["town-crier", soak("same-page"), soak("nine-towns")])
def test_a_dare_can_have_an_input_that_the_enemy_made_up(id_):
    level = shipped().level(id_)
    dare = dare_of(ruling_on(level, level.data["page"]["starter"]))._replace(situation=-1)
    opened = page_of(loads(toml_text(dare_file(level, dare, "a test", "Test")))).target.setup
    assert setups_in(page_of(level), dare.weather)[-1].constants.items() <= opened.constants.items()


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("import os", "a mistake in its code"),
        ("", "nobody interferes"),
        (page_of(LEVEL).solutions[0], "found no attack"),
        (with_noise(70), "a code holds 2,400 bytes"),
    ],
    ids=range(4),
)
def test_a_refusal_has_its_reason(text, why):
    with pytest.raises(Refused, match=why):
        dare_with(LEVEL, ruling_on(LEVEL, text))


def test_the_longest_code_is_read():
    line = line_with(Random(0).randbytes(MAX_BYTES), "z" * 40)
    assert parse_friend_code(line).line == line


@pytest.mark.parametrize(
    "fields",
    [
        (STARTER,),
        (STARTER, "x", 0, "calm"),
        (STARTER, 0, 0, "calm"),
        (STARTER, 9, 0, "calm"),
        (STARTER, 1, 99, "calm"),
        (STARTER, 1, 0, ""),
        (STARTER, 1, 0, "dance"),
        (STARTER, 1, 0, "talk"),
        (STARTER, 1, 0, "kill Bank"),
        (STARTER, 1, 0, "talk;" * 300),
        ("import os", 1, 0, "calm"),
    ],
)
def test_a_forged_code_is_refused(fields):
    with pytest.raises(FriendCodeError, match=r"no game could have sent|does not work in your game"):
        open_sent(line_with(zlib.compress("\0".join(map(str, fields)).encode())), None)


@pytest.mark.soak
def test_an_attack_by_twins_is_played_with_any_lies():
    level = shipped().level("senate")
    text = next(each.text for each in page_of(level).file.protocol if each.fails == "Two faces")
    assert checked_target(dare_with(level, ruling_on(level, text)).line).table.weather == "Treason"


def test_a_script_wins_a_dare(monkeypatch, capsys):
    line = dare_with(LEVEL, ruling_on(LEVEL, STARTER)).line
    solution = "\n".join(map(str, page_of(open_sent(line, None)).target.solution))
    for _ in range(2):  # The first game must leave nothing to resume.
        monkeypatch.setattr("sys.stdin", StringIO(f"{solution}\nquit\n"))
        assert run(["play", line, "--plain"]) == 0
        assert "You broke it" in " ".join(capsys.readouterr().out.split())


def test_help_lists_the_commands_of_a_page(monkeypatch, capsys):
    monkeypatch.setattr("sys.stdin", StringIO("help\nquit\n"))
    run(["play", LEVEL.id, "--plain"])
    assert "> Type: run, " in capsys.readouterr().out
