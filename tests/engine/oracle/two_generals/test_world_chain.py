"""The chain of worlds for two generals: every plan fails somewhere in it."""

from itertools import pairwise

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.orders import ATTACK, RETREAT
from engine.model.properties import find_property
from engine.model.run import indistinguishable
from engine.model.transitions import Model
from engine.oracle.question import Unanswerable
from engine.oracle.two_generals.world_chain import REQUIRED_DECISION, WorldChain, chain, who_cannot_tell
from tests.engine.oracle.armies import army
from tests.engine.worlds import runs, two
from tests.soak import scaled

MARCH = (ATTACK, ATTACK)
STAY = (RETREAT, RETREAT)


def lines(found: WorldChain) -> list[tuple[str, tuple[int, ...], tuple[str, ...]]]:
    return [(link.title, link.same_to, link.does) for link in found.links]


def test_the_chain_of_a_three_message_plan() -> None:
    """B marches on message 2 and N on message 3, so the last one must be captured, as in `last-word`."""
    found = chain(two("acknowledgements", depth=3))
    assert lines(found) == [
        ("every letter arrives", (), MARCH),
        ("letter 3 is taken", (0,), (ATTACK, RETREAT)),
        ("letter 2 is taken", (1,), STAY),
        ("letter 1 is taken", (0,), STAY),
        ("no attack planned", (1,), STAY),
    ]
    assert (found.parts_at, to_capture(found)) == (1, (3,))
    assert [link.kept for link in found.links] == [True, False, False, False, False]
    assert found.links[0].why == "Belisarius wants to attack, and every letter arrives: both must march."
    assert found.links[1].why == (
        "Belisarius cannot tell this world from the one before, so must march; and nobody may march alone."
    )


def test_only_neighbours_in_the_chain_look_alike() -> None:
    """So the order of the cards is itself the puzzle."""
    worlds = [link.run for link in chain(two("acknowledgements", depth=3)).links]
    for i, one in enumerate(worlds):
        for j in range(i + 2, len(worlds)):
            assert who_cannot_tell(one, worlds[j]) == ()


@pytest.mark.parametrize("depth", range(1, 7))
def test_a_chain_of_any_length_fails_at_its_last_message(depth: int) -> None:
    found = chain(two("acknowledgements", depth=depth))
    assert len(found.links) == depth + 2
    assert (found.parts_at, to_capture(found)) == (1, (depth,))


def test_flooding_fails_when_all_messages_are_captured() -> None:
    found = chain(two("flooding-messengers", copies=4))
    assert [link.title for link in found.links] == [
        "every letter arrives",
        "letter 4 is taken",
        "letters 3 and 4 are taken",
        "letters 2, 3 and 4 are taken",
        "letters 1 to 4 are taken",
        "no attack planned",
    ]
    assert to_capture(found) == (1, 2, 3, 4)
    assert found.links[found.parts_at].does == (ATTACK, RETREAT)
    assert len(chain(two("flooding-messengers", copies=50)).links) == 52


def test_acting_on_the_receipt_moves_the_risk_to_the_other_general() -> None:
    found = chain(two("act-on-acknowledgement", copies=3, acks=4))
    assert to_capture(found) == (4, 5, 6, 7)
    assert found.links[found.parts_at].does == (RETREAT, ATTACK)


def test_a_plan_that_never_attacks_fails_without_captures() -> None:
    found = chain(two("messenger-plan", messages=((0, 0),), marches=(1, 1)))
    assert (found.parts_at, to_capture(found)) == (0, ())
    assert found.links[0].does == (RETREAT, ATTACK)


def test_a_plan_without_messages_fails_when_no_attack_is_planned() -> None:
    found = chain(two("messenger-plan", messages=(), marches=(0, 0)))
    assert lines(found) == [("every letter arrives", (), MARCH), ("no attack planned", (1,), (RETREAT, ATTACK))]
    assert found.parts_at == 1


@st.composite
def plans(draw: st.DrawFn) -> Model:
    """Any plan of up to seven messages, each sent in reply to an earlier one."""
    messages: list[tuple[int, int]] = []
    for _ in range(draw(st.integers(0, 7))):
        sender = draw(st.integers(0, 1))
        waits = [0, *(number for number, (other, _) in enumerate(messages, 1) if other != sender)]
        messages.append((sender, draw(st.sampled_from(waits))))
    marches = (draw(st.integers(0, 3)), draw(st.integers(0, 3)))
    return two("messenger-plan", messages=tuple(messages), marches=marches)


@settings(max_examples=scaled(80), deadline=None)
@given(plans())
def test_every_plan_fails_somewhere_in_its_chain(model: Model) -> None:
    found = chain(model)
    assert found.links[0].taken == found.links[-1].taken == ()
    assert found.links[-1].run.model.inputs[0] == RETREAT
    for before, link in pairwise(found.links):
        assert link.same_to
        for general in link.same_to:
            assert indistinguishable(general, before.run, link.run)
            assert before.does[general] == link.does[general]
    parts = found.links[found.parts_at]
    assert parts.does != REQUIRED_DECISION
    assert all(link.does == REQUIRED_DECISION for link in found.links[: found.parts_at])
    # The plan fails there, in a run that can be replayed.
    run = parts.run
    assert isinstance(run.model, Model)
    judged = [
        find_property(run.model, name).judge(run.model, run.now).holds for name in ("agreement", "validity")
    ]
    assert not all(judged)


def test_the_first_failing_world_has_the_fewest_captures_for_a_receipt_chain() -> None:
    """Checked by brute force: no run with fewer captures makes one general march alone."""
    for depth in range(1, 6):
        model = two("acknowledgements", depth=depth, captures=None)
        lone = [r.spent().get("captures", 0) for r in runs(model) if len(set(r.now.decisions)) == 2]
        assert min(lone) == len(to_capture(chain(model))) == 1


def test_other_protocols_have_no_such_chain() -> None:
    with pytest.raises(Unanswerable):
        chain(army(4, 1, ()))


def to_capture(found):
    """The messages to capture so that one marches alone."""
    return found.links[found.parts_at].taken
