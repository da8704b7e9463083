"""Where the editor's text comes from: its draft file, a saved protocol, or one that won another level."""

from collections.abc import Callable
from functools import partial

from levels.format.page.page import Page
from levels.game import moves
from levels.game.earlier_orders import with_own_roles, won_orders
from levels.game.position import Step
from levels.store.drafts import DraftFile
from levels.typed.versions import drops_edits, is_stored_whole
from tui.app.screens.dialogs import Menu
from tui.app.screens.typed.editor.host import Host, report_error
from tui.app.screens.worker import Wait, Worker
from tui.app.widgets.code_editor import CodeEditor
from tui.view.typed.results import saved_texts


class DraftSync:
    """Saves the editor's text to the draft's file, and loads changes that other programs make to it.

    No text is lost: one that the file cannot take, or that another editor overwrites, is kept as a copy.
    """

    def __init__(self, draft: DraftFile, editor: CodeEditor) -> None:
        self._draft, self._editor = draft, editor
        self._loaded = editor.text
        """The last text that another editor is known to have had."""
        self._saved = editor.text
        """The last text that the file has had."""

    @property
    def is_saved(self) -> bool:
        """Whether the editor has no unsaved changes.

        A read-only editor has nothing to save, so its file is never written.
        """
        return self._editor.read_only or self._editor.text == self._saved

    def save(self) -> None:
        """Write the editor's text to the file, if it was changed in the game."""
        if not self.is_saved:
            self._draft.save(self._editor.text)
            if not self._draft.problem:
                self._saved = self._editor.text

    def load(self) -> bool:
        """Save any edits, and then load the file if it has changed. Returns whether the text is new."""
        self.save()
        text, own = self._draft.changed(), self._editor.text
        if text is None:
            return False
        if drops_edits(self._loaded, own, text):  # The other editor may have missed them.
            self._draft.keep(own)
        self._loaded = self._saved = text
        if text != own:
            self._editor.set_text(text)
        return text != own

    def hand_over(self) -> None:
        """Prepare the file for another editor."""
        self._draft.create(self._editor.text)
        if self.is_saved:
            self._loaded = self._editor.text

    def close(self) -> None:
        self.save()
        if not self.is_saved:
            self._draft.keep(self._editor.text)


# Brings the player's earlier work into the editor: a saved protocol, or one that was built from cards.


def choose_protocol(screen: Host, page: Page, draft: DraftFile, then: Callable[[str], None]) -> None:
    """Offer the saved protocols and the copies of the draft, and pass the chosen text to `then`."""
    saved = saved_texts(page, screen.session.step.position, draft.copies())

    def chosen(at: int | None) -> None:
        if at is not None:
            then(list(saved)[at])

    screen.game.push_screen(Menu("Your protocols", list(saved.values()), "open"), chosen)


def replace_text(screen: Host, draft: DraftFile, worker: Worker, text: str) -> None:
    """Replace the editor's text. The old one is saved first, so that the list of protocols has it."""
    old = screen.editor.text

    def replace(_: Step) -> None:
        if screen.editor.text != old or not is_stored_whole(old):
            draft.keep(screen.editor.text)
        screen.editor.set_text(text)
        screen.editor.go_to(1)

    worker.play(screen.session, moves.Write(old), replace, failed=partial(report_error, screen))


def append_orders(screen: Host, page: Page, worker: Worker) -> None:
    """Append, as code, the orders with which the player won this page's level of cards."""

    def append(solution: str) -> None:
        gap = "\n" if screen.editor.text.endswith("\n") else "\n\n"
        text = screen.editor.text + gap
        screen.editor.set_text(f"{text}{with_own_roles(solution, page)}\n")
        screen.editor.go_to(text.count("\n") + 1)

    game, named = screen.game, page.file.page.cards or ""
    versions = game.pack.versions(game.pack.successors.get(named, named))
    id = next(filter(game.home.progress().won, versions), versions[0])
    worker.start(
        lambda limits: won_orders(game.pack.level(id), game.home, limits),
        append,
        Wait(),
        partial(report_error, screen),
    )
