"""Finds script lines that had no effect in a run, and so are probably mistakes."""

from collections.abc import Iterable, Iterator
from typing import Any, Final

from engine.model.configuration import Choice
from engine.model.run import Run
from levels.format.cast import CastEntry
from levels.format.io.problems import Problem, join_words
from levels.format.script_lines import Says
from levels.format.stage_tables import Reference
from levels.phrases import count

_LETTERS: Final = ("capture", "late", "rewrite")
"""The lists of a script whose entries each name a letter."""


def unused_lines(script: CastEntry | Reference, run: Run[Any]) -> Iterator[Problem]:
    """The lines of a script that had no effect in a finished run. Paths are relative to the script's table."""
    asked: dict[str, list[Choice]] = {}
    for choice in run.choices:
        asked.setdefault(choice.subject.kind, []).append(choice)
    yield from _unused_says(script.says, asked.get("word", ()))
    yield from _unused_letters(script, run, asked.get("fate", ()))
    crashes = {(choice.subject.process, choice.subject.round) for choice in asked.get("crash", ())}
    for i, row in enumerate(script.crash):
        if (row.general, row.round) not in crashes:
            yield Problem(("crash", i), f"general {row.general} cannot crash in round {row.round} of this run")
    if len(script.steps) > run.now.steps:
        message = f"this step is never reached: the run ends after {count(run.now.steps, 'step')}"
        yield Problem(("steps", run.now.steps), message)
    if isinstance(script, CastEntry):
        yield from _of_cast(script, run, asked)


def _unused_says(says: Iterable[Says], words: Iterable[Choice]) -> Iterator[Problem]:
    places: dict[tuple[int, int], list[Choice]] = {}
    for choice in words:
        places.setdefault((choice.subject.process, choice.subject.receiver), []).append(choice)
    for i, line in enumerate(says):
        fitting = [
            choice
            for choice in places.get((line.general, line.to), [])
            if (line.heard is None or line.heard == choice.subject.path)
            and (line.round is None or line.round == choice.subject.round)
        ]
        if not fitting:
            message = f"this line has no effect: general {line.general} sends no such message to {line.to}"
            yield Problem(("says", i), message)
        elif line.words is not None and all(choice.index(line.words) is None for choice in fitting):
            can = join_words([f"“{option.label}”" for option in fitting[0].options], "or")
            name = "order" if line.order is not None else "says"
            yield Problem(("says", i, name), f"general {line.general} cannot say this here; he can say {can}")


def _unused_letters(script: CastEntry | Reference, run: Run[Any], fates: Iterable[Choice]) -> Iterator[Problem]:
    """Find listed messages that the network could not affect, and those that are listed twice."""
    chosen = {serial for choice in fates for serial in choice.subject.path}
    sent = sum(entry.kind == "sent" for entry in run.journal)
    before: dict[int, str] = {}
    for name in _LETTERS:
        for i, row in enumerate(getattr(script, name, ())):
            path, serial = ((name, i), row) if name == "capture" else ((name, i, "letter"), row.letter)
            if serial > sent:
                yield Problem(path, f"there is no letter {serial}: this run has {count(sent, 'letter')}")
            elif serial not in chosen:
                yield Problem(path, f"nothing can happen to letter {serial}: it is not on its way here")
            elif serial in before:
                yield Problem(path, f"letter {serial} is already in the list “{before[serial]}”")
            before.setdefault(serial, name)


def _of_cast(script: CastEntry, run: Run[Any], asked: dict[str, list[Choice]]) -> Iterator[Problem]:
    brought = {(choice.subject.round, choice.subject.receiver) for choice in asked.get("replay", ())}
    for i, row in enumerate(script.replay):
        if (row.round, row.to) not in brought:
            yield Problem(
                ("replay", i), f"no old letter can be brought to general {row.to} in round {row.round}"
            )
    coins = len(asked.get("coin", ()))
    if len(script.draws) > coins:
        has = count(coins, "coin") if coins else "no coins"
        yield Problem(("draws", coins), f"there is no coin {coins + 1}: this run has {has}")
    if not script.utters:
        return
    sent = [
        (choice.subject.process, choice.options[pick].label)
        for choice, pick in zip(run.choices, run.picks, strict=True)
        if choice.subject.kind == "utterance"
    ]
    names = run.protocol.machine.names
    for i, utter in enumerate(script.utters):
        words = (utter.general, f"{utter.says} to {names[utter.to]}")
        if words in sent:
            sent.remove(words)
        else:
            yield Problem(("utters", i), "the run ends before this can be sent")
