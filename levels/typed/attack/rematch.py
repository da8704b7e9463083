"""Plays the player's own attack against their fix."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from engine.checker.by_hand.decisions import Decision, DecisionError
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import attempt, calmed, follow
from engine.checker.live.script import Cue
from engine.checker.search.verdicts import Verdict
from engine.checker.world.acts import BELL, HEAL, PARTITION
from engine.language.program import Program
from engine.language.setup import TIMER
from levels.explain.edits import VersionDifference, difference
from levels.explain.versions import SideBySide, Version
from levels.format.page.attack import Target
from levels.typed.rulings import Ruling


class Rematch(NamedTuple):
    """The result of replaying an attack on a `fix`. The decisions that are no longer possible are `skipped`."""

    fix: Program
    end: AttackPosition
    skipped: tuple[Decision, ...]


def rematch(target: Target, attack: Sequence[Decision], fix: Program) -> Rematch:
    """Replay an attack on a fix, skipping the decisions that it makes impossible. Raises `CodeError`."""
    now, skipped = target.start(fix), []
    for decision in attack:
        if now.is_over:
            break
        after = attempt(now, decision)
        if after is None and decision.verb == "calm":
            with suppress(DecisionError):
                after = calmed(now)  # To see the fix finish its work.
        if after is None:
            skipped.append(decision)
        now = after or now
    return Rematch(fix, now, tuple(skipped))


def with_own_attack(ruling: Ruling, attack: Sequence[Decision]) -> Ruling:
    """Replace a ruling with a failure if the player's own attack still breaks their fix.

    That run counts even if the enemy has missed it. A failure in an earlier weather is kept.
    """
    page, target = ruling.page, ruling.page.target
    if not (target and attack and ruling.program) or ruling.passed < target.weather:
        return ruling
    end = rematch(target, attack, ruling.program).end
    failure = end.trace.failure if end.is_broken else None
    if failure is None or failure.goal in target.table.starter_goals:
        return ruling
    setup = ruling.setups[sum(len(each.setups) for each in page.weathers[: target.weather]) + target.situation]
    results = *ruling.verdict.results[: target.weather], "fails"
    verdict = Verdict(False, ruling.verdict.states, attack=replace(end, setup=setup).trace, results=results)
    return Ruling(
        page,
        ruling.text,
        ruling.program,
        None,
        target.weather,
        verdict,
        setups=ruling.setups,
        no_simulator=ruling.no_simulator,
    )


def what_changed(target: Target, attack: Sequence[Decision], played: Rematch) -> VersionDifference | None:
    """Where a fix first acts differently from the starter. `at` is an index of the rematch's path, if any."""
    if played.fix.text == target.starter.text:
        return None
    original = follow(target.start(), attack)
    cues = list(_cues(original))
    crashes = [each.act.crash for each in played.end.steps if each.act.crash is not None]
    old, new = (Version(each, original.setup) for each in (target.starter, played.fix))
    found = difference(SideBySide(old, new, cues, crashes), "move", "your attack")
    if found.at is None:
        return found
    move = cues[found.at].number
    return found._replace(at=move if played.end.decisions[:move] == original.decisions[:move] else None)


def _cues(end: AttackPosition) -> Iterator[Cue]:
    """The steps of an attack. Each has the number of its move, which is 0 in the opening."""
    moves = {id(step): move for move, each in reversed(list(enumerate(end.path))) for step in each.steps}
    for step in end.steps:
        process, event, crash = step.act
        cue = Cue(moves[id(step)], process, str(event), lines=crash, crashes=crash is not None)
        if isinstance(event, int):
            sender, _, letter = end.world.envelope(event)
            yield cue._replace(event=letter.kind, payload=letter, sender=-1 if letter.kind == TIMER else sender)
        else:
            yield cue._replace(process=-1) if event in (BELL, PARTITION, HEAL) else cue
