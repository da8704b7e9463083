"""The retired night watch can still be attacked, and its crashes are drawn correctly."""

from importlib.resources import files

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from levels.cards.explain.diagnosis import diagnose
from levels.cards.tricks import longer_hold, tricks
from levels.format.io.toml_source import source_of
from tests.levels.cards.examples import nights_in
from tests.tui.app.screens.hands import Keys
from tests.tui.app.screens.player import player
from tui.view.cards.entries import LETTERS

FILE = files("levels") / "archive/retired/night-watch.toml"
CALM, ARCHER, EXPERT, FOG, WINTER, FUNERAL = nights_in(source_of(FILE.read_bytes(), FILE.name))


@pytest.mark.soak
def test_only_holding_a_letter_to_anna_buries_her_and_each_miss_gets_a_comment():
    calm, wins = play(World(FUNERAL.setups[0], FUNERAL.solution)), set()

    def holds(trace):
        return [each for each in tricks(trace) if each.move.kind == "hold"]

    for first in holds(calm):
        once = first.applied_to(calm)
        for second in (each for each in holds(once) if each.at > first.at):
            trace = both = second.applied_to(once)
            for trick in longer_hold(both, first.at):
                trace = trick.applied_to(trace)
            assert all(each.failure or diagnose(FUNERAL, each).cause for each in (once, both, trace))
            if trace.failure:
                wins.add(tuple(trace.world.envelope(each)[:2] for each in trace.states[-1].held))
                assert "gone pale" in diagnose(FUNERAL, both).cause
    assert wins == {((0, 1), (2, 0))}


@pytest.mark.soak
async def test_a_held_letter_outwaits_every_hourglass(tmp_path):
    async with player(tmp_path) as you:
        await you.play("night-watch")
        for _ in range(5):
            you.skip_stage()
        await you.settled()
        await hold(you, 0, 1)
        await you.press("enter")
        assert you.says("Not yet")
        assert "HUNTS" in you.shown()
        entries = you.board.stage.scene.cards.entries
        arrival = max(at for at, e in enumerate(entries) if e.journey and e.journey.held is not None)
        assert {e.process for e in entries[3:arrival] if e.kind == "event"} == {0, 1, 2}
        assert all(each.kind == "letter" for each in entries[arrival:])
        await hold(you, 2, 0)
        await you.press("enter")
        assert you.session.run.now.phase == "won", you.shown()


async def hold(you, sender, receiver):
    letters = enumerate(each.journey for each in you.board.stage.scene.cards.entries)
    at = next(at for at, each in letters if each and each.envelope[:2] == (sender, receiver))
    await Keys(you).select((at, LETTERS))
    await you.press("z")
