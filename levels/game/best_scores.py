"""The player's best scores on a blank page. A transcript has only the moves, so they come from a replay."""

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Literal, NamedTuple

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.format.verdict_store import VerdictStore
from levels.game.move_rules import Refused
from levels.game.opening import level_for_transcript, replay
from levels.game.position import Position
from levels.game.saved_runs import Results
from levels.stage.task import KnownResult
from levels.stage.turns import Stopped
from levels.store.progress import GameSummary
from levels.store.transcript import Transcript, TranscriptError, read_transcript
from levels.typed.caveats import proved_label
from levels.typed.rulings import Ruling, scores_if_won
from levels.typed.saved_tries import saved_tries, starred_tries
from levels.typed.wins import with_cached_proof


class Best(NamedTuple):
    """The lowest score in each measure. The verdict is "proved" only if no score needs an unproved protocol."""

    scores: dict[str, int]
    verdict: Literal["proved", "tested", "unchecked"]
    label: str
    """The verdict as a list shows it. A proof says how many inputs it covers."""


def best_scores(
    level: Level, games: Mapping[Path, GameSummary], store: VerdictStore, limits: SearchLimits = DEFAULT_LIMITS
) -> Best | None:
    """None if no game replays to a win.

    A verdict that `store` lacks needs a search. If `limits` stop it, the result is
    "unchecked", and has the scores of the tries that earned a star.
    """
    won = list(_won_games(level, games))
    winners: list[Ruling] = []
    attacks: list[dict[str, int]] = []
    try:
        for version, transcript in won:
            results = _without_failures(version, transcript)
            now = replay(transcript, level, verdicts=store, results=results, limits=limits).session.run.now
            winners += now.winners
            attacks += [{"decisions": len(now.attack.best)}] if now.attack.best else []
    except Stopped:
        starred = (scores for game in won for scores in _starred_scores(*game))
        return Best(_lowest(starred), "unchecked", "unchecked")
    if not winners:
        return None
    winners = [with_cached_proof(each, store) for each in winners]
    lowest, proved = _lowest(each.scores for each in winners), [each for each in winners if not each.tested]
    if not proved or _lowest(each.scores for each in proved) != lowest:
        return Best(lowest | _lowest(attacks), "tested", "tested")
    return Best(lowest | _lowest(attacks), "proved", proved_label(proved[0].page))


def _won_games(level: Level, games: Mapping[Path, GameSummary]) -> Iterator[tuple[Level, Transcript]]:
    """Each that can be read, with the version of the level that it was played on."""
    for path, game in games.items():
        if game.won and game.header.level == level.id:
            try:
                transcript = read_transcript(path)
                yield level_for_transcript(transcript.header, level), transcript
            except Refused, TranscriptError:
                continue


def _without_failures(level: Level, transcript: Transcript) -> Results:
    """The results of a game's tries. A saved failure has no score, so its run is not replayed."""
    page = page_of(level)
    failed = {each.at: each.text for each in saved_tries(page, transcript.moves) if each.result}

    def results(at: int, position: Position) -> KnownResult | None:
        return KnownResult(failed[at], Ruling(page, failed[at])) if at in failed else None

    return results


def _starred_scores(level: Level, transcript: Transcript) -> Iterator[dict[str, int]]:
    page = page_of(level)
    return (scores_if_won(page, each.text) for each in starred_tries(page, transcript.moves))


def _lowest(all_scores: Iterable[Mapping[str, int]]) -> dict[str, int]:
    lowest: dict[str, int] = {}
    for scores in all_scores:
        for measure, score in scores.items():
            lowest[measure] = min(score, lowest.get(measure, score))
    return lowest
