"""The two levels in which the player makes a proof: won by keys, and checked against models written here."""

from itertools import product

import pytest

from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage
from levels.tasks.receipts import ChainState
from tests.tui.screens.player import player
from tui.view.tasks.ballots import _cause

A, R = "attack", "retreat"
SCHEDULES = list(product((0, 1), repeat=3))


def task_of(id, number):
    return PlayableStage(shipped().level(id).stages[number - 1]).model


# The Two Generals.


def knowledge(arrived):
    """What Belisarius and Narses know if so many letters arrive. At -1, the attack is called off."""
    return ("called off", 0) if arrived < 0 else (arrived // 2, (arrived + 1) // 2)


@pytest.mark.parametrize("letters", [2, 3, 4, 5])
def test_only_the_last_letter_is_weak(letters):
    task = task_of("one-more-receipt", 1)
    for lost in range(1, letters + 1):
        expected = tuple(
            has == needs for has, needs in zip(knowledge(lost - 1), knowledge(letters), strict=True)
        )
        assert task.marching(ChainState(letters), lost) == expected
        assert sorted(expected) == [False, lost == letters]


def test_a_letter_can_be_removed_only_if_one_general_knows_the_same_without_it():
    task = task_of("one-more-receipt", 2)
    for letters in range(5):
        for lost in range(letters + 1):
            same = tuple(p for p in (0, 1) if knowledge(letters)[p] == knowledge(lost - 1)[p])
            assert task.unaware(ChainState(letters), lost) == same
            assert len(same) == (lost == letters)


def test_no_secret_rules_keep_the_promises():
    worlds = [knowledge(arrived) for arrived in range(4, -2, -1)]
    cases = sorted({(p, world[p]) for world in worlds for p in (0, 1)}, key=str)
    never_alone = set()
    for marches in product((False, True), repeat=len(cases)):
        rule = dict(zip(cases, marches, strict=True))
        if all(rule[0, one] == rule[1, other] for one, other in worlds):
            never_alone.add(tuple(rule[0, one] for one, _ in worlds))
    # They march in no world, or in all, even when Belisarius has called it off.
    assert never_alone == {(False,) * 6, (True,) * 6}


async def test_the_two_generals_proof_is_made_with_keys(tmp_path):
    async with player(tmp_path) as someone:
        await someone.play("one-more-receipt")
        await someone.press("enter")
        assert someone.says("the city captures letter 3, and Belisarius marches alone")
        await someone.press("enter")
        assert someone.says("Belisarius wrote letter 3")
        await someone.press("right enter enter")
        await someone.onwards()
        await someone.press("x")
        assert someone.says("Both would notice")
        await someone.press("down*3 x right enter")
        assert someone.says("You have proved that both march after only 3 letters")
        await someone.press("down*2 x enter down enter right enter x enter enter right enter")
        assert someone.match.status == "won"
        assert someone.says("Narses cannot tell that the attack is off")


# FLP. A state is (ballot, whether the second notes are next, the notes).


def default_of(stage, ballot):
    return A if stage == 3 and ballot % 2 else R


def after(stage, state, late):
    """The next state, and the decisions on the way there."""
    ballot, second, notes = state
    counted = [(notes[p], notes[[q for q in range(3) if q != p][1 - late[p]]]) for p in range(3)]
    if not second:
        return (ballot, True, tuple(own if own == other else "unsure" for own, other in counted)), set()
    plans = tuple(
        next((note for note in pair if note != "unsure"), default_of(stage, ballot)) for pair in counted
    )
    return (ballot % 2 + 1, False, plans), {own for own, other in counted if own == other != "unsure"}


def decisions(stage, start):
    seen, open_states, found = {start}, [start], set()
    while open_states:
        state = open_states.pop()
        for late in SCHEDULES:
            following, decided = after(stage, state, late)
            found |= decided
            if following not in seen:
                seen.add(following)
                open_states.append(following)
    return found


def positions(stage):
    """The picks and state of every position, up to schedules that lead through the same notes."""
    task = task_of("ballot-after-ballot", stage)
    stack = [((), (1, False, task.phase(()).notes))]
    while stack:
        picks, state = stack.pop()
        yield task, picks, state
        if task.batch(picks):
            following = {after(stage, state, late)[0]: late for late in SCHEDULES}
            stack += [(picks + late, each) for each, late in following.items()]


@pytest.mark.sample(every=2)
@pytest.mark.parametrize("stage", [2, 3])
def test_the_board_shows_the_possible_decisions_and_why_one_is_gone(stage):
    wins = 0
    for task, picks, state in positions(stage):
        ballot, second, notes = state
        phase = task.phase(picks)
        assert (phase.second, phase.notes, phase.default) == (second, notes, default_of(stage, ballot))
        assert task.possible(picks) == decisions(stage, state)
        assert phase.configuration.decisions == (None,) * 3
        if len(task.possible(picks)) == 1:
            (order,) = task.possible(picks)
            true = {
                "everybody plans it": notes == (order,) * 3,
                "the default is now": notes.count(order) == 2 and phase.default == order,
                "two are sure of it": notes.count(order) == 2 and second,
                "nobody is sure": set(notes) == {"unsure"} and phase.default == order,
            }
            assert [holds for words, holds in true.items() if words in _cause(task, picks)] == [True]
        elif task.judge(picks, over=True).reached:
            wins += 1
            loop = picks[6 * (task.repeats(picks).ballot - 1) :]
            later = task.phase(picks + loop * 2)
            # Only the notes of the new ballot are in flight, so none is lost or held for ever.
            assert {note.payload.round for note in later.configuration.wire} == {later.ballot}
            assert (later.notes, later.configuration.decisions) == (notes, (None,) * 3)
    assert wins


@pytest.mark.parametrize("stage", [2, 3])
def test_the_survivors_of_a_crash_decide_alike(stage):
    """Carla is dead, so Anna and Bruno count only each other."""
    for plans in product((A, R), repeat=3):
        state = (1, False, plans)
        for _ in range(3):
            state, _ = after(stage, state, (1, 1, 1))
        assert state[1]
        assert state[2][0] == state[2][1] != "unsure"


@pytest.mark.soak
async def test_the_vote_is_kept_open_with_keys(tmp_path):
    async with player(tmp_path) as someone:
        await someone.play("ballot-after-ballot")
        await someone.press("enter")
        assert someone.says("Only ATTACK is still possible")
        await someone.press("u z right z enter")
        await someone.onwards()
        await someone.press("z enter")
        assert someone.says("Still possible before you deliver: ATTACK and RETREAT")
        await someone.press("right right z enter")
        assert someone.says("Ballot 2 begins exactly like ballot 1")
        await someone.onwards()
        await someone.press("z enter z right z enter z enter z right right z enter")
        assert someone.match.status == "won"
        assert someone.says("1: RAR → 2: AAR → 3: RAR")
