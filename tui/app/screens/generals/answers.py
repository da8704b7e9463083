"""Changes the player's letters of any round, and runs them all."""

from collections.abc import Callable
from functools import partial

from levels.game import moves
from levels.game.answers import answers_of, moves_to_answer, moves_to_run
from levels.stage.snapshot import MoveKind
from tui.app.input.keymap import LETTERS
from tui.app.screens.board.host import BoardHost
from tui.app.screens.board.keys.drafting import DraftEditor
from tui.app.screens.worker import Finder
from tui.view.board.letter_keys import letter_for
from tui.view.draw.body import Row
from tui.view.generals.run_scene import RunScene, editable_run


class AnswerEditor:
    """For a protocol's run. The dials of a task are drafts of its one turn, which `DraftEditor` changes."""

    def __init__(self, screen: BoardHost, drafts: DraftEditor) -> None:
        self._screen, self._drafts = screen, drafts

    @property
    def scene(self) -> RunScene | None:
        """The scene, if the keys go to one whose letters can be changed now."""
        screen, scene = self._screen, self._screen.view.stage.scene
        return editable_run(scene) if screen.takes_edits and not screen.view.in_drawer else None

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
