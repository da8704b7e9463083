"""Plays all reference solutions and stored games with nonsense for display text.

Labels and owners must keep their spelling, since files store them. They raise an error when taken apart.
This runs in its own process, so that no cache keeps nonsense for other tests.
"""

import gc
import sys
from collections.abc import Callable, Iterator
from typing import Any

from engine.model.configuration import Option, Owner, Subject
from engine.model.day import TimeoutAction
from engine.model.machine import Machine
from engine.model.verdict import Property, PropertyVerdict
from engine.oracle.question import Explanation
from levels import option_text, phrases
from levels.certification.reference_play import follow
from levels.format.campaign import shipped
from levels.game.session import LevelSession
from levels.stage import playable
from tests.quick_wins import quick_wins
from tests.released import test_first_release as released
from tests.released import test_stored_data as saved
from tests.released.data import DATA
from tui.view.game_board import board_of

NONSENSE = "blorp"
FIELDS = {
    Subject: "text brief",
    TimeoutAction: "text",
    PropertyVerdict: "why premise",
    Explanation: "text",
    Property: "kept broken",
}
METHODS = ("message_text", "message_effect", "decision_text", "round_subtitle", "round_name")
PARSERS = "startswith endswith removeprefix removesuffix partition rpartition split rsplit find __contains__"
FILE_READERS = {"engine.model.configuration", "engine.model.scripted_agents", "levels.game.drafts"}
"""They resolve names from files: owners, abbreviations in scripts, and labels of older releases."""

GAMES = sorted((DATA["d6e8fee8"] / "games").iterdir())


class Label(str):
    """The label of an option."""


def _forbidden(method: str) -> Callable[..., Any]:
    def call(self: str, *arguments: Any) -> Any:
        caller = sys._getframe(1).f_globals["__name__"]
        assert caller in FILE_READERS, f"{caller} parses a name with {method}"
        return getattr(str, method)(self, *arguments)

    return call


def _on_read(kind: type, field: str, change: Callable[[str], str]) -> None:
    slot = vars(kind)[field]
    setattr(kind, field, property(lambda self: change(slot.__get__(self)), slot.__set__))


def _with_subclasses(kind: type) -> Iterator[type]:
    yield kind
    for each in kind.__subclasses__():
        yield from _with_subclasses(each)


def _nonsense(*arguments: Any, **keywords: Any) -> str:
    return NONSENSE


def scramble() -> None:
    for kind, fields in FIELDS.items():
        for field in fields.split():
            _on_read(kind, field, _nonsense)
    assert vars(Machine).keys() >= set(METHODS)
    for machine in _with_subclasses(Machine):
        machine.__name__ = NONSENSE
        for method in vars(machine).keys() & METHODS:
            setattr(machine, method, _nonsense)
    for function in (option_text.option_text, phrases.shown):
        # Modules have imported these by name.
        function.__code__ = (lambda *arguments: "blorp").__code__
    _on_read(Option, "label", Label)
    for kind in (Label, Owner):
        for method in PARSERS.split():
            setattr(kind, method, _forbidden(method))


@quick_wins()
def main(ids: list[str]) -> None:
    """Play these levels; without any, the stored games."""
    gc.set_threshold(500_000)  # As in conftest.py.
    levels = [shipped().level(id) for id in ids]
    scramble()
    for level in levels:
        session = LevelSession(level)
        follow(session)
        assert session.status == "won", f"{level.id} is not won"
        for stage, spent in zip(level.stages, session.spent_by_stage, strict=True):
            assert stage.goal.par in (None, spent), f"{level.id} is not won at par"
        playable.spent(session.run)
        assert board_of(session).panels
        assert board_of(LevelSession(level)).panels
        print(level.id)
    for name in () if ids else released.EXPECTED:
        released.test_every_game_replays_to_the_same_result(name)
        print(name)
    for file in () if ids else GAMES:
        saved.test_a_saved_win_keeps_its_stars(file)
        print(file.name)
