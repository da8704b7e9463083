"""Brings the orders or the protocol that a player won an earlier level with, for a blank page."""

import re
from collections.abc import Iterator

from engine.language.setup import Handlers
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.task import StandingOrders
from levels.cards.text.writing import heading
from levels.format.level import Level
from levels.format.orders.night import Night
from levels.format.page.page import Page
from levels.game.move_rules import Refused
from levels.game.opening import level_for_transcript, with_verdicts
from levels.game.saved_runs import replay_move, saved_runs
from levels.game.session import LevelSession
from levels.store.home import Home
from levels.store.transcript import TranscriptError, read_transcript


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
