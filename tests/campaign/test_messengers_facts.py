"""Checks the texts of the middleware levels by trying every combination of faults."""

from itertools import combinations
from typing import Any

import pytest

from engine.model.day import Fault, day
from engine.model.properties import find_property
from engine.model.run import Run
from levels.format.build_model import build
from levels.format.campaign import shipped
from levels.game.moves import Dispatch, Draft, NextStage
from levels.game.session import LevelSession
from levels.generals.tasks.day import DayState, FaultInjectionTask
from tests.campaign.machines_facts_helpers import holding, plan
from tui.view.generals.tasks.day_narrator import narrator


def task(level: str, stage: int) -> FaultInjectionTask:
    tables = shipped().level(level).stages[stage]
    found = FaultInjectionTask.from_stage(tables, lambda: pytest.fail("a day is not dealt"))
    assert isinstance(found, FaultInjectionTask)
    return found


def winning(found: FaultInjectionTask) -> set[frozenset[Fault]]:
    """All sets of mishaps that reach the goal, tried one after the other as a player can."""
    tried: dict[frozenset[Fault], bool] = {}

    def go_on(now: DayState) -> None:
        mishaps = frozenset(now.mishaps)
        if mishaps not in tried:
            tried[mishaps] = found.reached(mishaps)[0]
            for mishap in found.possible(now):
                go_on(DayState((*now.mishaps, mishap)))

    go_on(DayState())
    return {mishaps for mishaps, won in tried.items() if won}


def causes(level: str, stage: int, *faults: Fault) -> str:
    """What a failed day says went wrong."""
    found = task(level, stage)
    assert not found.reached(frozenset(faults))[0]
    cause = narrator(found, found.day(frozenset(faults))).failure()
    assert cause is not None
    return cause.text


# the-receipt


def test_the_quick_clerk_pays_twice_only_after_a_lost_receipt_and_a_crash_before_his_record() -> None:
    lost, crash = Fault(2, "capture"), Fault(0, "crash", 1, 1)
    assert winning(task("the-receipt", 2)) == {frozenset({lost, crash})}
    assert "never asked again" in causes("the-receipt", 2, crash)
    assert "on his list" in causes("the-receipt", 2, lost)


# the-directory


@pytest.mark.parametrize(
    ("days", "wins"),
    [(("10", "16"), True), (("8", "14"), False), (("11", "16"), False), (("1", "20"), False)],
    ids=["until the directory knows", "until moving day", "from three days before", "always"],
)
def test_a_slow_directory_needs_short_answers_before_and_after_the_move(
    days: tuple[str, str], wins: bool
) -> None:
    session = LevelSession(shipped().level("the-directory"))
    for move in (Draft(0, "9"), Dispatch(), NextStage(), Draft(0, days[0]), Draft(1, days[1]), Dispatch()):
        session.play(move)
    assert (session.status == "won") is wins


# one-bad-day


# written-in-pencil


# the-crier


def harmful(ordering: str, promise: str) -> list[int]:
    """The letters that break this promise if they are late, with letters numbered in this way."""
    scenario: Any = shipped().level("the-crier").stages[0].scenario.with_keys({"ordering": ordering})
    model = build(scenario.with_faults(captures=0))
    letters = range(1, len(day(model).lines) + 1)
    ends = {letter: day(model, [Fault(letter, "delay")]).run.now for letter in letters}
    return [letter for letter, now in ends.items() if not find_property(model, promise).judge(model, now).holds]


def test_fifo_and_total_order_each_allow_one_anomaly_and_causal_order_none() -> None:
    promises = ("causal-order", "fifo-order")
    found = {way: [harmful(way, promise) for promise in promises] for way in ("fifo", "total", "causal")}
    assert found == {"fifo": [[3], []], "total": [[], [1]], "causal": [[], []]}


# the-bridge


# the-last-hand


def test_the_news_is_read_twice_only_if_a_receipt_and_then_the_copy_are_late() -> None:
    found = task("the-last-hand", 3)
    won = winning(found)
    assert {tuple(sorted(mishap.line for mishap in mishaps)) for mishaps in won} == {(2, 7), (5, 7)}
    for mishaps in won:
        first = min(mishaps)
        receipt, copy = (found.day(frozenset({first})).lines[mishap.line - 1] for mishap in sorted(mishaps))
        assert [each.message.payload.what for each in (receipt, copy)] == ["received", "news"]


def test_only_retries_with_sequence_numbers_deliver_exactly_once() -> None:
    assert holding(plan("the-last-hand", 2)) == {("until a receipt comes, numbered",): 4}


# buried-alive


def buried(stage: int, captured: tuple[int, ...]) -> bool:
    """Whether capturing these letters, numbered from 1, gets a living friend declared dead."""
    model = build(shipped().level("buried-alive").stages[stage].scenario)
    run = Run(model)
    while run.pending is not None:
        run.extend(int(len(run.picks) + 1 in captured))
    return not find_property(model, "accuracy").judge(model, run.now).holds


@pytest.mark.soak
def test_declaring_a_live_node_dead_takes_two_failed_probes() -> None:
    assert not any(buried(0, (letter,)) for letter in range(1, 13))
    pairs = [pair for pair in combinations(range(1, 17), 2) if buried(0, pair)]
    # Any of the first day's six letters, then any of the four that go through the helper.
    assert len(pairs) == 6 * 4
    assert not any(buried(1, pair) for pair in pairs)


def test_gossip_shows_the_suspicion_and_its_denial() -> None:
    model = build(shipped().level("buried-alive").stages[1].scenario)
    run = Run(model)
    for letter in range(1, 8):
        run.extend(int(letter >= 6))
    texts = {
        model.machine.message_text(entry.payload)
        for entry in run.finish_honestly().journal
        if entry.kind == "sent"
    }
    dora = model.name(2)
    assert {
        f"Check on {dora}",
        f"Are you alive? ({dora} suspected)",
        f"{dora} is alive ({dora} cleared)",
    } <= texts


# no-keeper
