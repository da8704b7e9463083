"""The keys of standing orders. Editing and attacking each have a module of their own."""

from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING, Final

from textual.content import Content

from engine.checker.world.trace import Trace
from engine.grammar import upper
from levels.cards.text.writing import save, saved_text
from levels.io.errors import LevelErrors
from levels.session import moves
from levels.session.dares import dare, may_dare
from levels.session.fooled import FriendMessage
from levels.session.move_rules import Refused
from levels.tasks.orders import CLAIM
from tui.input.keymap import BY_ID
from tui.screens.cards._attack import TRICKS, Attacking
from tui.screens.cards._boxes import Switching
from tui.screens.cards._code import CodeNotice
from tui.screens.cards._editing import EDITS, Editing
from tui.screens.cards._mode import OrdersMode
from tui.screens.confirm import Confirm
from tui.screens.dialogs import Notice
from tui.screens.friend import ToFriend
from tui.screens.worker import Wait
from tui.view._frame.description import command_at
from tui.view.panels.glyphs import spell
from tui.view.panels.prose import Prose

if TYPE_CHECKING:
    from tui.screens.generals.play import PlayScreen

_STYLES: Final = {"muted": "$muted", "network": "$network bold", "gold": "$gold"}
_OWN: Final = frozenset((*EDITS, *TRICKS, "cycle", "last-run", "hand-over", "no-orders"))


class OrdersKeys(OrdersMode):
    def __init__(self, screen: "PlayScreen") -> None:
        super().__init__(screen)
        self._editing, self._attack, self._switching = Editing(screen), Attacking(screen), Switching(screen)

    @property
    def _mode(self) -> Editing | Attacking | Switching:
        if self._scene.boxes:
            return self._switching
        return self._attack if self._attacking else self._editing

    # What the screen shows.

    @property
    def turn(self) -> object:
        """A value whose change resets the cursor. A new run changes it, but no edit or trick does."""
        now = self._scene.now
        return self._screen.match.stage, now.phase, None if self._attacking else now.trace

    @property
    def wait(self) -> Wait:
        return Wait(f"{upper(self._scene.night.words.enemy)} is trying every run", "input", has_count=False)

    def _commands(self) -> set[str]:
        """The ids of this level's own commands that do something here."""
        if not self._screen.takes_moves or self._screen.covered:
            return set()
        scene = self._scene
        applies = {
            "no-orders": scene.now.phase in ("writing", "attacking"),
            "hand-over": scene.now.phase in ("invited", "attacking") and not scene.night.attack_wins,
            "last-run": self.switches_panes,
            "cycle": scene.now.phase == "invited" or bool(command_at(self._view.stage.cursor)),
        }
        return self._mode.commands() | {id for id, does in applies.items() if does}

    @property
    def is_editing(self) -> bool:
        return self._scene.now.phase == "writing"

    @property
    def switches_panes(self) -> bool:
        """Whether tab moves the cursor between the orders and the letters of the last run."""
        return self.is_editing and bool(self._entries) and self._screen.takes_moves

    def switch_pane(self) -> None:
        self._editing.switch_pane()

    @property
    def tab_label(self) -> str:
        return "letters" if self._line else "Orders"

    @property
    def _has_chart(self) -> bool:
        return self._scene.run is not None and not self._scene.boxes

    def more_keys(self) -> dict[str, str]:
        """The keys that a wide footer has room for."""
        return {
            "who-held-what": "board" if self._in_chart else "chart",
            "code": "code",
            "dare": BY_ID["dare"].words,
        }

    def button_labels(self) -> dict[str, str]:
        """The touch buttons that keep their place; "" for those that do nothing here."""
        useful, ids = self._commands(), TRICKS if self._attacking else ("delete-line",)
        return {id: BY_ID[id].words if id in useful else "" for id in ids}

    def inactive(self, usual: set[str]) -> set[str]:
        """The unavailable commands, given those of an ordinary board."""
        useful = self._commands() | ({"act"} if self._screen.takes_moves else set())
        useful |= {"dare"} if may_dare(self._screen.match.step.position) else set()
        useful |= {"who-held-what"} if self._has_chart else set()
        passing = {"dare", "who-held-what", *(["go-live"] if self._task.why_not_live() else [])}
        return (usual | _OWN | passing) - useful

    # Commands.

    def run(self, id: str) -> bool:
        """Run a command. Returns False if the screen should handle it instead."""
        screen = self._screen
        if id == "leave" and self._in_chart and not self._view.opened:
            self._switch_chart()
        elif id == "code":
            self._show_code()
        elif id == "who-held-what":
            self._switch_chart()
        elif id == "save-orders" and (why := self._task.why_no_file()):
            screen.say(why, "gold")
        elif id == "save-orders":
            self._save()
        elif id == "go-live" and (why := self._task.why_not_live()):
            screen.say(why, "gold")
        elif id == "go-live":
            self._go_live()
        elif id == "dare":
            position = screen.match.step.position
            self._controls.worker.start(lambda _: dare(position), self._share, self.wait, self._explain)
        elif id in self._starts and screen.takes_moves and not screen.covered:
            self._mode.act()
        elif id not in _OWN:
            return False
        elif refusal := self._refusal(id):
            screen.say(refusal, "gold")
        elif id == "hand-over":
            self._hand_over()
        elif id == "no-orders":
            self._claim()
        elif id == "last-run":
            self.switch_pane()
        else:
            self._mode.run(id)
        return True

    @property
    def _starts(self) -> tuple[str, ...]:
        """The commands that run the orders. Before an attack there is nothing to change, so space does too."""
        return ("act", "cycle") if self._scene.now.phase == "invited" else ("act",)

    def asks_before_leaving(self) -> bool:
        """Ask the player to confirm, if esc would leave the level. Returns whether it has asked.

        Esc also closes menus and pages, so no number of presses may leave a level that is not over.
        """
        screen = self._screen
        if self._view.opened or self._in_chart or self._controls.worker.wait.text or screen.match.over:
            return False
        text = "Your game is saved after every move."
        question = Confirm("Leave this level?", text, yes="leave", no="keep playing")
        screen.app.push_screen(question, lambda yes: screen.do_leave() if yes else None)
        return True

    def _claim(self) -> None:
        """Ask the player to confirm their claim that the task is impossible.

        The question is the same whether or not the claim is right.
        """

        def answered(yes: bool | None) -> None:
            if yes and self._task.may_claim(self._scene.now):
                self._make(CLAIM)
            elif yes:
                self._screen.say(self._task.why_no_claim(self._scene.now), "gold")

        claim = (
            "no attack can work" if self._attacking or self._scene.night.attack_wins else "no orders can hold"
        )
        text = f"You claim that {claim}. A false claim costs nothing here."
        question = Confirm("Your claim: this cannot be done", text, yes="make the claim", no="play on")
        self._screen.app.push_screen(question, answered)

    def _hand_over(self) -> None:
        """Give up the attack. One that the player is only invited to has to begin first."""
        done = self._controls.drafting.as_one_edit(partial(self._follow, None))

        def give_up() -> None:
            if self._attacking:
                self._send(None, done)
            else:
                done()

        if self._attacking:
            give_up()
        else:
            self._send(None, give_up)

    def undo_past_runs(self) -> bool:
        """Undo the last edit and select it, if runs have followed. Returns whether there was one."""
        if move := self._before_last_edit():
            self._controls.send(move, partial(self._editing.select_change, self._scene.now.orders))
        return move is not None

    def _before_last_edit(self) -> moves.Move | None:
        """The move that undoes the last edit and the runs after it; None if there is no run to skip.

        A run changes no line, so undoing it alone would show nothing.
        """
        node, now = self._screen.match.step.position.node, self._scene.now
        if now.phase != "writing":
            return None
        for entry, before in pairwise(each for each in node.back() if each.step is each):
            attacked = before.run.now.phase != "writing"
            if attacked or before.run.now.orders != now.orders:
                # After an attack, only a repeat of the run on the board is skipped.
                skips = entry is not node and (not attacked or entry.run.now == now)
                return moves.Goto(self._controls.drafting.before_edit(entry).number) if skips else None
        return None

    def _refusal(self, id: str) -> str:
        scene = self._scene
        if not self._screen.takes_moves:
            return self._screen.match.refusal("set") or "Answer the question first."
        if self._screen.covered:
            return "Close this page first, with {leave}."
        if id == "no-orders":
            return ""
        if id == "hand-over" and scene.night.attack_wins:
            return "This attack is up to you. Press {hint} for a hint."
        if id == "hand-over":
            return "There is no attack to skip." if scene.now.phase == "writing" else ""
        if scene.now.phase == "invited":
            return "Press {act} to begin."
        if self._attacking:
            return "" if id in (*TRICKS, "cycle", "delete-line") else self._attack_first
        if id == "last-run":
            return "" if scene.run else "You have not run these orders yet."
        return "" if id in (*EDITS, "cycle") else f"Only {scene.night.words.enemy} can do that."

    @property
    def _attack_first(self) -> str:
        skip = "" if self._scene.night.attack_wins else " Press {hand-over} to skip it."
        return f"You can change the orders after this attack.{skip}"

    def _switch_chart(self) -> None:
        """Switch between the frame and the sequence chart, at the same step."""
        scene, step = self._scene, self._step
        if scene.run is None or not self._has_chart:
            self._screen.say("There is no chart here.", "gold")
            return
        self._view.close()
        if not self._in_chart:
            self._select(scene.run.places[-1 if step is None else step])
        elif place := (scene.start() if step is None else self._row_of(step)):
            self._select(place)

    def _show_code(self) -> None:
        [code] = [panel.body for panel in self._screen.board.panels if panel.id == "code"]
        assert isinstance(code, Prose)
        glyphs = self._screen.game.glyphs
        lines = [Content.styled(spell(each.text, glyphs), _STYLES.get(each.tone, "")) for each in code.lines]
        if self._scene.night.typed:
            self._screen.app.push_screen(Notice("The protocol", lines).add_class("-code"))
        else:
            self._screen.app.push_screen(CodeNotice(lines, self._screen.action_command))

    def _save(self) -> None:
        level, scene = self._screen.match.level, self._scene
        assert level is not None
        try:
            title, lines = "Saved", saved_text(level, save(level, scene.night, scene.now.orders))
        except LevelErrors as error:
            title, lines = "Not saved", [f"{error}.", "Start the game in a folder that you can write to."]
        self._screen.app.push_screen(Notice(title, [Content(each) for each in lines]).add_class("-code"))

    def _share(self, message: FriendMessage) -> None:
        self._screen.app.push_screen(ToFriend(message))

    def _explain(self, error: Exception) -> None:
        if not isinstance(error, Refused):
            raise error
        self._screen.say(str(error), "gold")

    def _go_live(self) -> None:
        from levels.war_room.orders_cluster import known_attack, open_cluster
        from tui.screens.cluster.cards import OrdersClusterScreen

        attack = known_attack(self._screen.match.step.position)
        cluster = open_cluster(self._scene.night, self._scene.now.orders, attack)
        replay = partial(self._replay, attack) if attack else None
        self._screen.app.push_screen(OrdersClusterScreen(cluster, replay))

    def _replay(self, attack: Trace) -> None:
        scene = self._scene
        if scene.run is None or scene.now.trace is not attack:
            self._make(None)  # Other orders have run since, so the enemy has to break these again.
            return
        self._view.close()
        self._select(scene.run.places[0])
        self._screen.say("This is the attack, from its first step. The arrows step through it.", "gold")
