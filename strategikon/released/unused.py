"""Small functions and constants that the game no longer uses."""

from collections.abc import Mapping
from functools import lru_cache
from typing import Final, Literal

from engine.day import Fate
from levels.advice import claims
from levels.classroom.export import Attempt, best_attempt
from levels.classroom.pack import Pack
from levels.player_data.home import Home
from levels.session.level_session import LevelSession
from tui.view.scenes.orders.picture import picture_in
from tui.view.scenes.orders.run import Run


def claim_number(match: LevelSession) -> int | None:
    """The correct number for the claim of the current stage; None unless it asks for one."""
    claim = match.tables.claim
    return None if claim is None or claim.asks is None else claims.answer(match.playing, claim)


def best_attempts(pack: Pack, home: Home) -> dict[str, Attempt | None]:
    """The student's best attempt by level ID; None if not started. `home` must have this pack selected."""
    plays = home.plays()
    return {id: best_attempt(pack.level(id), plays, home) for id in pack.ids}


OFF_THE_PATH: Final = frozenset({"the_fall", "the_fallacy", "the_least_army", "the_words", "the_address"})
"""The generators whose subject is taught mainly by optional levels."""


MAX_OFF_THE_PATH: Final = 3
"""An upper bound on the questions of a random exam that are about optional levels. It now has none."""


CONTROLLER_DESCRIPTIONS: Final[Mapping[str, str]] = {
    "you": "you",
    "loyal": "does what the protocol says",
    "silent": "sends nothing",
    "flip": "sends the opposite order",
    "split": "ATTACK to one half, RETREAT to the other",
    "seeded": "chooses at random",
    "oracle": "the oracle, which plays perfectly",
    "script": "follows the script in the file",
}
"""Who plays a part -> a few words of explanation."""


FACES: Final = 2
"""The height without notes."""


@lru_cache(maxsize=4)
def heights_in(run: Run, width: int, split: int, most: int) -> tuple[int, int]:
    """The greatest `heights` of a run's steps, so that the chart below them stays in place."""
    processes, bystanders = zip(
        *(picture_in(run, at).heights(width, split, most) for at, _ in run.places), strict=True
    )
    return max(processes), max(bystanders)


DELIVERY_LABELS: dict[Fate, tuple[Literal["arrives", "waiting", "late", "lost"], str]] = {
    "arrives": ("arrives", "on time"),
    "late": ("late", "late"),
    "captured": ("lost", "captured"),
    "lost": ("lost", "lost"),
    "on its way": ("waiting", "on its way"),
}
"""The style and label for each delivery status."""


LONG_LIST_THRESHOLD = 11
"""The number of messages at which the list would hide the panels below it on a small screen."""
