"""The board of the war room with a clock."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Final

from engine.model.actions import Say
from engine.model.cluster.moment import Moment, PokeKind
from engine.model.orders import ORDERS
from engine.model.transitions import Model
from levels.key_text import KeyText
from levels.option_text import option_text
from levels.stage.snapshot import Snapshot
from levels.war_room.bugs import planted_bug
from tui.view.board.letter_keys import choice_row, option_row
from tui.view.board.model import Board, Header, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose, RenderContext, Row
from tui.view.draw.exhibit import Exhibit
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import Drawing, Line, Place, Span, Spot
from tui.view.draw.rows import Rows
from tui.view.stage.assemble import LazyBoard
from tui.view.war_room import panels
from tui.view.war_room.details import Details, Look, details_of
from tui.view.war_room.picture import ClusterPicture, Node

HELP: Final = KeyText(
    "The cluster runs by itself. {pointing}Select a process, and poke it with the keys below the picture. "
    "The bar under a process is its timer, and the marks between processes are messages."
)

LIES: Final = "lies"
"""The ID of the panel with the player's choices."""

IN_WORDS: Final = "cluster"
"""The ID of the panel that replaces the picture in plain mode."""

BUTTONS: Final[tuple[PokeKind, ...]] = ("request", "crash", "timeout", "split", "drop", "heal", "hold")
"""The pokes below the picture. A click reports the index as the `node` of its spot."""

_TYPED: Final = "typed-protocol"

_POKE_NEWS: Final = 150
"""For how many simulated milliseconds the story names a poke."""


@dataclass(frozen=True)
class ProcessButtons(Body):
    """What can be done to the selected process: a label for each of `BUTTONS`, or "" if it does not apply."""

    name: str
    labels: tuple[str, ...]

    def draw(self, room: RenderContext) -> Drawing:
        lead = spell(f"←→ {self.name}: ", room.glyphs)
        lines, spots, x = [[(lead, "gold bold")]], [], len(lead)
        for index, (kind, label) in enumerate(zip(BUTTONS, self.labels, strict=True)):
            key = spell(f"{{{kind}}}", room.glyphs)
            width = len(key) + len(label) + 1
            if label and x + width + 2 > room.width:
                lines, x = [*lines, []], 0
            if label:
                spans: list[Span] = [(key, "gold bold"), (f" {label}  ", "plain")]
                lines[-1] += spans
                spots.append(Spot((-1, 0), len(lines) - 1, x, width, node=index))
                x += width + 2
        return Drawing([tuple(line) for line in lines], spots)

    def text(self) -> tuple[str, ...]:
        return ()


@dataclass(frozen=True)
class ClusterExhibit(Exhibit):
    """The cursor selects a process. While the clock waits for the player, `letters` has their choices."""

    picture: ClusterPicture
    buttons: tuple[ProcessButtons, ...]
    letters: Rows | None = None

    def draw(self, room: RenderContext) -> Drawing:
        return self.picture.whole_drawing(replace(room, height=max(len(self.picture.nodes) + 2, room.height)))

    def choices(self) -> Mapping[Place, Row]:
        return {(process, 0): Row((node.name,)) for process, node in enumerate(self.picture.nodes)}

    def detail_pane(self, cursor: Place | None) -> Body:
        return self.letters or (self.buttons[cursor[0] if cursor else 0] if self.buttons else Prose(()))


@dataclass(frozen=True)
class _InWords(Body):
    """A picture in words. Only plain mode reads them, so they are not computed for every frame."""

    picture: ClusterPicture

    def text(self) -> tuple[str, ...]:
        return tuple(self.picture.sentences())

    def draw(self, room: RenderContext) -> Drawing:
        return Prose(tuple(map(Line, self.text()))).draw(room)


def board(snapshot: Snapshot, model: Model, moment: Moment) -> Board:
    details, choices = details_of(model, moment), _choices(snapshot, model)
    waits = bool(snapshot.batch) and "clock" not in snapshot.moves and choices is not None
    waits = waits and not moment.caption  # At the end of a recorded run, the clock waits for nobody.
    story = "The clock waits for you. Choose what each message says." if waits else story_of(details)
    is_typed = model.machine.id == _TYPED
    votes = None if is_typed else panels.votes(details)
    pages = (panels.messages(details), votes, panels.outcome(details, snapshot.promises))
    picture = _board_picture(details) if is_typed else picture_of(details)
    text = _InWords(picture) if is_typed else Prose(tuple(map(Line, picture.sentences())))
    words = Panel(IN_WORDS, "Cluster", text, "main", HELP)
    mine = Panel(LIES, "Your messages", choices, "more", "What you can send.") if choices else None
    broken = len(moment.violations)
    verdict = f"× {broken} broken" if broken else details.while_unbroken
    role, time = snapshot.part.words, panels.seconds(moment.time)
    return LazyBoard(
        header=Header(
            snapshot.chapter,
            snapshot.id,
            snapshot.title,
            role and f"you: {role}",
            "",
            time,
            verdict,
            role=role,
            traitor=snapshot.part.traitor,
        ),
        panels=tuple(filter(None, (words, *pages, panels.told(details), mine))),
        moves=snapshot.moves,
        status=story,
        turn=len(snapshot.batch) * waits,
        build_scene=lambda: scene_of(
            ClusterExhibit(
                picture,
                tuple(_buttons(details, p) for p in range(len(moment.sides)) if "poke" in snapshot.moves),
                choices if waits else None,
            ),
            story=story,
            covers=(IN_WORDS, LIES) if waits else (IN_WORDS,),
        ),
    )


def picture_of(details: Details) -> ClusterPicture:
    return replace(ClusterPicture.of(details), writes=panels.writes(details))


def _board_picture(details: Details) -> ClusterPicture:
    # Imported lazily, because the built-in protocols need none of it.
    from tui.view.war_room.live import BoardPicture

    nodes = tuple(Node(name, Look(""), None, ()) for name in details.model.machine.names)
    return BoardPicture(nodes, details.moment.groups, (), "", details=details)


def story_of(details: Details) -> str:
    """With a planted bug, the story names it and each poke, and blames a violation on it."""
    moment, bug, news = details.moment, planted_bug(details.model), details.news()
    if broken := moment.just_broken:
        return details.broken_story(broken)
    if bug and moment.last_poke and moment.time - moment.last_poke.time < _POKE_NEWS:
        pokes = f"Planted bug: {bug}. At {panels.seconds(moment.last_poke.time)}, {details.latest_pokes()}."
        return " ".join((pokes, *news))
    return (f"Planted bug: {bug}. " if bug else "") + details.story()


def _buttons(details: Details, process: int) -> ProcessButtons:
    machine, moment = details.model.machine, details.moment
    up = process not in moment.now.crashed
    requests = machine.current_leader(moment.running(moment.side_of(process))) is not None or any(
        machine.is_request(key) for _, key in moment.now.timers
    )
    labels = {
        "request": details.request_label if requests else "",
        "crash": ("crash" if up else "restart") if process not in moment.now.traitors else "",
        "timeout": "time out" if any(p == process for p, _ in moment.timers) else "",
        "split": _split_label(moment, process),
        "drop": "drop",
        "hold": "hold",
        "heal": "heal" if any(moment.sides) else "",
    }
    return ProcessButtons(details.model.name(process), tuple(labels[kind] for kind in BUTTONS))


def _split_label(moment: Moment, process: int) -> str:
    """What `cluster.change_side` will do."""
    if moment.sides[process] < max(moment.sides):
        return "change side"
    if not any(moment.sides):
        return "cut off"
    return "isolate" if len(moment.side_of(process)) > 1 else "rejoin"


def _choices(snapshot: Snapshot, model: Model) -> Rows | None:
    """A row for each message that the player must fill in, or for each one that they could add."""
    rows = []
    for place, choice in enumerate(snapshot.batch):
        labels = choice.labels
        label = choice.option(snapshot.drafts.get(place)).label
        if choice.subject.kind == "utterance":
            liar = choice.owner.seat
            sender = f"{model.name(liar)}: " if liar is not None and len(model.faults.traitors) > 1 else ""
            for each in labels[1:]:
                rows.append(replace(option_row((sender + each,), place, "", labels, each), at_once=True))
            continue
        subject = choice.subject
        who = f"to {model.name(subject.receiver)}" if subject.kind == "word" else subject.text
        action, text = choice.option(label).action, option_text(model, choice, label)
        if isinstance(action, Say) and label in ORDERS:
            text = model.machine.message_text(action.payload)  # A bare order does not say which message it is.
        row = choice_row((who, text), place, label, labels, "")
        rows.append(replace(row, lie=label != choice.option(None).label))
    return Rows((), tuple(rows)) if rows else None


def cluster_on(board: Board) -> tuple[Scene, ClusterExhibit]:
    """The scene of a cluster's board, and its picture."""
    scene = board.scene
    assert scene is not None
    assert isinstance(scene.exhibit, ClusterExhibit)
    return scene, scene.exhibit
