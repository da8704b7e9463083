"""Plain mode's shorter lists of levels: the lecture, the blank pages, and the results of a search."""

import re
from collections.abc import Mapping, Sequence

from engine.oracle.question import SearchLimits
from levels.format.campaign import LevelCard, LevelCollection
from levels.format.exam_file import EXAM
from levels.format.tracks import Track
from levels.game.best_scores import best_scores
from levels.store.home import Home
from levels.store.progress import Progress
from tui.plain.game import PlainGame
from tui.plain.menu_numbers import numbered_pages
from tui.view.campaign.cards import absent_from_lecture, card_of, chapter_name, main_path, teaches, title_of
from tui.view.campaign.navigation import INTRODUCTIONS, bug_label, listing_of, preparation, track_ids
from tui.view.campaign.search import find_levels
from tui.view.campaign.tracks import SCORES_LEGEND, level_order, pages_of, score_cells


def choose_from_lecture(game: PlainGame, pack: LevelCollection, progress: Progress) -> str:
    """Offer the main path, the extras and the exam. Returns an id, or "" to go back."""
    absent = absent_from_lecture(pack, progress)
    return _choose(game, pack, progress, [*(id for id in level_order(pack) if id not in absent), EXAM])


def choose_from_second_path(game: PlainGame, pack: LevelCollection, progress: Progress) -> str:
    track = Track.REAL_SYSTEMS
    game.say(f"{track.value}. {INTRODUCTIONS[track]}")
    return _choose(game, pack, progress, track_ids(pack, track))


def query_in(answer: str) -> str | None:
    """The words after "search" or a slash; None for any other answer."""
    found = re.fullmatch(r"(?:search\b|/)(.*)", answer.lower())
    return found[1] if found else None


def choose_by_search(game: PlainGame, pack: LevelCollection, progress: Progress, query: str) -> str:
    """Offer the levels that match a query. Returns an id, or "" to go back."""
    ids = [card.id for card in find_levels(pack, query)]
    if EXAM in query.split():
        ids.insert(0, EXAM)
    if not ids:
        game.say("No level matches. Try a title, a topic or a system, as in: search Kafka")
        return ""
    return _choose(game, pack, progress, ids)


def choose_level(
    game: PlainGame, pack: LevelCollection, progress: Progress, question: str, texts: Mapping[str, str]
) -> str:
    """Offer a text for each id. Returns the id that the player picks or searches for, or "" to go back."""
    query: str | None = None

    def is_command(answer: str) -> bool:
        nonlocal query
        query = query_in(answer)
        return query is not None or answer.lower() == "back"

    while (picked := game.number(question, list(texts.values()), is_command)) < 0:
        if query is None:
            return ""
        if id := choose_by_search(game, pack, progress, query):
            return id
    return list(texts)[picked]


def _choose(game: PlainGame, pack: LevelCollection, progress: Progress, ids: Sequence[str]) -> str:
    texts = {id: _line(pack, progress, id) for id in ids}
    return choose_level(game, pack, progress, "Which level? Or type back.", texts)


def _line(pack: LevelCollection, progress: Progress, id: str) -> str:
    if id == EXAM:
        return "The exam: ten questions, different each time"
    chapter = f"Chapter {chapter_name(pack, id)}{'' if id in main_path(pack) else ' (optional)'}"
    if listing_of(pack, id).track is Track.REAL_SYSTEMS and (card := card_of(pack, id)):
        chapter = card.before
    elif line := teaches(pack, id):
        chapter += f": {line}"
    won = f"  won, {progress.stars(id)} of 3 stars" if progress.won(id) else ""
    return f"{title_of(pack, id)}  {bug_label(pack, id) or chapter}{won}"


# The lists of blank pages, in plain mode.


def choose_page(
    game: PlainGame, home: Home, pack: LevelCollection, following: str, _track: Track | None = None
) -> str:
    """The id of the page that the player picks, or "" to go back. The page `following` is marked as next.

    Without a track, all pages are listed, with the numbers that they have always had.
    """
    progress, limits = home.progress(), game.progress_limits("Replaying your games for their scores …")
    ids = track_ids(pack, _track) if _track else numbered_pages(pack, pages_of(pack))
    cards = [card for id in ids if (card := card_of(pack, id))]
    texts = {}
    for card in cards:
        if progress.won(card.id):
            won = f"{pages_of(pack)[card.id]}. Won, {progress.stars(card.id)} of 3 stars"
            text, advice = f"{card.title}: {won}{_scores(card, home, pack, limits)}", ""
        else:
            text = f"{card.title}{' (next)' if card.id == following else ''}: {card.goal}"
            advice = preparation(pack, card.id)
        texts[card.id] = ". ".join(filter(None, (text, bug_label(pack, card.id), advice)))
    if _track:
        game.say(f"{_track.value}. {INTRODUCTIONS[_track]}")
    return choose_level(game, pack, progress, f"Which page? {SCORES_LEGEND} Or type back.", texts)


def _scores(card: LevelCard, home: Home, pack: LevelCollection, limits: SearchLimits) -> str:
    best = best_scores(pack.level(card.id), home.plays(), home.verdicts, limits)
    if best is None:
        return ""
    return f", {best.label}: {', '.join(text for text, _ in score_cells(card, best))}".removesuffix(": ")
