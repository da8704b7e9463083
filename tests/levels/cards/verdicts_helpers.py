"""What `test_verdicts.py` shares with other tests."""

from engine.checker.search.verdicts import verdict
from engine.checker.world.trace import IDLE
from engine.checker.world.transitions import World
from engine.language.run.interpreter import text_of
from engine.model.run import Run
from tests.levels.cards.reference import Reference


def named(failure):
    """An item may be a process, which is a different object in each world."""
    return failure.goal, text_of(failure.item)


def replayed_tricks(setup, orders, attack):
    """Replay an attack by its labels in a new world, check that it fails, and count its tricks."""
    run = Run(world := World(setup, orders))
    for move in attack.moves:
        run.extend([option.label for option in run.pending.options].index(move.label))
    states = run.configurations
    if attack.failure.goal == IDLE:
        assert world.unmet(states[-2])
        assert attack.moves[-1].kind == "timeout"
    elif attack.ending == "violation":
        assert named(world.violation(run.now)) == named(attack.failure)
    elif attack.ending == "quiet":
        assert all(world.fault_count(run.now, move) for move in world.moves(run.now))
        assert named(world.unmet(run.now)) == named(attack.failure)
    else:
        order = sorted if setup.faults.reorders else list
        keys = [each._replace(in_flight=order(each.in_flight), timers=set(each.timers)) for each in states]
        first = keys.index(keys[-1])
        assert named(attack.failure) in map(named, filter(None, map(world.unmet, states[first:-1])))
    return sum(map(world.fault_count, states, attack.moves, strict=False))


def compared(setup, orders):
    """Whether the orders hold, after checking that both methods agree on it and on the fewest tricks."""
    found = verdict([setup], orders)
    assert found.holds is not None, orders
    tricks = replayed_tricks(setup, orders, found.attack) if found.attack else None
    assert tricks == Reference(setup, orders).fewest_tricks(), orders
    return found.holds
