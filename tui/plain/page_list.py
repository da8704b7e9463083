"""The lists of blank pages, in plain mode."""

from engine.oracle.question import SearchLimits
from levels.format.campaign import Card, Pack
from levels.format.tracks import Track
from levels.game.best_scores import best_scores
from levels.store.home import Home
from tui.plain.game import PlainGame
from tui.plain.level_lists import choose_level
from tui.view.pages.campaign.cards import card_of
from tui.view.pages.campaign.navigation import INTRODUCTIONS, bug_label, preparation, track_ids
from tui.view.pages.campaign.tracks import SCORES_LEGEND, pages_of, score_cells


def choose_page(game: PlainGame, home: Home, pack: Pack, following: str, _track: Track | None = None) -> str:
    """The id of the page that the player picks, or "" to go back. The page `following` is marked as next.

    Without a track, all pages are listed, with the numbers that they have always had.
    """
    progress, limits = home.progress(), game.progress_limits("Replaying your games for their scores …")
    ids = track_ids(pack, _track) if _track else pages_of(pack)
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


def _scores(card: Card, home: Home, pack: Pack, limits: SearchLimits) -> str:
    best = best_scores(pack.level(card.id), home.plays(), home.verdicts, limits)
    if best is None:
        return ""
    return f", {best.label}: {', '.join(text for text, _ in score_cells(card, best))}".removesuffix(": ")
