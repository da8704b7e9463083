"""Prints the scenes of a level's solution: `python -m tests.tui.view.generals.exhibits.look LEVEL --help`."""

import argparse
from collections.abc import Iterator

from engine.oracle.question import DEFAULT_LIMITS
from levels.format import campaign
from levels.format.load import load
from levels.game.moves import Argue, Claim, Dispatch, Draft, NextStage
from levels.game.session import LevelSession
from levels.stage.advice.solver import solve
from levels.stage.solution import batch_along
from tui.view.board.model import Board
from tui.view.board.scene import Scene
from tui.view.draw.body import Body, RenderContext, drawn
from tui.view.draw.glyphs import ASCII, UNICODE, Glyphs
from tui.view.draw.lines import InkLine, Place, plain
from tui.view.game_board import board_of


def boards(name: str) -> Iterator[tuple[str, Board]]:
    """The boards along the solution of a level (id or file), after "start", "draft", "dispatch" or "claim"."""
    session = LevelSession(load(name) if name.endswith(".toml") else campaign.shipped().level(name))
    if session.bet_options:
        session.bet(0)
    while True:
        yield "start", board_of(session)
        line = session.solution_of(session.stage).run
        if line is None:
            session.play(Claim())
            if claim := session.tables.claim:
                session.play(Argue(session.cache.number(session.stage, claim)))
            else:  # The cases of the claim have replaced the stage.
                line = solve(session.playing, session.run, DEFAULT_LIMITS).run
            yield "claim", board_of(session)
        while line is not None and session.status == "playing":
            for place, label in enumerate(batch_along(session.playing, session.run, line)):
                session.play(Draft(place, label))
            yield "draft", board_of(session)
            yield "dispatch", board_of(session.play(Dispatch()))
        if session.status != "between":
            return
        session.play(NextStage())


def picture(
    body: Body, width: int = 80, height: int = 15, cursor: Place | None = None, glyphs: Glyphs = UNICODE
) -> str:
    """A scene or a hand as text."""
    return "\n".join(plain(line) for line in drawn(body, RenderContext(width, height, glyphs, cursor)).lines)


def _still(board: Board, scene: Scene, room: RenderContext) -> Iterator[InkLine]:
    yield from drawn(scene, room).lines
    yield (("- " * 10, "line"),)
    hand = drawn(
        scene.detail_pane(room.cursor), RenderContext(max(room.width, 80) - 2, 5, room.glyphs, lit=False)
    )
    yield from (((" ", "plain"), *line) for line in hand.lines)
    yield ((f" {scene.narration.headline or board.status}", "gold"),)


def _lines(options: argparse.Namespace) -> Iterator[InkLine]:
    steps, glyphs = list(boards(options.level)), ASCII if options.ascii else UNICODE
    for index in options.at or range(len(steps)):
        move, board = steps[index]
        scene, before = board.scene, steps[max(0, index % len(steps) - 1)][1].scene
        for size in options.size:
            width, height = map(int, size.split("x"))
            drawn = type((scene and scene.exhibit) or scene)
            yield ((f"== {index % len(steps)} {move}, {size}: {drawn.__module__}.{drawn.__name__}", "muted"),)
            if scene is None:
                continue
            for tick in (
                range(0, scene.ticks(before), options.film)
                if options.film and before and move == "dispatch"
                else ()
            ):
                yield from drawn(scene.frame(before, tick), RenderContext(width, height, glyphs)).lines
                yield ((f"-- end of tick {tick}", "muted"),)
            cursor = tuple(options.cursor) if options.cursor else scene.start()
            yield from _still(board, scene, RenderContext(width, height, glyphs, cursor))


def _save_svg(lines: list[InkLine], path: str) -> None:
    import io

    from rich.console import Console
    from rich.text import Text

    from tui.app.look.theme import NIGHT, Ink
    from tui.view.draw.lines import fill, width_of

    ink, width = Ink(NIGHT), max(80, *map(width_of, lines))
    console = Console(record=True, width=width, file=io.StringIO(), color_system="truecolor")
    for line in lines:
        console.print(Text.assemble(*((text, ink(style)) for text, style in fill(line, width))))
    console.save_svg(path, title="")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("level")
    parser.add_argument("--size", nargs="+", default=["80x15"], help="rooms, such as 80x15 40x15 78x26")
    parser.add_argument("--at", nargs="+", type=int, help="only these boards; -1 is the last")
    parser.add_argument("--cursor", nargs=2, type=int, help="the place of the cursor")
    parser.add_argument("--film", nargs="?", type=int, const=1, metavar="N", help="show every Nth frame")
    parser.add_argument("--ascii", action="store_true")
    parser.add_argument("--svg", metavar="FILE", help="save in colour instead of printing")
    options = parser.parse_args()
    if options.svg:
        _save_svg(list(_lines(options)), options.svg)
    else:
        print("\n".join(map(plain, _lines(options))))


if __name__ == "__main__":
    main()
