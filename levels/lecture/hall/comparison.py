"""Tells a losing group which one of its choices was wrong, by comparing it with a winning option."""

from collections.abc import Sequence
from dataclasses import replace

from levels.lecture.hall.ballot import Ballot, Option
from levels.lecture.hall.outcome import Outcome
from levels.stage.playable import PlayableStage
from levels.stage.task import Task


def compared(playing: PlayableStage, ballot: Ballot, outcomes: Sequence[Outcome]) -> list[Outcome]:
    """The outcomes of a vote on a plan. Two plans can fail in the same run, and yet for different reasons."""
    results = list(zip(ballot.options, outcomes, strict=True))
    winners = [option for option, each in results if each.reached]

    def with_cause(option: Option, result: Outcome) -> Outcome:
        causes = (_only_difference(playing, option, each) for each in winners if result.reached is False)
        cause = next(filter(None, causes), "")
        return replace(result, why=(*result.why, cause)) if cause else result

    return [with_cause(*each) for each in results]


def _only_difference(playing: PlayableStage, loser: Option, winner: Option) -> str:
    if not isinstance(playing.model, Task) or not (len(loser.picks) == len(winner.picks) == 1):
        return ""
    [lost], [won] = loser.picks, winner.picks
    places = [place for place in {*lost, *won} if lost.get(place) != won.get(place)]
    if len(lost) < 2 or len(places) != 1 or places[0] not in lost.keys() & won.keys():
        return ""
    [place] = places
    subject = playing.batch(playing.beginning)[place].subject.text
    return f"One change would have won. {subject[:1].upper()}{subject[1:]}: {won[place]}, not {lost[place]}."
