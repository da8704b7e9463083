"""The journal of a run. Views, counters, diagrams and summaries are all derived from it."""

from dataclasses import dataclass
from typing import Any, Literal

from engine.util.fast_dataclasses import fast_init

Kind = Literal[
    "seated",
    "started",
    "sent",
    "altered",
    "captured",
    "unpaid",
    "lost",
    "late",
    "rewritten",
    "replayed",
    "delivered",
    "timeout",
    "round",
    "crashed",
    "restarted",
    "answered",
    "decided",
]


@fast_init
@dataclass(frozen=True, slots=True)
class Entry:
    """One event of a run.

    Attributes:
        kind: what happened.
            seated: the player took over `process`.
            altered: a traitor sent `payload` where a loyal process would send `honest`; silence has payload
                None. ASYNC: also an injected message, whose `honest` is None.
            unpaid: there was no gold for the messenger.
            lost: there was no link, or it was full.
            rewritten: the network replaced the content `honest` with `payload`.
            replayed: the network resent a message from an earlier run.
            timeout: one of the timers of `process` expired; `payload` is its key.
            round: the round ended.
            The other kinds are self-explanatory.
        round: the round in which it happened; with ASYNC, the number of scheduler steps so far.
        process: the process concerned; for messages, the sender.
        peer: the receiver of a message, else -1.
        payload: what was sent, decided, answered or given as input.
        serial: the serial number of the message; 0 if none was sent, because of silence or lack of gold.
        honest: see `altered` and `rewritten`.
        writer: for `altered`, the traitor who impersonated `process`, or -1.
    """

    kind: Kind
    round: int
    process: int = -1
    peer: int = -1
    payload: Any = None
    serial: int = 0
    honest: Any = None
    writer: int = -1
