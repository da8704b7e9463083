"""The questions put to a user's general, and the table of its validated answers."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple

from engine.challenge.catalog import Challenge, Heard, Letter
from engine.model.orders import ORDERS, Order


class Question(NamedTuple):
    """The arguments of `say`, or of `decide` if `to` is None."""

    me: int
    to: int | None
    order: Order | None
    heard: Heard


class IllegalAnswerError(Exception):
    """A general gave an answer that the challenge does not allow."""

    def __init__(self, question: Question, answer: object, allowed: tuple[Letter, ...]) -> None:
        super().__init__(question, answer, allowed)
        self.question, self.answer, self.allowed = question, answer, allowed


def validate_answer(challenge: Challenge, question: Question, answer: Any) -> Letter:
    """The canonical form of an answer, which may be any JSON value. Chains may repeat and come in any order.

    A valid chain that the receiver has already signed is dropped, so a general may relay to everyone. An answer
    that is not allowed raises `IllegalAnswerError`.
    """
    me, to, _, heard = question
    allowed = ORDERS if to is None else challenge.letters(me, to, len(heard) + 1, (me,), heard)
    letter = answer
    if challenge.kind == "signed" and to is not None and isinstance(answer, list | tuple):
        with suppress(TypeError):  # Malformed chains are rejected below.
            letter = tuple(sorted(set(map(tuple, answer)))) or None
            # With `me` as the receiver, `letters` excludes no other signer.
            if letter not in allowed and letter in challenge.letters(me, me, len(heard) + 1, (me,), heard):
                letter = tuple(chain for chain in letter or () if to not in chain) or None
    if letter not in allowed:
        raise IllegalAnswerError(question, answer, allowed)
    return allowed[allowed.index(letter)]


class Answers(dict[Question, Letter]):
    """Memoizes answers, so that a stateful program cannot leak information between generals."""

    def __init__(self, challenge: Challenge, ask: Callable[[Question], object]) -> None:
        self.challenge, self._ask = challenge, ask

    def __missing__(self, question: Question) -> Letter:
        answer = self[question] = validate_answer(self.challenge, question, self._ask(question))
        return answer
