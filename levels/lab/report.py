"""A challenge in words: its task, its starter file, its result, and what is wrong with an answer."""

import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from textwrap import fill

from engine.challenge.catalog import CallArguments, Challenge, IllegalAnswerError
from engine.challenge.search import ChallengeVerdict
from engine.util.grammar import quantity
from levels.format.io.sanitize import clean

_CHAIN_LEGEND = (
    'Notation: retreat:0:1 is the chain ["retreat", 0, 1], signed by G0 and then by G1. '
    "Chains in one message are joined by +."
)


@dataclass(frozen=True, slots=True)
class ChallengeResult:
    """A verdict, and the source line of each answer where it is known. `files` names imported files."""

    challenge: Challenge
    verdict: ChallengeVerdict
    lines: Mapping[CallArguments, int]
    files: Mapping[CallArguments, str] = field(default_factory=dict)

    @property
    def headline(self) -> str:
        outcome = "holds in all" if self.verdict.holds else f"fails in {self.verdict.failures:,} of"
        return f"Your general {outcome} {self.verdict.runs:,} runs."

    def paragraphs(self) -> list[str]:
        if self.verdict.holds:
            return [self.headline, assumptions(self.challenge)]
        text = [f"{self.headline} The simplest:", *(f"  {step}" for step in self.steps()), *self.legend()]
        return [*text, "", self.challenge.impossible] if self.challenge.impossible else text

    def legend(self) -> list[str]:
        """Explains the notation of the failing run, if it needs that."""
        return [_CHAIN_LEGEND] if self.challenge.kind == "signed" else []

    def as_object(self) -> dict[str, object]:
        return {
            "challenge": self.challenge.name,
            "holds": self.verdict.holds,
            "runs": self.verdict.runs,
            "failures": self.verdict.failures,
            "simplest": list(self.steps()),
            "assumptions": assumptions(self.challenge),
            "impossible": self.challenge.impossible,
        }

    def steps(self) -> Iterator[str]:
        """The simplest failing run: its orders, faults, decisions and violation."""
        if (run := self.verdict.simplest) is None:
            return
        for general, order in enumerate(run.protocol.inputs):
            if general in run.now.traitors:
                yield f"G{general} is a traitor."
            elif order:
                yield f"G{general} starts with {order}."
        for choice, pick in zip(run.choices, run.picks, strict=True):
            if (option := choice.options[pick]).cost:
                honest = choice.options[choice.honest].label
                lie = f" (a lie, instead of {honest})" if choice.measure == "lies" else ""
                when = "" if choice.measure == "crashes" else f"Round {choice.subject.round}, "
                fault = " (lost)" if choice.measure == "captures" else f": {option.label}{lie}"
                yield f"{when}{choice.subject.text}{fault}."
        for general in run.protocol.loyal(run.now):
            if general in self.challenge.deciders:
                state = run.now.states[general]
                assert isinstance(state, tuple)
                question = CallArguments(general, None, *state)
                file = f"{self.files[question]}, " if self.files.get(question) else ""
                line = f" ({file}line {self.lines[question]})" if self.lines.get(question) else ""
                yield f"G{general} decides {self.verdict.answers[question]}{line}: {call_text(question)}"
        yield f"{self.verdict.why}."


def literal(value: object) -> str:
    """A value as a Python general sees it: with lists instead of tuples."""
    return repr(json.loads(json.dumps(value)))


def call_text(question: CallArguments) -> str:
    """A question as a call that the user can paste into Python."""
    me, to, order, heard = question
    head = f"decide({me}" if to is None else f"say({me}, {to}"
    return f"{head}, {order!r}, {literal(heard)})"


def illegal_text(error: IllegalAnswerError) -> str:
    hint = f" ({text})" if (text := answer_hint(error)) else ""
    return f"answered {clean(repr(error.answer), 80)}{hint}; allowed: {', '.join(map(literal, error.allowed))}"


# Explains what is wrong with an answer that is not allowed, or with a line that is not an answer.

_OBJECTS = {
    r"<(coroutine|async_generator) ": "use def, not async def",
    r"<(generator|map|filter) ": "use return, not yield, and turn an iterator into a list",
    r"<(function|bound method|built-in method) ": "call the function, with parentheses",
    r"<\w+\.\w+: ": "return a string, such as the enum's value",
    r"(None|null)$": "silence is None in Python and null in JSON, without quotes",
}
"""Patterns for the `repr` that the Python host sends in place of a value that JSON cannot hold."""


def answer_hint(error: IllegalAnswerError) -> str:
    answer, allowed = error.answer, error.allowed
    if answer is None:
        return "is a return missing?"
    if answer == {}:
        return "JavaScript writes a Promise or a Set as {}"
    if isinstance(answer, str):
        for pattern, hint in _OBJECTS.items():
            if re.match(pattern, answer):
                return hint
        if answer.strip().lower() in allowed:
            return "use lower case" if answer == answer.strip() else "remove the white space"
    if not any(isinstance(letter, str) for letter in allowed):
        return _chain_hint(error.question, answer)
    return "" if isinstance(answer, str) else "answer with one string"


def _chain_hint(question: CallArguments, answer: object) -> str:
    me, _, _, heard = question
    if not isinstance(answer, list) or not all(isinstance(chain, list) and chain for chain in answer):
        return 'a message is a list of chains, such as [["attack", 0]]'
    latest = [list(chain) for row in heard[-1:] for letter in row for chain in letter or ()]
    for chain in answer:
        order, *signers = chain
        if order not in ("attack", "retreat") or not all(isinstance(signer, int) for signer in signers):
            return 'a chain is "attack" or "retreat", followed by the numbers of its signers'
        if signers[-1:] != [me]:
            return f"{chain} must end with your own number, {me}"
        if me in signers[:-1]:
            return f"you have already signed {chain[:-1]}"
        if len(signers) != len(heard) + 1:
            count = len(heard) + 1
            return f"a chain in round {count} needs {quantity(count, 'signature')}, unlike {chain}"
        if heard and chain[:-1] not in latest:
            return f"you did not receive {chain[:-1]}, and cannot forge it"
    return ""


def line_hint(text: str) -> str:
    """For a line of standard output that is not a JSON object with an "answer"."""
    if text == "{}":
        return "to send nothing, answer null (not undefined)"
    if text == "{":
        return "write the whole answer on one line"
    if text.strip("\"'") in ("attack", "retreat", "both", "null", "None"):
        return "wrap the answer in a JSON object"
    if re.match(r"\{\s*['\"]?answer\b", text):
        return "this is not valid JSON: use double quotes and null, and one object per line"
    return "send other output, including prompts, to standard error"


# A challenge's task in words, and its starter file.

_COMMANDER = (
    "In round 1 the commander, G0, sends the order to the lieutenants, who then write to each other. "
    "A traitor can send any allowed message, or none. All loyal lieutenants must make the same decision "
    "(agreement), and follow a loyal commander's order (validity)."
)
_RULES = {
    "pair": "G0 has the order, and both generals can write in every round. They must make the same decision "
    "(agreement), and follow the order if no message is lost (validity).",
    "peers": "Everyone has an order and can write to the others in every round. A general who crashes may "
    "reach only some of them, and then stops. All survivors must make the same decision (agreement), and "
    "follow the order if everyone started with the same one (validity).",
    "oral": _COMMANDER,
    "signed": _COMMANDER,
}
_CHAINS = (
    'A message is None or a list of signature chains, such as [["attack", 0, 2]]. G0 sends [[order, 0]]. '
    "Append your number to a chain from the previous round to relay it; a general who has already signed "
    "it does not receive it. "
    "Traitors share their keys, but cannot forge other signatures or send late or malformed chains."
)
_STARTER = '''\
{task}
#
# me     your number, counted from 0
# order  "attack" or "retreat" if you start with an order, otherwise None
# heard  heard[r][p] is what general p sent you in round r + 1, or None


def say(me, to, order, heard):
    """Return your message to general `to` in round len(heard) + 1, or None."""
    return {message}


def decide(me, order, heard):
    """Return "attack" or "retreat" after the last round."""
    return order or "retreat"
'''


def summary(challenge: Challenge) -> str:
    if challenge.traitors:
        faults = f"up to {quantity(challenge.traitors, 'traitor')}"
    elif challenge.crashes:
        faults = f"up to {quantity(challenge.crashes, 'crash')}"
    else:
        faults = (
            f"up to {challenge.captures} lost messages" if challenge.captures else "any message can be lost"
        )
    signed = ", signed messages" if challenge.kind == "signed" else ""
    return f"{challenge.generals} generals, {challenge.rounds} rounds, {faults}{signed}"


def task(challenge: Challenge) -> list[str]:
    words = f"A message is {_words(challenge)} or None."
    messages = _CHAINS if challenge.kind == "signed" else words
    return [f"{challenge.name}: {summary(challenge)}.", _RULES[challenge.kind], messages]


def assumptions(challenge: Challenge) -> str:
    messages = "valid, unforgeable signature chains" if challenge.kind == "signed" else _words(challenge)
    lost = "" if challenge.captures == 0 else " Validity is required only if no message is lost."
    return (
        f"Assumptions: {summary(challenge)}. Rounds are synchronous, messages are {messages} or silence, "
        f"and your answers depend only on their inputs.{lost}"
    )


def starter(challenge: Challenge) -> str:
    """A Python general that runs, but does not pass."""
    comments = (fill(text, 79, initial_indent="# ", subsequent_indent="# ") for text in task(challenge))
    message = "[[order, 0]] if me == 0 else None" if challenge.kind == "signed" else "order"
    return _STARTER.format(task="\n#\n".join(comments), message=message)


def _words(challenge: Challenge) -> str:
    return ", ".join(f'"{word}"' for word in challenge.words)
