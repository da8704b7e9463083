"""The debrief marks the events that decided the outcome, based on the shortest form of the game."""

from typing import Any

import pytest

from engine.oracle.minimize.shrink import shortest
from engine.oracle.question import SearchLimits
from levels.certification.reference_play import follow
from levels.format.load import loads
from levels.game.session import LevelSession
from tests.earlier_levels import earlier_level
from tests.levels.game.asking import shortest_run
from tests.levels.samples import TWO_ROUNDS
from tests.tui.view.generals.panels.reading import opened
from tui.view.draw.chronicle import Chronicle
from tui.view.game_board import board_of
from tui.view.results.review import review_of

RUNS = ("last-word", "retreat-to-be-safe", "three-all", "the-order")


def won(id: str) -> LevelSession:
    session = LevelSession(earlier_level(id))
    follow(session)
    assert session.status == "won"
    return session


def wasteful() -> LevelSession:
    """Two lies are enough; here are four, and one of them is silence."""
    session = LevelSession(loads(TWO_ROUNDS, "two-rounds.toml"))
    session.set(0, "retreat")
    session.set(1, "silence")
    session.dispatch()
    for place, choice in enumerate(session.batch):
        if choice.subject.receiver == 1:
            session.set(place, "retreat")
    session.dispatch()
    assert session.status == "won"
    return session


def chronicle(session: LevelSession) -> Chronicle:
    return next(panel.body for panel in board_of(session).panels if isinstance(panel.body, Chronicle))


@pytest.mark.parametrize("id", RUNS)
def test_marks_come_from_the_shortest_run(id: str) -> None:
    session = won(id)
    short = shortest(session.run, session.playing.reaches, session.playing.owners, session.playing.cast)
    assert short.complete
    assert shortest_run(session) is not None
    assert shortest_run(session).matters == short.matters
    trace = review_of(session.debrief).trace
    assert [text for text, _ in trace] == [
        f"{event.moment}  {event.text}".strip() for event in chronicle(session).events
    ]
    # Where honesty wins, it rests on nothing that anybody did.
    assert any(matters for _, matters in trace) == (id != "the-order")


def test_unnecessary_moves_are_not_marked() -> None:
    session = wasteful()
    short = shortest_run(session)
    assert short is not None
    assert len(short.deviations) == 2
    marked = [text for text, matters in review_of(session.debrief).trace if matters]
    lies = [
        text
        for text, _ in review_of(session.debrief).trace
        if "lie" in text or "†" in text or "nothing" in text
    ]
    assert 0 < len([text for text in lies if text in marked]) < len(lies)
    # As it is played every lie is marked: what rests on it is told only at the end.
    assert all(event.matters for event in chronicle(session).events if "lie" in event.text)


def test_every_marked_event_has_a_relevant_entry() -> None:
    """A sentence may cover several entries; it is marked if any of them matters."""
    session = won("last-word")
    short = shortest_run(session)
    assert short is not None
    marked = [text for text, matters in review_of(session.debrief).trace if matters]
    captured = [entry for entry, m in zip(session.run.journal, short.matters, strict=True) if m]
    assert {entry.kind for entry in captured} >= {"captured", "decided"}
    assert any("taken at the gate" in text for text in marked)
    assert any("marches" in text for text in marked)


def test_lost_game_has_no_marks() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "L1")
    session.dispatch()
    session.dispatch()
    assert session.status == "lost"
    assert shortest_run(session) is None
    assert review_of(session.debrief).trace


def test_marks_fall_back_if_shortening_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    session = won("last-word")

    def hasty(run: Any, outcome: Any, owners: Any, cast: Any, limits: SearchLimits) -> Any:
        return shortest(run, outcome, owners, cast, SearchLimits(0))

    monkeypatch.setattr("engine.oracle.minimize.shrink.shortest", hasty)
    session.step.position.game.oracle._shortest = None
    short = shortest_run(session)
    assert short is not None
    assert not short.complete
    assert review_of(session.debrief).trace == tuple(
        (f"{event.moment}  {event.text}".strip(), event.matters) for event in chronicle(session).events
    )


def test_new_attempt_is_shortened_again() -> None:
    session = opened("retreat-to-be-safe")
    session.set(0, "L1")
    session.dispatch()
    session.set(0, "retreat")
    session.dispatch()
    first = shortest_run(session)
    assert shortest_run(session) is first
    again = shortest_run(wasteful())
    assert again is not None
    assert again.run.model is not session.run.model
