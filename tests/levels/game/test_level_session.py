"""A level session: drafts, dispatches, the undo tree, bets, claims, stages and stars."""

from typing import Any

import pytest

from levels.certification.reference_play import follow
from levels.format.level import Level
from levels.format.load import loads
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from levels.stage.snapshot import MoveKind
from tests.earlier_levels import earlier_level, number_claim_pack
from tests.levels.samples import LEVEL
from tests.levels.stages import at_stage
from tests.quick_wins import quick_wins
from tests.sessions import take_hint
from tests.soak import soak_except, without_pages
from tui.view.game_board import board_of

PACK = number_claim_pack()


def opened(level: str | Level) -> LevelSession:
    """Start a level, given itself or its id in the campaign, and win its bet if it has one."""
    session = LevelSession(PACK.level(level) if isinstance(level, str) else level)
    if session.level.bet:
        session.bet(session.level.bet.options.index(session.level.bet.answer))
    return session


def earned(session: LevelSession) -> list[bool]:
    return [star.earned for star in session.stars]


@pytest.mark.parametrize("id", soak_except(PACK.ids, *without_pages(PACK.ids[::8])))
@pytest.mark.usefixtures("shared_answers")
@quick_wins()
@pytest.mark.slow
def test_recorded_moves_replay_to_the_same_result(id: str) -> None:
    moves: list[dict[str, Any]] = []
    session = LevelSession(PACK.level(id), record=moves.append)
    follow(session)
    assert session.status == "won"
    again = LevelSession(PACK.level(id))
    for move in moves:
        again.move(move)
    assert again.status == "won"
    assert again.run.picks == session.run.picks
    assert again.stars == session.stars


def test_a_bet_comes_first_and_is_final() -> None:
    session = LevelSession(earlier_level("last-word"))
    assert session.status == "betting"
    for move in ("set", "dispatch", "undo", "hint"):
        assert session.refusal(move) == "Bet first: what do you think will happen?"
    with pytest.raises(Refused, match="no such option"):
        session.bet(17)
    session.bet(0)
    with pytest.raises(Refused, match="final"):
        session.bet(1)


def test_a_draft_is_free_and_reversible_until_dispatched() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    assert session.step.position.snapshot.spent == {"lies": 1}
    assert session.run.spent() == {"lies": 0} or session.run.spent() == {}
    session.undo()
    assert session.step.position.snapshot.spent == {"lies": 0}
    session.play(moves.Redo())
    assert session.drafts == {0: "retreat"}
    session.undo()
    session.undo()
    assert session.batch[0].subject.kind == "seat"
    assert session.drafts == {0: "L1"}


def test_labels_ignore_case_and_an_invalid_one_lists_the_options() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "l1")
    session.dispatch()
    session.set(0, "RETREAT")
    assert session.drafts == {0: "retreat"}
    with pytest.raises(Refused, match="choose ATTACK, RETREAT or silence"):
        session.set(0, "perhaps")
    with pytest.raises(Refused, match="nothing to set"):
        session.set(99, "attack")
    assert session.drafts == {0: "retreat"}


def test_an_empty_label_cycles_through_the_options() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "L1")
    session.dispatch()
    said = []
    for _ in range(3):
        session.set(0, "")
        said.append(session.drafts[0])
    assert said == ["retreat", "silence", "attack"]


def test_old_branches_stay_and_redo_follows_the_last_one() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "L1")
    session.dispatch()
    fork = session.step.position.node.number
    session.dispatch()
    assert session.status == "lost"
    lost = session.step.position.node.number
    session.goto(fork)
    session.set(0, "retreat")
    session.dispatch()
    assert session.status == "won"
    other = opened("retreat-to-be-safe")
    other.set(0, "L1")
    other.dispatch()
    other.dispatch()
    other.undo()
    other.set(0, "silence")
    other.undo()
    steps = other.steps
    assert [step.branch for step in steps] == [0, 0, 1]
    assert [step.current for step in steps] == [False, True, False]
    other.goto(lost)
    assert other.status == "lost"


def test_enter_does_not_make_a_required_choice() -> None:
    for id, sentence in (
        ("retreat-to-be-safe", "Choose your general first."),
        ("the-order", "Choose first: a to attack, r to retreat."),
        ("last-word", "Decide first: x captures, c lets through."),
        ("count-the-notes", "Fill in every cell first."),
    ):
        session = opened(id)
        with pytest.raises(Refused, match=sentence.replace(".", r"\.")):
            session.dispatch()


def test_a_stage_without_undo_can_only_be_restarted() -> None:
    session = opened(earlier_level("last-word"))
    for _ in range(3):
        session.set(0, "let through")
        session.dispatch()
    session.set(0, "capture")
    session.dispatch()
    assert session.status == "between"
    assert session.refusal("undo") == "You have won this stage. Continue to the next."
    session.next_stage()
    session.set(0, "capture")
    session.dispatch()
    assert session.status == "lost"
    assert session.refusal("undo") == "Moves cannot be undone in this stage."
    assert session.debrief.fatal is None
    session.play(moves.Restart())
    assert session.status == "playing"


def test_losing_shows_the_way_back_to_the_fatal_move() -> None:
    session = at_stage("last-word", 2)
    session.set(0, "let through")
    session.dispatch()
    before = session.step.position.node.number
    session.set(0, "let through")
    session.dispatch()
    assert session.status == "lost"
    session.goto(session.debrief.fatal)
    assert session.status == "playing"
    assert session.run.picks == (0,)
    assert session.step.position.node.number in (before, before + 1)


def test_a_move_that_reveals_the_traitor_cannot_be_undone() -> None:
    session = at_stage("three-tents", 2)
    session.set(0, "attack")
    session.dispatch()
    assert session.refusal("undo") == "This cannot be undone, since it revealed something."
    with pytest.raises(Refused):
        session.goto(0)
    session.set(0, "attack")
    session.dispatch()
    assert session.status == "playing"
    session.set(0, "retreat")
    session.dispatch()
    assert session.status == "between"


def test_a_correctly_argued_claim_wins_even_after_a_loss() -> None:
    session = opened("the-fourth-general")
    session.set(0, session.batch[0].options[-1].label)
    session.dispatch()
    session.dispatch()
    assert session.status == "lost"
    session.claim()
    assert session.status == "arguing"
    assert session.refusal("undo") == "Answer the question first, or take the claim back."
    session.play(moves.Withdraw())
    assert session.status == "lost"
    session.claim()
    session.argue(2)
    assert session.status == "won"
    assert earned(session) == [True, True, True]
    assert session.debrief.proof


@pytest.mark.parametrize(
    ("changes", "why"),
    [
        # A fellow traitor draws his words, so there is no one answer.
        (
            {
                "generals = 4": "generals = 7",
                "[3]\n\n[player]": '[2, 3]\n[cast."traitor:2"]\nagent = "seeded"\n[player]',
            },
            "One of the other characters acts at random",
        ),
        # A traitor commander has given no order that could be obeyed.
        (
            {"[3]": "[0]", 'break = "agreement"': 'break = "validity"'},
            "It does not apply here: the commander is a traitor.",
        ),
    ],
)
def test_a_claim_that_the_oracle_cannot_judge_costs_nothing(changes: dict[str, str], why: str) -> None:
    text = LEVEL
    for old, new in changes.items():
        assert old in text
        text = text.replace(old, new)
    session = LevelSession(loads(text))
    session.bet(1)
    session.claim()
    session.argue(2)
    assert session.feedback.startswith(
        f"The game could not work out whether it can be done. This costs you nothing. {why}"
    )
    assert (
        session.status,
        session.step.position.score.false_claims,
        session.step.position.score.wrong_numbers,
        session.missed,
    ) == (
        "playing",
        0,
        0,
        None,
    )


def test_a_false_claim_is_rejected_when_honest_play_wins() -> None:
    session = LevelSession(loads(LEVEL.replace('break = "agreement"', 'keep = "agreement"')))
    session.bet(1)
    session.claim()
    session.argue(2)
    assert session.feedback == "It can be done."
    assert session.step.position.score.false_claims == 1


def test_a_wrong_number_or_false_claim_costs_the_second_star_unless_tries_are_free() -> None:
    wrong = opened(earlier_level("the-fourth-general"))
    wrong.claim()
    wrong.argue(3)
    assert wrong.status == "playing"
    assert wrong.feedback.startswith("Not 3.")
    wrong.claim()
    wrong.argue(2)
    assert earned(wrong) == [True, False, True]
    false = opened(earlier_level("retreat-to-be-safe"))
    false.claim()
    false.argue(1)
    assert false.feedback == "It can be done, from one of the tents."
    false.set(0, "L1")
    false.dispatch()
    false.set(0, "retreat")
    false.dispatch()
    assert false.status == "won"
    assert earned(false) == [True, False, True]


def test_par_is_hidden_wherever_a_claim_is_allowed_until_the_end() -> None:
    session = opened("retreat-to-be-safe")
    assert session.step.position.snapshot.par == "par hidden"
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    assert session.step.position.snapshot.par == "par 1"
    assert opened("last-word").step.position.snapshot.par == "par 1"


def test_a_hint_and_a_lost_bet_cost_the_third_star() -> None:
    session = opened("retreat-to-be-safe")
    texts = [take_hint(session) for _ in range(4)]
    assert len(set(texts)) == 3
    assert texts[2] == texts[3] == "Your seat: L1."
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    assert earned(session) == [True, True, False]
    bettor = LevelSession(earlier_level("last-word"))
    bet = bettor.level.bet
    assert bet is not None
    bettor.bet(next(i for i, option in enumerate(bet.options) if option != bet.answer))
    for _ in range(3):
        bettor.set(0, "let through")
        bettor.dispatch()
    bettor.set(0, "capture")
    bettor.dispatch()
    bettor.next_stage()
    for _ in range(4):
        bettor.set(0, "let through")
        bettor.dispatch()
    bettor.set(0, "capture")
    bettor.dispatch()
    assert earned(bettor) == [True, True, False]


def test_exceeding_par_wins_without_the_second_star() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "C")
    session.dispatch()
    session.undo()
    session.set(0, "L2")
    session.dispatch()
    session.set(0, "silence")
    session.dispatch()
    assert session.status == "won"
    assert earned(session) == [True, True, True]


def test_a_table_with_a_wrong_cell_is_rejected_but_keeps_its_cells() -> None:
    session = opened("count-the-notes")
    for place, choice in enumerate(session.batch):
        session.set(place, choice.options[1 - choice.honest].label)
    session.dispatch()
    assert session.status == "playing"
    assert session.feedback == "Not yet: 2 cells are wrong."
    assert len(session.drafts) == len(session.batch)
    for place, choice in enumerate(session.batch):
        session.set(place, choice.options[choice.honest].label)
    session.dispatch()
    assert session.status == "between"
    assert session.step.position.score.wrong_checks == 1


def test_a_refuted_rule_and_a_missing_world_are_refused() -> None:
    session = opened("rule-forge")
    with pytest.raises(Refused, match="survives that world"):
        session.dispatch()
    for place, label in ((8, "L2"), (9, "attack"), (10, "retreat")):
        session.set(place, label)
    session.dispatch()
    assert session.run.now.fell == (128,)
    with pytest.raises(Refused, match="World 1 already breaks this law"):
        session.dispatch()


def test_oral_messages_cannot_be_forged() -> None:
    with pytest.raises(Refused, match="No letter here has a loyal general's seal"):
        opened("retreat-to-be-safe").play(moves.Forge(0))


def test_unknown_moves_are_refused() -> None:
    session = opened("retreat-to-be-safe")
    for record in ({}, {"move": "fly"}, {"move": "set"}, {"move": "goto", "node": 99}, {"move": "next"}):
        with pytest.raises(Refused):
            session.move(record)


@pytest.mark.soak
def test_exactly_the_illegal_moves_are_refused_with_a_sentence() -> None:
    moves: tuple[MoveKind, ...] = (
        "set",
        "dispatch",
        "undo",
        "redo",
        "hint",
        "bet",
        "claim",
        "forge",
        "next",
        "restart",
    )
    for id in PACK.ids:
        for session in (LevelSession(PACK.level(id)), opened(id)):
            for move in moves:
                reason = session.refusal(move)
                assert (reason is None) == (move in session.moves)
                assert reason is None or (reason[0].isupper() and reason[-1] in ".?")


def test_a_spending_limit_is_part_of_the_goal() -> None:
    text = """
format = 1
id = "dear"
title = "Dear"
source = "s"
idea = "i"
theorem = "t"
[text]
before = "b"
won = "w"
[scenario]
protocol = "flooding-messengers"
order = "attack"
copies = 3
[player]
role = "city"
[goal]
break = "agreement"
measure = "captures"
within = 2
"""
    session = LevelSession(loads(text))
    session.set(0, "capture 3 of 3")
    session.dispatch()
    assert session.status == "lost"
    assert session.solution_of(0).verdict == "impossible"


def test_undoing_a_capture_puts_the_letter_back_at_the_gate() -> None:
    session = at_stage("last-word", 2)
    session.set(0, "capture")
    session.dispatch()
    assert session.status == "lost"
    session.undo()
    assert session.drafts == {}
    assert session.step.position.snapshot.spent == {"captures": 0}
    assert board_of(session).act == ""
    session.play(moves.Redo())
    assert session.status == "lost"
    session.goto(session.debrief.fatal)
    assert session.drafts == {}


def test_a_lost_game_does_not_reveal_the_right_bet() -> None:
    session = LevelSession(earlier_level("retreat-to-be-safe"))
    session.bet(0)
    session.set(0, "C")
    session.dispatch()
    session.dispatch()
    assert session.status == "lost"
    assert session.debrief.bet == f"You bet “{session.bet_made}”."
    assert not session.debrief.best


def test_a_surviving_world_can_be_tried_but_costs_and_records_nothing() -> None:
    session = opened("rule-forge")
    before = session.step.position
    assert board_of(session).act == "strike"
    assert not before.rejected
    step = session.play(moves.TryOut())
    assert step.feedback == "This law survives that world: L1 and L2 both attack, so they agree."
    assert (step.record, step.position.node, step.position.score) == (None, before.node, before.score)
    assert step.position.rejected
    for place, label in ((8, "L2"), (9, "attack"), (10, "retreat")):
        session.set(place, label)
    assert not session.step.position.rejected
    with pytest.raises(Refused):
        session.play(moves.TryOut())


def test_the_oracles_line_capitalizes_only_orders() -> None:
    session = opened("rule-forge")
    follow_rest(session)
    assert session.debrief.best[0] == "strike: C lies: ATTACK to L1, RETREAT to L2"


def follow_rest(session: LevelSession) -> None:
    """Play a level whose bet is made by the oracle's own line."""
    from levels.generals.tasks.law import fewest_worlds, law_labels

    for world in fewest_worlds()[1][0]:
        for place, label in law_labels(session.run, world).items():
            session.set(place, label)
        session.dispatch()
    assert session.status == "won"


@pytest.mark.parametrize(
    ("id", "moves"),
    [("twenty-envoys", {"claim", "forge"}), ("chain-of-worlds", {"forge"}), ("broken-wax", set())],
)
def test_moves_that_no_stage_uses_are_never_offered(id: str, moves: set[MoveKind]) -> None:
    assert opened(id).never - {"finish"} == moves
