"""The player's best scores on a blank page. A transcript has only the moves, so they come from a replay."""

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Literal, NamedTuple

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.format.verdict_store import VerdictStore
from levels.page._judging.late_proofs import with_cached_proof
from levels.page._notes.inputs import proved_label
from levels.page.rulings import Ruling, scores_if_won
from levels.page.saved_tries import saved_tries
from levels.player_data._earlier_verdicts import across_updates
from levels.player_data.progress import GameSummary
from levels.player_data.transcript import Transcript, TranscriptError, read_transcript
from levels.session._saved_wins import Results, saved_wins
from levels.session.move_rules import Refused
from levels.session.opening import level_for_transcript, replay
from levels.session.position import Position
from levels.stage.job_limits import job_limits
from levels.stage.known_results import KnownResult
from levels.stage.turns import Stopped


class Best(NamedTuple):
    """The lowest score in each measure. The verdict is "proved" only if no score needs an unproved protocol."""

    scores: dict[str, int]
    verdict: Literal["proved", "tested", "unchecked"]

    @property
    def label(self) -> str:
        """The verdict as a list shows it. A proof says how many inputs it covers."""
        return self.verdict


class _ProvedBest(Best):
    """A released named tuple cannot gain a field, so the label is an attribute."""

    label = ""


def best_scores(
    level: Level, games: Mapping[Path, GameSummary], store: VerdictStore, limits: SearchLimits = DEFAULT_LIMITS
) -> Best | None:
    """None if no game replays to a win.

    A verdict that `store` lacks, for every version, needs a search. If `limits` stop it, the result is
    "unchecked", and has the scores of the tries that earned a star.
    """
    won = list(_won_games(level, games))
    winners: list[Ruling] = []
    attacks: list[dict[str, int]] = []
    try:
        with job_limits(limits):
            for version, transcript in won:
                results = _without_failures(version, transcript)
                now = replay(transcript, level, verdicts=store, results=results).match.run.now
                winners += now.winners
                attacks += [{"decisions": len(now.attack.best)}] if now.attack.best else []
    except Stopped:
        return Best(_lowest(scores for game in won for scores in _starred_scores(*game)), "unchecked")
    if not winners:
        return None
    winners = [with_cached_proof(each, across_updates(store)) for each in winners]
    lowest, proved = _lowest(each.scores for each in winners), [each for each in winners if not each.tested]
    if not proved or _lowest(each.scores for each in proved) != lowest:
        return Best(lowest | _lowest(attacks), "tested")
    best = _ProvedBest(lowest | _lowest(attacks), "proved")
    best.label = proved_label(min((each.page for each in proved), key=lambda page: page.release))
    return best


def _won_games(level: Level, games: Mapping[Path, GameSummary]) -> Iterator[tuple[Level, Transcript]]:
    """Each that can be read, with the version of the level that it was played on."""
    for path, game in games.items():
        if game.won and game.header.level == level.id:
            try:
                transcript = read_transcript(path)
                yield level_for_transcript(transcript.header, level), transcript
            except (Refused, TranscriptError):
                continue


def _without_failures(level: Level, transcript: Transcript) -> Results:
    """The results of a game's tries. A saved failure has no score, so its run is not replayed."""
    page, wins = page_of(level), saved_wins(level, transcript.moves, is_own=True, is_reopened=True)
    failed = {each.at: each.text for each in saved_tries(page, transcript.moves) if each.result}

    def results(at: int, position: Position) -> KnownResult | None:
        if at in failed:
            return KnownResult(failed[at], Ruling(page, failed[at]))
        return wins(at, position) if wins else None

    return results


def _starred_scores(level: Level, transcript: Transcript) -> Iterator[dict[str, int]]:
    page, stars = page_of(level), 0
    for each in saved_tries(page, transcript.moves):
        if each.stars > stars:
            stars = each.stars
            yield scores_if_won(page, each.text)


def _lowest(all_scores: Iterable[Mapping[str, int]]) -> dict[str, int]:
    lowest: dict[str, int] = {}
    for scores in all_scores:
        for measure, score in scores.items():
            lowest[measure] = min(score, lowest.get(measure, score))
    return lowest
