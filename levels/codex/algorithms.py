"""The codex's pages on algorithms, read from `algorithms.toml`."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final, NamedTuple

from engine.util.grammar import join_names
from levels.codex.words import pairs_about
from levels.format.campaign import read_tables, shipped

LEFT_OUT: Final = "left out of the levels"


class Rule(NamedTuple):
    """`level` is the ID of the level whose `stage` shows why the rule is needed; "" if the game left it out."""

    text: str
    level: str = ""
    stage: int = 0

    @property
    def origin(self) -> str:
        return f"{level_title(self.level)}, stage {self.stage}" if self.level else LEFT_OUT


@dataclass(frozen=True, slots=True)
class Algorithm:
    """`entries` has the IDs of the codex entries that link to it, and `after` those of the levels to win."""

    id: str
    title: str
    source: str
    entries: list[str]
    after: list[str]
    result: str
    state: str
    messages: str
    rules: tuple[Rule, ...]

    @property
    def summary(self) -> tuple[tuple[str, str], ...]:
        """The headings and texts that come before the rules."""
        return ("Guarantee", self.result), ("State", self.state), ("Messages", self.messages)

    @property
    def story_words(self) -> str:
        """The words of its levels, each with its standard term in the last level that uses it."""
        terms = {each.word: each.term for id in self.after for each in pairs_about("") if id in each.levels}
        return "; ".join(f"{word} = {term}" for word, term in terms.items()) + "."

    def missing(self, won: Callable[[str], bool]) -> tuple[str, ...]:
        """The titles of the levels that must still be won to unlock the page."""
        return tuple(level_title(id) for id in self.after if not any(map(won, shipped().versions(id))))

    def paragraphs(self) -> Iterator[str]:
        yield from (f"{head}: {text}" for head, text in self.summary)
        yield from (f"- {rule.text} ({rule.origin})" for rule in self.rules)
        yield f"Source: {self.source}."


@cache
def algorithm_pages() -> dict[str, Algorithm]:
    tables = read_tables(Path(__file__).with_suffix(".toml"))
    return {
        id: Algorithm(id, **table | {"rules": tuple(Rule(*each) for each in table["rules"])})
        for id, table in tables.items()
    }


def completed_by(level: str, won: Callable[[str], bool]) -> list[Algorithm]:
    """The algorithms whose last level this is, if the player has won the others too."""
    return [each for each in algorithm_pages().values() if each.after[-1] == level and not each.missing(won)]


def level_title(id: str) -> str:
    card = shipped().chapter_of(id).card(id)
    assert card is not None
    return card.title


def unlock_text(titles: tuple[str, ...]) -> str:
    return f"Unlocks when you win {join_names([f'“{title}”' for title in titles])}."
