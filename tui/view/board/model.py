"""The data that a screen draws: a `Board` and its panels.

Boards hold finished text and tables, without game rules, colours or anything hidden from the player. Orders are
in capitals (ATTACK, RETREAT) so that a screen can colour them.
"""

from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass, field, replace
from typing import Final, Literal

from levels.key_text import KeyText, template
from levels.stage.snapshot import MoveKind
from tui.view.board.key_action import KeyAction
from tui.view.board.scene import Scene
from tui.view.draw.body import Body
from tui.view.draw.glyphs import Glyphs

Slot = Literal["main", "side", "low", "more"]


@dataclass(frozen=True, slots=True)
class Panel:
    """A panel of the board.

    Attributes:
        id: a stable name, such as field, votes, timeline, goal or worlds.
        slot: on a board without a scene, the first "main" panel replaces the scene, and the first "side" or
            "low" panel is shown below it. All others are pages of the drawer.
        help: how to read the panel, in at most three sentences.
        first: whether the cursor starts in this panel.
        follows: the (title, body) to show for each cursor position in another panel.
        plans: (columns, lines) to reserve beside other pages; only the lines count. None fits the body.
        news: a key such as "second-world". The drawer opens on this panel when the key first appears.
        asks: None, unless the board's choices answer a question about this panel. Then it is that question, or
            "" if the goal asks it. Plain mode never lists the choices before this panel.
    """

    id: str
    title: str
    body: Body
    slot: Slot
    help: str
    first: bool = False
    follows: Mapping[int, tuple[str, Body]] = field(default_factory=dict)
    plans: tuple[int, int] | None = None
    news: str = ""
    asks: str | None = None


@dataclass(frozen=True, slots=True)
class Header:
    chapter: str
    level: str
    title: str
    seat: str
    clock: str = ""
    spent: str = ""
    par: str = ""
    subtitle: str = ""
    short_par: str = ""
    role: str = ""
    short_clock: str = ""
    short_spent: str = ""
    traitor: bool = False
    short_stage: str = ""
    stages: tuple[int, int] = (1, 1)
    """The number of this stage, from 1, and how many there are."""


@dataclass(frozen=True, slots=True)
class Board:
    """Everything that a screen shows of one position.

    Attributes:
        letters, moves: the letter keys and moves that are available now.
        act: the footer label for enter, such as "dispatch"; "" if something must be chosen first.
        describe: the board in sentences, for the `d` key.
        closing: the ID of a panel to repeat on the result pages after a win, or "".
        option_text: (place, label) -> the option's display text; None if it is the label.
        fresh: whether the player has yet to make a move in this stage.
        turn: identifies the pending choices: it changes with a dispatch, but not with a draft.
        build_scene: builds `scene` lazily, because plain mode does not need it.
        intro: the introduction, on the first stage of a level that has no briefing.
        story: the introduction to this stage; "" if the level has none, or showed it in a briefing.
        terms: what a mistake costs, such as "Trying is free"; "" in a level without `[score] free`.
        costly: whether `terms` warns of a cost.
        is_compact: whether the rule follows the story in one paragraph, without its label.
        stake: what earns a star at this point.
    """

    header: Header
    panels: tuple[Panel, ...]
    letters: tuple[KeyAction, ...] = ()
    moves: frozenset[MoveKind] = field(default_factory=frozenset)
    act: str = "dispatch"
    status: str = ""
    describe: tuple[str, ...] = ()
    closing: str = ""
    option_text: Callable[[int, str], str] | None = field(default=None, compare=False, repr=False)
    rules: str = field(default="", compare=False)
    fresh: bool = field(default=False, compare=False)
    turn: Hashable = field(default=None, compare=False, repr=False)
    build_scene: Callable[[], Scene | None] | None = field(default=None, compare=False, repr=False)
    intro: str = field(default="", compare=False)
    terms: str = field(default="", compare=False)
    story: str = field(default="", compare=False)
    costly: bool = field(default=False, compare=False)
    stake: str = field(default="", compare=False, kw_only=True)
    is_compact: bool = field(default=False, compare=False, kw_only=True)

    @property
    def scene(self) -> Scene | None:
        """The interactive picture; None if the main panel is shown instead."""
        return self.build_scene() if self.build_scene else None


# The header and the story of a board.

STORY_HEIGHT: Final = 3


def story_with_rule(board: Board) -> str:
    """What is happening, and the rule."""
    story = (board.scene.narration.story if board.scene else "") or board.story or board.status
    parts = filter(None, (" ".join(template(story).split()), template(rule_of(board))))
    return KeyText((" " if board.is_compact else "\n").join(parts))


def rule_of(board: Board) -> str:
    rule = " ".join(template(board.rules).split())
    return KeyText(rule if board.is_compact or not rule else f"Rule: {rule}")


def tells_of_run(scene: Scene) -> bool:
    """Whether a scene's story is about the run that it shows, and so is a verdict."""
    return scene.is_run and bool(scene.narration.story)


def with_dots(header: Header, glyphs: Glyphs) -> Header:
    """A dot for each stage, in place of its number and of the round. The player is gold even as a traitor."""
    done, total = header.stages
    dots = glyphs.bullet * done + glyphs.hollow * (total - done) if total > 1 else ""
    return replace(header, clock="", short_clock="", short_stage=dots, traitor=False)
