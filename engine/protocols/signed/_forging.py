"""Signed messages in which a traitor really sends a forgery, for the receiver to check and reject.

The usual machine leaves forgeries out of a traitor's choices, since they have the effect of silence.
"""

from typing import Any

from engine.protocols.signed.signed_messages import SignedMessages


class Forging(SignedMessages):
    """A traitor can also write the other order over a letter with a loyal signature."""

    def __init__(self, machine: SignedMessages) -> None:
        vars(self).update(vars(machine))

    def is_forgery(self, payload: Any) -> bool:
        return self._broken(payload) is not None

    def byzantine_choices(
        self,
        process: int,
        round_: int,
        states: tuple[Any, ...],
        traitors: tuple[int, ...],
        honest: tuple[tuple[int, Any], ...],
    ) -> tuple[tuple[int, Any, tuple[Any, ...]], ...]:
        rows = []
        for receiver, own, payloads in super().byzantine_choices(process, round_, states, traitors, honest):
            tried = self.rejected_forgeries(process, own, receiver, traitors)
            altered = (letter for _, letter, _ in tried if self.is_forgery(letter))
            rows.append((receiver, own, (*payloads, *altered)))
        return tuple(rows)
