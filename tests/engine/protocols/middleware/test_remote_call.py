"""Remote calls: what each style does after losses, early timeouts, and a crash in the middle."""

from typing import Any

import pytest

from engine.model.events import Message, Receive, Send, SetTimer, Timeout
from engine.model.faults import Faults
from engine.model.play_out import play
from engine.model.properties import find_property
from engine.model.run import Run, indistinguishable
from engine.model.scripted_agents import Script, ScriptStep
from engine.model.timing.asynchronous import Asynchronous
from engine.model.verdict import PropertyVerdict
from engine.oracle.explore import explore
from engine.protocols import PROTOCOLS, machine
from engine.protocols.middleware.remote_call import CallServer, RetryTimer, RpcMessage, Task
from tests.engine.worlds import entries, merged_ends

STYLES = ("at-least-once", "at-most-once", "no-retry")


def calls(
    style: str, tries: int = 3, requests: int = 1, table: str = "volatile", **faults: Any
) -> Asynchronous:
    caller = machine("remote-call", style=style, tries=tries, requests=requests, table=table)
    return Asynchronous(caller, (None, None), Faults(**faults))


def balance(now: Any) -> int:
    return -10 * int(sum(now.states[1].debits))


def holds(model: Asynchronous, now: Any, name: str) -> bool:
    return find_property(model, name).judge(model, now).holds


def least(model: Asynchronous, gold: int, owners: tuple[str, ...] = ("network",)) -> int | None:
    """The fewest captures after which the account has this balance. The scheduler is fair."""
    return explore(Run(model), lambda now: balance(now) == gold, owners=owners).cost


def told(model: Asynchronous, *steps: tuple[str, int], capture: tuple[int, ...] = ()) -> Run[Any]:
    script = Script.of(steps=[ScriptStep(what, number) for what, number in steps], capture=capture)
    return play(model, {"scheduler": script, "network": script})


def balances(model: Asynchronous) -> set[int]:
    return {balance(now) for now in merged_ends(model)[0]}


class TestNothingGoesWrong:
    @pytest.mark.parametrize("style", STYLES)
    @pytest.mark.parametrize("requests", [1, 2])
    def test_every_style_debits_ten_per_request(self, style: str, requests: int) -> None:
        model = calls(style, requests=requests)
        run = play(model, {})
        assert balance(run.now) == -10 * requests
        assert all(holds(model, run.now, name) for name in model.machine.reported())
        assert run.now.sent == 2 * requests
        assert run.now.decisions == ("paid", None)

    def test_the_client_is_done_with_the_last_receipt(self) -> None:
        model = calls("no-retry", requests=2)
        first = told(model, ("deliver", 1), ("timeout", 1), ("deliver", 2))
        decided = [now.decisions[0] for now in first.configurations]
        receipts = [len(now.states[0].receipts) for now in first.configurations]
        assert {count for count, what in zip(receipts, decided, strict=True) if what is None} == {0, 1}
        assert {count for count, what in zip(receipts, decided, strict=True) if what == "paid"} == {2}


class TestTheServer:
    """What the server does at once and what it leaves for later. It can crash in between."""

    def heard(self, table: str, state: CallServer, event: Receive | Timeout) -> Any:
        """A server for two requests, so that requests have numbers."""
        return machine("remote-call", style="at-most-once", requests=2, table=table).step(1, state, event)

    def call(self, request: int) -> Receive:
        return Receive(Message(0, 0, 1, RpcMessage("call", request), 0))

    @pytest.mark.parametrize("table", ["volatile", "atomic"])
    def test_atomic_mode_debits_and_logs_before_the_receipt(self, table: str) -> None:
        after = CallServer((0, 1), (2,))
        assert self.heard(table, CallServer((0, 0)), self.call(2)) == (after, (SetTimer(Task(2, "receipt")),))
        receipt = (Send(0, RpcMessage("receipt", 2)),)
        assert self.heard(table, after, Timeout(Task(2, "receipt"))) == (after, receipt)
        assert self.heard(table, after, self.call(2)) == (after, receipt)

    @pytest.mark.parametrize(
        ("table", "half"),
        [("act-first", CallServer((0, 1), (), (2,))), ("note-first", CallServer((0, 0), (2,), (2,)))],
    )
    def test_non_atomic_mode_takes_two_steps(self, table: str, half: CallServer) -> None:
        """Repeated calls in between are ignored, since the work is already under way."""
        assert self.heard(table, CallServer((0, 0)), self.call(2)) == (half, (SetTimer(Task(2, "finish")),))
        assert self.heard(table, half, self.call(2)) == (half, ())
        done = self.heard(table, half, Timeout(Task(2, "finish")))
        assert done == (CallServer((0, 1), (2,)), (Send(0, RpcMessage("receipt", 2)),))

    @pytest.mark.parametrize("table", ["act-first", "note-first"])
    def test_two_half_finished_requests_are_independent(self, table: str) -> None:
        """A call that the client gave up may arrive late. Finishing one request does not finish the other."""
        state, _ = self.heard(table, CallServer((0, 0)), self.call(2))
        state, _ = self.heard(table, state, self.call(1))
        assert state.working == (1, 2)
        state, _ = self.heard(table, state, Timeout(Task(1, "finish")))
        assert state.working == (2,)
        state, _ = self.heard(table, state, Timeout(Task(2, "finish")))
        assert state == CallServer((1, 1), (1, 2))


class TestLosses:
    def test_a_lost_receipt_makes_naive_at_least_once_debit_twenty(self) -> None:
        assert least(calls("at-least-once", captures=None), -20) == 1
        run = play(calls("at-least-once", captures=1), {"network": Script.of(capture=[2])})
        assert balance(run.now) == -20
        prop = find_property(run.model, "at-most-once")
        why = prop.judge(run.model, run.now).why
        assert why == "the request was carried out twice: -20 instead of -10"
        kept = {name for name in run.model.machine.reported() if holds(run.model, run.now, name)}
        assert kept == {"at-least-once", "receipt"}

    def test_two_lost_receipts_debit_thirty(self) -> None:
        assert least(calls("at-least-once", captures=None), -30) == 2

    def test_a_lost_call_without_retries_debits_nothing(self) -> None:
        model = calls("no-retry", captures=None)
        assert least(model, 0) == 1
        assert balances(model) == {0, -10}

    def test_without_retry_a_lost_call_and_a_lost_receipt_look_alike(self) -> None:
        model = calls("no-retry", captures=1)
        call = play(model, {"network": Script.of(capture=[1])})
        receipt = play(model, {"network": Script.of(capture=[2])})
        assert (balance(call.now), balance(receipt.now)) == (0, -10)
        assert indistinguishable(0, call, receipt)
        assert not holds(model, call.now, "receipt")

    def test_a_request_table_debits_exactly_ten_under_any_two_losses(self) -> None:
        """Three tries, every schedule, every two losses, without FIFO links."""
        model = calls("at-most-once", captures=2)
        finals, met = merged_ends(model)
        assert {balance(now) for now in finals} == {-10}
        assert met == 119

    @pytest.mark.parametrize("tries", [1, 2, 3])
    def test_as_many_losses_as_tries_defeat_it(self, tries: int) -> None:
        assert least(calls("at-most-once", tries, captures=tries - 1), 0) is None
        assert least(calls("at-most-once", tries, captures=tries), 0) == tries

    def test_two_requests_are_each_executed_once(self) -> None:
        model = calls("at-most-once", 2, 2, captures=1)
        assert balances(model) == {-20}

    def test_early_timeouts_alone_debit_thirty_without_a_table(self) -> None:
        """Nothing is lost, but the client's timer runs out before the messages arrive."""
        assert balances(calls("at-least-once")) == {-10, -20, -30}
        assert balances(calls("at-most-once")) == {-10}
        assert balances(calls("no-retry")) == {-10}


IN_BETWEEN = (("deliver", 1), ("crash", 1), ("restart", 1))
BEFORE = (("crash", 1), ("restart", 1))


class TestTheCrash:
    @pytest.mark.parametrize(
        ("style", "table", "drawn"),
        [
            ("at-least-once", "volatile", -20),
            ("at-most-once", "volatile", -20),
            ("at-most-once", "act-first", -20),
            ("at-most-once", "note-first", 0),
            ("at-most-once", "atomic", -10),
            ("no-retry", "volatile", -10),
        ],
    )
    def test_a_crash_between_the_debit_and_the_receipt(self, style: str, table: str, drawn: int) -> None:
        """Debited twice or not at all. Exactly once needs the debit and its record to be a single step."""
        model = calls(style, table=table, crashes=1, restarts=1)
        run = told(model, *IN_BETWEEN)
        assert balance(run.now) == drawn
        assert not entries(run, "captured")

    def test_a_log_entry_without_a_debit_is_answered_with_a_receipt(self) -> None:
        model = calls("at-most-once", table="note-first", crashes=1, restarts=1)
        run = told(model, *IN_BETWEEN)
        assert holds(model, run.now, "receipt")
        assert not holds(model, run.now, "at-least-once")

    def test_no_style_survives_it(self) -> None:
        """Calling again debits twice. Not calling again is indistinguishable from a crash before the debit."""
        for style in ("at-least-once", "at-most-once"):
            model = calls(style, crashes=1, restarts=1)
            assert not holds(model, told(model, *IN_BETWEEN).now, "exactly-once")
        model = calls("no-retry", crashes=1, restarts=1)
        after, before = told(model, *IN_BETWEEN), told(model, *BEFORE)
        assert (balance(after.now), balance(before.now)) == (-10, 0)
        assert indistinguishable(0, after, before)

    def test_at_most_once_needs_a_durable_table(self) -> None:
        model = calls("at-most-once", crashes=1, restarts=1)
        found = explore(Run(model), lambda now: balance(now) == -20)
        assert found.witness is not None
        assert [entry.kind for entry in found.witness.journal].count("restarted") == 1

    def test_an_atomic_table_never_debits_twice(self) -> None:
        """Every schedule with one crash and one loss.

        Nothing may be debited, if the tries end during the crash.
        """
        model = calls("at-most-once", 2, table="atomic", captures=1, crashes=1, restarts=1)
        finals, _ = merged_ends(model)
        assert {balance(now) for now in finals} == {0, -10}
        assert all(holds(model, now, "at-most-once") for now in finals)
        told_so = [now for now in finals if holds(model, now, "receipt") and 0 not in now.crashed]
        assert {balance(now) for now in told_so} == {-10}, "a receipt can be believed"

    def test_a_permanent_server_crash_leaves_the_client_in_doubt(self) -> None:
        model = calls("at-most-once", table="atomic", crashes=1)
        run = told(model, ("deliver", 1), ("crash", 1))
        assert balance(run.now) == -10
        assert not holds(model, run.now, "receipt")

    def test_a_restarted_client_calls_again(self) -> None:
        model = calls("at-most-once", crashes=1, restarts=1)
        run = told(model, ("crash", 0), ("deliver", 1), ("timeout", 1), ("restart", 0))
        assert balance(run.now) == -10
        assert holds(model, run.now, "receipt")


class TestProperties:
    def judged(self, model: Asynchronous, now: Any, name: str) -> PropertyVerdict:
        return find_property(model, name).judge(model, now)

    def test_a_lost_request(self) -> None:
        """A lost request violates "exactly once" too. With several requests, the text says which one."""
        for requests, lost, which in ((1, 1, "the request"), (2, 3, "request 2"), (2, 1, "request 1")):
            model = calls("no-retry", requests=requests, captures=1)
            now = play(model, {"network": Script.of(capture=[lost])}).now
            never = PropertyVerdict(False, f"{which} was never carried out")
            assert self.judged(model, now, "exactly-once") == never
            assert self.judged(model, now, "at-least-once") == never
            assert self.judged(model, now, "at-most-once") == PropertyVerdict(
                True, f"the account is charged {10 * (requests - 1)} in total"
            )
            assert self.judged(model, now, "receipt") == PropertyVerdict(
                False, f"the client has no receipt for 1 of {requests} requests, and cannot know why"
            )

    def test_nothing_is_required_of_a_crashed_client(self) -> None:
        model = calls("no-retry", crashes=1)
        run = told(model, ("crash", 0))
        assert self.judged(model, run.now, "receipt") == PropertyVerdict(
            True, "the client is down", stated=False
        )


class TestDisplay:
    def test_state_facts(self) -> None:
        model = calls("at-most-once", captures=1)
        start = model.initial()
        assert model.machine.facts(0, start.states[0]) == (("receipts", "0 of 1"), ("calls", "try 1 of 3"))
        run = play(model, {"network": Script.of(capture=[2])})
        assert model.machine.facts(0, run.now.states[0]) == (("receipts", "1 of 1"), ("calls", "finished"))
        assert model.machine.facts(1, run.now.states[1]) == (("account", "-10"), ("list", "1"))
        assert model.machine.report(model, run.now) == {"balance": -10, "receipts": 1}

    def test_the_servers_table_is_shown(self) -> None:
        tables = {
            style: dict(machine("remote-call", style=style, requests=2).facts(1, state))["list"]
            for style, state in (("at-most-once", CallServer((0, 0))), ("no-retry", CallServer((1, 1))))
        }
        assert tables == {"at-most-once": "empty", "no-retry": "none kept"}
        both = machine("remote-call", style="at-most-once", requests=2).facts(1, CallServer((1, 1), (1, 2)))
        assert both == (("account", "-20"), ("list", "1 2"))

    def test_names_timer_priorities_and_defaults(self) -> None:
        """The client's timer lasts longer than the server's. By default the table is in memory."""
        caller: Any = machine("remote-call", style="at-most-once")
        assert caller.names == ("Client", "Server")
        assert caller.rounds == 0
        assert caller.decision_text("paid") == "holds every receipt"
        assert (
            caller.timer_priority(RetryTimer(1))
            > caller.timer_priority(Task(1, "finish"))
            == caller.timer_priority(Task(1, "receipt"))
        )
        assert type(caller)("at-most-once").table == "volatile"

    def test_message_texts_and_labels(self) -> None:
        model = calls("at-most-once", requests=2)
        said = [model.machine.words(entry.payload) for entry in entries(play(model, {}), "sent")]
        assert said == ["request 1: pay 10", "receipt 1", "request 2: pay 10", "receipt 2"]
        single = calls("no-retry")
        assert [single.machine.words(entry.payload) for entry in entries(play(single, {}), "sent")] == [
            "request: pay 10",
            "receipt",
        ]
        one = Run(model, (0,)).pending
        assert one is not None
        assert [option.label for option in one.options] == ["timeout 0", "timeout 1"]

    def test_its_properties_are_registered(self) -> None:
        promised = set(PROTOCOLS["remote-call"].promises)
        assert promised == {p.name for p in machine("remote-call", style="no-retry").properties()}
