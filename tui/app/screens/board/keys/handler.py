"""The one key handler of the play screen. A key means the same at every stage; an editor makes its moves."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Protocol

from levels.game import moves
from levels.game.answers import answers_of, moves_to_answer, moves_to_run
from levels.stage.snapshot import MoveKind
from tui.app.input.keymap import LETTERS
from tui.app.screens.board.display.story_line import MoveAnimations
from tui.app.screens.board.host import BoardHost
from tui.app.screens.board.keys.drafting import DraftEditor
from tui.app.screens.worker import Finder
from tui.view.board.description import ALL_ORDERS, FIRST_PAGE, NEXT_PAGE, TOOLS, Tray
from tui.view.board.letter_keys import letter_for
from tui.view.board.scene import Scene
from tui.view.draw.body import Row

if TYPE_CHECKING:
    from tui.app.screens.cards.keys import CardsEditor


class Editor(Protocol):
    """Turns what the player does on one kind of board into moves."""

    def act(self) -> None:
        """Run what is on the board."""

    def change(self) -> None:
        """Give the selected thing its next value, or take its first option."""

    def choose(self, index: int) -> None:
        """Take the option with this index in the tray."""

    def shortcut(self, id: str) -> bool:
        """Run any other command that belongs to this kind of board. Returns False if it does not."""

    def inactive(self, usual: set[str]) -> set[str]:
        """The commands that do nothing at the cursor, given those that the game does not offer now."""


class KeyHandler:
    def __init__(self, screen: BoardHost, films: MoveAnimations) -> None:
        self._screen, self._stage = screen, screen.view.stage
        self.drafts = DraftEditor(screen)
        self.answers = AnswerEditor(screen, self.drafts)
        self.cards: CardsEditor | None = None
        if screen.session.level and screen.session.level.has_nights:
            from tui.app.screens.cards import keys

            self.cards = keys.CardsEditor(screen, self.drafts, films)

    @property
    def editor(self) -> Editor:
        return self.cards or (self.answers if self.answers.scene else self.drafts)

    @property
    def _tray(self) -> Tray | None:
        scene = None if self._screen.view.selection is not self._stage else self._stage.scene
        return scene.describe(self._stage.cursor).tray if scene else None

    def run(self, id: str) -> bool:
        """Run a command. Returns False if it is not about changing the board."""
        if id.startswith("panel-"):
            return self.digit(id[-1])
        if self.drafts.stop_typing() and id in ("act", "leave"):
            self._screen.say(
                f"That number is not allowed here. The value is still {self.drafts.row.value}.", "gold"
            )
        elif id == "act" and self._screen.covered:
            self._screen.close_panel()
        elif id == "act":
            self.editor.act()
        elif id == "cycle":
            self.editor.change()
        elif id in ("left", "right"):
            return self.editor is self.drafts and self.drafts.adjust_value(-1 if id == "left" else 1)
        else:
            return self.editor.shortcut(id) or (id in LETTERS and self.drafts.shortcut(id))
        return True

    def digit(self, key: str) -> bool:
        """Type a number, or take an option. Returns False if the selected thing has neither."""
        tray = self._tray
        keys = [each.key for each in tray.options] if tray else []
        if self.drafts.takes_digits:
            self.drafts.type(key)
        elif key in keys:
            self.editor.choose(keys.index(key))
        elif any(keys) or self.cards:
            self._screen.say(f"There is no option {key} here.", "gold")
        else:
            return False
        return True

    def click(self, node: int) -> None:
        """A click on the label of a page, on a tool or on an option."""
        stage, tray = self._stage, self._tray
        if node in (NEXT_PAGE, FIRST_PAGE, ALL_ORDERS):
            stage.turn_to(stage.page + 1 if node == NEXT_PAGE else 0, node == ALL_ORDERS and not stage.swapped)
            self._screen.cursor_moved()
        elif tray and node >= TOOLS and tray.tools[node - TOOLS :]:
            self._screen.action_command(tray.tools[node - TOOLS][0])
        elif tray and node < len(tray.options):
            self.editor.choose(node)


# Changes the player's letters of any round, and runs them all.


class AnswerEditor:
    """For a protocol's run. The dials of a task are drafts of its one turn, which `DraftEditor` changes."""

    def __init__(self, screen: BoardHost, drafts: DraftEditor) -> None:
        self._screen, self._drafts = screen, drafts

    @property
    def scene(self) -> Scene | None:
        """The scene, if the keys go to one whose letters can be changed now."""
        screen, scene = self._screen, self._screen.view.stage.scene
        return scene if scene and scene.keys and screen.takes_edits and not screen.view.in_drawer else None

    @property
    def _row(self) -> Row:
        return self._screen.view.stage.row or Row(())

    def act(self) -> None:
        self._play(partial(moves_to_run, self._screen.session.step.position), "dispatch")

    def change(self) -> None:
        self.set(self._row.turns)

    def choose(self, index: int) -> None:
        assert self.scene is not None
        self.set(list(self.scene.options_at(self._screen.view.stage.cursor))[index])

    def shortcut(self, id: str) -> bool:
        letter = letter_for(LETTERS[id], self.scene.letters) if self.scene and id in LETTERS else None
        if letter and self._row.options:
            self.set(letter.label or self._row.turns)
        return bool(letter and self._row.options)

    def inactive(self, usual: set[str]) -> set[str]:
        keys = {each.key for each in self.scene.letters} if self.scene else set()
        return usual - {"cycle", *(id for id, key in LETTERS.items() if key in keys)}

    def set(self, label: str) -> None:
        """Give the selected letters this label. A forgery is only explained, since nobody would take it."""
        screen, scene, cursor = self._screen, self.scene, self._screen.view.stage.cursor
        assert scene is not None
        assert cursor is not None
        position = screen.session.step.position
        answers = answers_of(position).open
        keys = scene.keys[cursor]
        changes = {key: label for key in keys if label in answers[key].choice.labels}
        if keys[0].kind == "seat":
            seats = *(answers[key].label for key in keys if answers[key].label != label), label
            changes = dict(zip(keys, seats[-len(keys) :], strict=True))
        if changes:
            self._play(partial(moves_to_answer, position, changes), "set")
        elif label in scene.options_at(cursor) and (place := scene.rows[cursor].place) is not None:
            screen.send(moves.Draft(place, label), partial(self._explain_forgery, label))
        else:
            screen.say("You cannot do that to this letter.", "gold")

    def _explain_forgery(self, label: str) -> None:
        if why := self._screen.session.step.position.snapshot.refused.get(label):
            self._screen.say(f"Nobody would take that: {why}. Your letter stays as it was.", "gold")

    def reopen(self, then: Callable[[], None]) -> None:
        """After a failed run, go back to the letters as they were before it."""
        self._play(partial(moves_to_answer, self._screen.session.step.position, {}), "set", then)

    def _play(self, find: Finder, kind: MoveKind, then: Callable[[], None] = lambda: None) -> None:
        self._screen.send(find, self._drafts.as_one_edit(then), kind=kind)
