"""Plays a stage in plain mode, one typed line at a time."""

import io
from collections.abc import Callable, Iterator
from contextlib import suppress
from random import Random

from levels.cards.outcome_table import Toggle, switches
from levels.cards.task import CLAIM, RUN, label_of
from levels.cards.tricks import Trick, trick_menu
from levels.format.campaign import shipped
from levels.game.move_rules import Refused
from levels.game.session import LevelSession
from tests.levels.stages import at_stage
from tests.levels.typed.ids import ON_A_BOARD
from tui.plain import Ended, PlainGame
from tui.plain.options import MenuOption, NumberedMenu
from tui.view.cards.task import block_letter
from tui.view.game_board import board_of

Lines = Iterator[str]

STAGES = [(id, number) for id in ON_A_BOARD for number in range(1, len(shipped().level(id).stages) + 1)]


def opened(id: str, number: int) -> LevelSession:
    """A game at the start of a stage, counted from 1, with its bet placed."""
    session = at_stage(id, number)
    if session.status == "betting":
        session.bet(0)
    return session


class PlainPlayer:
    """Types the lines of a generator until the stage is won. After each, `reply` is what the game printed."""

    def __init__(self, session: LevelSession) -> None:
        self.session, self.reply, self._out = session, "", io.StringIO()
        self._stage = session.stage
        self.log: list[str] = []

    def play(self, script: Callable[[], Lines]) -> None:
        self._lines = script()
        with suppress(Ended):
            PlainGame(self, self._out, Refused, width=10_000).play(self.session)

    def isatty(self) -> bool:
        return True

    def readline(self) -> str:
        self.reply += self._out.getvalue()
        self._out.seek(self._out.truncate(0))
        if self.won:
            return ""
        if self.session.step.position.due_prediction:
            return "skip\n"
        line, self.reply = next(self._lines, None), ""
        self.log.append(str(line))
        return "" if line is None else f"{line}\n"

    @property
    def won(self) -> bool:
        return len(self.session.spent_by_stage) > self._stage

    def menu(self) -> dict[str, MenuOption]:
        """The lines that pick an option, with that option."""
        found = {}
        for number, options in NumberedMenu(board_of(self.session)).numbered.items():
            for option in options:
                line = f"{number} {option.action}" if options[1:] else str(number)
                if option.among:
                    found |= {f"{line} {n}": MenuOption("", option.place, n, False) for n in option.among}
                else:
                    found[line] = option
        return found

    def random_line(self, random: Random) -> str:
        """A random choice from the menu, or sometimes the command that sends the drafts."""
        if self.session.level.has_nights:
            label = random.choice(self.session.batch[0].options).label
            return orders_command(self.session, RUN if random.random() < 0.3 else label)
        lines = list(self.menu())
        sends = board_of(self.session).act and not self.session.step.position.obstacle
        return "go" if not lines or (sends and random.random() < 0.3) else random.choice(lines)


def orders_command(session: LevelSession, label: str) -> str:
    """What to type for a move in standing orders."""
    task = session.turns.model
    actions = task.actions(session.run.now)
    [action] = [each for each in actions if label_of(each) == label]
    if action is None:
        return "go"
    if action == CLAIM:
        return CLAIM.label
    if isinstance(action, Toggle):  # Plain mode has no drafts, and tells the lie at once.
        action = next(
            each.trick for each in switches(session.run.now.trace) if each.envelope == action.envelope
        )
    if isinstance(action, Trick):
        here = [each for each in actions[1:] if isinstance(each, Trick) and each.at == action.at]
        for at, entry in enumerate(trick_menu(task.night, session.run.now.trace, here).values(), 1):
            for number, trick in entry.items() if isinstance(entry, dict) else [("", entry)]:
                if trick == action:
                    return f"step {action.at + 1} {at} {number}".strip()
    listed = [each for each in actions[1:] if each[:3] == action[:3]]
    return f"{action.kind} {block_letter(task.night, action.block)}{action.at + 1} {listed.index(action) + 1}"
