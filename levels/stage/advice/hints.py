"""Hints for the current position, made from the oracle's answer.

Tier 1 names a general, tier 2 the round that matters, and tier 3 the next step of an optimal line, given the
drafts. If the goal can no longer be reached, the hints say so, and which move lost it. If it never could be,
they lead to the proof. `strategikon check` compares the data in each hint with the oracle.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from engine.model.configuration import Choice, Subject
from engine.model.machine import Machine
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.oracle.search import EXHAUSTIVE_SEARCH
from engine.util.grammar import upper
from levels.format.nudges import is_nudge
from levels.key_text import KeyText
from levels.option_text import option_text
from levels.phrases import round_text
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution, batch_along
from levels.stage.task import TIERS, Change, OracleHint, Task, Tier, move_hint


@dataclass(frozen=True, slots=True)
class HintContext:
    """The position for which a hint is made, and what the oracle says about it.

    Attributes:
        drafts: index in the batch -> label, for choices that are set but not yet sent.
        now: the oracle's answer for this position.
        first: the oracle's answer for the start of the stage.
        back: the name of the step that lost the goal; "" if there is none, or it is not known.
        claimable: whether the player can claim that the goal is impossible.
        returns: whether undo leads back to a position that can be won. If not, the stage must be restarted.
        limits: cancel a task's own searches for the hint.
    """

    playing: PlayableStage
    run: Run[Any]
    drafts: Mapping[int, str]
    now: Solution
    first: Solution
    back: str
    claimable: bool
    returns: bool = True
    limits: SearchLimits = DEFAULT_LIMITS


def is_lost(playing: PlayableStage, run: Run[Any], now: Solution, first: Solution) -> bool:
    """Whether the stage could be won at its start, but not after `run`."""
    failed = not playing.judge(run).reached if run.over else now.verdict == "impossible"
    return failed and first.verdict == "winnable"


def hint_count(authored: int) -> int:
    """The number of hints in a stage with this many of the author's. The last is always the oracle's."""
    return max(len(TIERS), authored + 1)


def hint(asked: HintContext, tier: Tier) -> OracleHint:
    if isinstance(task := asked.playing.model, Task):
        if is_lost(asked.playing, asked.run, asked.now, asked.first):
            return _lost(asked, tier)
        found = task.limited(asked.limits).hint(asked.run, asked.drafts, tier)
        drafted = tier == 3 and task.shows_drafts and asked.drafts.get(found.place) == found.label
        return replace(found, text=_send(found.text)) if drafted else found
    match asked.now.verdict:
        case "winnable":
            return _winning(asked, tier)
        case "impossible" if asked.first.verdict == "impossible":
            return _impossible(asked, tier)
        case "impossible" if asked.first.verdict != "winnable":
            text = "You can no longer win from here. The game could not work out whether you ever could."
            return OracleHint(tier, text, free=asked.run.over)
        case "impossible":
            return _lost(asked, tier)
        case _:
            return OracleHint(tier, f"The game could not work out a hint: {asked.now.because.text}", free=True)


# The goal can still be reached.


def dishonest_choices(playing: PlayableStage, run: Run[Any], end: Run[Any]) -> tuple[tuple[Choice, int], ...]:
    """The player's choices between `run` and `end` that are not honest, or that have no honest option."""
    first = len(run.picks)
    return tuple(
        (choice, pick)
        for choice, pick in zip(end.choices[first:], end.picks[first:], strict=True)
        if playing.mine(choice) and (pick != choice.honest or choice.subject.kind in ("seat", "decision"))
    )


def changed_generals(playing: PlayableStage, run: Run[Any], end: Run[Any]) -> tuple[int, ...]:
    """The generals who decide differently at `end` than if the player were honest after `run`."""
    model = playing.model
    if not isinstance(model, Model) or (honest := playing.ahead(run)) is None:
        return ()
    loyal = model.loyal(end.now)
    return tuple(
        p for p in loyal if p < len(honest.now.decisions) and honest.now.decisions[p] != end.now.decisions[p]
    )


def _winning(asked: HintContext, tier: Tier) -> OracleHint:
    turn = _first_key_choice(asked)
    if asked.run.over:
        return OracleHint(tier, "You are done.", free=True)
    if tier == 3:
        return _move_hint(asked, turn)
    if turn is None:
        return OracleHint(tier, HONESTY_WINS)
    return _general_hint(asked, turn) if tier == 1 else _round_hint(asked, turn)


@dataclass(frozen=True, slots=True)
class _KeyChoice:
    """The first choice of the winning line that matters; see `dishonest_choices`.

    `place` is its index in the current batch; -1 if it comes later.
    """

    subject: Subject
    owner: str
    place: int


def _first_key_choice(asked: HintContext) -> _KeyChoice | None:
    """The first turn of the winning line. Use the oracle's `turn` if it has one; otherwise search the line."""
    batch = asked.playing.batch(asked.run)
    turn = asked.now.turn
    if turn is not None:
        where = turn.round, turn.process, turn.receiver, turn.path
        for place, choice in enumerate(batch):
            on = choice.subject
            if (on.round, on.process, on.receiver, on.path) == where:
                return _KeyChoice(on, choice.owner, place)
        subject = Subject("word", turn.process, turn.receiver, round=turn.round)
        return _KeyChoice(subject, f"traitor:{turn.process}", -1)
    end = asked.now.run
    ahead = () if end is None or asked.run.over else dishonest_choices(asked.playing, asked.run, end)
    if not ahead:
        return None
    choice, _ = ahead[0]
    assert end is not None
    mine = [each for each in end.choices[len(asked.run.picks) :] if asked.playing.mine(each)]
    # The batch comes first in the line. Compare by identity, because a subject can recur later.
    place = next(n for n, each in enumerate(mine) if each is choice)
    return _KeyChoice(choice.subject, choice.owner, place if place < len(batch) else -1)


def _general_hint(asked: HintContext, turn: _KeyChoice) -> OracleHint:
    playing, on = asked.playing, turn.subject
    model = playing.protocol
    if on.kind == "seat":
        return OracleHint(1, "Compare the tents: who would you write to from each one?")
    if on.kind == "decision":
        return OracleHint(1, "Look at what you were told, and who could have lied to you.")
    for process in _affected(asked):
        if f"general:{process}" not in playing.owners:
            what = "what must he hear, or not hear, to decide differently?"
            if type(model.machine).ballots is not Machine.ballots:
                what = "which of his votes can you change?"
            return OracleHint(1, f"Look at {model.name(process)}: {what}", process)
    process = on.receiver if on.receiver >= 0 else on.process
    if process < 0:
        return OracleHint(1, "Look at the letters on the road.", free=True)
    return OracleHint(1, f"Look at {model.name(process)}.", process)


def _affected(asked: HintContext) -> Sequence[int]:
    """The generals whose decisions show the effect of the winning line."""
    if asked.now.shows:
        return asked.now.shows
    assert asked.now.run is not None
    return changed_generals(asked.playing, asked.run, asked.now.run)


def _round_hint(asked: HintContext, turn: _KeyChoice) -> OracleHint:
    here, on = turn.place >= 0, turn.subject
    if on.kind == "seat":
        return OracleHint(2, "What matters is which tent you choose at the start.", round=0)
    if on.kind == "delivery":
        return OracleHint(2, "The key move is now: do not deliver the oldest letter.")
    if on.kind == "decision":
        return OracleHint(2, "The key move is now: you decide.")
    model = asked.playing.model
    when = round_text(model, on.round) if on.round and isinstance(model, Model) else ""
    if on.round and here:
        return OracleHint(2, "The key move is in this round.", round=on.round)
    if on.round:
        until = "let all letters pass" if turn.owner == "network" else "be honest"
        return OracleHint(2, f"The key move comes later: {when}. Until then, {until}.", round=on.round)
    return OracleHint(
        2, f"The key move is now: {on.text}." if here else f"The key move comes later: {on.text}."
    )


def _move_hint(asked: HintContext, turn: _KeyChoice | None) -> OracleHint:
    """The next draft that differs from the winning line, or else what to do with the batch."""
    playing, batch = asked.playing, asked.playing.batch(asked.run)
    assert asked.now.run is not None
    line = batch_along(playing, asked.run, asked.now.run)
    wanted = [
        Change(place, label, f"{upper(choice.subject.text)}: {option_text(playing.model, choice, label)}.")
        for place, (choice, label) in enumerate(zip(batch, line, strict=False))
    ]
    changes = [
        each for each in wanted if asked.drafts.get(each.place, _default(batch[each.place])) != each.label
    ]
    # Wrong drafts come first: they may block a right one, or be sent along with it.
    changes.sort(key=lambda change: change.place not in asked.drafts)
    gate = any(choice.subject.kind == "fate" for choice in batch)
    if turn is None:
        done = f"{HONESTY_WINS} Let all letters pass." if gate else HONESTY_WINS
    elif turn.place < 0:
        done = f"{'Let all letters pass' if gate else 'Be honest'} for now: the key move comes later."
    else:
        done = _send(wanted[0].text if len(batch) == 1 else "There is nothing more to change.")
    return move_hint(changes, done)


def _default(choice: Choice) -> str | None:
    """The label that is sent if a choice has no draft; None if it needs one."""
    return None if choice.subject.kind in ("seat", "decision", "coin") else choice.option(None).label


def _send(reminder: str) -> str:
    """The hint for complete drafts. A single choice is named again, since the cursor may have left it."""
    return KeyText(f"{reminder} Now {{press}} {{act}} to make your move.")


# The goal cannot be reached.


def _impossible(asked: HintContext, tier: Tier) -> OracleHint:
    proof: Sequence[str] = asked.now.proof or (asked.now.because.text,)
    match tier:
        case 1:
            found = _votes_hint(asked)
            return found or OracleHint(1, "Look at what stays the same, whatever you choose.")
        case 2:
            # The first line only says that everything was searched, which does not help the player.
            covered = asked.now.because.rule == EXHAUSTIVE_SEARCH and len(proof) > 1
            return OracleHint(2, proof[1] if covered else proof[0])
        case _:
            press = " Claim that it is impossible." if asked.claimable else ""
            return OracleHint(3, f"Nobody can reach this goal.{press}")


def _votes_hint(asked: HintContext) -> OracleHint | None:
    """A hint to count the votes of the first loyal general who counts votes; None if nobody votes."""
    model = asked.playing.model
    if not isinstance(model, Model) or type(model.machine).ballots is Machine.ballots:
        return None
    for process in model.loyal(asked.run.now):
        if model.inputs[process] is None or all(model.inputs):
            text = f"Look at {model.name(process)}: which of his votes can you change?"
            return OracleHint(1, text, process)
    return None


def _lost(asked: HintContext, tier: Tier) -> OracleHint:
    # A finished run shows its loss. That the stage could be won is news only if it might have been impossible.
    return OracleHint(tier, _lost_text(asked, tier), free=asked.run.over and not asked.claimable)


def _lost_text(asked: HintContext, tier: Tier) -> str:
    if tier == 1:
        again = "go back" if asked.returns else "restart this stage"
        return f"You can no longer win from here. At the start you could: {again}."
    if tier == 2:
        where = f" The losing move was “{asked.back}”." if asked.back else ""
        return f"You can no longer win from here.{where}"
    if not asked.returns:
        return KeyText("{Press} {restart} to restart this stage: nothing else undoes the losing move.")
    return KeyText("{Press} {undo} until the losing move is taken back, then ask for a hint again.")


# Decides which of the oracle's hints a pack with `move_hints = false` withholds.

HONESTY_WINS: Final = "From here, you win just by playing honestly."


def gives_move(hint: OracleHint) -> bool:
    """Whether a hint names a move other than a free run of the player's own orders.

    A second hint often leaves only one option, so it must be a question, or repeat what the board shows.
    """
    if hint.tier == 3 or hint.label not in ("", "run") or hint.text == HONESTY_WINS:
        return True
    return hint.tier == 2 and not (hint.free or is_nudge(hint.text))
