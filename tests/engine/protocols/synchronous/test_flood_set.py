"""Consensus despite crashes: every crash schedule of small armies, and the tight bound on rounds.

Two independent methods: the engine, whose scheduler picks each crash and its receivers, and a plain enumeration
over sets of numbers. The enumeration tries all schedules up to permutations of the processes, which do not
affect flooding. The engine tries all schedules of three processes and of one crash. With four processes and two
crashes it tries those with inputs R A A A, since all would take half a minute. Random schedules compare both
methods.
"""

from collections import Counter
from collections.abc import Iterator
from itertools import combinations, product
from math import comb
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.events import Start
from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.protocol_spec import InvalidParameters
from engine.model.run import Run
from engine.model.scripted_agents import Crashes, Script
from engine.model.timing.synchronous import Rounds
from engine.protocols import PROTOCOLS, machine
from engine.protocols.synchronous.flood_set import EarlyDeciding, FloodSet, Heard
from tests.engine.protocols.everything import tally
from tests.engine.worlds import decided, entries
from tests.soak import scaled, soak

A, R = ATTACK, RETREAT
Schedule = dict[int, tuple[int, tuple[int, ...]]]
"""The crashes: in which round each happens, and which receivers are still reached."""


# The second method: sets of numbers, without the engine.


def schedules(n: int, f: int, rounds: int) -> Iterator[Schedule]:
    """Every schedule with at most f crashes. Nobody writes to those who crashed in an earlier round."""

    def crashes(p: int) -> list[tuple[int, tuple[int, ...]]]:
        others = [q for q in range(n) if q != p]
        parts = [part for size in range(n) for part in combinations(others, size)]
        return list(product(range(1, rounds + 1), parts))

    for t in range(f + 1):
        for who in combinations(range(n), t):
            for chosen in product(*map(crashes, who)):
                crash = dict(zip(who, chosen, strict=True))
                if all(crash[q][0] >= at for at, part in chosen for q in part if q in crash):
                    yield crash


def plain(
    inputs: tuple[int, ...], rounds: int, crash: Schedule, early: bool = False
) -> tuple[list[int | None], list[int]]:
    """What each process decides (0 is the default) and in which round; None and 0 mean never."""
    n = len(inputs)
    everybody = range(n)
    known = [{value} for value in inputs]
    before = [set(everybody) for _ in everybody]
    decision: list[int | None] = [None] * n
    when = [0] * n
    for r in range(1, rounds + 1):
        told: list[list[tuple[int, set[int], bool]]] = [[] for _ in everybody]
        for p in everybody:
            at, part = crash.get(p, (rounds + 1, ()))
            for q in everybody:
                if q != p and (at > r or (at == r and q in part)):
                    told[q].append((p, set(known[p]), when[p] > 0))
        for q in everybody:
            if crash.get(q, (rounds + 1, ()))[0] <= r:
                continue
            known[q].update(*(values for _, values, _ in told[q]))
            senders = {q, *(p for p, _, _ in told[q])}
            sure = early and (senders == before[q] or any(flag for _, _, flag in told[q]))
            before[q] = senders
            if decision[q] is None and (sure or r == rounds):
                decision[q], when[q] = (min(known[q]) if len(known[q]) == 1 else 0), r
    return decision, when


def counted(n: int, f: int, rounds: int, early: bool = False) -> tuple[Counter[str], dict[int, int]]:
    """Over all inputs, how many schedules there are and what they violate; and the last decision by crashes."""
    found: Counter[str] = Counter()
    last: dict[int, int] = {}
    for attacks in range(n + 1):
        # Only the number of ATTACK inputs matters, since processes do not use their own numbers.
        inputs = (0,) * (n - attacks) + (1,) * attacks
        weight = comb(n, attacks)
        for crash in schedules(n, f, rounds):
            decision, when = plain(inputs, rounds, crash, early)
            up = [p for p in range(n) if p not in crash]
            ever = {value for value in decision if value is not None}
            found["runs"] += weight
            found["agreement"] += weight * (len({decision[p] for p in up}) > 1)
            found["uniform-agreement"] += weight * (len(ever) > 1)
            found["validity"] += weight * (len(set(inputs)) == 1 and ever != set(inputs))
            last[len(crash)] = max(last.get(len(crash), 0), *(when[p] for p in up))
    return found, last


# The engine.


def army(kind: str, inputs: tuple[str, ...], f: int, rounds: int | None = None, **more: Any) -> Rounds:
    plan = machine(kind, generals=len(inputs), faults=f, rounds=rounds, **more)
    return Rounds(plan, inputs, Faults(crashes=f))


def broken(model: Rounds, now: Any) -> tuple[str, ...]:
    return tuple(p.name for p in model.machine.properties() if not p.judge(model, now).holds)


def engine(kind: str, n: int, f: int, rounds: int, attacks: int) -> Counter[tuple[str, ...]]:
    model = army(kind, (R,) * (n - attacks) + (A,) * attacks, f, rounds)
    return tally(model, lambda now: broken(model, now))


def engine_counted(kind: str, n: int, f: int, rounds: int) -> Counter[str]:
    found: Counter[str] = Counter()
    for attacks in range(n + 1):
        for names, runs in engine(kind, n, f, rounds, attacks).items():
            found["runs"] += comb(n, attacks) * runs
            for name in names:
                found[name] += comb(n, attacks) * runs
    return found


class TestFloodSet:
    @pytest.mark.parametrize(
        ("n", "f", "rounds", "runs", "bad"),
        [
            (3, 1, 2, 200, 0),
            (4, 1, 2, 1040, 0),
            (3, 1, 1, 104, 6),
            (3, 2, 2, 1352, 0),
            soak(4, 2, 2, 19_472, 24),
        ],
    )
    def test_every_schedule_of_flooding(self, n: int, f: int, rounds: int, runs: int, bad: int) -> None:
        """f+1 rounds are enough. f are not, if n >= f+2; (3, 2, 2) shows that n = f+1 is different."""
        found, _ = counted(n, f, rounds)
        assert found == Counter({"runs": runs, "agreement": bad, "uniform-agreement": bad, "validity": 0})
        if n * f * rounds < 16:
            assert +engine_counted("flood-set", n, f, rounds) == +found

    @pytest.mark.soak
    def test_four_processes_two_crashes_two_rounds_through_the_engine(self) -> None:
        """All runs from R A A A. The 24 are 6 for each of the four positions of the R."""
        found = engine("flood-set", 4, 2, 2, attacks=3)
        assert found == Counter({(): 19_472 // 16 - 6, ("agreement", "uniform-agreement"): 6})

    @pytest.mark.soak
    def test_four_processes_two_crashes_three_rounds(self) -> None:
        found, last = counted(4, 2, 3)
        assert +found == Counter({"runs": 38_416})
        assert last == {0: 3, 1: 3, 2: 3}

    def test_one_crash_and_one_round_are_not_enough(self) -> None:
        """Inputs R A A. G1 crashes in round 1 and reaches only G2."""
        script = Script.of(crash=[Crashes(0, 1, (1,))])
        run = play(army("flood-set", (R, A, A), 1, 1), {"scheduler": script})
        assert decided(run.now) == "-RA"
        verdict = find_property(run.model, "agreement").judge(run.model, run.now)
        assert (verdict.holds, verdict.why) == (False, "G3 attacks, G2 retreats")
        assert decided(play(army("flood-set", (R, A, A), 1), {"scheduler": script}).now) == "-RR"

    def test_two_crashes_and_two_rounds_are_not_enough(self) -> None:
        """A chain of crashes hides an order: G1 reaches only G2, and G2 reaches only G3."""
        script = Script.of(crash=[Crashes(0, 1, (1,)), Crashes(1, 2, (2,))])
        run = play(army("flood-set", (R, A, A, A), 2, 2), {"scheduler": script})
        assert decided(run.now) == "--RA"
        assert broken(run.model, run.now) == ("agreement", "uniform-agreement")
        assert decided(play(army("flood-set", (R, A, A, A), 2), {"scheduler": script}).now) == "--RR"

    def test_messages_and_the_default(self) -> None:
        """(f+1)n(n-1) messages. A process that knows both orders follows its own default."""
        run = Run(army("flood-set", (R, A, A, A), 2)).finish_honestly()
        assert len(entries(run, "sent")) == 3 * 4 * 3
        assert decided(run.now) == "RRRR"
        assert run.model.machine.report(run.model, run.now) == {"decided_in": dict.fromkeys("0123", 3)}
        split = Run(army("flood-set", (R, A, A), 1, default=(A, A, R))).finish_honestly()
        assert decided(split.now) == "AAR"

    def test_a_lost_message_is_worse_than_a_crash(self) -> None:
        """The network captures one of two messages. Rounds against crashes do not help against losses."""
        flood = machine("flood-set", generals=2, faults=0)
        run = Run(Rounds(flood, (R, A), Faults(captures=1)), (1,)).finish_honestly()
        assert decided(run.now) == "RA"

    def test_as_many_faults_as_processes_are_refused(self) -> None:
        with pytest.raises(InvalidParameters, match="at most 2 here, not 3") as unfit:
            machine("flood-set", generals=3, faults=3)
        assert unfit.value.place == ("faults",)


class TestEarlyDeciding:
    @pytest.mark.parametrize(("n", "attacks"), [(3, 2), *(soak(4, attacks) for attacks in range(5))])
    def test_it_is_correct_and_prompt_without_announcements(self, n: int, attacks: int) -> None:
        """The round limit is out of reach, so the rule about new crashes is the only one that applies."""
        plan = machine("early-deciding", generals=n, faults=2, rounds=4, announce=False)
        model = Rounds(plan, (R,) * (n - attacks) + (A,) * attacks, Faults(crashes=2))
        violated = {name for names in tally(model, lambda now: broken(model, now)) for name in names}
        assert violated == ({"uniform-agreement"} if attacks == n - 1 else set())

    @pytest.mark.parametrize(("announce", "last"), [(True, 2), (False, 3)])
    def test_an_announcement_can_save_a_round(self, announce: bool, last: int) -> None:
        plan = machine("early-deciding", generals=4, faults=2, announce=announce)
        script = Script.of(crash=[Crashes(3, 1, (0,)), Crashes(2, 2, ())])
        run = play(Rounds(plan, (A, A, A, R), Faults(crashes=2)), {"scheduler": script})
        assert [state.decided for state in run.now.states[:2]] == [1, last]
        assert run.now.decisions[:2] == (R, R)

    @pytest.mark.parametrize(
        ("n", "f", "rounds", "runs", "apart"),
        [(3, 1, 2, 200, 0), (4, 1, 2, 1040, 0), (3, 2, 3, 2600, 6), soak(4, 2, 3, 38_416, 12)],
    )
    def test_every_schedule_of_early_deciding(self, n: int, f: int, rounds: int, runs: int, apart: int) -> None:
        """With t crashes, the last survivor decides in round t+1.

        Survivors agree; crashed processes may differ.
        """
        found, last = counted(n, f, rounds, early=True)
        assert found == Counter({"runs": runs, "uniform-agreement": apart, "agreement": 0, "validity": 0})
        assert last == {t: t + 1 for t in range(f + 1)}
        if n * f < 6:
            assert +engine_counted("early-deciding", n, f, rounds) == +found

    @pytest.mark.soak
    def test_four_processes_and_two_crashes_through_the_engine(self) -> None:
        """All runs from R A A A. The 12 are 3 for each of the four positions of the R."""
        found = engine("early-deciding", 4, 2, 3, attacks=3)
        assert found == Counter({(): 38_416 // 16 - 3, ("uniform-agreement",): 3})

    def test_a_process_that_decides_and_crashes_may_disagree(self) -> None:
        """G1 reaches only G2, who decides R in round 1 and crashes at once. The others attack."""
        script = Script.of(crash=[Crashes(0, 1, (1,)), Crashes(1, 2)])
        run = play(army("early-deciding", (R, A, A, A), 2), {"scheduler": script})
        assert decided(run.now) == "-RAA"
        model = run.model
        verdict = find_property(model, "uniform-agreement").judge(model, run.now)
        assert (verdict.holds, verdict.why) == (False, "G3 attacks, G2 retreats and then crashed")
        assert find_property(model, "agreement").judge(model, run.now).holds
        assert model.machine.report(model, run.now) == {"decided_in": {"0": None, "1": 1, "2": 3, "3": 3}}

    def test_hearing_of_a_decision_causes_a_decision(self) -> None:
        """Only G2 hears from all and decides in round 1. G3 crashes in round 2. G4 decides because G2 has.

        The numbers of senders alone would not let G4 decide: they were two in round 1 and one in round 2.
        """
        script = Script.of(crash=[Crashes(0, 1, (1,)), Crashes(2, 2, (1,))])
        run = play(army("early-deciding", (A, A, A, A), 2), {"scheduler": script})
        model: Any = run.model
        assert model.machine.report(model, run.now) == {"decided_in": {"0": None, "1": 1, "2": None, "3": 2}}
        told = [e.payload for e in entries(run, "sent") if e.round == 2 and e.process == 1]
        assert told == [Heard((A,), True)] * 3

    def test_a_round_too_few_breaks_agreement(self) -> None:
        found, _ = counted(4, 2, 2, early=True)
        assert found["agreement"] > 0
        script = Script.of(crash=[Crashes(0, 1, (1,)), Crashes(1, 2, (2,))])
        run = play(army("early-deciding", (R, A, A, A), 2, 2), {"scheduler": script})
        assert decided(run.now) == "-RRA"

    def test_without_crashes_one_round_is_enough(self) -> None:
        run = Run(army("early-deciding", (A, R, A, A), 2)).finish_honestly()
        made = entries(run, "decided")
        assert [(e.round, e.payload) for e in made] == [(1, R)] * 4
        assert len(entries(run, "sent")) == 3 * 4 * 3, "they go on flooding"

    def test_lost_messages_delay_the_last_decision(self) -> None:
        """To a process, lost messages look like more and more crashes. Promptness is only about crashes."""
        early = machine("early-deciding", generals=3, faults=2)
        model = Rounds(early, (A, A, A), Faults(captures=None))
        run = Run(model)
        while (choice := run.pending) is not None:
            lost = choice.subject.receiver == 2 and (choice.subject.round == 1) == (choice.subject.process == 0)
            run.extend(int(lost and choice.subject.round < 3))
        verdict = find_property(model, "promptness").judge(model, run.now)
        assert not verdict.holds
        assert verdict.why == "with no crash, G3 had not decided by round 1"


@pytest.mark.soak
@settings(max_examples=scaled(80))
@given(st.data())
def test_the_engine_and_the_enumeration_agree(data: st.DataObject) -> None:
    n = data.draw(st.integers(2, 5))
    f = data.draw(st.integers(0, n - 1))
    rounds = data.draw(st.integers(1, f + 1))
    inputs = data.draw(st.tuples(*[st.integers(0, 1)] * n))
    early = data.draw(st.booleans())
    crash: Schedule = {}
    for p in data.draw(st.sets(st.integers(0, n - 1), max_size=f)):
        reached = data.draw(st.sets(st.integers(0, n - 1).filter(lambda q, p=p: q != p)))
        crash[p] = (data.draw(st.integers(1, rounds)), tuple(sorted(reached)))
    script = Script.of(crash=[Crashes(p, at, part) for p, (at, part) in crash.items()])
    orders = tuple(A if value else R for value in inputs)
    run = play(army("early-deciding" if early else "flood-set", orders, f, rounds), {"scheduler": script})
    decision, when = plain(inputs, rounds, crash, early)
    assert run.now.decisions == tuple(None if d is None else (R, A)[d] for d in decision)
    assert [state.decided for state in run.now.states] == when


class TestDisplay:
    def test_message_texts(self) -> None:
        flood = FloodSet(3, 1)
        assert flood.words(Heard((A, R))) == "ATTACK and RETREAT"
        assert flood.words(Heard((A,), True)) == "ATTACK, and I have decided"
        labels = [flood.label(p) for p in flood.forgeries(0, Heard((A,)), 1)]
        assert labels == ["attack", "retreat", "attack and retreat", "silence"]
        assert flood.forgeries(0, Heard((A,), True), 1)[1] == Heard((R,), True)
        assert flood.recode(Heard((A,), True)) == Heard((R,), True)
        assert flood.recode(Heard((A, R))) == Heard((A, R))
        assert [flood.round_subtitle(r) for r in (1, 2)] == ["own orders", "all they heard"]

    def test_state_facts(self) -> None:
        early = EarlyDeciding(3, 1)
        run = Run(Rounds(early, (A, R, A)))
        assert early.facts(0, early.begin(0)) == (
            ("has heard of", ""),
            ("heard from", "2"),
            ("before that", "2"),
            ("decided", "not yet"),
        )
        alone, _ = early.step(1, early.begin(1), Start(R))
        assert early.facts(1, alone)[0] == ("has heard of", "RETREAT")
        assert early.facts(0, run.now.states[0]) == (
            ("has heard of", "both orders"),
            ("heard from", "2"),
            ("before that", "2"),
            ("decided", "in round 1"),
        )
        assert all(len(value) <= 14 for _, value in early.facts(0, run.now.states[0]))


class TestProperties:
    @pytest.mark.parametrize(("id", "kind"), [("flood-set", FloodSet), ("early-deciding", EarlyDeciding)])
    def test_the_parameters_from_a_scenario(self, id: str, kind: type[FloodSet]) -> None:
        protocol = PROTOCOLS[id]
        assert protocol.build is kind
        assert (protocol.inputs, protocol.roles) == ("inputs", ("scheduler", "network"))
        own = ("announce",) if kind is EarlyDeciding else ()
        assert protocol.built == ("generals", "faults", "rounds", "default", *own)

    def test_its_properties(self) -> None:
        flood, early = FloodSet(3, 1), EarlyDeciding(3, 1)
        promised = [(p.name, p.kind, p.kept, p.broken) for p in early.properties()]
        assert promised == [
            ("agreement", "always", "all survivors agree", "two survivors decide differently"),
            (
                "uniform-agreement",
                "always",
                "all decisions are the same, even those of processes that crash later",
                "two processes decide differently, even if one crashes later",
            ),
            (
                "validity",
                "always",
                "if all start with the same order, nobody decides differently",
                "all start with the same order, and somebody decides differently",
            ),
            ("termination", "eventually", "everybody decides", "somebody never decides"),
            (
                "promptness",
                "eventually",
                "with t crashes, all survivors decide by round t+1",
                "with t crashes, a survivor has not decided by round t+1",
            ),
        ]
        names = tuple(name for name, *_ in promised)
        assert (flood.reported(), early.reported()) == (names[:4], names)

    def test_explanations_when_the_properties_hold(self) -> None:
        script = Script.of(crash=[Crashes(0, 1, (1,))])
        run = play(army("early-deciding", (A, A, A, A), 2), {"scheduler": script})
        assert _whys(run) == {
            "agreement": (True, True, "G2, G3 and G4 attack"),
            "uniform-agreement": (True, True, "no two decisions differ, not even after crashes"),
            "validity": (True, True, "all started with ATTACK: G2, G3 and G4 attack"),
            "termination": (True, True, "everybody decided by round 3"),
            "promptness": (True, True, "with 1 crash, no survivor needed longer than round 2"),
        }
        two = Script.of(crash=[Crashes(0, 1), Crashes(1, 1)])
        run = play(army("early-deciding", (R, A, A, A), 2), {"scheduler": two})
        assert _whys(run)["promptness"][2] == "with 2 crashes, no survivor needed longer than round 3"
        assert _whys(run)["validity"] == (True, False, "they did not all start with the same order")

    def test_before_anybody_has_decided(self) -> None:
        run = Run(army("flood-set", (A, A, A), 1))
        assert _whys(run)["validity"] == (True, True, "all started with ATTACK: nobody has decided")
        early = Run(army("early-deciding", (A, A, A), 1))
        assert _whys(early)["promptness"] == (
            True,
            True,
            "with no crash, no survivor needed longer than round 1",
        )

    def test_validity_concerns_unanimous_inputs(self) -> None:
        """A rewritten message makes both know the other order as well, so they follow the default R."""
        flood = machine("flood-set", generals=2, faults=0)
        model = Rounds(flood, (A, A), Faults(roads=NetworkFaults(rewrites=2)))
        run = Run(model)
        assert run.pending is not None
        assert [option.label for option in run.pending.options] == [
            "let through",
            "now says RETREAT",
            "now says ATTACK and RETREAT",
        ]
        forged = run.then(1).finish_honestly()
        assert _whys(forged)["validity"] == (False, True, "G2 retreats though all started with ATTACK")


def _whys(run: Run[Any]) -> dict[str, tuple[bool, bool, str]]:
    model: Any = run.model
    found = {}
    for promise in model.machine.properties():
        verdict = promise.judge(model, run.now)
        found[promise.name] = (verdict.holds, verdict.stated, verdict.why)
    return found
