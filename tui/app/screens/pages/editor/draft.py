"""Keeps a blank page's editor and its draft file the same, whichever of the two is edited."""

from levels.store.drafts import Draft
from levels.typed.versions import drops_edits
from tui.app.widgets.code_editor import CodeEditor


class DraftSync:
    """Saves the editor's text to the draft's file, and loads changes that other programs make to it.

    No text is lost: one that the file cannot take, or that another editor overwrites, is kept as a copy.
    """

    def __init__(self, draft: Draft, editor: CodeEditor) -> None:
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
