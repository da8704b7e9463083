"""What `test_whole_enemy.py` shares with other tests."""

from engine.checker.world.trace import IDLE
from engine.checker.world.transitions import World
from levels.cards.explain.diagnosis import explain
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.tui.view.cards.card_boards import board_text
from tui.view.cards.run import NightRun

LEVELS = [id for id in shipped().ids if shipped().level(id).has_nights]
NIGHTS = {
    f"{id_}-{night.number}": night
    for id_ in (*LEVELS, *shipped().successors)
    for night in nights_of(shipped().level(id_))
}


def assert_is_a_failing_run(night, attack):
    """The attack is a run of the one transition relation in a new world, and it can be shown."""
    world = World(attack.world.setup, attack.world.handlers)
    state = world.initial()
    for move in attack.moves:
        state = world.apply(state, [each.label for each in world.choice(state).options].index(move.label))
    assert world.variables(state) == attack.world.variables(attack.states[-1])
    assert (
        world.violation(state) or world.unmet(state) or attack.ending == "loop" or attack.failure.goal == IDLE
    )
    assert explain(night, attack).consequence
    assert "left out" not in board_text(NightRun(night, attack))
