"""Finds the account that a protocol gives of a run."""

from engine.model.machine import Machine
from engine.model.nicknames import label_of
from engine.model.orders import ORDERS
from tui.view.accounts.base import Account
from tui.view.accounts.facts import Facts
from tui.view.accounts.votes import Votes
from tui.view.presenters import presenter_of
from tui.view.stages.panels.visibility import Visibility


def is_army(sight: Visibility) -> bool:
    machine = sight.model.machine
    return label_of(machine.names[0]) in ("C", "G0", "G1", "L1") and machine.verdicts == ORDERS


def account_of(sight: Visibility, after: int | None = None) -> Account:
    """The evidence after a round; by default, as far as the player may look ahead."""
    machine = sight.model.machine
    votes = sight.has_commander and type(machine).ballots is not Machine.ballots
    kind = presenter_of(machine).account or (Votes if votes else Facts)
    if after is None and kind.recounts and sight.ahead is not sight.run:
        after = sight.round
    if after is None:
        return kind(sight, sight.ahead.now, machine.rounds if sight.ahead.over else sight.rounds_over)
    return kind(sight, next((c for c in sight.ahead.configurations if c.round > after), sight.ahead.now), after)
