"""An expired lease and two writes: what fencing tokens prevent, and what no lock can prevent."""

from typing import Any

import pytest

from engine.model.agents import Seeded
from engine.model.events import Message, Receive, Restart, Send, SetTimer, Timeout
from engine.model.faults import Faults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.scripted_agents import Script, ScriptStep
from engine.model.timing.asynchronous import Asynchronous
from engine.model.verdict import PropertyVerdict
from engine.protocols import PROTOCOLS, machine
from engine.protocols.middleware.lock_service import WORK, Lease, Lock, LockClient, LockMessage, Store
from tests.engine.worlds import entries, merged_ends
from tests.soak import soak

C1, C2, LOCK, STORE = range(4)


def service(fencing: bool = False, lease: bool = True, clients: int = 2, **faults: Any) -> Asynchronous:
    lock = machine("lock-service", clients=clients, fencing=fencing, lease=lease)
    return Asynchronous(lock, (None,) * lock.processes, Faults(**faults))


def judged(model: Asynchronous, now: Any, name: str) -> PropertyVerdict:
    return find_property(model, name).judge(model, now)


def told(model: Asynchronous, *steps: tuple[Any, int]) -> Run[Any]:
    return play(model, {"scheduler": Script.of(steps=[ScriptStep(what, number) for what, number in steps])})


SLEEPER = (
    ("deliver", 1),  # C1 asks and gets token 33, message 3
    ("deliver", 2),  # C2 asks, and waits
    ("deliver", 3),  # C1 holds the lock with token 33, and pauses
    ("timeout", LOCK),  # the lease expires: token 34 for C2, message 4
    ("deliver", 4),  # C2 holds the lock too
    ("timeout", C2),  # C2 writes: message 5
    ("deliver", 5),
    ("timeout", C1),  # C1 continues and writes with token 33
)


class TestPausedClient:
    def test_without_fencing_33_overwrites_34(self) -> None:
        model = service()
        run = told(model, *SLEEPER)
        assert run.now.states[STORE].writes == (34, 33)
        assert (
            judged(model, run.now, "no-overwrite").why
            == "the write with token 33 overwrote the one with token 34"
        )
        assert model.machine.report(model, run.now) == {"writes": [34, 33], "refused": []}

    def test_with_fencing_33_is_refused(self) -> None:
        model = service(fencing=True)
        run = told(model, *SLEEPER)
        assert run.now.states[STORE].writes == (34,)
        assert run.now.states[STORE].refused == (33,)
        assert judged(model, run.now, "no-overwrite").why == "the late write with token 33 was refused"
        assert run.now.states[C1].stage == "refused"

    @pytest.mark.parametrize("fencing", [False, True])
    def test_fencing_does_not_prevent_two_holders(self, fencing: bool) -> None:
        model = service(fencing)
        run = told(model, *SLEEPER)
        verdict = judged(model, run.now, "mutual-exclusion")
        assert verdict == PropertyVerdict(False, "C1 and C2 both thought that they held the lock")

    def test_no_client_pauses_under_a_fair_scheduler(self) -> None:
        model = service()
        run = play(model, {})
        assert run.now.states[STORE].writes == (33, 34)
        assert all(judged(model, run.now, name).holds for name in model.machine.reported())


class TestEverySchedule:
    def test_with_fencing_no_schedule_overwrites(self) -> None:
        model = service(fencing=True)
        finals, met = merged_ends(model)
        assert all(judged(model, now, "no-overwrite").holds for now in finals)
        assert all(judged(model, now, "progress").holds for now in finals)
        assert met == 261

    def test_without_fencing_some_schedule_overwrites(self) -> None:
        model = service()
        finals, _ = merged_ends(model)
        assert {now.states[STORE].writes for now in finals} == {(33, 34), (34, 33)}

    def test_the_paused_client_is_the_shortest_counterexample(self) -> None:
        """Nine steps until 33 overwrites 34: two messages each to ask, grant and write, and three timers."""
        model = service()
        front, picks = {model.search_key(model.initial()): model.initial()}, 0
        while not any(judged(model, now, "no-overwrite").holds is False for now in front.values()):
            after = [
                model.apply(now, option)
                for now in front.values()
                if (choice := model.choice(now)) is not None
                for option in range(len(choice.options))
            ]
            front, picks = {model.search_key(now): now for now in after}, picks + 1
        assert picks == len(SLEEPER) + 1

    def test_a_slow_message_acts_like_a_paused_client(self) -> None:
        """C1 wrote in time, but its message took longer than the lease."""
        model = service()
        steps = (
            *SLEEPER[:3],
            ("timeout", C1),
            ("timeout", LOCK),
            ("deliver", 5),
            ("timeout", C2),
            ("deliver", 6),
        )
        run = told(model, *steps)
        assert run.now.states[STORE].writes == (34, 33)

    @pytest.mark.soak
    @pytest.mark.parametrize("seeds", [20, soak(100)])
    def test_fencing_holds_through_losses_and_crashes(self, seeds: int) -> None:
        for captures, crashes in ((1, 0), (0, 1)):
            model = service(fencing=True, captures=captures, crashes=crashes)
            assert all(judged(model, now, "no-overwrite").holds for now in merged_ends(model)[0])
        model = service(fencing=True, captures=2, crashes=2, restarts=2)
        for seed in range(seeds):
            run = play(model, dict.fromkeys(("scheduler", "network"), Seeded(seed)))
            assert judged(model, run.now, "no-overwrite").holds

    def test_without_a_lease_the_lock_is_never_revoked(self) -> None:
        model = service(lease=False)
        finals, _ = merged_ends(model)
        for name in ("no-overwrite", "mutual-exclusion", "progress"):
            assert all(judged(model, now, name).holds for now in finals)


class TestLeases:
    CRASH = (*SLEEPER[:3], ("crash", C1))

    def test_a_crashed_holder_blocks_a_lock_without_a_lease(self) -> None:
        model = service(lease=False, crashes=1)
        run = told(model, *self.CRASH)
        assert judged(model, run.now, "progress") == PropertyVerdict(False, "C2 waits for the lock")
        crowd = service(lease=False, clients=3, crashes=1)
        stuck = told(crowd, *(("deliver", number) for number in (1, 2, 3, 4)), ("crash", C1))
        assert judged(crowd, stuck.now, "progress") == PropertyVerdict(False, "C2 and C3 wait for the lock")

    def test_a_lease_passes_the_lock_on(self) -> None:
        model = service(crashes=1)
        run = told(model, *self.CRASH)
        assert judged(model, run.now, "progress").holds
        assert run.now.states[STORE].writes == (34,)

    def test_the_lock_service_resumes_its_token_counter(self) -> None:
        model = service(fencing=True, crashes=1, restarts=1)
        run = told(model, *SLEEPER[:3], ("crash", LOCK), ("restart", LOCK))
        assert run.now.states[STORE].writes == (33, 34)
        assert judged(model, run.now, "progress").why == "every live client got the lock"

    def test_a_restarted_client_gets_the_lock_again(self) -> None:
        model = service(fencing=True, crashes=1, restarts=1)
        run = told(model, ("deliver", 1), ("crash", C1), ("restart", C1))
        assert run.now.states[STORE].writes == (33, 34)
        assert judged(model, run.now, "mutual-exclusion").holds

    def test_a_lost_grant_is_recovered(self) -> None:
        model = service(captures=1)
        run = play(model, {"network": Script.of(capture=[3])})
        assert run.now.states[STORE].writes == (34,)
        assert judged(model, run.now, "progress").why == "C1 waits for the lock"


def heard(what: Any, token: int, sender: int, receiver: int) -> Receive:
    return Receive(Message(0, sender, receiver, LockMessage(what, token), 0))


class TestSingleSteps:
    """Clients, lock service and store one step at a time, with restarts, repetitions and late messages."""

    def test_a_restarted_client_resumes_where_it_was(self) -> None:
        """It may write twice with one token, but does not ask for the lock again when it is done."""
        client = machine("lock-service")
        for state, commands in (
            (LockClient(), (Send(LOCK, LockMessage("ask")),)),
            (LockClient("holding", 33), (SetTimer(WORK),)),
            (LockClient("written", 33), ()),
            (LockClient("refused", 33), ()),
        ):
            assert client.step(C1, state, Restart()) == (state, commands)
        held = client.step(C1, LockClient(), heard("grant", 33, LOCK, C1))
        assert held == (LockClient("holding", 33), (SetTimer(WORK),))
        run = told(service(crashes=1, restarts=1), *SLEEPER[:3], ("crash", C1), ("restart", C1))
        assert run.now.states[STORE].writes == (33, 34)

    def test_a_restarted_lock_service_restores_the_current_lease(self) -> None:
        lock, lasting = machine("lock-service"), machine("lock-service", lease=False)
        lent, free = Lock(C1, 33, (C2,)), Lock(-1, 33)
        assert lock.step(LOCK, lent, Restart()) == (lent, (SetTimer(Lease(33)),))
        assert lock.step(LOCK, free, Restart()) == (free, ())
        assert lasting.step(LOCK, lent, Restart()) == (lent, ())

    def test_only_the_current_lease_can_end(self) -> None:
        lock = machine("lock-service")
        lent = Lock(C1, 34)
        free = (Lock(-1, 34), ())
        assert lock.step(LOCK, lent, heard("release", 34, C1, LOCK)) == free
        assert lock.step(LOCK, lent, Timeout(Lease(34))) == free
        assert lock.step(LOCK, lent, heard("release", 33, C2, LOCK)) == (lent, ())
        assert lock.step(LOCK, lent, Timeout(Lease(33))) == (lent, ())

    def test_a_repeated_request_is_queued_once(self) -> None:
        lock = machine("lock-service")
        busy = Lock(C1, 33, (C2,))
        assert lock.step(LOCK, busy, heard("ask", 0, C2, LOCK)) == (busy, ())
        assert lock.step(LOCK, busy, heard("ask", 0, C1, LOCK)) == (busy, (Send(C1, LockMessage("grant", 33)),))

    @pytest.mark.parametrize("fencing", [False, True])
    def test_the_store_refuses_only_older_tokens(self, fencing: bool) -> None:
        """The same token may write again: its holder restarted and does not know that it had written."""
        store = machine("lock-service", fencing=fencing)
        before = Store((33, 34))
        again = store.step(STORE, before, heard("write", 34, C2, STORE))
        assert again == (Store((33, 34, 34)), (Send(C2, LockMessage("written", 34)),))
        late = store.step(STORE, before, heard("write", 33, C1, STORE))
        if fencing:
            assert late == (Store((33, 34), (33,)), (Send(C1, LockMessage("refused", 33)),))
        else:
            assert late == (Store((33, 34, 33)), (Send(C1, LockMessage("written", 33)),))


class TestDisplay:
    def test_state_facts(self) -> None:
        model = service(fencing=True)
        shown = [model.machine.facts(p, state) for p, state in enumerate(told(model, *SLEEPER).now.states)]
        assert shown == [
            (("lock", "refused"), ("token", "33")),
            (("lock", "written"), ("token", "34")),
            (("held by", "nobody"), ("last token", "34"), ("queue", "nobody")),
            (("last write", "token 34"), ("highest", "34")),
        ]

    @pytest.mark.parametrize(("fencing", "newest"), [(False, "not checked"), (True, "none")])
    def test_state_facts_at_the_start_and_with_the_first_lease(self, fencing: bool, newest: str) -> None:
        model = service(fencing=fencing)
        assert [model.machine.facts(p, state) for p, state in enumerate(model.initial().states)][1:] == [
            (("lock", "waiting"), ("token", "none")),
            (("held by", "nobody"), ("last token", "none"), ("queue", "nobody")),
            (("last write", "none"), ("highest", newest)),
        ]
        lent = (("held by", "C1"), ("last token", "33"), ("queue", "C2"))
        assert model.machine.facts(LOCK, Lock(C1, 33, (C2,))) == lent

    def test_three_clients_are_served_in_request_order(self) -> None:
        model = service(clients=3)
        assert model.machine.names == ("C1", "C2", "C3", "Lock", "Store")
        asked = play(model, {"scheduler": Script.of(steps=[ScriptStep("deliver", n) for n in (3, 1, 2)])})
        assert asked.now.states[4].writes == (33, 34, 35)
        assert [asked.now.states[p].token for p in range(3)] == [34, 35, 33]
        waiting = asked.configurations[3]
        lent = (("held by", "C3"), ("last token", "33"), ("queue", "C1 C2"))
        assert model.machine.facts(3, waiting.states[3]) == lent

    def test_display_texts(self) -> None:
        run = play(service(), {})
        said = [run.model.machine.words(entry.payload) for entry in entries(run, "sent")]
        assert said[:3] == ["asks for the lock", "asks for the lock", "the lock, token 33"]

    def test_its_properties_are_registered(self) -> None:
        assert set(PROTOCOLS["lock-service"].promises) == {p.name for p in machine("lock-service").properties()}
