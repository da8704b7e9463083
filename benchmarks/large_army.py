"""The board for the war room's largest army, where four traitors send tens of thousands of messages."""

from collections.abc import Iterator

from benchmarks.report import Figure, timed
from levels.game.moves import Redo
from levels.war_room import Sandbox, Setting
from tui.view.game_board import board_of

TRAITORS = (0, 1, 2, 3)
ARMY = {"protocol": "oral-messages", "generals": 14, "depth": 4, "order": "attack", "traitors": [*TRAITORS]}


def figures() -> Iterator[Figure]:
    """The time to change a draft and to undo and redo a step, including building the board."""
    session = Sandbox(Setting(ARMY, {f"traitor:{traitor}": "you" for traitor in TRAITORS}))
    for _ in range(4):
        # The last round has by far the most messages.
        session.dispatch()

    def draft() -> None:
        session.set(0, "")
        _ = board_of(session)

    def step() -> None:
        session.undo()
        _ = board_of(session)
        session.play(Redo())
        _ = board_of(session)

    letters = f"{len(session.batch):,} messages"
    yield Figure("14 generals, board after changing a draft", timed(draft, 9), 200, "ms", letters)
    session.dispatch()
    yield Figure("14 generals, boards after undo and redo", timed(step, 5), 400, "ms", letters)
