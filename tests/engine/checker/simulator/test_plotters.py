"""The traitors of the pages that only the simulator judges: with seals, or without rounds."""

from contextlib import suppress
from random import Random

import pytest

from engine.checker._earlier.enemy.attacker import FINAL_STEPS
from engine.checker._earlier.enemy.plotters import Plotters, traitors_of
from engine.checker._earlier.enemy.run import FailingRunError, Run
from engine.checker._earlier.enemy.simulator import Simulator
from engine.checker.replay.counterexample import simulated_world
from engine.checker.seals import Seal, parts_of, substituted
from engine.checker.setup import START
from engine.checker.values import FrozenDict
from engine.checker.world.acts import BELL
from engine.events import Send
from levels.page.explain.story import Story
from levels.page.rulings import rule, tidied
from tests.engine.checker.live.test_protocols import assert_plays_as_told
from tests.engine.checker.simulated import weathers_of
from tests.levels.page.samples import page_for
from tests.levels.page.sentences import assert_is_true
from tui.view.page.results import narrator_of

SEALED, CRIER = page_for("sealed-orders"), page_for("town-crier")
LISTS, NESTED, VOTES = SEALED.solutions
BRACHA = CRIER.solutions[0]


def edited(text, old, new):
    assert old in text
    return text.replace(old, new)


def all_seals(value):
    for each in parts_of(value):
        if isinstance(each, Seal):
            yield each
            yield from all_seals(each.value)


def test_a_substitution_keeps_nested_seals_valid():
    def chain(word, first, second):
        inner = Seal(first, word)
        return word, FrozenDict({first: inner}), frozenset([Seal(second, inner)])

    assert substituted(chain("owl", "A", "B"), {"owl": "fox", "A": "C"}) == chain("fox", "C", "B")


def test_pages_that_can_be_proved_keep_their_traitors():
    page = page_for("council")
    weathers, orders = weathers_of(page, page.solutions[0])
    assert not isinstance(traitors_of(simulated_world(weathers[-1][0], orders), Random(0)), Plotters)


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("text", SEALED.solutions, ids=["lists", "nested", "votes"])
def test_no_lie_has_a_loyal_seal_that_has_not_reached_a_traitor(text):
    """This follows the letters itself, and does not ask the world what the traitors have seen."""
    weathers, orders = weathers_of(SEALED, text)
    copied = 0
    for setup in (*weathers[1][:3], *weathers[2][:5]):
        world = simulated_world(setup, orders)
        traitors = traitors_of(world, Random(1))
        for _ in range(15):
            run = Run(world)
            with suppress(FailingRunError):
                traitors.play(run)
            again, arrived, on_their_way = Run(world), set(), set()
            for act in run.acts:
                if act.event == BELL:
                    arrived |= on_their_way
                    again.do(act)
                    continue
                if isinstance(act.event, int) and (lie := world.envelope(act.event)).sender in world.traitors:
                    loyal = {e for e in all_seals(lie.letter.values) if e.signer not in setup.enemy.traitors}
                    assert loyal <= arrived
                    copied += len(loyal)
                commands = (e for line in world.lines(again.cause(*act[:2])) for e in line.commands)
                for send in (e for e in commands if isinstance(e, Send) and e.receiver in world.traitors):
                    (arrived if act.event == START else on_their_way).update(all_seals(send.payload.values))
                again.do(act)
    assert copied


MISTAKES = {
    "one signer twice in nested seals": (SEALED, edited(NESTED, "len(set(signers))", "len(signers)")),
    "a third order is not passed on": (
        SEALED,
        edited(NESTED, "        send([each", "        if len(accepted) < 3: send([each"),
    ),
    "a vote of one's own in the last round": (SEALED, edited(VOTES, " and voter != sender", "")),
    "a bad seal counts as a signer": (SEALED, edited(LISTS, " - {None}", "")),
    "two echoes of one herald": (CRIER, edited(BRACHA, " and not echoed", "")),
    "only who has echoed amplifies": (CRIER, edited(BRACHA, ">= 2:", ">= 2 and echoed:")),
}


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("name", MISTAKES)
def test_a_traitorous_sender_finds_a_subtle_mistake(name):
    page, text = MISTAKES[name]
    weathers, orders = weathers_of(page, text)
    setups = [each for each in weathers[-1] if "Anna" in each.enemy.traitors]
    choices = {each.enemy.traitors for each in weathers[-1]}
    share = 2 * FINAL_STEPS * sum("Anna" in each for each in choices) // len(choices)  # As in a verdict.
    assert Simulator(orders).short_runs(setups, share)


def test_an_attack_uses_plain_lies_and_loses_no_letter():
    text = edited(BRACHA, "readies.setdefault(word, set()).add", "readies.setdefault(word, []).append")
    ruling = rule(CRIER, tidied(text))
    assert ruling.verdict.attack.world.invented == ()
    assert " lost" not in narrator_of(ruling).text
    assert_is_true(narrator_of(ruling))


def test_the_replay_of_a_goal_that_breaks_at_the_start_blames_the_same_process():
    ruling = rule(CRIER, 'herald, on start():\n    announce("peace")\n')
    assert_plays_as_told(CRIER, Story(ruling.program, ruling.verdict.attack))
