"""The eight fallacies: each is one setting of the network that breaks a protocol which was correct without it.

Lost messages (the first fallacy), signed messages and services have tests of their own. Here are delays,
capacity, forged senders, different settings, price, encodings and missing links.
"""

from collections.abc import Sequence
from itertools import combinations, product
from typing import Any

import pytest

from engine.model.agents import Agent, Split
from engine.model.configuration import Choice, Configuration
from engine.model.faults import Faults
from engine.model.network_faults import LinkCut, NetworkFaults, Paid, round_duration
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.explore import explore
from engine.protocols.oral.oral_messages import OralMessages


def army(
    n: int, m: int, roads: NetworkFaults, order: str = ATTACK, traitors: Sequence[int] = (), **rest: Any
) -> Rounds:
    """OM(m) with n generals on this network."""
    faults = Faults(traitors=tuple(traitors), roads=roads)
    return Rounds(OralMessages(n, m, **rest), (ATTACK, *(None,) * (n - 1)), faults)


class Meddler(Agent):
    """Applies faults to messages by (sender, receiver) in a round, and lets everything else through."""

    def __init__(self, written: dict[tuple[int, int, int], str]) -> None:
        self.written = written

    def pick(self, run: Run[Any], choice: Choice) -> int:
        subject = choice.subject
        label = self.written.get((subject.round, subject.process, subject.receiver))
        index = None if label is None else choice.index(label)
        return choice.honest if index is None else index


def decisions(run: Run[Any]) -> tuple[str, ...]:
    """The decisions of the lieutenants."""
    now: Configuration = run.now
    return now.decisions[1:]


def keeps(run: Run[Any], name: str) -> bool:
    model = run.model
    assert isinstance(model, Model)
    return find_property(model, name).judge(model, run.now).holds


# 2: latency is zero.


@pytest.mark.parametrize(
    ("late", "decided"),
    [((2, 3), (RETREAT, RETREAT, RETREAT)), ((3,), (ATTACK, ATTACK, ATTACK)), ((), (ATTACK, ATTACK, ATTACK))],
)
def test_a_late_order_counts_as_no_order(late: tuple[int, ...], decided: tuple[str, ...]) -> None:
    model = army(4, 1, NetworkFaults(delays=2))
    run = play(model, {"network": Meddler({(1, 0, r): "late by 1" for r in late})})
    assert decisions(run) == decided
    assert keeps(run, "validity") == (decided[0] == ATTACK)
    assert run.spent() == {"letters": len(late)}


def test_two_late_messages_are_the_fewest_that_break_four_generals() -> None:
    for allowed, reached in ((1, False), (2, True)):
        model = army(4, 1, NetworkFaults(delays=allowed))
        found = explore(Run(model), lambda now, m=model: not find_property(m, "validity").judge(m, now).holds)
        assert (found.verdict == "reached") is reached
        assert found.cost == (2 if reached else None)


def test_a_late_message_arrives_but_is_ignored() -> None:
    model = army(4, 1, NetworkFaults(delays=1))
    run = play(model, {"network": Meddler({(1, 0, 3): "late by 1"})})
    kinds = [(e.kind, e.round) for e in run.journal if (e.process, e.peer) == (0, 3) and e.kind != "sent"]
    assert kinds == [("late", 1), ("delivered", 2)]


# 3: bandwidth is infinite.


def test_a_full_link_loses_votes_and_ten_generals_need_capacity_eighteen() -> None:
    outcomes = {}
    for capacity in (6, 7, 17, 18, 42):
        run = play(army(10, 3, NetworkFaults(capacity=capacity)), {})
        outcomes[capacity] = set(decisions(run))
    assert outcomes == {
        6: {RETREAT}, 7: {RETREAT}, 17: {RETREAT}, 18: {ATTACK}, 42: {ATTACK},
    }  # fmt: skip


def test_queued_messages_are_only_delayed() -> None:
    run = play(army(10, 3, NetworkFaults(capacity=1, overflow="waits")), {})
    assert set(decisions(run)) == {ATTACK}
    assert run.now.ticks == 1 + 1 + 7 + 42
    assert round_duration((), 3) == 1


# 4: the network is secure.


def rewritings(model: Rounds) -> list[list[tuple[int, int, int]]]:
    """All sets of one or two messages of round 2."""
    notes = [(2, s, r) for s in (1, 2, 3) for r in (1, 2, 3) if s != r]
    return [list(some) for size in (1, 2) for some in combinations(notes, size)]


def test_it_takes_two_forged_relays_to_the_same_general() -> None:
    model = army(4, 1, NetworkFaults(rewrites=2))
    lonely = set()
    for some in rewritings(model):
        script = {(round_, s, r): f"now says {model.name(0)} said RETREAT" for round_, s, r in some}
        run = play(model, {"network": Meddler(script)})
        if not keeps(run, "agreement"):
            lonely.add(tuple(sorted({r for _, _, r in some})))
            assert len(some) == 2
            assert len({r for _, _, r in some}) == 1
    assert lonely == {(1,), (2,), (3,)}
    everybody = {(2, 2, 1), (2, 3, 2), (2, 1, 3)}
    script = dict.fromkeys(everybody, "now says C said RETREAT")
    run = play(army(4, 1, NetworkFaults(rewrites=3)), {"network": Meddler(script)})
    assert set(decisions(run)) == {ATTACK}


# 5: there is one administrator.


@pytest.mark.parametrize("words", list(product((ATTACK, RETREAT), repeat=2)))
def test_two_different_defaults_split_an_army_within_its_bounds(words: tuple[str, str]) -> None:
    defaults = (RETREAT, RETREAT, *(ATTACK,) * 3, *(RETREAT,) * 3)
    model = army(8, 2, NetworkFaults(), traitors=(0, 1), default=defaults)

    class Slides(Agent):
        """Slides 22-28: half the army hears ATTACK, and L1 tells everybody what it heard itself."""

        def pick(self, run: Run[Any], choice: Choice) -> int:
            subject = choice.subject
            if subject.kind != "word":
                return choice.honest
            if subject.process == 0 or subject.round == 2:
                wanted = ATTACK if subject.receiver <= 4 else RETREAT
            else:
                wanted = words[subject.receiver % 2]
            index = choice.index(wanted)
            assert index is not None
            return index

    run = play(model, {"traitor": Slides()})
    assert decisions(run)[1:] == (ATTACK,) * 3 + (RETREAT,) * 3
    assert not keeps(run, "agreement")


# 6: transport cost is zero.


def test_oral_messages_fail_when_they_exhaust_the_budget() -> None:
    enough = play(army(10, 3, NetworkFaults(price=1, purse=3609)), {})
    assert set(decisions(enough)) == {ATTACK}
    assert enough.now.gold == 3609
    packets = play(army(10, 3, NetworkFaults(price=1, purse=225, paid="packet")), {})
    assert set(decisions(packets)) == {ATTACK}
    assert packets.now.gold == 225
    poor = play(army(10, 3, NetworkFaults(price=1, purse=1000)), {})
    assert poor.now.gold == 1000
    assert not keeps(poor, "validity")
    assert sum(entry.kind == "unpaid" for entry in poor.journal) == 3609 - 1000
    assert sum(entry.kind == "sent" for entry in poor.journal) == 1000


@pytest.mark.parametrize("paid", ["packet", "value"])
def test_an_unaffordable_lie_does_not_affect_other_messages(paid: Paid) -> None:
    unsent = 0
    for purse in range(0, 41, 3):
        roads = NetworkFaults(price=1, purse=purse, paid=paid)
        run = play(army(5, 2, roads, traitors=(2,)), {"traitor": Split()})
        sent = {entry.serial: entry for entry in run.journal if entry.kind == "sent"}
        for lie in (entry for entry in run.journal if entry.kind == "altered"):
            unsent += not lie.serial
            if lie.serial:
                letter = sent[lie.serial]
                assert (letter.process, letter.peer, letter.payload) == (2, lie.peer, lie.payload)
    assert unsent


# 7: the network is homogeneous.


def test_an_inverted_encoding_is_as_bad_as_a_traitor() -> None:
    run = play(army(4, 1, NetworkFaults(mirrored=(3,))), {})
    # L3 reads ATTACK as RETREAT. What it relays is inverted twice, so the others read it correctly.
    assert decisions(run) == (ATTACK, ATTACK, RETREAT)
    assert not keeps(run, "validity")
    fixed = play(army(4, 1, NetworkFaults(mirrored=(3,), marshalled=True)), {})
    assert decisions(fixed) == (ATTACK, ATTACK, ATTACK)


# 8: topology does not change.


def test_a_link_that_fails_mid_run_loses_its_messages() -> None:
    for since, arrived in ((1, 0), (2, 1), (3, 2)):
        roads = NetworkFaults(cuts=(LinkCut(1, 2, since),))
        run = play(army(4, 1, roads), {})
        crossing = [e for e in run.journal if e.kind == "lost"]
        assert len(crossing) == (2 if since < 3 else 0), arrived
        assert all({e.process, e.peer} == {1, 2} for e in crossing)
    back = NetworkFaults(cuts=(LinkCut(0, 3, 1, 1),))
    run = play(army(4, 1, back), {})
    assert [e.round for e in run.journal if e.kind == "lost"] == [1]


def test_no_link_reaches_a_general_that_has_left() -> None:
    roads = NetworkFaults(cuts=(LinkCut(3, -1, since=2),))
    run = play(army(4, 1, roads), {})
    lost = {(e.process, e.peer) for e in run.journal if e.kind == "lost"}
    assert lost == {(3, 1), (3, 2), (1, 3), (2, 3)}


def test_only_existing_links_carry_messages() -> None:
    roads = NetworkFaults(edges=((0, 1), (1, 2), (2, 3)))
    run = play(army(4, 1, roads), {})
    assert all(abs(e.process - e.peer) == 1 for e in run.journal if e.kind == "delivered")
    assert sum(e.kind == "lost" for e in run.journal) == 2 + 2


# Combined network faults.


def test_each_fault_has_its_own_budget_which_is_enforced() -> None:
    model = army(4, 1, NetworkFaults(delays=1, rewrites=1))
    now = model.initial()
    batch = model.batch(now)
    assert [option.label for option in batch[0].options] == ["let through", "late by 1", "now says RETREAT"]
    assert model.conflict(now, (1, 2, 0)) is None
    assert model.conflict(now, (1, 1, 0)) == "At most 1 of these can be delayed."
    assert model.conflict(now, (2, 2, 0)) == "At most 1 of these can be rewritten."
    after = model.apply(now, 1)
    pending = model.choice(after)
    assert pending is not None
    assert [option.label for option in pending.options] == ["let through", "now says RETREAT"]


def test_a_perfect_network_has_no_choices() -> None:
    assert not any(choice.owner == "network" for choice in play(army(4, 1, NetworkFaults()), {}).choices)
