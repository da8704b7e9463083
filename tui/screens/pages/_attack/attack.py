"""The player attacks a page's starter, as the network or a traitor."""

from collections.abc import Sequence
from functools import lru_cache, partial
from typing import Final

from textual import events, on

from engine.checker._by_hand.decisions import Decision
from engine.checker._by_hand.rules import verbs
from levels.page._attack import words
from levels.page._attack.forging import Form, blank_forms
from levels.page._attack.options import is_traitor, options, process_options
from levels.session.session import Session
from tui.input.keymap import BY_ID
from tui.screens.menu import Menu
from tui.screens.pages._attack.board import AttackBoard
from tui.screens.pages._attack.lie_form import LieForm
from tui.screens.pages._attack.play import AttackPlay, saved_attack
from tui.view.panels.lines import Span

_SHORTCUTS: Final = {
    "attack-talk": (("talk",), "No letter is free to arrive."),
    "attack-hold": (("hold",), "Select a letter in flight first."),
    "attack-lose": (("lose",), "Select a letter in flight first."),
    "attack-timeout": (("timeout",), "No timer can run out now."),
    "attack-crash": (("crash", "kill"), "Nobody can crash now."),
}
"""Command id -> the verbs of the decisions that it makes, and what to say if none is possible."""
_NEWS: Final = "It is your move. The flaw is somewhere in the code."
_UNDER_WAY: Final = "The run is under way. State shows how far it has got."


class AttackScreen(AttackBoard):
    """The board on which the player attacks a protocol, one decision at a time.

    It lies on top of the editor, and closes once the player wants to fix the code.
    """

    BINDINGS = [("f8", "command('hint')")]  # As in the editor.
    match: Session

    def __init__(self, match: Session) -> None:
        self.match = match
        super().__init__(*saved_attack(match))
        self._play = AttackPlay(self, match)
        self._table, self._options = self._play.table, lru_cache(maxsize=16)(options)

    @on(events.Mount)
    async def _open(self) -> None:
        await self.mount(self._play.warning, before="StatusLine")
        self._play.look_ahead()
        if not (self._play.progress.decisions or self._play.progress.best):
            self.do_story()

    # What is shown.

    def headings(self) -> tuple[str, str]:
        return (
            self._table.goal,
            f"moves {len(self.now.decisions)} of {self._table.limit}, best {self._table.par}",
        )

    def verdict(self) -> Sequence[Span]:
        if self.now.is_broken:
            return self._play.victory()
        if defeat := words.defeat(self.page, self.now):
            return [(defeat, "plain bold")]
        if self.match.level and not self.now.previous and (prompt := words.prompt(self.match.level)):
            return [(prompt, "gold")]
        return [(_NEWS, "muted")] if not self.now.previous and not words.clients(self.now) else []

    def so_far(self) -> str:
        return self._table.so_far or (_UNDER_WAY if self._table.opening else "")

    @property
    def _has_failed(self) -> bool:
        return bool(words.defeat(self.page, self.now))

    def status(self) -> str:
        now, (undo, restart) = self.now, map(self.game.keyring.key, ("undo", "restart"))
        if now.is_broken:
            return self._play.score()
        if self._has_failed:
            return f"This attack has failed. Undo ({undo}), or start again ({restart})."
        return words.item_words(now, self.selected)

    def unsupported_commands(self) -> set[str]:
        return {id for id, (own, _) in _SHORTCUTS.items() if verbs(self.now).isdisjoint(own)}

    def inactive_commands(self) -> set[str]:
        offered = {each.verb for each in self._options(self.now, self.selected)}
        applies = {id: not offered.isdisjoint(own) for id, (own, _) in _SHORTCUTS.items()}
        applies["attack-act"] = True
        idle = {id for id, does in applies.items() if self._has_failed or not does}
        return idle | self._play.inactive_commands()

    def board_keys(self) -> list[tuple[str, str]]:
        kinds = {"process": "moves", "earlier": "repeat", "in flight": "deliver", "end": "try it"}
        act = "lie" if is_traitor(self.now, self.selected) else kinds[self.selected.kind]
        if self.now.is_broken:
            act = "fix the code" if self._table.fix else "finish"
        ids = (
            "attack-act",
            "attack-run",
            *_SHORTCUTS,
            "undo",
            *(["ask-why"] if self.now.previous else []),
            "hint",
            "attack-code",
            "story",
            "describe",
            "leave",
        )
        labels, idle = {"attack-act": act, "describe": "log"}, self.inactive_commands()
        labels |= {"restart": "restart", "attack-crash": "crash" if "crash" in verbs(self.now) else "stop"}
        if self._table.fix and self._play.progress.best:
            labels["leave"] = "editor"
        shown = (id for id in (*ids, "redo", "restart", "help") if id not in idle)
        return [(self.game.keyring.key(id), labels.get(id, BY_ID[id].words)) for id in shown]

    # Decisions.

    def action_command(self, id: str) -> None:
        run = partial(self._shortcut, id) if id in _SHORTCUTS else partial(super().action_command, id)
        self._play.command(id, run)

    def do_attack_act(self) -> None:
        own = self._options(self.now, self.selected)
        if self.now.is_broken:
            self._play.finish()
        elif self._has_failed:
            self.announce(self.status())
        elif is_traitor(self.now, self.selected):
            self._lie()
        elif self.selected.kind != "process":
            self._play.go(self.now, own[0])
        elif own:
            self._choose(self.now.names[self.selected.at], own)
        else:
            self.announce(f"There is nothing that you can do to {self.now.names[self.selected.at]} now.")

    def _shortcut(self, id: str) -> None:
        """Apply a command of `_SHORTCUTS` to the selection, or else offer the processes that it applies to."""
        if self.inspection.asking.reading or self.inspection.is_rewound:
            self.announce(f"To make a move, first go back ({self.game.keyring.key('leave')}).")
            return
        wanted, why_not = _SHORTCUTS[id]
        own = [each for each in self._options(self.now, self.selected) if each.verb in wanted]
        if len(own) == 1:
            self._play.go(self.now, own[0])
        elif own := own or [each for each in process_options(self.now) if each.verb in wanted]:
            self._choose(BY_ID[id].title, own)
        elif self.now.is_over:
            self.announce("The run is over.")
        else:
            self.announce("You do not have that power here." if id in self.unsupported_commands() else why_not)

    def _choose(self, title: str, decisions: Sequence[Decision]) -> None:
        def chosen(at: int | None) -> None:
            if at is not None:
                self._play.go(self.now, decisions[at])

        self.app.push_screen(Menu(title, [words.label(self.now, each) for each in decisions], "do it"), chosen)

    def _lie(self) -> None:
        item = self.selected
        traitor = item.envelope.receiver if item.envelope else item.at
        forms = [each for each in blank_forms(self.page, self.now) if each.forge.traitor == traitor]
        forms = [each for each in forms if each.message.kind not in self._quiet]

        def send(form: Form | None) -> None:
            if form:
                self._play.go(self.now, form.decision)

        def edit(at: int | None) -> None:
            if at is not None:
                self.app.push_screen(LieForm(forms[at], self.do_attack_code), send)

        if len(forms) == 1:
            edit(0)
        elif forms:
            self.app.push_screen(Menu("Write a letter", [each.heading for each in forms], "fill it in"), edit)
        else:
            self.announce("Nobody reads any letter of yours.")

    def do_undo(self) -> None:
        self._play.undo()

    def do_redo(self) -> None:
        self._play.redo()

    def do_restart(self) -> None:
        self._play.restart()

    def do_hint(self) -> None:
        self._play.hint()

    def do_leave(self) -> None:
        self._play.leave()
