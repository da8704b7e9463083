"""Turns a finished synchronous run into slides, without a level or session."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from engine.model.run import Run
from engine.model.timing.synchronous import by_round
from engine.util.grammar import join_names
from levels.phrases import shown
from levels.stage.snapshot import Part, Snapshot
from tui.view import snapshot_board as panels
from tui.view.board.model import Board, Header
from tui.view.draw.body import Prose
from tui.view.draw.lines import Line
from tui.view.generals.scene import build
from tui.view.stage import outcome as outcome_panel
from tui.view.stage.visibility import Visibility, run_visibility

_PANELS = ("messages", "votes", "chronicle")


class Slide(NamedTuple):
    """A read-only board, and the text below its scene."""

    board: Board
    caption: Prose | None = None


def slides_of(run: Run[Any], title: str) -> list[Slide]:
    """One slide for the start of a run, and one for each round."""
    return [_slide(part, title) for part in by_round(run)]


def _slide(run: Run[Any], title: str) -> Slide:
    snapshot = Snapshot(
        chapter="", id="", title=title, number=0, stages=1, part=Part(""), goal=None, task=False,
        model=run.protocol, run=run, preview=None, batch=(), drafts={}, sentence="", holds=None, why="",
        spent={}, par="", bet="", notes={}, steps=(), moves=frozenset(), over=run.over,
    )  # fmt: skip
    full, view = panels.board(snapshot), run_visibility(snapshot, run.protocol)
    scene = build(snapshot, full)
    clock = f"round {view.round} of {run.protocol.machine.rounds}" if view.round else "start"
    outcome = outcome_panel.panel(view, None)
    board = Board(
        Header("", "", title, "", clock),
        (*(panel for panel in full.panels if panel.id in _PANELS), outcome),
        status=scene.narration.headline if scene else "",
        build_scene=lambda: scene,
    )
    lines = sorted(_round(view) if view.round else _start(view), key=lambda line: line.tone != "lie")
    return Slide(board, Prose(tuple(lines) or (Line("Nobody sends anything.", "muted"),)))


def _start(view: Visibility) -> Iterator[Line]:
    for process, order in enumerate(view.model.inputs):
        if view.kind(process) == "traitor":
            yield Line(f"{view.name(process)} is a traitor.", "lie")
        elif order is not None:
            yield Line(f"{view.name(process)} starts with {shown(str(order))}.")


def _round(view: Visibility) -> Iterator[Line]:
    """What each process sent in the latest round, and who crashed."""
    crashed = {e.process for e in view.run.journal if e.kind == "crashed" and e.round == view.round}
    for process in view.processes:
        receivers: dict[tuple[str, str], list[str]] = {}
        for message in view.visible_messages:
            if (message.round, message.sender) == (view.round, process):
                silent = message.payload is None
                text = "nothing" if silent else shown(view.model.machine.message_text(message.payload))
                text = f'"{text}"' if " " in text else text
                fault = (
                    " (captured)"
                    if message.state == "captured"
                    else (" (a lie)" if message.lie and not silent else "")
                )
                receivers.setdefault((text, fault), []).append(view.name(message.receiver))
        sent = "; ".join(f"{text} to {join_names(names)}{fault}" for (text, fault), names in receivers.items())
        if process in crashed:
            yield Line(f"{view.name(process)} sends {sent or 'nothing'}, and crashes.", "lie")
        elif sent:
            faulty = view.kind(process) == "traitor" or any(fault for _, fault in receivers)
            yield Line(f"{view.name(process)} sends {sent}.", "lie" if faulty else "plain")
