"""The oracle in plain mode: every oracle key of the board is available as a command."""

import io
from contextlib import suppress
from typing import Any

import pytest

import levels.game.level_cache
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.campaign import shipped
from levels.format.load import loads
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.stage.advice.solver import solve
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from levels.war_room import Sandbox, Setting
from tests.levels.samples import TWO_ROUNDS
from tests.levels.stages import at_stage, typed_answers
from tests.sessions import hints_shown
from tests.tui.keyboard_input import Typed
from tui.plain import Ended, PlainGame
from tui.plain import game as plain
from tui.view.game_board import board_of

PACK = shipped()
BRIBES = typed_answers("retreat-to-be-safe", 2).splitlines()


def played(session: Any, *lines: str) -> str:
    """What was printed for these lines, until they end or the play does."""
    out = io.StringIO()
    game = PlainGame(Typed("".join(f"{line}\n" for line in lines)), out, Refused, width=200)
    with suppress(Ended):
        game.play(session)
    return out.getvalue()


def tents() -> LevelSession:
    """A level whose first stage one lie wins. `BRIBES` wins the second."""
    return LevelSession(PACK.level("retreat-to-be-safe"))


def words(out: str) -> list[str]:
    """The words that are offered at the last prompt."""
    (*_, line) = [line for line in out.splitlines() if line.endswith("describe, help, quit")]
    return line.replace(" (costs a star)", "").replace(" (may cost a star)", "").strip().split(", ")


# Its line.


def test_oracle_line_can_be_toggled() -> None:
    session = tents()
    out = played(session, "oracle", "2", "dispatch", "undo", "undo", "1", "dispatch", "oracle")
    assert out.count("winnable, 1 more lie") >= 2
    assert "lost: you can no longer win" in out
    assert out.index("winnable, 1 more lie") < out.index("lost: you can no longer win")
    assert "thinking …" not in out
    assert session.consulted
    assert session.oracle is None


def test_oracle_key_works_as_a_command() -> None:
    out = played(tents(), "v")
    assert "winnable, 1 more lie" in out
    assert "oracle" in words(out)


def test_oracle_costs_the_third_star_and_warns_first() -> None:
    session = tents()
    assert "oracle (costs a star)" in played(session, "board")
    out = played(session, "oracle", "oracle", "2", "dispatch", "2", "dispatch", *BRIBES)
    assert session.status == "won"
    assert "no star: on your own, you asked whether you could still win" in out


def test_slow_search_is_announced_once(monkeypatch: pytest.MonkeyPatch) -> None:
    def long(playing: PlayableStage, run: Run[Any], limits: SearchLimits = DEFAULT_LIMITS) -> Solution:
        for states in range(0, 12_288, 16):
            assert not limits.should_stop(states)
        return solve(playing, run, limits)

    monkeypatch.setattr(levels.game.level_cache, "solve", long)
    out = played(tents(), "hint", "hint")
    assert out.count("Thinking …") == 1
    monkeypatch.setattr(plain, "SLOW_SEARCH_STATES", 10**9)
    assert "Thinking" not in played(tents(), "hint", "hint")


def test_war_room_oracle_reports_which_properties_can_still_be_broken() -> None:
    om = {"protocol": "oral-messages", "generals": 3, "depth": 1, "order": "attack", "traitors": [2]}
    out = played(Sandbox(Setting(om, {"traitor:2": "you"})), "oracle")
    assert "validity: can be broken, 1 more lie" in out


def test_oracle_agent_responds_to_a_dispatch() -> None:
    om = {"protocol": "oral-messages", "generals": 3, "depth": 1, "order": "attack", "traitors": [2]}
    session = Sandbox(Setting(om, {"traitor:2": "you", "general:1": "oracle"}))
    out = played(session, "2", "dispatch")
    assert session.over
    assert session.run.now.decisions[1] == "attack"
    assert "Every applicable property held." in out


# Hints.


def test_three_hints_are_printed_and_the_third_repeats() -> None:
    session = tents()
    out = played(session, "hint", "hint", "h", "hint")
    for hint in hints_shown(session):
        assert hint in out
    assert out.count("Your seat: L1.") == 2


# Worlds.


def test_worlds_command_cycles_through_the_generals_and_then_off() -> None:
    session = tents()
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    played(session, "skip")
    seen = []
    for n in range(len(session.step.position.viewers) + 1):
        played(session, "worlds" if n % 2 else "w")
        seen.append(session.step.position.viewer)
    assert seen == [*session.step.position.viewers, None]
    out = played(session, "worlds")
    assert session.step.position.viewer == session.step.position.viewers[0]
    panel = next(panel for panel in board_of(session).panels if panel.id == "worlds")
    assert panel.title in out
    assert "worlds" in words(out)
    assert not session.stars


def test_worlds_already_on_the_board_are_reprinted() -> None:
    session = at_stage("three-tents", 2)
    session.set(0, "attack")
    session.dispatch()
    pair = plain._pair(board_of(session))
    assert pair is not None
    out = played(session, "worlds")
    assert out.count(f"{pair.title}\n") == 2


def test_worlds_command_reports_when_there_is_nothing_to_compare() -> None:
    out = played(LevelSession(PACK.level("rule-forge")), "worlds")
    assert "There are no two worlds to compare here." in out
    assert "worlds" not in words(out)


# The line that was missed.


def test_missed_solution_is_shown_board_by_board() -> None:
    session = tents()
    assert "watch" not in words(played(session, "board"))
    out = played(session, "impossible", "yes")
    assert "Your claim: this cannot be done, from any tent." in out
    assert "It can be done, from one of the tents." in out
    assert "our seat: L1" not in out
    assert plain.WATCH_PROMPT in out
    assert "watch" in words(out)
    out = played(session, "watch", "on", "", "on", "back", "back", "back", "nonsense", "leave", "board")
    assert out.count("The solution you missed.") == 1
    assert "This is the last step." in out
    assert "This is the first step." in out
    assert "on, leave > " in out
    assert "on, back, leave > " in out
    assert "back, leave > " in out
    assert session.shown_line
    # The match stays at the gate.
    assert session.run.picks == session.playing.begin().picks
    out = played(session, "2", "dispatch", "2", "dispatch", *BRIBES)
    assert "no star: on your own, you watched the solution" in out


def test_watch_is_refused_without_a_missed_solution() -> None:
    session = tents()
    assert "There is no solution to watch." in played(session, "watch")
    assert not session.shown_line


def test_eof_while_watching_a_solution() -> None:
    session = LevelSession(loads(TWO_ROUNDS, "two-rounds.toml"))
    out = played(session, "impossible", "2", "watch", "on")
    assert out.endswith("> \n")
    assert session.status == "playing"


def test_help_lists_every_command() -> None:
    out = played(tents(), "help")
    for word in ("oracle", "worlds", "watch", "hint"):
        assert f" {word}," in out
    assert "watch" in out.partition("These do nothing here: ")[2].partition("\n")[0]


def test_the_targets_of_a_case_are_listed_once() -> None:
    out = played(LevelSession(PACK.level("the-fourth-general")), "impossible", "yes", "1")
    assert out.count("L2 to L1") == out.count("2  L2 to L1") > 0
    assert "C to L1  (chosen)" in out
