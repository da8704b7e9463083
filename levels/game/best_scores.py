"""Replays a player's won games, for their best scores and for the orders or protocol that won."""

import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Literal, NamedTuple

from engine.language.setup import Handlers
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.text.writing import heading
from levels.format.level import Level
from levels.format.orders.night import Night
from levels.format.page.page import Page, page_of
from levels.format.verdict_store import VerdictStore
from levels.game.move_rules import Refused
from levels.game.opening import level_for_transcript, replay, with_verdicts
from levels.game.position import Position
from levels.game.saved_runs import Results, replay_move, saved_runs
from levels.game.session import LevelSession
from levels.stage.task import KnownResult
from levels.stage.turns import Stopped
from levels.store.home import Home
from levels.store.progress import GameSummary
from levels.store.transcript import Transcript, TranscriptError, read_transcript
from levels.tasks.orders import StandingOrders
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


# Brings the orders or the protocol that a player won an earlier level with, for a blank page.


def won_orders(level: Level, home: Home, limits: SearchLimits = DEFAULT_LIMITS) -> str:
    """The last orders that held in the player's best game, as comments, or the last protocol, as code.

    Raises `Refused` or `Stopped`.
    """
    if (path := home.progress().best(level.id)) is None:
        raise Refused(f"Win “{level.title}” first. Then you can bring your solution from there.")
    try:
        transcript = read_transcript(path)
    except TranscriptError as error:
        raise Refused(str(error)) from None
    form, lines = with_verdicts(level_for_transcript(transcript.header, level), home.verdicts), list[str]()
    session = LevelSession(form, transcript.header.seed, limits=limits)
    results = saved_runs(form, transcript.moves)
    for at, move in enumerate(transcript.moves):
        replay_move(session, at, move, results, limits)
        task, is_won = session.playing.model, session.status in ("won", "between")
        if (
            is_won
            and isinstance(task, StandingOrders)
            and not (task.night.impossible or task.night.attack_wins)
        ):
            lines = list(_lines(task.night, session.run.now.orders))
    if level.is_page:
        if not (winners := session.run.now.winners):
            raise Refused(f"Your protocol no longer wins “{level.title}”. Win that level again first.")
        return (
            f"# Your protocol from “{level.title}”. It needs changes to run here.\n\n{winners[-1].text.strip()}"
        )
    return "\n".join(f"# {each}".rstrip() for each in (f"Your orders from “{level.title}”, in words:", *lines))


def with_own_roles(text: str, page: Page) -> str:
    """If the page has only one role, that gets all the handlers of another level's protocol."""
    role, *others = page.file.roles
    if others:
        return text
    return re.sub(r"(?m)^\w+(?= *, *(?:memory|disk|on)\b)", role, text)


def _lines(night: Night, orders: Handlers) -> Iterator[str]:
    for block in (each for each in night.headings if orders[each]):
        yield from ("", heading(night, block))
        yield from (f"    {night.text(line)}" for line in orders[block])
