"""A loyal general never lies in a world that the game shows."""

from collections import Counter
from random import Random

import pytest

from engine.model.events import Send
from engine.model.machine import Timing
from engine.model.orders import ORDERS
from engine.model.transitions import Model
from engine.oracle.epistemic.nearest_worlds import possible_worlds, worlds
from engine.oracle.epistemic.worlds import indistinguishable_worlds
from levels.format.campaign import shipped
from levels.game.moves import Dispatch, Draft
from levels.game.session import LevelSession
from levels.generals.tasks.blame import Blame
from levels.generals.tasks.dawn import Dawn
from levels.stage.playable import PlayableStage
from tests.campaign.lines import ends
from tests.soak import soak_except
from tui.view.game_board import board_of
from tui.view.stage.optional.possible_worlds import DRAW_TIME_LIMITS
from tui.view.stage.side_by_side import LIE, side_by_side


def assert_only_traitors_lie(run, viewer):
    """Replay each loyal general on his own view, and compare with what the world has him send."""
    model, machine = run.model, run.model.machine
    forged = {(e.round, e.process, e.peer) for e in run.journal if e.writer in run.now.traitors}
    loyal = set(range(machine.processes)) - set(run.now.traitors)
    for general in loyal:
        state, meant = machine.begin(general), Counter()
        for event in run.view(general):
            state, commands = machine.step(general, state, event)
            meant.update((c.receiver, c.payload) for c in commands if isinstance(c, Send))
        sent = (e for e in run.journal if e.kind == "sent" and e.process == general)
        assert Counter((e.peer, e.payload) for e in sent if (e.round, general, e.peer) not in forged) <= meant
    liars = {seen.left.split()[0] for seen in side_by_side(model, viewer, run, None) if LIE in seen.left}
    assert not liars & {model.name(general) for general in loyal}


def random_run(playing, random):
    run = playing.begin()
    while run.pending is not None:
        run = playing.settle(run.then(random.randrange(len(run.pending.options))))
    return run


def shown_worlds(playing):
    """(run, viewer) for every world of a task, and for the Worlds panel after a few random games."""
    model = playing.model
    if isinstance(model, Dawn):
        yield from ((run, model.general) for run in (model.dealt, *(world.end for world in model.worlds)))
    elif isinstance(model, Blame) and model.protocol.machine.processes == 3:
        for run in (model.at(end.run.now) for end in ends(playing) if end.won):
            for p in model.loyal(run):
                yield from (
                    (world.run, p) for world in indistinguishable_worlds(model.protocol.machine, p, run.view(p))
                )
    elif isinstance(model, Model) and model.machine.timing is Timing.ROUNDS:
        for seed in range(3):
            run = random_run(playing, Random(seed))
            for p in model.loyal(run.now)[:3]:
                found = (
                    *worlds(run, p, limits=DRAW_TIME_LIMITS).found,
                    *possible_worlds(run, p, limits=DRAW_TIME_LIMITS).found,
                )
                yield from ((each, p) for each in (run, *(world.run for world in found)))


def has_worlds(stage):
    if stage.task is not None:
        return stage.task.kind in ("dawn", "blame")
    return stage.scenario.machine.timing is Timing.ROUNDS


LEVELS = [level.id for level in shipped().levels if any(map(has_worlds, level.stages))]
FIXTURES = ("seal-and-wax", "twin-worlds")
"""No listed level has the task `blame`, or `dawn` with seals."""


@pytest.mark.parametrize("id", soak_except([*LEVELS, *FIXTURES], "three-worlds", *FIXTURES))
def test_only_traitors_lie(id):
    shown = [each for stage in shipped().level(id).stages for each in shown_worlds(PlayableStage(stage))]
    assert shown
    for run, viewer in shown:
        assert_only_traitors_lie(run, viewer)


def test_a_forgery_is_not_attributed_to_the_seals_owner():
    playing = PlayableStage(shipped().level("the-stolen-seal").stages[0])
    run = next(end.run for end in ends(playing, most=1) if end.won and "and" in end.moves[0])
    for viewer in (1, 2, 3):
        assert_only_traitors_lie(run, viewer)
    forgeries = [seen for seen in side_by_side(run.model, 1, run, None) if "in L1's name" in seen.left]
    assert [seen.hidden for seen in forgeries] == [True, True]
    assert ["RETREAT" in seen.left for seen in forgeries] == [False, True]


@pytest.mark.parametrize("id", soak_except(("seal-and-wax", "late-letter", "hold-the-line"), "seal-and-wax"))
def test_a_wrong_decision_keeps_the_real_traitors_if_they_defeat_it(id):
    for task in (PlayableStage(stage).model for stage in shipped().level(id).stages):
        for order in ORDERS if isinstance(task, Dawn) and task.safe else ():
            if order != task.rule:
                assert task.against(order).traitors == task.dealt.now.traitors


def test_the_source_of_the_hearsay_is_the_traitor():
    session = LevelSession(shipped().level("seal-and-wax"))
    session.play(Draft(0, "retreat"))
    assert board_of(session.play(Dispatch())).status.startswith("Dawn: L2 is the traitor.")
