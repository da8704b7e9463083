"""The editor of a stage that is played turn by turn: it changes drafts, and submits them."""

from collections.abc import Callable, Iterable
from functools import partial
from typing import TYPE_CHECKING

from levels.game import moves
from levels.game.run_moves import displaced_draft
from levels.key_text import template
from levels.stage.tree import TreeNode
from tui.app.input.keymap import LETTERS
from tui.app.screens.board.host import BoardHost
from tui.view.board.key_action import KeyAction
from tui.view.board.letter_keys import letter_for
from tui.view.board.queries import cycle_direction, next_blank, places_of
from tui.view.board.scene import allowed, append_digit, numbers
from tui.view.draw.body import Row

if TYPE_CHECKING:
    from tui.app.widgets.board import BoardView


def slides(board: "BoardView") -> bool:
    """Whether the selection is a number or a knob with nothing beside it, which left and right change."""
    view, row = board.selection, board.selection.row
    if view is not board.focused_panel or row is None or row.place is None or row.sets:
        return False
    return bool(row.slides or numbers(row.options)) and not (view.neighbour(1, 0) or view.neighbour(-1, 0))


class DraftEditor:
    """Edits the selected row of a screen. The session decides whether a draft is allowed."""

    def __init__(self, screen: BoardHost) -> None:
        self._screen, self._view = screen, screen.view
        self._typed: str | None = None
        self._slow: tuple[object, int, str] | None = None
        """The `Wait`, place and label of the last slow draft."""
        self._tried: tuple[str, TreeNode] | None = None
        """The alternative that space last selected, and the resulting history entry."""
        self._blocks: list[tuple[TreeNode, TreeNode]] = []
        """The history entries before and after each block edit."""

    @property
    def row(self) -> Row:
        """The selected row, or an empty row if nothing is selected."""
        return self._view.selection.row or Row(())

    @property
    def block(self) -> tuple[int, ...]:
        """The group of places at the selection that one key press sets together."""
        stage = self._view.stage
        if stage.scene and stage.cursor and self._view.selection is stage:
            return stage.scene.blocks.get(stage.cursor, ())
        return ()

    @property
    def pending(self) -> str | None:
        """The selected row's new label, while it is still being evaluated."""
        wait, place, label = self._slow or (None, None, None)
        return label if wait is self._screen.worker.wait and place == self.row.place else None

    def places_offering(self, label: str, places: Iterable[int] | None = None) -> list[int]:
        """The places that offer this label, optionally limited to `places`."""
        batch, wanted = self._screen.session.batch, label.lower()
        return [
            place
            for place in (range(len(batch)) if places is None else places)
            if place < len(batch) and any(wanted in ("", each.label.lower()) for each in batch[place].options)
        ]

    def draft(self, place: int, label: str, then: Callable[[], None] = lambda: None) -> None:
        """Draft an option, or the next one if `label` is empty. A slow draft is shown as pending."""
        screen, replaces = self._screen, self.pending is not None
        scene, is_blank = screen.board.scene, not replaces and place not in screen.session.drafts
        if is_blank and scene and scene.defaults.get(place) == label:
            # The board shows this already, so there would be nothing to see when it is undone.
            screen.redraw()
            then()
            return

        def show() -> None:
            if label and place == self.row.place:
                self._slow, text = (screen.worker.wait, place, label), screen.board.option_text
                self._view.show_pending(text(place, label) if text else label)

        self._slow = None
        screen.send(moves.Draft(place, label), then, slow=show, follow_up=partial(displaced_draft, place))
        if replaces:
            show()

    def send(self, place: int, label: str) -> None:
        """Draft an option and dispatch it with one key press, unless it is a forgery that is rejected."""
        screen = self._screen
        # At the gate this also sends undecided letters, so the history cannot tell that it was one key press.
        sends_others = len(screen.session.batch) > 1 and any(
            letter.completes for letter in screen.board.letters
        )
        screen.send(
            moves.Draft(place, label),
            self.as_one_edit() if sends_others else lambda: None,
            kind="dispatch",
            follow_up=lambda after: None if label in after.tricks else moves.Dispatch(),
        )

    @property
    def _why(self) -> str:
        """The description of the selected row, unless it is already below the scene."""
        scene = self._view.stage.scene
        return "" if scene and scene.exhibit and not self._view.in_drawer else self.row.why

    def _refuse(self, otherwise: str) -> None:
        """Explain why a key had no effect, citing a game rule if one applies, or else `otherwise`."""
        why = template(self._why) if self.row.state != "open" else ""
        self._screen.say(self._screen.session.refusal("set") or why or otherwise, "gold")

    # Enter.

    def act(self) -> None:
        """Submit the drafts. Where the board offers the possible next steps, submit the selected one."""
        screen, row, scene = self._screen, self.row, self._screen.board.scene
        can_dispatch = "dispatch" in screen.board.moves
        if scene and scene.unfinished and can_dispatch:
            screen.say(scene.unfinished, "gold")
        elif screen.session.step.position.hidden_conflict and can_dispatch:
            screen.send(moves.TryOut(), self._after_try_out)
        elif row.at_once and row.place is not None and "set" in screen.board.moves:
            self.send(row.place, row.sets or row.value)
        elif (place := self._unanswered) is not None:
            if row.place != place:
                self._view.point_at(place)
                screen.cursor_moved()
            screen.say("Choose an answer first, with {cycle}.", "gold")
        else:
            defaults = (
                (each for each in scene.defaults.items() if each[0] not in screen.session.drafts)
                if scene
                else ()
            )
            first, *more = *(moves.Draft(*each) for each in defaults), moves.Dispatch()
            screen.send(first, self.as_one_edit() if more else lambda: None, kind="dispatch", more=more)

    @property
    def _unanswered(self) -> int | None:
        """A choice that has no answer yet, although it is final or a list of alternatives."""
        session = self._screen.session
        listed = {row.place for row in self._view.selection.choices.values() if row.sets}
        is_final = session.level is not None and session.level.once
        return next((each for each in session.undecided if is_final or each in listed), None)

    def _after_try_out(self) -> None:
        """If the drafts were only unfinished, select what is left to do."""
        if not self._screen.session.step.position.rejected:
            self._view.begin()
            self._screen.show_keys()

    def choose(self, index: int) -> None:
        stage, row = self._view.stage, self.row
        assert stage.scene is not None
        label = list(stage.scene.options_at(stage.cursor))[index]
        if row.undoes and not index:
            self._screen.do_undo()
        elif row.place is not None:
            (self.send if row.keys and not row.options else self.draft)(row.place, label)

    def inactive(self, usual: set[str]) -> set[str]:
        unused = {each.key for each in self._screen.letters() if not self.letter_applies(each)}
        idle = usual | {id for id, name in LETTERS.items() if name in unused}
        if self.row.place is None or not self._screen.session.can_forge_at(self.row.place):
            idle.add("forge")
        return idle if self.can_cycle else idle | {"cycle"}

    # Blocks.

    def fill(self, places: list[int], label: str) -> None:
        """Draft one label at several places. They are saved as ordinary drafts, but undone together."""
        first, *more = (moves.Draft(place, label) for place in places)
        self._screen.send(first, self.as_one_edit(), more=more)

    def as_one_edit(self, then: Callable[[], None] = lambda: None) -> Callable[[], None]:
        """Wrap `then`, so that all moves from now until it is called are undone and redone together."""
        screen, before = self._screen, self._screen.session.step.position.node

        def done() -> None:
            if (after := screen.session.step.position.node) is not before:
                self._blocks.append((before, after))
            then()

        return done

    def before_edit(self, entry: TreeNode) -> TreeNode:
        """The step before the key press that led to an entry."""
        assert entry.parent is not None
        return next((before for before, after in self._blocks if after is entry), entry.parent.step)

    def block_undo_move(self, back: bool) -> moves.Move | None:
        """The move that undoes or redoes a whole block edit, or None if the step is not one."""
        tree = self._screen.session.step.position.tree
        for before, after in reversed(self._blocks):
            if back and tree.now is after:
                return moves.Goto(before.number)
            if not back and tree.now is before and tree.next in after.ancestors():
                return moves.Goto(after.number)
        return None

    # Letters.

    def letter_applies(self, letter: KeyAction) -> bool:
        """Whether a letter key has any effect at the cursor."""
        if letter.move:
            return letter.move in self._screen.board.moves
        if letter.by_row:
            return self.row.place is not None and letter.key in dict(self.row.keys)
        return bool(self._places_for(letter))

    def _places_for(self, letter: KeyAction) -> list[int]:
        """The places that a letter key sets: its fixed place, the selection, or the only match."""
        row, panel = self.row, self._view.selection.panel
        if letter.place is not None:
            return [letter.place]
        if block := self.places_offering(letter.label, self.block):
            return block
        offered = ("", *map(str.lower, row.options or [letter.label]))
        if row.place is not None and letter.label.lower() in offered:
            return [row.place]
        places = self.places_offering(letter.label)
        # If a delivered letter is selected, the key must not capture a different one.
        if len(places) != 1 or (row.place is None and panel and places[0] in places_of(panel)):
            return []
        return places

    def shortcut(self, id: str) -> bool:
        if id in LETTERS:
            self._letter(id)
        return id in LETTERS

    def _letter(self, id: str) -> None:
        screen, row = self._screen, self.row
        letter = letter_for(LETTERS[id], screen.letters())
        if letter is None:
            if any(each.key == LETTERS[id] for each in screen.board.letters):
                why = "Close this page first, with {leave}."
            else:
                why = f"{{{id}}} does nothing now. {self._advice()}"
            screen.say(screen.session.refusal("set") or why, "gold")
        elif letter.move:
            screen.send(moves.from_record({"move": letter.move}))
        elif not self.letter_applies(letter):
            self._explain_misplaced(id, letter)
        elif letter.by_row and row.place is not None:
            self.send(row.place, dict(row.keys)[letter.key])
        elif len(places := self._places_for(letter)) > 1:
            self.fill(places, letter.label)
        else:
            self.draft(places[0], letter.label, partial(self._advance, letter, places[0], row.place in places))

    def _explain_misplaced(self, id: str, letter: KeyAction) -> None:
        """Explain why a letter key does not apply here. If it applies in only one place, go there."""
        row = self.row
        if row.place is not None and letter.label:
            self.draft(row.place, letter.label)  # The session refuses it, and names the rule.
            return
        if letter.label and len(places := self.places_offering(letter.label)) == 1:
            self._view.point_at(places[0])
            self._screen.show_keys()
        self._screen.say(self._why or f"{{{id}}} does nothing here. {self._advice()}", "gold")

    def _advice(self) -> str:
        return "{Cycle} changes the selection." if self.can_cycle else "Press {help} for a list of keys."

    def _advance(self, letter: KeyAction, place: int, here: bool) -> None:
        """Advance the cursor after a letter key. `here` is whether it was on the drafted choice."""
        view, undecided = self._view.selection, self._screen.session.undecided
        if view.sets:
            # Enter may pick the alternative under the cursor, so move the cursor to the new one.
            view.point_at(place)
        elif letter.completes and undecided:
            view.point_at(next((later for later in undecided if later > place), undecided[0]))
        elif (
            here
            and letter.place is None
            and view.panel
            and (blank := next_blank(view.panel, place)) is not None
        ):
            view.point_at(blank)

    # Space, left and right.

    @property
    def can_cycle(self) -> bool:
        row = self.row
        return row.undoes or bool(
            self.block or (row.place is not None and (row.options[1:] or row.sets or row.turns or row.keys))
        )

    def change(self) -> None:
        """Pick the selected alternative. If it is already picked, or there is none, go to the next value."""
        row, session = self.row, self._screen.session
        if block := self.places_offering("", self.block):
            choice = session.batch[block[0]]
            labels = [option.label for option in choice.options]
            at = labels.index(choice.option(session.drafts.get(block[0])).label)
            label = labels[(at + cycle_direction(choice)) % len(labels)]
            self.fill(self.places_offering(label, block), label)
        elif row.place is None or not self.can_cycle:
            self._refuse(self._why or "There is nothing to change here.")
        elif row.undoes:
            self._screen.do_undo()
        elif row.keys and not (row.options or row.sets or row.turns):
            self.send(row.place, row.keys[0][1])
        elif row.sets and row.at_once:
            self.send(row.place, row.sets)
        elif row.sets:
            self._take_alternative(row.place)
        elif row.turns or row.value not in row.options:
            self.draft(row.place, row.turns)
        else:
            self._step(row.place, cycle_direction(session.batch[row.place]), wrap=True)

    def _take_alternative(self, place: int) -> None:
        """Pick the selected alternative, or the next if it is already picked or was just rejected."""
        view = self._view.selection
        rejected = self._tried == (view.sets, self._screen.session.step.position.node)
        if view.cursor and (rejected or view.sets.lower() == view.value.lower()):
            rows = [at for at, row in view.choices.items() if row.place == place and row.sets]
            view.select(rows[(rows.index(view.cursor) + 1) % len(rows)])
        label = view.sets

        def done() -> None:
            self._tried = label, self._screen.session.step.position.node

        self.draft(place, label, done)

    def adjust_value(self, by: int) -> bool:
        """Slide the selected number. Returns False if the key moves the cursor instead."""
        if self.row.place is None or not slides(self._view):
            return False
        self._step(self.row.place, by, wrap=False)
        return True

    def _step(self, place: int, by: int, wrap: bool) -> None:
        options, value = self.row.options, self.pending or self.row.value
        at = options.index(value) + by if value in options else 0 if by > 0 else len(options) - 1
        if wrap or 0 <= at < len(options):
            self.draft(place, options[at % len(options)])
        else:
            self._screen.say(f"“{value}” is the {'last' if by > 0 else 'first'} value.", "gold")

    # Numbers.

    @property
    def takes_digits(self) -> bool:
        row = self.row
        return not self._view.in_drawer and row.place is not None and bool(numbers(row.options))

    def type(self, key: str) -> None:
        """Type a digit, "." or "backspace". The first digit replaces the old number."""
        row, known = self.row, numbers(self.row.options)
        if row.place is None or not self.takes_digits:
            self._screen.say(f"{key} does nothing here: the selection is not a number.", "gold")
            return
        if key == "backspace":
            old = next((number for number, option in known.items() if option == row.value), "")
            typed = (old if self._typed is None else self._typed)[:-1]
        else:
            typed = append_digit(self._typed or "", key, known)
        self._typed = typed = typed[:12]
        if typed in known:
            self.draft(row.place, known[typed])
            return
        if self.pending is not None:
            self._screen.worker.cancel()
        self._view.show_pending(f"{typed}_")
        self._screen.say(f"Type {allowed(known)}. Backspace deletes.", "gold")

    def stop_typing(self) -> bool:
        """Finish typing a number. Returns True if it was invalid and the old value was restored."""
        typed, self._typed = self._typed, None
        if typed is None or typed in numbers(self.row.options):
            return False
        self._view.show_pending(None)
        return True
