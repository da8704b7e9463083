"""The list of blank pages, in plain mode."""

from engine.oracle.question import SearchLimits
from levels.format.campaign import Card, Pack
from levels.player_data.home import Home
from levels.session.best_scores import best_scores
from tui.plain.game import PlainGame
from tui.view.campaign.cards import card_of
from tui.view.campaign.tracks import SCORES_LEGEND, pages_of, score_cells


def choose_page(game: PlainGame, home: Home, pack: Pack, following: str) -> str:
    """The id of the page that the player picks, or "" to go back. The page `following` is marked as next."""
    progress, limits = home.progress(), game.progress_limits("Replaying your games for their scores …")
    cards = [card for id in pages_of(pack) if (card := card_of(pack, id))]
    texts = []
    for card in cards:
        if progress.won(card.id):
            won = f"{pages_of(pack)[card.id]}. Won, {progress.stars(card.id)} of 3 stars"
            texts.append(f"{card.title}: {won}{_scores(card, home, pack, limits)}")
        else:
            texts.append(f"{card.title}{' (next)' if card.id == following else ''}: {card.goal}")
    question = f"Which page? The easiest come first. {SCORES_LEGEND} Or type back."
    picked = game.number(question, texts, lambda answer: answer.lower() == "back")
    return cards[picked].id if picked >= 0 else ""


def _scores(card: Card, home: Home, pack: Pack, limits: SearchLimits) -> str:
    best = best_scores(pack.level(card.id), home.plays(), home.verdicts, limits)
    if best is None:
        return ""
    return f", {best.label}: {', '.join(text for text, _ in score_cells(card, best))}".removesuffix(": ")
