"""The war room with a clock in plain mode, where time passes only on request."""

import re
from collections.abc import Sequence
from typing import Final, NoReturn

from engine.model.events import Message
from engine.oracle.question import DEFAULT_LIMITS
from levels.format.clock_table import MAX_TIME
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.session import Session
from levels.option_text import option_text
from levels.war_room import cluster, open_war_room
from levels.war_room.bugs import CORRECT, bugs_of, find_bug
from tui.plain.console import Console, Ended, Rank
from tui.view.board.as_text import panel_lines
from tui.view.board.model import Panel
from tui.view.game_board import board_of
from tui.view.war_room.board import IN_WORDS, LIES, story_of
from tui.view.war_room.details import Details, details_of
from tui.view.war_room.panels import inspector

HELP: Final = """\
Time: an empty line (until something changes), step (to the next event), wait 500, wait 2s.
Pokes: write S1, crash S1, restart S1, timeout S1, split S1 S2 | S3, heal, drop 12, hold 12.
A name can be leader.
History: back, forward, undo (the last poke), branch, again.
Look: board (everything), inspect S1, inspect 12 (every field of a process or a message).
As a traitor: lie, honest (from here on).
Other: bug (plant one, and let the oracle find it), quit."""

_PATIENCE: Final = 2_000
"""For how many simulated milliseconds an empty line waits for a change."""


class PlainCluster:
    _help = HELP

    def __init__(self, console: Console, session: Session) -> None:
        self._console, self._session = console, session
        self._printed: list[str] = []

    def play(self) -> NoReturn:
        """Play until the player leaves, which raises `Ended`."""
        self._console.say(f"{self._session.title}\n{self._help}")
        while True:
            self._console.warn()
            self._print_news()
            try:
                if cluster.is_waiting(self._session.step.position):
                    self._choose()
                else:
                    self._obey(" ".join(self._console.ask().lower().split()))
            except Refused as refused:
                self._console.say(str(refused))

    @property
    def _time(self) -> int:
        return cluster.moment_of(self._session.step.position).time

    def _print_news(self) -> None:
        """Print what has changed in the picture, and the story."""
        board = board_of(self._session)
        lines = panel_lines(next(panel for panel in board.panels if panel.id == IN_WORDS))
        for line in (each for each in lines if each not in self._printed):
            self._console.line(line)
        self._printed = lines
        with self._console.ranked(Rank.VERDICT):
            self._console.say(f"{board.header.spent}: {board.status}")

    def _look(self, answer: str) -> bool:
        """Obey a command that only shows something; False if it is not one."""
        match answer.lower().split():
            case ["board" | "messages"]:
                panels = [panel for panel in board_of(self._session).panels if panel.id != LIES]
            case ["inspect", *name]:
                panels = self._inspect(" ".join(name))
            case _:
                return False
        for line in (line for panel in panels for line in panel_lines(panel)):
            self._console.line(line)
        return True

    def _inspect(self, name: str) -> list[Panel]:
        details = self._details
        machine, moment = details.model.machine, details.moment
        subjects: dict[str, int | Message | None] = {str(each.serial): each for each in moment.now.wire}
        subjects["leader"] = machine.current_leader(moment.running(tuple(range(machine.processes))))
        subjects |= {each.lower(): process for process, each in enumerate(machine.names)}
        if (subject := subjects.get(name)) is not None:
            return [inspector(details, subject)]
        self._console.say(f"Name a process ({', '.join(machine.names)}), or a message's number from board.")
        return []

    def _obey(self, answer: str) -> None:
        position = self._session.step.position
        simple = {"back": moves.Undo(), "forward": moves.Redo(), "again": moves.Restart()}
        match answer.split():
            case ["quit" | "q" | "leave"]:
                raise Ended
            case ["help" | "?"]:
                self._console.say(self._help)
            case []:
                self._until_change()
            case ["step"]:
                self._step()
            case ["wait", *amount]:
                self._wait("".join(amount))
            case ["lie"]:
                self._choose()
            case ["honest"]:
                self._session.play(moves.BeHonest())
            case ["bug"]:
                self._find_bug()
            case ["undo"]:
                self._session.play(cluster.before_last_poke(position))
            case ["branch"]:
                self._console.say(
                    cluster.branch_text(self._session.play(cluster.next_branch(position)).position)
                )
            case _ if not self._look(answer):
                self._session.play(simple.get(answer) or moves.Interfere(answer))

    def _step(self) -> None:
        for move in cluster.to_next_event(self._session.step.position):
            self._session.play(move)

    def _halted(self) -> bool:
        position = self._session.step.position
        return bool(position.refusal("clock") or cluster.moment_of(position).just_broken)

    @property
    def _details(self) -> Details:
        position = self._session.step.position
        return details_of(position.turns.protocol, cluster.moment_of(position))

    def _until_change(self) -> None:
        story, end = story_of(self._details), self._time + _PATIENCE
        self._step()
        while self._time < end and not self._halted() and story_of(self._details) == story:
            self._step()

    def _wait(self, amount: str) -> None:
        found = re.fullmatch(r"(\d{1,9}(?:\.\d+)?)(ms|s)?", amount, re.ASCII)
        if found is None:
            raise Refused("Say how long, as in wait 500 (milliseconds) or wait 2s.")
        end = min(MAX_TIME, self._time + round(float(found[1]) * (1_000 if found[2] == "s" else 1)))
        self._session.play(moves.RunTo(end))
        while self._time < end and not self._halted():
            self._session.play(moves.RunTo(end))

    def _find_bug(self) -> None:
        """Search, and go on with the run that was found as a new game."""
        setting = cluster.setting_of(self._session.step.position)
        bugs = bugs_of(setting)
        texts = [text if mutant == CORRECT else f"{mutant}: {text}" for mutant, text in bugs.items()]
        pick = self._console.number("Which bug?", [*texts, "Back to the cluster."])
        if pick == len(bugs):
            return
        self._console.say("Searching. Ctrl+C stops the search.")
        try:
            found, note = find_bug(setting, list(bugs)[pick], DEFAULT_LIMITS)
        except KeyboardInterrupt:
            raise Refused("The search was stopped.") from None
        if found is None:
            raise Refused(note)
        self._console.say(f"{note} Empty lines step through the run that breaks safety.".lstrip())
        self._session, self._printed = open_war_room(found, home=self._console.home), []

    def _choose(self) -> None:
        """Ask for each of the player's pending choices, and send them."""

        def is_honest(answer: str) -> bool:
            return not self._look(answer) and answer.strip().lower() == "honest"

        session = self._session
        if refusal := session.refusal("dispatch"):
            raise Refused(refusal)
        for place, choice in enumerate(session.batch):
            texts = [option_text(session.turns.model, choice, option.label) for option in choice.options]
            texts[choice.honest] += " (honest)"
            pick = self._console.number(f"{choice.subject.text}:", texts, is_honest)
            if pick < 0:
                session.play(moves.BeHonest())
                return
            session.play(moves.Draft(place, choice.options[pick].label))
        session.play(moves.Dispatch())


class PlainOrdersCluster(PlainCluster):
    """A player's standing orders. `Ended` only leads back to them."""

    _help = """\
Time: an empty line (until something changes), step (to the next event), wait 500, wait 2s.
Pokes: crash NAME, restart NAME, timeout NAME, split NAME, heal, drop 12, hold 12.
History: back, forward, undo (the last poke), branch, again.
Look: board (everything), inspect NAME, inspect 12 (every field of a process or a message).
As a traitor: lie, honest (from here on).
Other: bug (the known attack on these orders), quit (back to your orders)."""

    def __init__(self, console: Console, session: Session, attack: Sequence[str] = ()) -> None:
        """`attack` has the steps of a run that has broken these orders."""
        super().__init__(console, session)
        self._attack = attack

    def _find_bug(self) -> None:
        if not self._attack:
            raise Refused("No attack on these orders is known. To search every run, type quit, and run them.")
        for line in self._attack:
            self._console.say(line)


class PlainProtocolCluster(PlainOrdersCluster):
    _help = (
        PlainOrdersCluster._help.rpartition("\n")[0]
        + "\nIn a service: write NAME, read NAME.\nOther: quit (back to your protocol)."
    )

    def _find_bug(self) -> None:
        raise Refused("To let the enemy look for a bug, type quit, and then run.")
