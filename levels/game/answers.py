"""The player's answers in all turns of a run, so that a board can show and change them before it is run.

A game still goes turn by turn. It waits in the last turn with an answer that is not the honest one, and an edit
of another turn is a series of ordinary moves: back in the history, or forward with the answers so far.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from engine.model.agents import agent_for
from engine.model.configuration import Choice
from engine.model.machine import Timing
from engine.model.run import Run
from engine.model.transitions import Model
from engine.oracle.question import SearchLimits
from engine.util.grammar import upper
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.position import Position
from levels.key_text import KeyText
from levels.option_text import option_text
from levels.stage.playable import PlayableStage
from levels.stage.preview import cached_preview, hidden_answers

_PLANNED = ("seat", "word", "fate", "replay")
"""The kinds of choice that can be made in advance."""


class Key(NamedTuple):
    """Identifies a choice in any run of a stage. `number` tells apart those that are otherwise alike."""

    kind: str
    round: int
    process: int
    receiver: int
    number: int


class ChoiceAnswer(NamedTuple):
    """A choice with its present label. `depth` counts the choices before it, and `place` is in the batch."""

    choice: Choice
    label: str
    depth: int
    place: int | None = None

    @property
    def is_changed(self) -> bool:
        return self.label != self.choice.option(None).label


class Answers(NamedTuple):
    """The choices that the player can change, and the run that they give.

    If it `is_whole`, that run is played to its end. Otherwise the rules keep something from the player, and
    both stop at this turn.
    """

    run: Run[Any]
    open: Mapping[Key, ChoiceAnswer]
    is_whole: bool


def _keys(choices: Iterable[Choice]) -> list[Key]:
    seen, keys = Counter[tuple[str, int, int, int]](), []
    for subject in (each.subject for each in choices):
        alike = subject.kind, subject.round, subject.process, subject.receiver
        keys.append(Key(*alike, seen[alike]))
        seen[alike] += 1
    return keys


def _made(position: Position, run: Run[Any]) -> dict[Key, ChoiceAnswer]:
    made = enumerate(zip(run.choices, run.picks, strict=True))
    own = [
        ChoiceAnswer(choice, choice.labels[pick], at)
        for at, (choice, pick) in made
        if position.turns.mine(choice)
    ]
    return dict(zip(_keys(each.choice for each in own), own, strict=True))


def _foreseen(position: Position) -> Run[Any] | None:
    """The run to its end; None if that would tell the player too much, or cannot be known."""
    turns, run, model = position.turns, position.run, position.turns.model
    if not isinstance(model, Model) or model.machine.timing is Timing.ASYNC or position.part.own_view:
        return None
    is_asked = position.level is not None and bool(position.level.predictions or position.level.once)
    is_secret = (
        is_asked or hidden_answers(turns, turns.beginning) or not position.tree.can_reach(position.tree.root)
    )
    if is_secret:
        return None
    if any(each.subject.kind == "seat" for each in position.batch):
        end = turns.ahead(turns.answered(run, dict(position.drafts), foretold=True))
    else:
        end = cached_preview(turns, run, position.drafts)
    choices = end.choices if end else ()
    agents = (agent_for(turns.cast, each.owner) for each in choices if not turns.mine(each))
    is_known = not any(each.by_chance or each.thinks for each in agents)
    return (
        end if is_known and all(each.subject.kind in _PLANNED for each in choices if turns.mine(each)) else None
    )


def answers_of(position: Position) -> Answers:
    if Answers not in position.cache:
        position.cache[Answers] = _answers_of(position)
    found: Answers = position.cache[Answers]
    return found


def _answers_of(position: Position) -> Answers:
    run, batch, end = position.run, position.batch, _foreseen(position)
    past = [each for each in run.choices if position.turns.mine(each)]
    now = {
        key: ChoiceAnswer(choice, choice.option(position.drafts.get(place)).label, len(run.picks), place)
        for place, (key, choice) in enumerate(zip(_keys((*past, *batch))[len(past) :], batch, strict=True))
    }
    if end is None:
        return Answers(run, now, False)
    made = _made(position, end) | now
    if any(key.kind == "fate" for key in made) and (calm := position.turns.ahead(position.turns.beginning)):
        # A letter that a capture has prevented can still be captured instead.
        made = {key: each for key, each in _made(position, calm).items() if key.kind == "fate"} | made
    return Answers(end, made, True)


def moves_to_answer(position: Position, changes: Mapping[Key, str], limits: SearchLimits) -> list[moves.Move]:
    """The moves that change these answers and keep the others. A capture too many replaces earlier ones."""
    kept = {key: each.label for key, each in answers_of(position).open.items() if each.is_changed}
    made, after = _walk(position, kept | dict(changes), changes, limits, to_end=False)
    answers = answers_of(after).open
    if after.conflict or any(
        key.kind == "fate" and answers[key].label != each for key, each in changes.items()
    ):
        freed = {
            key: answers_of(position).open[key].choice.option(None).label for key in kept if key.kind == "fate"
        }
        made, _ = _walk(position, kept | freed | dict(changes), freed | dict(changes), limits, to_end=False)
    return made


def moves_to_run(position: Position, limits: SearchLimits) -> list[moves.Move]:
    """The moves that play the answers to the end of the run, or else to the player's next turn."""
    kept = {key: each.label for key, each in answers_of(position).open.items() if each.is_changed}
    return _walk(position, kept, (), limits, to_end=True)[0]


def _walk(
    position: Position, wanted: Mapping[Key, str], changed: Iterable[Key], limits: SearchLimits, to_end: bool
) -> tuple[list[moves.Move], Position]:
    """Go back to the first `changed` answer, and forward as far as the `wanted` ones need."""
    made, answers = list[moves.Move](), answers_of(position)

    def make(move: moves.Move) -> None:
        nonlocal position
        made.append(move)
        position = play(position, move, limits).position

    first = min((answers.open[each].depth for each in changed), default=len(position.run.picks))
    entry = next(each for each in position.node.back() if len(each.run.picks) <= first and not each.run.over)
    if entry is not position.node:
        make(moves.Goto(entry.number) if position.may_go_back else moves.Restart())
    while position.status == "playing":
        for key, (choice, label, _, place) in answers_of(position).open.items():
            if place is not None and wanted.get(key, label) != label and wanted[key] in choice.labels:
                make(moves.Draft(place, wanted[key]))
        later = {
            key: each
            for key, each in _made(position, answers_of(position).run).items()
            if each.depth >= len(position.run.picks)
        }
        is_due = any(
            wanted.get(key, e.label) != e.label and wanted[key] in e.choice.labels for key, e in later.items()
        )
        if position.conflict or not (to_end or is_due):
            break
        before, length = position, len(made)
        for place in position.undecided if position.obstacle else ():
            make(moves.Draft(place, position.batch[place].option(None).label))
        make(moves.Dispatch())
        if position.status != "playing" and not to_end:
            return made[:length], before
        if not answers.is_whole:
            break
    return [moves.Dispatch()] if to_end and not made else made, position


def next_change(position: Position, limits: SearchLimits) -> str:
    """The last hint for a run that is shown whole; "" if the goal cannot be reached, or that is not known."""
    game, turns, answers = position.game, position.turns, answers_of(position)
    assert isinstance(game, LevelGame)
    assert isinstance(turns, PlayableStage)
    solution = game.oracle.solve_stage(position, position.stage, limits)
    if solution.verdict != "winnable" or solution.run is None:
        return ""
    if turns.judge(answers.run).reached:
        return KeyText("There is nothing more to change. {Press} {act} to run it.")
    wanted = _made(position, solution.run)
    wrong = (
        each for key, each in wanted.items() if key in answers.open and answers.open[key].label != each.label
    )
    return next(
        (f"{upper(e.choice.subject.text)}: {option_text(turns.model, e.choice, e.label)}." for e in wrong), ""
    )
