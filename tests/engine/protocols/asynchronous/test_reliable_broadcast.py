"""Reliable broadcast: every behaviour of a traitor commander of three generals, counted without the engine.

To each general it can send one order, the other or none, an echo of either order, and READY for either order.
That makes 3 * 4 * 4 = 48 ways, and 48 ** 3 = 110,592 behaviours. The count covers every schedule, since only
the order in which loyal generals become ready matters. The engine is compared with it on random behaviours and
on some chosen ones.
"""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from itertools import permutations, product
from random import Random
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Flip, Seeded, Silent, Split
from engine.model.configuration import Choice
from engine.model.events import Decide, Message, Receive, Send
from engine.model.faults import Faults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.protocols import PROTOCOLS, machine
from engine.protocols.asynchronous.reliable_broadcast import (
    BroadcastState,
    ReliableBroadcast,
    Word,
    reliable_broadcast,
)
from tests.engine.protocols.asynchronous.reliable_broadcast_helpers import (
    WAYS,
    A,
    R,
    Ways,
    all_behaviours,
    outcomes,
)
from tests.engine.worlds import decided, entries
from tests.soak import scaled, soak

Outcome = tuple[str | None, ...]


# The count, without a machine.


# The engine.


class Says(Agent):
    """A traitor that suppresses its honest messages and immediately injects those in a list."""

    def __init__(self, wanted: Iterable[tuple[int, Word]]) -> None:
        self.wanted = set(wanted)

    def pick(self, run: Run[Any], choice: Choice) -> int:
        if choice.subject.kind == "word":
            silence = choice.index("silence")
            assert silence is not None
            return silence
        army = run.model.machine
        for receiver, word in sorted(self.wanted):
            index = choice.index(f"{army.words(word)} to {army.names[receiver]}")
            if index is not None:
                self.wanted.discard((receiver, word))
                return index
        return 0


def words_of(behaviour: tuple[Ways, ...]) -> list[tuple[int, Word]]:
    found = []
    for p, (sent, echoes, readies) in enumerate(behaviour, 1):
        found += [(p, Word("send", sent))] if sent else []
        found += [(p, Word("echo", v)) for v in echoes] + [(p, Word("ready", v)) for v in readies]
    return found


def played(behaviour: tuple[Ways, ...], f: int, seed: int | None = None) -> Run[Any]:
    """The engine's run of this behaviour, with a random schedule if there is a seed."""
    n = len(behaviour) + 1
    model = Asynchronous(ReliableBroadcast(n, f), (A, *(None,) * (n - 1)), Faults((0,)))
    cast: dict[str, Agent] = {"traitor": Says(words_of(behaviour))}
    if seed is not None:
        cast["scheduler"] = Seeded(seed)
    return play(model, cast)


M: Ways = (A, frozenset(), frozenset())
M_AND_ECHO: Ways = (A, frozenset((A,)), frozenset())
OTHER: Ways = (R, frozenset(), frozenset())


class TestTraitorCommander:
    @pytest.mark.soak
    def test_none_of_the_110592_behaviours_violates_a_property(self) -> None:
        found = all_behaviours(4, 1)
        assert found == {"all": 110_592}

    def test_with_three_generals_it_can_violate_totality(self) -> None:
        """n = 3 is not above 3f: in 2,304 behaviours one general delivers and the other does not."""
        found = all_behaviours(3, 1)
        assert found["all"] == 2_304
        assert found["agreement"] == 0
        assert found["totality"] == 128
        # The smallest such behaviour: send and echo to both, and READY to only one.
        behaviour = ((A, frozenset((A,)), frozenset((A,))), M_AND_ECHO)
        run = played(behaviour, 1)
        assert run.now.decisions[1:] == (A, None)
        verdict = find_property(run.model, "totality").judge(run.model, run.now)
        assert (verdict.holds, verdict.why) == (False, "L1 has delivered an order, and L2 never does")

    def test_conflicting_orders_alone_deliver_nothing(self) -> None:
        run = played((M, M, OTHER), 1)
        assert decided(run.now) == "----"
        assert outcomes((M, M, OTHER), 4, 1) == {(frozenset(),) * 3}
        verdict = find_property(run.model, "totality").judge(run.model, run.now)
        assert (verdict.holds, verdict.why) == (True, "nobody has delivered an order")

    def test_an_extra_echo_to_two_generals_makes_all_deliver(self) -> None:
        behaviour = (M_AND_ECHO, M_AND_ECHO, OTHER)
        assert outcomes(behaviour, 4, 1) == {(frozenset((A,)),) * 3}
        for seed in range(10):
            assert played(behaviour, 1, seed).now.decisions[1:] == (A, A, A)

    @pytest.mark.soak
    def test_the_engine_agrees_with_the_count(self) -> None:
        """Random behaviours, most of them with an order for everybody, under random schedules."""
        draw = Random(8)
        ends: Counter[str] = Counter()
        for seed in range(60):
            behaviour = tuple(draw.choice(WAYS[16 * (seed % 2) :]) for _ in range(3))
            run = played(behaviour, 1, seed)
            end = tuple(frozenset(filter(None, (made,))) for made in run.now.decisions[1:])
            assert any(
                all(one <= other and bool(one) == bool(other) for one, other in zip(end, each, strict=True))
                for each in outcomes(behaviour, 4, 1)
            )
            ends[decided(run.now)] += 1
        assert len(ends) == 3

    @settings(max_examples=scaled(25))
    @given(st.integers(0, 10**6), st.sampled_from([(4, 1), (5, 1), (7, 2)]))
    def test_it_holds_for_any_traitors_under_any_schedule(self, seed: int, size: tuple[int, int]) -> None:
        """Seeded traitors in any positions, which also inject messages."""
        n, f = size
        traitors = tuple(sorted(Random(seed).sample(range(n), f)))
        model = Asynchronous(reliable_broadcast(n), (A, *(None,) * (n - 1)), Faults(traitors))
        run = play(model, {"traitor": Seeded(seed), "scheduler": Seeded(seed + 1)})
        for name in ("agreement", "validity", "totality"):
            verdict = find_property(model, name).judge(model, run.now)
            assert verdict.holds, verdict.why


class TestALoyalCommander:
    @pytest.mark.parametrize("order", [A, R])
    @pytest.mark.parametrize("habit", [Silent, Flip, Split])
    @pytest.mark.parametrize("who", [1, soak(2), soak(3)])
    def test_its_order_is_delivered_by_all(self, order: str, habit: type[Agent], who: int) -> None:
        model = Asynchronous(reliable_broadcast(4), (order, None, None, None), Faults((who,)))
        for seed in range(3):
            run = play(model, {"traitor": habit(), "scheduler": Seeded(seed)})
            assert [made for p, made in enumerate(run.now.decisions) if p != who] == [order] * 3
            assert find_property(model, "validity").judge(model, run.now).holds

    def test_with_three_generals_one_silent_traitor_blocks_delivery(self) -> None:
        """n = 3f: only two of the three echoes that are needed arrive."""
        model = Asynchronous(ReliableBroadcast(3, 1), (A, None, None), Faults((2,)))
        run = play(model, {"traitor": Silent()})
        verdict = find_property(model, "validity").judge(model, run.now)
        assert (verdict.holds, verdict.why) == (
            False,
            "the loyal commander said ATTACK, and C and L1 never do",
        )

    def test_one_crash_too_many_blocks_delivery(self) -> None:
        class CrashFirst(Agent):
            def pick(self, run: Run[Any], choice: Choice) -> int:
                crashes = [
                    i for i, option in enumerate(choice.options) if option.label in ("crash 2", "crash 3")
                ]
                return crashes[0] if crashes else choice.honest

        ends = {}
        for crashes in (1, 2):
            model = Asynchronous(reliable_broadcast(4), (A, None, None, None), Faults(crashes=crashes))
            ends[crashes] = decided(play(model, {"scheduler": CrashFirst()}).now)
        assert ends == {1: "AA-A", 2: "----"}

    def test_the_message_count(self) -> None:
        """(n-1) orders, n(n-1) echoes and n(n-1) READY messages."""
        for n in (2, 4, 7):
            run = Run(Asynchronous(reliable_broadcast(n), (A, *(None,) * (n - 1)))).finish_honestly()
            kinds = Counter(entry.payload.kind for entry in entries(run, "sent"))
            assert kinds == {"send": n - 1, "echo": n * (n - 1), "ready": n * (n - 1)}
            assert run.now.decisions == (A,) * n
            assert (
                find_property(run.model, "totality")
                .judge(run.model, run.now)
                .why.startswith("all have delivered")
            )


class TestTheRule:
    def receive(self, army: ReliableBroadcast, state: BroadcastState, *words: tuple[int, Word]) -> Any:
        said: list[Any] = []
        for sender, word in words:
            state, commands = army.step(3, state, Receive(Message(0, sender, 3, word, 0)))
            said += [c.payload if isinstance(c, Send) else c for c in commands]
        return state, list(dict.fromkeys(said))

    def test_thresholds(self) -> None:
        for n, f in ((4, 1), (5, 1), (7, 2), (10, 3), (4, 0)):
            army = reliable_broadcast(n, f)
            assert 2 * army.echoes > n + f >= 2 * (army.echoes - 1)
            assert (army.support, army.readies) == (f + 1, 2 * f + 1)

    def test_only_the_first_order_counts_and_only_from_the_commander(self) -> None:
        army = ReliableBroadcast(4, 1)
        state, said = self.receive(army, BroadcastState(), (1, Word("send", R)))
        assert (state, said) == (BroadcastState(), [])
        state, said = self.receive(army, state, (0, Word("send", A)), (0, Word("send", R)))
        assert said == [Word("echo", A)]
        assert state.echoes == ((3, A),)

    def test_a_repeated_message_counts_once(self) -> None:
        army = ReliableBroadcast(4, 1)
        state, said = self.receive(
            army, BroadcastState(), *[(1, Word("echo", A))] * 3, *[(2, Word("ready", A))] * 3
        )
        assert said == []
        assert army.facts(3, state) == (
            ("heard", "nothing"),
            ("echoes", "1A 0R"),
            ("ready for", "nothing"),
            ("readies", "1A 0R"),
        )

    def test_a_general_is_ready_once_and_for_one_order(self) -> None:
        army = ReliableBroadcast(4, 1)
        state, said = self.receive(army, BroadcastState(), *((p, Word("echo", A)) for p in (0, 1, 2)))
        assert said == [Word("echo", A), Word("ready", A)]
        state, said = self.receive(army, state, *((p, Word("ready", R)) for p in (0, 1)))
        assert said == []
        state, said = self.receive(army, state, *((p, Word("ready", A)) for p in (0, 1)))
        assert said == [Decide(A)]
        assert (state.readied, state.delivered) == (A, A)

    def test_two_ready_messages_make_a_third_general_ready(self) -> None:
        army = ReliableBroadcast(4, 1)
        state, said = self.receive(army, BroadcastState(), (1, Word("ready", A)), (2, Word("ready", A)))
        assert said == [Word("echo", A), Word("ready", A), Decide(A)]
        assert self.receive(army, state, (0, Word("send", R))) == (state, []), "one echoes once"

    def test_the_arrival_order_of_a_full_set_of_messages_does_not_matter(self) -> None:
        army = ReliableBroadcast(4, 1)
        words = [(0, Word("send", A)), (1, Word("echo", A)), (2, Word("echo", A)), (1, Word("ready", A))]
        for order in permutations(words):
            state, said = self.receive(army, BroadcastState(), *order)
            assert set(said) == {Word("echo", A), Word("ready", A)}
            assert state.delivered is None

    def test_the_messages_that_traitors_can_inject(self) -> None:
        army = reliable_broadcast(4)
        assert len(army.injectable_messages(0)) == 3 * 6
        assert len(army.injectable_messages(2)) == 3 * 4
        assert {word.kind for _, word in army.injectable_messages(2)} == {"echo", "ready"}
        assert army.forgeries(0, Word("send", A), 1) == (Word("send", A), Word("send", R), None)

    def test_display_texts(self) -> None:
        army = reliable_broadcast(4)
        said = [Word(kind, A) for kind in ("send", "echo", "ready")]
        assert [army.words(word) for word in said] == ["my order ATTACK", "he said ATTACK", "ready to ATTACK"]
        assert army.message_texts(said) == ["my order ATTACK", "echo ATTACK", "ready to ATTACK"]
        assert [army.path(word) for word in said] == [(), (0,), (0,)]
        assert {army.label(word) for word in said} == {A}
        assert {army.recode(word).order for word in said} == {R}

    def test_the_error_message_states_the_bound(self) -> None:
        with pytest.raises(
            InvalidParameters, match=r"tolerating 1 traitor needs more than 3 generals \(n > 3f\), not 3"
        ):
            machine("reliable-broadcast", generals=3, faults=1)
        with pytest.raises(
            InvalidParameters, match="tolerating 2 traitors needs more than 6 generals"
        ) as caught:
            reliable_broadcast(6, 2)
        assert caught.value.place == ("faults",)
        assert [reliable_broadcast(n).faults for n in (2, 3, 4, 6, 7)] == [0, 0, 1, 1, 2]

    def test_its_properties(self) -> None:
        protocol = PROTOCOLS["reliable-broadcast"]
        army = machine("reliable-broadcast", generals=4)
        assert tuple(p.name for p in army.properties()) == protocol.promises == army.reported()

    def test_properties_that_do_not_apply(self) -> None:
        run = played((M, M, OTHER), 1)
        verdict = find_property(run.model, "validity").judge(run.model, run.now)
        assert (verdict.stated, verdict.why) == (False, "the commander is a traitor")
        start = Run(Asynchronous(reliable_broadcast(4), (A, None, None, None)))
        verdict = find_property(start.model, "validity").judge(start.model, start.now)
        assert verdict.why == "the loyal commander said ATTACK, and C, L1, L2 and L3 have not yet"


def test_every_verdict_has_an_explanation() -> None:
    model = Asynchronous(reliable_broadcast(4), (A, None, None, None), Faults(crashes=1))
    start = model.initial()

    def why(name: str, made: str, **more: Any) -> tuple[bool, str]:
        decisions = tuple({"A": A, "R": R, "-": None}[letter] for letter in made)
        verdict = find_property(model, name).judge(model, replace(start, decisions=decisions, **more))
        return verdict.holds, verdict.why

    assert why("validity", "-R--") == (False, "L1 retreats though the loyal commander said ATTACK")
    assert why("validity", "A---", crashed=(0,)) == (True, "the commander crashed")
    assert why("validity", "AAA-") == (False, "the loyal commander said ATTACK, and L3 has not yet")
    assert why("totality", "A---") == (False, "C has delivered an order, and L1, L2 and L3 have not yet")
    assert why("totality", "AA--") == (False, "C and L1 have delivered an order, and L2 and L3 have not yet")
    assert why("agreement", "A-R-") == (False, "C attacks, L2 retreats")
    promised = find_property(model, "agreement")
    assert promised.kept == "no two loyal generals deliver different orders"
    assert promised.broken == "two loyal generals deliver different orders"
    held = BroadcastState(None, None, None, ((1, R), (2, A), (3, R)), ((2, R),))
    assert dict(model.machine.facts(3, held))["echoes"] == "1A 2R"
    assert dict(model.machine.facts(3, held))["readies"] == "0A 1R"


def test_the_count_covers_all_behaviours() -> None:
    assert len(WAYS) == len(set(WAYS)) == 48
    assert {len(list(product(WAYS[:2], repeat=3))), 48**3} == {8, 110_592}
