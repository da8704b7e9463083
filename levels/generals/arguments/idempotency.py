"""Idempotency: a retry does harm only if the request has run, and running it again changes something.

Needs `remote-call`, at least once, with a capture. Only as a task.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from itertools import cycle, islice
from random import Random
from typing import Final, NamedTuple

from engine.model.configuration import NETWORK
from engine.model.run import Run
from engine.protocols.middleware.remote_call import SERVER, CallServer
from levels.format.build_model import build
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks

Operations = Mapping[str, Callable[[int], int]]

IDEMPOTENT: Final[Operations] = {
    "Set the balance to 50": lambda gold: 50,
    "Top up to 100": lambda gold: max(gold, 100),
    "Pay out everything": lambda gold: 0,
    "Pay out all above 30": lambda gold: min(gold, 30),
    "Round down to tens": lambda gold: gold // 10 * 10,
}
CUMULATIVE: Final[Operations] = {
    "Raise the balance by 50": lambda gold: gold + 50,
    "Top up by 100": lambda gold: gold + 100,
    "Pay out half": lambda gold: gold // 2,
    "Pay out 30": lambda gold: gold - 30,
    "Double the balance": lambda gold: gold * 2,
}
LETTERS: Final = ("request", "receipt")
"""The first two letters of a call, in the order in which they are sent."""
_BALANCES: Final = (64, 68, 72, 76, 84, 88, 92, 96)


class Call(NamedTuple):
    """A call that loses one of `LETTERS`. `balances` are those at the start and after each execution."""

    request: str
    lost: str
    balances: tuple[int, ...]

    @property
    def harmful(self) -> bool:
        return self.balances[-1] != self.balances[1]


@dataclass(frozen=True)
class Calls(Case):
    """Calls for separate accounts. The targets are their requests."""

    calls: tuple[Call, ...]

    def objection(self, marks: Marks) -> str:
        if marks == self.answer:
            return ""
        call = self.calls[min(marks ^ self.answer)]
        meant, end = call.balances[1], call.balances[-1]
        if call.harmful:
            return f"You missed “{call.request}”: the bank did it twice, which left {end} instead of {meant}."
        if call.lost == "request":
            return f"“{call.request}” ends right: the bank never saw the first request, so it acted only once."
        return f"“{call.request}” ends right: the bank did it twice, but the second time changed nothing."


class Idempotency(Argument):
    name = "idempotency"
    role = "the auditor"
    goal = "Mark every account that ends up wrong"
    rule = (
        "The clerk repeats a request until a receipt comes. The bank carries out every request that reaches it."
    )
    hints = (
        "Which requests reach the bank twice?",
        "Carry out such a request twice in your head. Does the second time change the balance?",
    )
    several = True
    length = 2
    proves = False

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        scenario = stage.scenario
        fits = scenario.given.get("style") == "at-least-once" and scenario.captures
        return "" if fits and scenario.value("tries") != 1 else "at-least-once remote calls, and a capture"

    def case(self, series: int, number: int) -> Calls:
        """At least one call is harmful, one is safe because it is idempotent, and one because it runs once."""
        random = Random(f"{series} {number}")
        # Each case of a series takes the next requests, so that few come up twice.
        safe, unsafe = (
            _deal(list(operations), Random(f"{series} {size}"), size * number, size)
            for operations, size in ((IDEMPOTENT, 2), (CUMULATIVE, 3))
        )
        losses = ("receipt", "receipt", "receipt", "request", random.choice(LETTERS))
        calls = list(
            map(self._call, safe + unsafe, losses, random.sample(_BALANCES, len(losses)), strict=False)
        )
        random.shuffle(calls)
        return Calls(
            story="This bank does not number requests. Five each lose one letter, and the retry works.",
            targets=tuple(call.request for call in calls),
            answer=frozenset(at for at, call in enumerate(calls) if call.harmful),
            lesson=f"“{safe[0]}” is safe to repeat. “{unsafe[0]}” is not.",
            calls=tuple(calls),
        )

    def _call(self, request: str, lost: str, gold: int) -> Call:
        balances, operation = [gold], {**IDEMPOTENT, **CUMULATIVE}[request]
        for _ in range(self._executions(lost)):
            balances.append(operation(balances[-1]))
        return Call(request, lost, tuple(balances))

    def _executions(self, lost: str) -> int:
        """How often the server executes a request in a run that loses this letter."""
        run, letters = Run(build(self.stage.scenario)), iter(LETTERS)
        while choice := run.pending:
            captured = choice.owner == NETWORK and next(letters, "") == lost
            run.extend([each.label for each in choice.options].index("capture") if captured else choice.honest)
        server = run.now.states[SERVER]
        assert isinstance(server, CallServer)
        return server.debits[0]


def _deal(requests: list[str], random: Random, skip: int, size: int) -> list[str]:
    return list(islice(cycle(random.sample(requests, len(requests))), skip, skip + size))
