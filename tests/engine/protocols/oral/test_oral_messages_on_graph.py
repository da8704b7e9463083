"""OM(m,p): Lemma 2 and Theorem 3 on incomplete graphs, the tight bound, and the disjoint paths.

The engine is compared with the definition as plain recursion over the same neighbours and paths, and on
complete graphs also with OM(m).
"""

from collections.abc import Callable, Mapping
from itertools import combinations, pairwise
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Agent, Flip, Silent
from engine.model.configuration import Choice, Configuration
from engine.model.events import Message, RoundEnd
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, Ballot
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.oracle.explore import explore
from engine.protocols import PROTOCOLS, TooLarge, machine
from engine.protocols.graph import harary_graph, neighbours, path_between, vertex_disjoint_paths
from engine.protocols.oral.oral_messages_on_graph import RegularSetFinder
from tests.engine.worlds import Told, decided, entries, om
from tests.soak import scaled

TWO_SIDES = tuple((a, b) for a in range(3) for b in range(3, 6))
"""K(3,3): two groups of three generals; everybody is connected to the other group only."""
CUBE = tuple((a, a | 1 << i) for a in range(8) for i in range(3) if not a & 1 << i)
SQUARE = ((0, 1), (1, 2), (2, 3), (3, 0))
STREET = ((0, 1), (0, 2), (0, 3), (1, 2), (1, 3))
"""L2, L1 and L3 in a row; the commander is connected to all of them."""


def hub(generals: int) -> list[tuple[int, int]]:
    """General 1 and the commander are connected to everybody; the others only to these two."""
    return [(a, b) for a in (0, 1) for b in range(a + 1, generals)]


def omp(
    n: int,
    m: int,
    order: str = ATTACK,
    traitors: tuple[int, ...] = (),
    **parameters: Any,
) -> Rounds:
    """OM(m,p) with this order of the commander."""
    army = machine("oral-messages-on-graph", generals=n, depth=m, **parameters)
    return Rounds(army, (order, *(None,) * (n - 1)), Faults(traitors))


def holds(run: Run[Any], name: str = "consistency") -> bool:
    return find_property(run.model, name).judge(run.model, run.now).holds


def breaks(model: Rounds, name: str) -> Callable[[Configuration], bool]:
    """A function that tells whether a property is violated."""
    rule = find_property(model, name)
    return lambda now: not rule.judge(model, now).holds


Words = Mapping[tuple[tuple[int, ...], int, int], str | None]
"""(path that ends with the speaker, next receiver, final receiver) -> what a traitor says there."""


class Spoken(Agent):
    """A traitor whose messages are given by a function of the path and the receivers."""

    def __init__(self, words: Callable[[tuple[int, ...], int], str | None]) -> None:
        self.words = words

    def pick(self, run: Run[Any], choice: Choice) -> int:
        slot = run.now.agenda[len(run.now.picked)]
        label = self.words((*slot.honest.path, slot.sender), slot.honest.to) or "silence"
        index = choice.index(label)
        assert index is not None
        return index


def by_definition(
    army: Any, order: str, traitors: tuple[int, ...], words: Callable[[tuple[int, ...], int], str | None]
) -> dict[int, str]:
    """What each lieutenant uses, by the recursion of the paper. Silence becomes RETREAT when it is received."""

    def passed(path: tuple[int, ...], to: int, order: str) -> str:
        """What arrives if the last general on this path passes an order on for `to`."""
        if path[-1] in traitors:
            return words(path, to) or RETREAT
        return order

    def run(path: tuple[int, ...], order: str) -> dict[int, str]:
        chosen, ways = army.instances[path]
        told = {i: passed(path, i, order) for i in chosen}
        below = {} if len(path) == army.depth else {i: run((*path, i), told[i]) for i in chosen}
        used = {}
        for k in ways:
            votes = []
            for i, way in zip(chosen, ways[k], strict=True):
                if i == k:
                    votes.append(told[i])
                elif below:
                    votes.append(below[i][k])
                else:
                    value = told[i]
                    for hop in range(1, len(way)):
                        value = passed((*path, *way[:hop]), k, value)
                    votes.append(value)
            used[k] = ATTACK if 2 * votes.count(ATTACK) > len(votes) else RETREAT
        return used

    return run((0,), order)


class TestDisjointPaths:
    @pytest.mark.soak
    @settings(max_examples=scaled(150), deadline=None)
    @given(st.integers(3, 6), st.data())
    def test_the_disjoint_path_search_matches_brute_force(self, n: int, data: st.DataObject) -> None:
        """The search by augmenting paths succeeds exactly if trying all paths does."""
        pairs = list(combinations(range(n), 2))
        roads = neighbours(n, data.draw(st.lists(st.sampled_from(pairs), unique=True)))
        starts = data.draw(st.lists(st.integers(1, n - 1), min_size=1, max_size=3, unique=True))
        end = data.draw(st.integers(1, n - 1))
        found = vertex_disjoint_paths(roads, starts, end, {0})
        assert (found is not None) == any_separate(roads, starts, end, set())
        if found is not None:
            inner = [p for way in found for p in way[:-1]]
            assert len(inner) == len(set(inner))
            for start, way in zip(starts, found, strict=True):
                assert (way[0], way[-1]) == (start, end)
                assert 0 not in way
                assert all(b in roads[a] for a, b in pairwise(way))

    @pytest.mark.parametrize(("n", "degree"), [(n, d) for n in range(3, 9) for d in range(1, n)])
    def test_harary_graphs_have_enough_disjoint_paths_with_few_edges(self, n: int, degree: int) -> None:
        """Harary's graphs have the fewest possible edges, and enough disjoint paths."""
        roads = harary_graph(n, degree)
        count = sum(map(len, roads)) // 2
        assert count == (n - 1 if degree == 1 else (n * degree + 1) // 2)
        for gone in combinations(range(n), degree - 1):
            left = [p for p in range(n) if p not in gone]
            assert all(path_between(roads, left[0], k, gone) for k in left)
        assert len(roads[0]) == degree

    def test_a_detour_is_found(self) -> None:
        roads = neighbours(5, [(0, 1), (1, 2), (2, 4), (0, 3), (3, 4)])
        assert path_between(roads, 0, 4) == (0, 3, 4)
        assert path_between(roads, 0, 4, {3}) == (0, 1, 2, 4)
        assert path_between(roads, 0, 4, {3, 1}) is None
        assert path_between(roads, 2, 2) == (2,)

    @pytest.mark.parametrize(("edges", "n"), [(SQUARE, 4), (TWO_SIDES, 6), (CUBE, 8)])
    def test_a_machines_paths_meet_the_papers_conditions(self, edges: Any, n: int) -> None:
        army: Any = omp(n, 1, edges=edges).machine
        (instance,) = army.instances.values()
        chosen, ways = instance
        assert chosen == army.neighbours[0]
        assert sorted(ways) == list(range(1, n))
        for k, those in ways.items():
            inner = [p for way in those for p in way if p != k]
            assert len(inner) == len(set(inner))
            assert 0 not in inner
            assert [way[0] for way in those] == list(chosen)
            assert {way[-1] for way in those} == {k}


class TestRegularSets:
    """The neighbours to which a commander sends: the lexicographically first set with disjoint paths."""

    @settings(max_examples=scaled(80), deadline=None)
    @given(st.integers(4, 7), st.integers(1, 3), st.data())
    def test_the_first_regular_set_matches_brute_force(self, n: int, count: int, data: st.DataObject) -> None:
        pairs = list(combinations(range(1, n), 2))
        edges = data.draw(st.lists(st.sampled_from(pairs), unique=True, min_size=n - 2))
        roads = neighbours(n, [*edges, *((0, k) for k in range(1, n))])
        found = RegularSetFinder(roads).found(0, count, frozenset())
        regular = (
            chosen
            for chosen in combinations(roads[0], count)
            if all(vertex_disjoint_paths(roads, chosen, k, {0}) is not None for k in range(1, n))
        )
        assert (found and found[0]) == next(regular, None)

    def test_a_neighbour_that_blocks_all_others_is_skipped(self) -> None:
        """On `STREET`, L1 blocks every other neighbour in the set. So L2 and L3 are chosen."""
        army: Any = omp(4, 1, edges=STREET, neighbours=2).machine
        ways = {1: ((2, 1), (3, 1)), 2: ((2,), (3, 1, 2)), 3: ((2, 1, 3), (3,))}
        assert army.instances[0,] == ((2, 3), ways)

    def test_as_many_neighbours_as_the_links_allow(self) -> None:
        army: Any = omp(4, 1, edges=STREET).machine
        assert army.count == 2

    def test_no_general_on_a_path_is_sent_to_again(self) -> None:
        """In OM(3,4), the commander of the third instance has two others left, then nobody."""
        army: Any = omp(5, 3).machine
        assert len(army.instances) == 1 + 4 + 4 * 3
        for path, (chosen, ways) in army.instances.items():
            assert list(chosen) == sorted(ways) == [k for k in range(5) if k not in path]


def any_separate(roads: Any, starts: list[int], end: int, used: set[int]) -> bool:
    """Whether there are disjoint paths that avoid 0, by trying all."""

    def ways(here: int, been: tuple[int, ...]) -> Any:
        if here == end:
            yield been
            return
        for there in roads[here]:
            if there and there not in been:
                yield from ways(there, (*been, here))

    if not starts:
        return True
    return any(
        any_separate(roads, starts[1:], end, used | set(way))
        for way in ways(starts[0], ())
        if not used & set(way)
    )


class TestVectors:
    @pytest.mark.parametrize(
        ("n", "m", "parameters", "p", "rounds", "values"),
        [
            (4, 1, {}, 3, 2, 9),
            (7, 2, {}, 6, 3, 156),
            (4, 1, {"edges": SQUARE}, 2, 3, 8),
            (6, 1, {"edges": TWO_SIDES}, 3, 3, 21),
            (8, 1, {"edges": CUBE}, 3, 4, 36),
            (6, 1, {"neighbours": 4}, 4, 3, 24),
            (8, 2, {"neighbours": 6}, 6, 4, 210),
        ],
    )
    def test_all_loyal(
        self, n: int, m: int, parameters: dict[str, Any], p: int, rounds: int, values: int
    ) -> None:
        """m rounds of relaying, and one for each hop of the longest path. On the complete graph it is OM(m)."""
        for order in ORDERS:
            run = Run(omp(n, m, order, **parameters)).finish_honestly()
            army: Any = run.model.machine
            assert army.count == p
            assert run.now.round == army.rounds == rounds
            assert len(entries(run, "sent")) == values
            assert set(run.now.decisions) == {order}

    @settings(max_examples=scaled(60), deadline=None)
    @given(st.integers(3, 6), st.integers(1, 3), st.sets(st.integers(0, 5), max_size=3), st.randoms())
    def test_on_a_complete_graph_it_is_om_m(self, n: int, m: int, where: set[int], random: Any) -> None:
        traitors = tuple(sorted(p for p in where if p < n))
        m = min(m, n - 2)
        said: dict[tuple[tuple[int, ...], int], str | None] = {}
        honest = Run(om(n, m)).finish_honestly()
        for e in entries(honest, "sent"):
            said[(*e.payload.path, e.process), e.peer] = random.choice((*ORDERS, None))
        table = {key: word for key, word in said.items() if key[0][-1] in traitors}
        one = play(om(n, m, ATTACK, traitors), {"traitor": Told(table)})
        other = play(omp(n, m, ATTACK, traitors), {"traitor": Told(table)})
        assert one.now.decisions == other.now.decisions
        assert one.spent() == other.spent()

    @settings(max_examples=scaled(80), deadline=None)
    @given(
        st.sampled_from(
            [
                (6, 1, {"edges": TWO_SIDES}),
                (8, 1, {"edges": CUBE}),
                (7, 1, {"neighbours": 3}),
                (7, 2, {"neighbours": 4}),
                (8, 2, {"neighbours": 6}),
            ]
        ),
        st.sets(st.integers(0, 7), max_size=3),
        st.integers(0, 10**6),
        st.sampled_from(ORDERS),
    )
    def test_it_is_the_recursion_of_the_paper(
        self, size: tuple[int, int, dict[str, Any]], where: set[int], seed: int, order: str
    ) -> None:
        n, m, parameters = size
        traitors = tuple(sorted(p for p in where if p < n))

        def words(path: tuple[int, ...], to: int) -> str | None:
            return (*ORDERS, None)[hash((path, to, seed)) % 3]

        run = play(omp(n, m, order, traitors, **parameters), {"traitor": Spoken(words)})
        army: Any = run.model.machine
        assert dict(enumerate(run.now.decisions[1:], 1)) == by_definition(army, order, traitors, words)

    def test_a_traitor_on_a_relay_path(self) -> None:
        """In the square, L2 hears from L1 and L3. L1's message from L3 comes through L2."""
        army: Any = omp(4, 1, edges=SQUARE).machine
        assert army.instances[0,] == ((1, 3), {1: ((1,), (3, 2, 1)), 2: ((1, 2), (3, 2)), 3: ((1, 2, 3), (3,))})
        lie = Script.of([Says(2, (0, 3), 1, RETREAT)])
        run = play(omp(4, 1, ATTACK, (2,), edges=SQUARE), {"traitor": lie})
        assert run.spent() == {"lies": 1}
        assert decided(run.now)[1] == "R", "ATTACK from C, RETREAT from L3 by L2: a tie"
        assert decided(run.now)[3] == "A", "what he hears from L1 by L2 was carried faithfully"
        assert not holds(run, "agreement")
        assert army.ballots(1, run.now.states[1]) == (
            Ballot((0,), (1, 3), (ATTACK, RETREAT), 1, True, RETREAT),
        )
        assert army.ballots(3, run.now.states[3]) == (Ballot((0,), (1, 3), (ATTACK, ATTACK), 2, False, ATTACK),)
        assert army.ballots(1, ()) == ()
        assert army.ballots(0, run.now.states[0]) == ()

    def test_a_tie_gives_the_default(self) -> None:
        """The same lie, told to a general whose default is ATTACK."""
        lie = Script.of([Says(2, (0, 3), 1, RETREAT)])
        brave = play(omp(4, 1, ATTACK, (2,), edges=SQUARE, default=ATTACK), {"traitor": lie})
        army: Any = brave.model.machine
        assert decided(brave.now)[1] == "A"
        assert army.ballots(1, brave.now.states[1]) == (
            Ballot((0,), (1, 3), (ATTACK, RETREAT), 1, True, ATTACK),
        )

    def test_an_invalid_order_becomes_the_default(self) -> None:
        """It is replaced when it is received, and relayed like that."""
        army: Any = omp(4, 1, edges=SQUARE, default=ATTACK).machine
        honest = next(
            e.payload for e in entries(Run(omp(4, 1, edges=SQUARE)).finish_honestly(), "sent") if e.peer == 1
        )
        nonsense = type(honest)(honest.path, "charge", honest.to)
        after, commands = army.step(1, (), RoundEnd(1, (Message(1, 0, 1, nonsense, 1),)))
        assert after == ((ATTACK,),)
        assert {command.payload.order for command in commands} == {ATTACK}

    def test_a_missing_message_is_relayed_as_the_default(self) -> None:
        """L1 does not send L2 a message for L3. L2 reads that as RETREAT, and relays it."""
        silent = Script.of([Says(1, (0,), 2, "silence")])
        run = play(omp(4, 1, ATTACK, (1,), edges=SQUARE), {"traitor": silent})
        carried = [(e.peer, e.payload.order) for e in entries(run, "sent") if e.process == 2]
        assert sorted(carried) == [(1, ATTACK), (3, RETREAT)]
        brave = play(omp(4, 1, ATTACK, (1,), edges=SQUARE, default=ATTACK), {"traitor": silent})
        assert decided(brave.now) == "AAAA"


class TestTheorem:
    @pytest.mark.parametrize("order", ORDERS)
    @pytest.mark.parametrize("traitor", range(6))
    def test_theorem_3_on_k33(self, traitor: int, order: str) -> None:
        """p = 3 = 3m with one traitor, in any position, with every behaviour."""
        model = omp(6, 1, order, (traitor,), edges=TWO_SIDES)
        found = explore(Run(model), breaks(model, "consistency"))
        assert found.verdict == "unreachable"

    @pytest.mark.parametrize("traitor", range(4))
    def test_theorem_3_on_four_generals(self, traitor: int) -> None:
        for order in ORDERS:
            model = omp(4, 1, order, (traitor,))
            assert explore(Run(model), breaks(model, "consistency")).verdict == "unreachable"

    @settings(max_examples=scaled(60), deadline=None)
    @given(
        st.sampled_from([(5, 1, 3), (6, 1, 3), (7, 1, 3), (8, 1, 4), (9, 1, 3), (7, 2, 6), (8, 2, 6)]),
        st.data(),
    )
    def test_theorem_3_with_random_traitors(self, size: tuple[int, int, int], data: st.DataObject) -> None:
        n, m, p = size
        traitors = tuple(sorted(data.draw(st.sets(st.integers(0, n - 1), max_size=m))))
        seed = data.draw(st.integers(0, 10**6))
        model = omp(n, m, data.draw(st.sampled_from(ORDERS)), traitors, neighbours=p)
        run = play(model, {"traitor": Spoken(lambda path, to: (*ORDERS, None)[hash((path, to, seed)) % 3])})
        assert holds(run)

    @settings(max_examples=scaled(60), deadline=None)
    @given(st.sampled_from([(7, 1, 5, 2), (8, 1, 5, 2), (8, 1, 7, 3), (7, 2, 4, 1), (8, 2, 6, 2)]), st.data())
    def test_lemma_2_with_random_traitors(self, size: tuple[int, int, int, int], data: st.DataObject) -> None:
        """p = 2k+m, or one more: all follow a loyal commander, whatever k traitors do."""
        n, m, p, k = size
        traitors = tuple(sorted(data.draw(st.sets(st.integers(1, n - 1), min_size=k, max_size=k))))
        seed = data.draw(st.integers(0, 10**6))
        model = omp(n, m, data.draw(st.sampled_from(ORDERS)), traitors, neighbours=p)
        run = play(model, {"traitor": Spoken(lambda path, to: (*ORDERS, None)[hash((path, to, seed)) % 3])})
        assert holds(run, "validity")

    @pytest.mark.parametrize(
        ("n", "m", "parameters", "traitors", "name", "par"),
        [
            (4, 1, {"edges": SQUARE}, (1,), "validity", 1),
            (6, 1, {"neighbours": 2}, (3,), "validity", 1),
            (6, 1, {"edges": TWO_SIDES}, (3, 4), "validity", 2),
            (6, 1, {"edges": TWO_SIDES}, (0, 3), "agreement", 2),
        ],
    )
    def test_the_bound_is_tight(
        self, n: int, m: int, parameters: dict[str, Any], traitors: tuple[int, ...], name: str, par: int
    ) -> None:
        """One neighbour fewer (p = 2), or one more traitor, breaks it."""
        model = omp(n, m, ATTACK, traitors, **parameters)
        found = explore(Run(model), breaks(model, name))
        assert (found.verdict, found.cost) == ("reached", par)

    def test_the_bound_is_tight_for_m_2(self) -> None:
        """p = 5 < 2k+m with k = m = 2: two lieutenants who say RETREAT break IC2. With p = 6 they do not."""
        flip = {"traitor": Flip()}
        assert not holds(play(omp(6, 2, ATTACK, (4, 5)), flip), "validity")
        assert not holds(play(omp(8, 2, ATTACK, (1, 2), neighbours=5), flip), "validity")
        assert holds(play(omp(8, 2, ATTACK, (1, 2), neighbours=6), flip), "validity")

    @pytest.mark.parametrize("gone", [0, 1])
    def test_silence_is_a_lie_too(self, gone: int) -> None:
        run = play(omp(6, 1, ATTACK, (gone,), edges=TWO_SIDES), {"traitor": Silent()})
        assert holds(run)
        assert run.spent()["lies"] > 0

    def test_agreement_excludes_the_commander(self) -> None:
        """L1 and L3 invert a loyal commander's order.

        L2 disobeys, but does not disagree with a loyal lieutenant.
        """
        run = play(omp(4, 1, ATTACK, (1, 3), edges=SQUARE), {"traitor": Flip()})
        assert decided(run.now)[2] == "R"
        assert holds(run, "agreement")
        assert not holds(run, "validity")


class TestRefused:
    @pytest.mark.parametrize(
        ("parameters", "why"),
        [
            (
                {"generals": 4, "depth": 1, "edges": SQUARE, "neighbours": 3},
                r"OM\(1,3\) needs 3 neighbours of the commander with separate paths to everybody else, and"
                " one fewer at each relay; this graph does not have them$",
            ),
            ({"generals": 4, "depth": 1, "edges": ((0, 1), (1, 2))}, "needs 1 neighbour of the commander"),
            ({"generals": 4, "depth": 2, "edges": SQUARE, "neighbours": 1}, "1 <= m <= p"),
            (
                {"generals": 4, "depth": 1, "neighbours": 4},
                "each of 4 generals can have 1 to 3 neighbours, not 4",
            ),
            ({"generals": 4, "depth": 1, "edges": ((0, 4),)}, "an edge must join two of the generals 0 to 3"),
            ({"generals": 4, "depth": 0}, "1 <= m <= p"),
            ({"generals": 4, "depth": 1, "default": (ATTACK,)}, "4 generals need 4 defaults"),
        ],
    )
    def test_a_graph_without_enough_paths_is_refused(self, parameters: dict[str, Any], why: str) -> None:
        with pytest.raises(ValueError, match=why):
            machine("oral-messages-on-graph", **parameters)

    def test_too_many_values_are_refused(self) -> None:
        """29!/20! paths, and from the end of each at most 21 paths with at most 21 hops."""
        refusal = "this would send 1,602,702,051,350,400 messages; the limit is 500,000"
        with pytest.raises(TooLarge, match=refusal):
            machine("oral-messages-on-graph", generals=30, depth=9)
        with pytest.raises(TooLarge, match=refusal):
            machine("oral-messages-on-graph", generals=30, depth=9, edges=list(combinations(range(30), 2)))

    def test_a_hopeless_search_is_abandoned(self) -> None:
        """All paths lead through general 1, so no two are disjoint.

        24 + 276 sets can be tried, 25 + 300 cannot.
        """
        with pytest.raises(ValueError, match="needs 2 neighbours of the commander"):
            machine("oral-messages-on-graph", generals=25, depth=1, edges=hub(25), neighbours=2)
        too_many = "^there are too many sets of neighbours to search: leave out some edges$"
        with pytest.raises(ValueError, match=too_many):
            machine("oral-messages-on-graph", generals=26, depth=1, edges=hub(26), neighbours=2)

    @pytest.mark.parametrize("most", [4, 5])
    def test_the_search_limit_is_exact(self, most: int, monkeypatch: pytest.MonkeyPatch) -> None:
        """On `STREET` these sets are tried: L1; L1 and L2; L1 and L3; L2; L2 and L3, which succeeds."""
        monkeypatch.setattr("engine.protocols.oral.oral_messages_on_graph.MAX_CANDIDATE_SETS", most)
        if most == 5:
            assert omp(4, 1, edges=STREET, neighbours=2).machine.rounds == 3
        else:
            with pytest.raises(ValueError, match="too many sets"):
                omp(4, 1, edges=STREET, neighbours=2)

    def test_clusters_connected_only_by_the_commander_are_refused(self) -> None:
        """No general in one cluster reaches another without the commander, so no search is needed."""
        edges = [(0, k) for k in range(1, 25)]
        edges += [(a, b) for a, b in combinations(range(1, 25), 2) if a % 3 == b % 3]
        with pytest.raises(ValueError, match="needs 12 neighbours of the commander"):
            machine("oral-messages-on-graph", generals=25, depth=1, edges=edges, neighbours=12)


class TestDisplay:
    def test_display_texts(self) -> None:
        army: Any = omp(4, 1, edges=SQUARE).machine
        payload = next(
            e.payload
            for e in entries(Run(omp(4, 1, edges=SQUARE)).finish_honestly(), "sent")
            if (e.round, e.peer) == (3, 3)
        )
        assert army.words(payload) == "L1 said C said ATTACK, for L3"
        assert army.path(payload) == (0, 1)
        assert [army.label(p) for p in army.forgeries(2, payload, 3)] == ["attack", "retreat", "silence"]
        assert army.words(army.recode(payload)) == "L1 said C said RETREAT, for L3"
        assert army.recode(army.recode(payload)) == payload
        assert [army.round_subtitle(r) for r in (1, 2, 3)] == ["the order", "notes", "forwarding"]
        first = army.forgeries(0, type(payload)((), ATTACK, 1), 1)[0]
        assert army.words(first) == "ATTACK, for L1"

    def test_its_properties(self) -> None:
        protocol = PROTOCOLS["oral-messages-on-graph"]
        assert set(protocol.promises) == {p.name for p in omp(4, 1).machine.properties()}
        assert omp(4, 1).machine.reported() == ("agreement", "validity")


@pytest.mark.parametrize(("generals", "depth", "near"), [(6, 1, 3), (8, 2, 7), (12, 2, 4)])
def test_the_number_of_values_is_known_before_a_run(generals: int, depth: int, near: int) -> None:
    army = machine("oral-messages-on-graph", generals=generals, depth=depth, neighbours=near)
    run = Run(Rounds(army, (ATTACK, *(None,) * (generals - 1))))
    assert army.values == sum(entry.kind == "sent" for entry in run.journal) > 0
