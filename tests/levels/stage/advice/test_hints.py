"""Three-tier hints are correct for the current position, in every kind of stage."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

import levels.game.level_cache
from engine.oracle.question import DEFAULT_LIMITS, Explanation
from levels.format.level import Level
from levels.format.load import loads
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.generals.tasks.cases import Cases
from levels.generals.tasks.law import law_hint, law_labels
from levels.stage.advice.hints import OracleHint
from levels.stage.snapshot import MoveKind
from levels.stage.solution import Solution
from tests.earlier_levels import earlier_level, number_claim_pack
from tests.levels.game.asking import hints_taken
from tests.levels.samples import LEVEL, STAGED, TWO_ROUNDS
from tests.levels.stages import at_stage
from tests.sessions import hints_shown, take_hint
from tui.view.game_board import board_of

PACK = number_claim_pack()
PLAYED = ("last-word", "the-order", "three-tents", "retreat-to-be-safe", "count-the-notes", "columns-of-truth")
"""The levels that are won by moves that a hint can name: a city's, generals', a traitor's, scribes'."""


def opened(level: str | Level, record: Callable[[dict[str, Any]], None] | None = None) -> LevelSession:
    """Start a level, given itself or its id in the campaign, and win its bet if it has one."""
    session = LevelSession(PACK.level(level) if isinstance(level, str) else level, record=record)
    if session.level.bet:
        session.bet(session.level.bet.options.index(session.level.bet.answer))
    return session


def asked(session: LevelSession) -> tuple[OracleHint, OracleHint, OracleHint]:
    """The three hints of a position, as data."""
    for _ in range(3):
        take_hint(session)
    first, second, third = hints_taken(session)
    return first, second, third


def texts(session: LevelSession) -> tuple[str, ...]:
    return tuple(hint.text for hint in asked(session))


def follow(session: LevelSession) -> None:
    """Does what the third hint says, as often as there is something to do in this stage."""
    stage = session.stage
    while session.status == "playing" and session.stage == stage:
        third = asked(session)[2]
        if third.place >= 0:
            session.set(third.place, third.label)
        elif session.step.position.obstacle:
            # A letter that waits goes nowhere by itself: to let it pass is to say so.
            session.set(0, session.batch[0].options[session.batch[0].honest].label)
        one_of_many = (
            isinstance(session.playing.model, Cases) or session.batch[third.place].subject.kind == "cell"
        )
        if third.place < 0 or not one_of_many:
            session.dispatch()


# Whoever does as he is told, wins.


@pytest.mark.parametrize("id", PLAYED)
def test_following_the_third_hint_wins_at_par(id: str) -> None:
    session = opened(id)
    for number, stage in enumerate(session.level.stages):
        assert session.stage == number
        follow(session)
        assert session.status in ("won", "between")
        assert session.spent_by_stage[number] == (stage.goal.par or 0)
        if session.status == "between":
            session.next_stage()
    assert session.status == "won"
    assert [star.earned for star in session.stars] == [True, True, False]


def test_the_third_hint_wins_two_stages_when_one_is_impossible() -> None:
    session = opened("three-all")
    session.claim()
    session.argue(4)
    session.next_stage()
    follow_line(session)
    assert session.status == "won"
    assert session.spent_by_stage == (None, 3)


def follow_line(session: LevelSession) -> None:
    """The oracle's line as a whole: one move of it is one letter of many that are dispatched together."""
    while session.status == "playing":
        now = session.cache.oracle(session.stage).ask(session.run, DEFAULT_LIMITS)
        by_text = {pick.subject: pick.pick for pick in now.line}
        third = asked(session)[2]
        if third.place >= 0:
            assert by_text[session.batch[third.place].subject.text] == third.label
        for place, choice in enumerate(session.batch):
            if choice.subject.text in by_text:
                session.set(place, by_text[choice.subject.text])
        session.dispatch()


def test_a_rule_hint_names_a_world_that_makes_progress() -> None:
    session = opened("rule-forge")
    for strikes in range(3):
        told = texts(session)
        worlds = {law_hint(session.run, tier)[1] for tier in (1, 2, 3)}
        assert len(worlds) == 1
        world = worlds.pop()
        assert world is not None
        assert world.words() in told[2]
        assert session.playing.judge(session.run).reached is None
        for place, label in law_labels(session.run, world).items():
            session.set(place, label)
        session.dispatch()
        assert session.status == ("won" if strikes == 2 else "playing")
    assert session.spent_by_stage == (3,)


def test_a_later_rule_hint_skips_rules_already_refuted() -> None:
    session = opened("rule-forge")
    first = law_hint(session.run, 1)[1]
    assert first is not None
    for place, label in law_labels(session.run, first).items():
        session.set(place, label)
    session.dispatch()
    second = law_hint(session.run, 1)[1]
    assert second is not None
    assert second != first
    assert second.words() in texts(session)[2]


# What the tiers say.


def test_traitor_hints_say_who_when_and_what() -> None:
    session = LevelSession(loads(TWO_ROUNDS, "two-rounds.toml"))
    whom, when, what = asked(session)
    name = session.playing.model.name
    assert whom.text == f"Look at {name(whom.process)}: which of his votes can you change?"
    assert whom.process in (1, 2)
    assert (when.text, when.round) == ("The key move is in this round.", 2)
    choice = session.batch[what.place]
    assert what.label != choice.options[choice.honest].label
    assert what.text.endswith(f"{what.label.upper()}.")


def test_the_first_hint_is_about_the_seat() -> None:
    whom, when, what = asked(opened("retreat-to-be-safe"))
    assert whom.text == "Compare the tents: who would you write to from each one?"
    assert (when.text, when.round) == ("What matters is which tent you choose at the start.", 0)
    assert what.text == "Your seat: L1."


def test_city_hints_say_to_pass_letters_until_the_critical_one() -> None:
    session = opened(earlier_level("last-word"))
    whom, when, what = asked(session)
    assert whom.text == "Look at Belisarius: what must he hear, or not hear, to decide differently?"
    assert (when.text, when.round) == (
        "The key move comes later: letter 4. Until then, let all letters pass.",
        4,
    )
    assert (what.text, what.place) == ("Let all letters pass for now: the key move comes later.", -1)
    for _ in range(3):
        session.set(0, "let through")
        session.dispatch()
    _, when, what = asked(session)
    assert when.text == "The key move is in this round."
    assert (what.place, what.label) == (0, "capture")


def test_general_hints_say_to_decide() -> None:
    whom, when, what = asked(opened(replace(PACK.level("the-order"), hints=())))
    assert whom.text == "Look at what you were told, and who could have lied to you."
    assert when.text == "The key move is now: you decide."
    assert what.text == "L1 decides: ATTACK."


def test_a_hint_suggests_the_decision_that_has_not_been_tried() -> None:
    session = at_stage("three-tents", 2)
    first = asked(session)[2]
    session.set(first.place, first.label)
    session.dispatch()
    second = asked(session)[2]
    assert {first.label, second.label} == {"attack", "retreat"}


def test_a_table_hint_points_to_the_first_wrong_cell() -> None:
    session = opened("count-the-notes")
    first = asked(session)[2]
    session.set(first.place, first.label)
    assert hints_taken(session)[2].place == first.place + 1
    # A wrong answer there comes first again.
    wrong = next(o.label for o in session.batch[first.place].options if o.label != first.label)
    session.set(first.place, wrong)
    assert hints_taken(session)[2] == first


def test_the_hint_for_a_correct_table_says_to_submit_it() -> None:
    session = opened("count-the-notes")
    for place, choice in enumerate(session.batch):
        session.set(place, choice.options[choice.honest].label)
    assert set(texts(session)) == {"Every cell is right. Submit the table."}


def test_the_hint_says_when_honest_play_wins() -> None:
    session = LevelSession(loads(_kept(TWO_ROUNDS), "kept.toml"))
    assert set(texts(session)) == {"From here, you win just by playing honestly."}
    follow(session)
    assert session.status == "won"


def _kept(text: str) -> str:
    """The level whose goal is that nothing happens to the promise."""
    claimless = text.replace('[claim]\nasks = "sure-votes"\ninside = 1\n', "")
    return claimless.replace('break = "validity"', 'make = "validity"').replace("par = 2", "par = 0")


# Where there is no line.


def test_after_a_losing_move_the_hint_identifies_it() -> None:
    session = LevelSession(loads(TWO_ROUNDS, "two-rounds.toml"))
    before = texts(session)
    session.dispatch()
    assert session.status == "playing"
    assert texts(session) == (
        "You can no longer win from here. At the start you could: go back.",
        "You can no longer win from here. The losing move was “round 2”.",
        "Press u until the losing move is taken back, then ask for a hint again.",
    )
    session.undo()
    assert hints_shown(session) == before
    # Another first letter, and it is not lost: the hint is of the round that is left.
    session.set(0, "retreat")
    session.dispatch()
    assert asked(session)[1].text == "The key move is in this round."


def test_the_hint_names_the_losing_move_not_the_latest_one() -> None:
    session = LevelSession(loads(TWO_ROUNDS, "two-rounds.toml"))
    session.dispatch()
    for place in range(len(session.batch)):
        session.set(place, "retreat")
    session.dispatch()
    assert session.status == "lost"
    assert texts(session)[1] == "You can no longer win from here. The losing move was “round 2”."
    assert session.debrief.fatal == 0


def test_the_hint_blames_a_wrong_seat() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "C")
    session.dispatch()
    assert texts(session)[1] == "You can no longer win from here. The losing move was “your seat: C”."


def test_without_undo_the_hint_says_to_restart() -> None:
    session = opened(earlier_level("last-word"))
    for _ in range(3):
        session.set(0, "let through")
        session.dispatch()
    session.set(0, "capture")
    session.dispatch()
    session.next_stage()
    session.set(0, "capture")
    session.dispatch()
    assert session.status == "lost"
    assert session.refusal("undo") is not None
    first, second, third = texts(session)
    assert first.endswith("restart this stage.")
    assert second.startswith("You can no longer win from here.")
    assert third == "Press R to restart this stage: nothing else undoes the losing move."


def test_hints_for_an_impossible_goal_lead_to_the_proof() -> None:
    session = opened("the-fourth-general")
    proof = session.solution_of(0).proof
    whom, lemma, end = asked(session)
    assert whom.text == "Look at L1: which of his votes can you change?"
    assert lemma.text in proof
    assert end.text == "Nobody can reach this goal. Claim that it is impossible. The number you need is 2."


def test_hints_never_suggest_a_claim_that_is_not_allowed() -> None:
    text = LEVEL.replace('[claim]\nasks = "sure-votes"\ninside = 1\n', "")
    text = text.replace('claim = "impossible"\nnumber = 2', "says = []").replace('"impossible"', '"winnable"')
    session = LevelSession(loads(text.replace('[[hint]]\ntext = "Count the votes."\n', ""), "wrong.toml"))
    session.bet(1)
    assert session.refusal("claim") is not None
    assert texts(session)[2] == "Nobody can reach this goal."


def test_the_hint_says_when_the_oracle_does_not_know(monkeypatch: pytest.MonkeyPatch) -> None:
    unknown = Solution("unknown", "lies", None, Explanation("limit", "The search was stopped."), 7)
    monkeypatch.setattr(levels.game.level_cache, "solve", lambda *_: unknown)
    assert set(texts(opened("retreat-to-be-safe"))) == {
        "The game could not work out a hint: The search was stopped."
    }


def test_an_unsolved_start_is_not_described_as_winnable(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    unknown = Solution("unknown", "lies", None, Explanation("limit", "The search was stopped."), 7)
    lost = Solution("impossible", "lies", None, Explanation("every behaviour covered", "All was looked at."), 7)
    monkeypatch.setattr(levels.game.level_cache, "solve", lambda _, run, __: lost if run.picks else unknown)
    session = opened("retreat-to-be-safe")
    session.set(0, "C")
    session.dispatch()
    assert set(texts(session)) == {
        "You can no longer win from here. The game could not work out whether you ever could."
    }


# Whose they are, and what they cost.


def test_hints_belong_to_the_position() -> None:
    session = opened("retreat-to-be-safe")
    take_hint(session)
    take_hint(session)
    here = hints_shown(session)
    assert len(here) == 2
    session.set(0, "L1")
    assert hints_shown(session) == here
    session.dispatch()
    assert not hints_shown(session)
    assert take_hint(session) == "Look at L2: which of his votes can you change?"
    session.goto(0)
    assert hints_shown(session) == here


def test_the_third_hint_repeats() -> None:
    session = opened("last-word")
    third = texts(session)[2]
    assert take_hint(session) == third
    assert len(hints_shown(session)) == 3
    assert session.hints_used == 4


def test_a_levels_own_hints_come_first() -> None:
    session = LevelSession(loads(STAGED, "two-boards.toml"))
    assert take_hint(session).startswith("Look at")
    for _ in range(3):
        session.set(0, "let through")
        session.dispatch()
    session.set(0, "capture")
    session.dispatch()
    session.next_stage()
    assert take_hint(session) == "Take the last."
    assert take_hint(session).startswith("The key move comes later: letter 5.")
    assert hints_shown(session)[0] == "Take the last."


@pytest.mark.parametrize("count", [0, 1, 5])
def test_any_number_of_hints_costs_only_the_third_star(count: int) -> None:
    session = opened("retreat-to-be-safe")
    for _ in range(count):
        take_hint(session)
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    earned = session.stars
    assert [star.earned for star in earned] == [True, True, count == 0]
    assert (earned[2].why == "you took a hint") == (count > 0)


def test_a_replay_gives_the_same_stars_without_the_oracle(monkeypatch: pytest.MonkeyPatch) -> None:
    moves: list[dict[str, Any]] = []
    session = opened("retreat-to-be-safe", moves.append)
    texts(session)
    session.set(0, "C")
    session.dispatch()
    take_hint(session)
    session.undo()
    session.set(0, "L1")
    session.dispatch()
    take_hint(session)
    session.set(0, "retreat")
    session.dispatch()
    assert session.status == "won"

    def never(*_: object) -> Solution:
        raise AssertionError("an oracle was asked")

    monkeypatch.setattr(levels.game.level_cache, "solve", never)
    again = LevelSession(PACK.level("retreat-to-be-safe"))
    for move in moves:
        again.move(move)
        # Neither does the board of any position: a play that goes on stands at once.
        assert board_of(again).panels
    assert (again.status, again.hints_used) == ("won", session.hints_used)
    assert again.stars == session.stars


@pytest.mark.parametrize("move", ["hint", "consult"])
def test_hints_are_refused_before_the_bet_and_after_the_end(move: MoveKind) -> None:
    session = LevelSession(earlier_level("retreat-to-be-safe"))
    assert session.refusal(move) == "Bet first: what do you think will happen?"
    session.bet(0)
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    assert session.refusal(move) == "You have won this level."
    with pytest.raises(Refused, match="won"):
        take_hint(session)
    assert session.hints_used == 0
