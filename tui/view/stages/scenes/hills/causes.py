"""Explains a finished run at the gate in one sentence, and picks the letters that decided it."""

from collections.abc import Sequence

from tui.view.accounts.letters import LetterGroup
from tui.view.presenters import presenter_of
from tui.view.stages.panels.visibility import Visibility

Cause = tuple[str, Sequence[LetterGroup]]


def explain(sight: Visibility, groups: Sequence[LetterGroup]) -> Cause:
    """The sentence is empty if the player cannot see both sides, or the protocol has no explanation."""
    return presenter_of(sight.model.machine).gate_cause(sight, groups) if sight.viewers is None else ("", ())
