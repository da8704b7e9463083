"""What `test_protocols.py` shares with other tests."""


def assert_is_real(attack):
    """Each move is one that the transition relation allows, and the goal fails where the run ends."""
    world, state = attack.world, attack.world.initial()
    for move, expected in zip(attack.moves, attack.states[1:], strict=True):
        state = world.apply(state, world.moves(state).index(move))
        assert state == expected
    assert attack.failure
    assert attack.failure == (world.violation(state) or world.unmet(state))
