"""Plays a game in plain mode: numbers select choices, and words are commands."""

from dataclasses import replace
from functools import partial
from typing import TextIO

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Prediction
from levels.game import moves, par, practice
from levels.game.debrief import as_sentence
from levels.game.fooled import friend_message
from levels.game.position import Step
from levels.game.run_moves import displaced_draft
from levels.game.session import Session
from levels.game.stars import FREE_HINT, HALF_WARNING
from levels.game.undo import redo_move, undo_move
from levels.key_text import template
from levels.stage.advice.claims import CLAIM_TERMS
from levels.stage.snapshot import MoveKind
from levels.store.home import Home
from tui.plain.console import Ended, Rank, parse_number, without_pointing
from tui.plain.narrator import Narrator
from tui.plain.options import MenuOption, NumberedMenu, actions
from tui.view.board.key_action import KeyAction
from tui.view.board.letter_keys import letter_for
from tui.view.board.model import Board, Panel
from tui.view.board.queries import next_blank, only_place, step_from
from tui.view.draw.pair import Pair
from tui.view.game_board import board_of
from tui.view.results.ending import ending

WORDS = (
    "undo, redo, hint, oracle, worlds, impossible, watch, forge N, empty, finish, goto N, describe, board, "
    "move on, restart, codex, help, quit"
)
SLOW_SEARCH_STATES = 4_096
"""The number of positions searched before a "thinking" message is printed."""
PROGRESS_STATES = 20_000
"""How often that message is followed by the number of positions, unless the input is a script."""
WATCH_PROMPT = "Find out how, or type watch to see it step by step: that costs a star."

# Shortcuts: the full-screen keys that briefings mention, where they also make sense here.
_SHORTCUTS = {
    "u": "undo", "i": "impossible", "h": "hint", "d": "describe", "?": "help", "v": "oracle", "w": "worlds",
    "enter": "dispatch", "g": "finish", "r": "restart", "nobody": "impossible",
}  # fmt: skip
_SHARE_PROMPTS = {
    "letters": "Would your lie fool a friend? Send them this line:",
    "answer": "Send your friend this line, since their game knows who lied:",
    "result": "Your result, to paste:",
}
_MOVES: dict[str, MoveKind] = {
    "undo": "undo",
    "redo": "redo",
    "hint": "hint",
    "oracle": "consult",
    "impossible": "claim",
    "forge": "forge",
    "empty": "empty",
    "finish": "finish",
    "restart": "restart",
}
"""Command word -> move kind."""

_STEPS = {"[": -1, "]": 1}


class PlainGame(Narrator):
    """Plays games line by line.

    `refused` is the exception type for an illegal move. `begun` is true once a move has been made in the
    current game.
    """

    def __init__(
        self, lines: TextIO, out: TextIO, refused: type[Exception], width: int = 78, home: Home | None = None
    ) -> None:
        super().__init__(lines, out, width, home)
        self._refused = refused
        self.begun = False

    def play(self, session: Session, begun: bool = False) -> str:
        """Play a game to its end, print the debrief, and return "won", "lost" or "over".

        `begun` marks a resumed game. Raises `Ended` if the player leaves; the game is already saved by then.
        """
        self.begun = begun
        if "clock" in session.step.position.game.kinds:
            from tui.plain.cluster import PlainCluster

            self.begun = True
            PlainCluster(self, session).play()
        if session.level and session.level.is_page:
            return self._play_page(session)
        self.reset()
        self.warn()
        self.print_briefing(session)
        ended = None
        while ended is None:
            self.warn()
            ended = self._advance(session)
        self.begun = False
        return ended

    def _play_page(self, session: Session) -> str:
        from tui.plain.page import PlainPage

        PlainPage(self, session, self.home, partial(self._play_move, session)).play()
        self.begun = False
        return "won"

    def _advance(self, session: Session) -> str | None:
        """Run one step of the game. Returns its final status once it has ended."""
        if session.step.position.looking:
            self._play_move(session, moves.AskWorlds())
        match session.status:
            case "betting":
                session.play(moves.Bet(self.number(session.bet_question, list(session.bet_options))))
                self.begun = True
            case "arguing":
                self._argue(session)
            case "between":
                self._next_stage(session)
            case "over":
                self.print_board(board_of(session))
                self.print_debrief(session)
                if not self._goes_back("undo, or end? > "):
                    return "over"
                session.play(undo_move(session.step.position))
                self.reset_panels()
            case "won" | "lost" as ended if self.scripted:
                self._play_move(session, moves.AskDebrief())
                self.print_debrief(session)
                self._print_share_code(session)
                if ended == "won" or session.debrief.fatal is None or not self._goes_back("back, or end? > "):
                    return ended
                session.play(moves.Goto(session.debrief.fatal))
                self.reset_panels()
            case "lost" if session.level and not session.level.once:
                if not self._tries_again(session):
                    return "lost"
            case "won" | "lost" as ended:
                self._play_move(session, moves.AskDebrief())
                self.print_result(session)
                self._print_share_code(session)
                if self._shortens(session):
                    return None
                if session.debrief.answers or self.offer("next, or more (the details)? > ", "more"):
                    self.print_details(session)
                return ended
            case _:
                if session.oracle == ():
                    self._play_move(session, moves.AskVerdict())
                self.print_board(board_of(session))
                position = session.step.position
                if prediction := position.prediction if self.scripted else position.due_prediction:
                    self._predict(session, prediction)
                elif session.level and session.level.has_nights:
                    self._write_orders(session)
                else:
                    self._move(session)
        return None

    def _predict(self, session: Session, prediction: Prediction) -> None:
        question = f"Predict: {prediction.question} Guessing is free. Type a number, or skip."
        self.print_story(session, self._height(self._wrapped(question)) + len(prediction.options))
        option = self.number(question, list(prediction.options), lambda answer: answer.lower() in ("skip", ""))
        self._play_move(session, moves.SkipPrediction() if option < 0 else moves.Predict(option))

    def _tries_again(self, session: Session) -> bool:
        """Explain a failed try, and go back to the losing move unless the player ends the game."""
        self._play_move(session, moves.AskDebrief())
        self.print_board(board_of(session))
        self.print_result(session)
        while (answer := self.ask("again, more (the details), or end? > ").lower()) == "more":
            self.print_details(session)
        if answer in ("quit", "q", "leave"):
            raise Ended
        if answer == "end":
            return False
        fatal = None if answer == "restart" else session.debrief.fatal
        session.play(moves.Restart() if fatal is None else moves.Goto(fatal))
        self.reset_panels()
        if _SHORTCUTS.get(answer, answer) in ("hint", "impossible"):
            self._unread = answer
        return True

    def _shortens(self, session: Session) -> bool:
        """After a won level of cards, offer to go back to a night with long orders."""
        night = par.night_to_shorten(session.step.position)
        if night is None or not self.offer(f"next, or retry (shorten night {night + 1})? > ", "retry"):
            return False
        self._play_move(session, moves.Retry())
        self.reset()
        return True

    def _print_share_code(self, session: Session) -> None:
        """Print the code to send to a friend, if there is one."""
        sent = friend_message(session, self.home)
        if sent is not None:
            self.say(_SHARE_PROMPTS[sent.kind])
            self.line(sent.line)
            self.line()

    def _goes_back(self, prompt: str) -> bool:
        return self.ask(prompt).lower() in ("back", "b", "undo", "u")

    def _next_stage(self, session: Session) -> None:
        title, lines = interlude(session)
        for at, line in enumerate((f"{title}.", *lines)):
            with self.ranked(Rank.VERDICT if at < 2 else Rank.DETAILS):
                self.say(line)
        if par.retry_helps(session.step.position) and not self.scripted:
            if self.offer("next, or retry (for the star)? > ", "retry"):
                self._play_move(session, moves.Retry())
                self.reset()
                return
        elif self.terminal and not self.scripted:
            self.offer("next? > ")
        self._play_move(session, moves.NextStage())
        self.reset()
        self.say()
        self.say(f"Stage {session.stage + 1}.")
        self._print_stage(session)

    def progress_limits(
        self, notice: str = "Thinking …", limits: SearchLimits = DEFAULT_LIMITS
    ) -> SearchLimits:
        """Limits that print a notice once a search is slow, and then its progress."""
        announced = False

        def on_progress(states: int) -> None:
            nonlocal announced
            if states >= SLOW_SEARCH_STATES and not announced:
                announced = True
                self.notify(notice)
            elif states and not states % PROGRESS_STATES and not self.scripted:
                self.notify(f"{states:,} positions …")

        return replace(limits, on_progress=on_progress)

    def _play_move(self, session: Session, move: moves.Move, limits: SearchLimits = DEFAULT_LIMITS) -> Step:
        """Play a move or query. Ctrl+C cancels a run of standing orders, or a hint about them."""
        has_enemy = session.level and (session.level.has_nights or session.level.is_page)
        searches = has_enemy and isinstance(move, moves.Dispatch | moves.Hint)
        if self.scripted or not searches:
            step = session.play(move, self.progress_limits(limits=limits))
        else:
            try:
                step = session.compute_step(
                    move, self.progress_limits("Thinking … Ctrl+C stops the search.", limits)
                )
            except KeyboardInterrupt:
                self.line()
                raise self._refused("The search was stopped.") from None
            session.commit(step)
        self.begun |= step.record is not None
        return step

    # Reading the player's input.

    def _commands(self, session: Session) -> str:
        board = board_of(session)
        words = [board.act] if board.act and "dispatch" in board.moves else []
        cost = {"hint": " (may cost a star)", "oracle": " (costs a star)"} if session.asking_costs else {}
        cost |= {"hint": " (may halve this night's points)"} if _hint_may_halve(session) else {}
        cost |= {"hint": ""} if session.step.position.next_hint_is_free else {}
        cost |= {"forge": " N"}
        cost |= {"impossible": " (nobody can do this)"} if board.terms else {}
        offered = board.moves if self.scripted or session.step.position.has_failed else board.moves - {"claim"}
        words += [word + cost.get(word, "") for word, move in _MOVES.items() if move in offered]
        if practice.may_move_on(session.step.position):
            words.append("move on" + (" (costs a star)" if session.asking_costs else ""))
        words += ["worlds"] if session.step.position.viewers or _pair(board) else []
        words += ["watch"] if session.missed is not None else []
        return ", ".join([*words, "describe", "help", "quit"])

    def _move(self, session: Session) -> None:
        menu = NumberedMenu(board_of(session), self.scripted)
        lines = menu.short_lines() if self._is_paged and not self.scripted else menu.lines()
        self.print_prompt(session, list(lines), self._commands(session))
        answer = self.ask()
        letter = letter_for(answer.lower(), board_of(session).letters) if answer else None
        number, _, value = " ".join(answer.lower().split()).partition(" ")
        try:
            if number.removeprefix("-").isdecimal():
                self._pick(session, parse_number(number), value)
            elif letter is not None:
                self._handle_letter(session, letter)
            else:
                self._handle_command(session, answer.lower())
        except self._refused as refused:
            self.say(str(refused))

    def _write_orders(self, session: Session) -> None:
        from tui.plain.orders import OrdersCommands

        commands = OrdersCommands(self, session.step.position)
        self.print_prompt(session, [], f"{commands.words}, {self._commands(session)}")
        answer = " ".join(self.ask().lower().split())
        if answer in ("undo", "u", "redo"):
            self.reset_panels("orders")
        try:
            if not commands.knows(answer):
                self._handle_command(session, answer)
            elif label := commands.label(answer):
                self._set(session, 0, label, immediate=True)
        except self._refused as refused:
            self.say(str(refused))

    def _handle_command(self, session: Session, answer: str) -> None:
        board = board_of(session)
        word, _, rest = answer.partition(" ")
        word = _SHORTCUTS.get(word, word)
        if word in ("quit", "q", "leave"):
            raise Ended
        # A capture that is already set can also be sent by its name.
        captures = answer == "capture" and len(session.batch) == 1 and session.drafts.get(0) == answer
        acts = board.act and answer == board.act.lower()
        if acts or captures or word in ("dispatch", "go", "seal", "hand"):
            self._play_move(session, moves.Dispatch())
        elif answer in ("move on", "m"):
            self._play_move(session, moves.MoveOn())
        elif word == "hint":
            step = self._play_move(session, moves.Hint())
            self.say(step.hints[-1])
            if step.record is None:
                self.say(FREE_HINT)
            if _hint_may_halve(session):
                self.say(HALF_WARNING)
        elif word == "worlds":
            self._print_worlds(session)
        elif word == "watch":
            self._watch(session)
        elif not word and board.act and "dispatch" in board.moves:
            # Unlike in full-screen mode, enter alone does not dispatch: it is too easy to press by accident.
            self.say(f"Instead of pressing enter, type: {board.act}.")
        elif word == "restart":
            self._restart(session)
        elif word == "impossible" and not (session.question or session.refusal("claim")):
            self._claim(session)
        elif word == "space":
            self._cycle(session)
        elif word in _STEPS:
            self._step(session, _STEPS[word])
        elif word == "goto" and parse_number(rest) >= 0:
            self._play_move(session, moves.Goto(parse_number(rest)))
        elif word == "forge" and parse_number(rest) >= 0:
            self._play_move(session, moves.Forge(parse_number(rest)))
        elif word in ("undo", "redo"):
            self._play_move(session, (undo_move if word == "undo" else redo_move)(session.step.position))
        elif word in _MOVES and word != "forge":
            self._play_move(session, moves.from_record({"move": _MOVES[word]}))
        elif word == "describe":
            for line in board.describe:
                self.say(line)
        elif word == "codex":
            from tui.plain.codex import print_entry

            print_entry(self, session, self.home)
        elif word == "board":
            self.reset_panels()
            self.print_panels([panel for panel in board.panels if not panel.body.LOG])
        else:
            level = session.step.position.origin.level
            self._help(session, board.panels if word == "help" else (), listed=bool(level and level.has_nights))

    def _pick(self, session: Session, number: int, wanted: str) -> None:
        """Pick the choice with this number. `wanted` is the value in a range, or what to do with a letter."""
        menu = NumberedMenu(board_of(session), self.scripted)
        if number not in menu.numbered:
            raise self._refused(menu.invalid)
        found = menu.numbered[number]
        option = found[0] if len(found) == 1 else self._action(session, found, wanted)
        label = option.label
        if option.among:
            label = str(parse_number(wanted or self.ask(f"{option.text} > ")))
            if label not in option.among:
                self.say(f"Type a number from {option.among[0]} to {option.among[-1]}.")
                return
        self._set(session, option.place, label, option.immediate)

    def _action(self, session: Session, found: list[MenuOption], wanted: str) -> MenuOption:
        """One of the options for a letter, by its first words or its key."""
        wanted = wanted or self.ask(f"Letter {found[0].letter}: {actions(found)}? > ").lower()
        keys = {letter.label: letter.key for letter in board_of(session).letters if letter.label}
        for option in found:
            if f"{option.action.lower()} ".startswith(f"{wanted} ") or wanted == keys.get(option.label):
                return option
        raise self._refused(f"Type the number and then one of these: {actions(found)}.")

    def _handle_letter(self, session: Session, letter: KeyAction) -> None:
        """Handle a role-specific letter key, if it is clear which choice it applies to."""
        if letter.move:
            self._play_move(session, moves.from_record({"move": letter.move}))
            return
        if why := session.refusal("set"):
            raise self._refused(why)
        if letter.by_row:
            raise self._refused("Choose by number: that could mean more than one general.")
        place = letter.place if letter.place is not None else only_place(board_of(session), letter.label)
        if place is None and letter.completes:
            # Take the letters at the gate in order, as the cursor does in full-screen mode.
            place = session.undecided[0]
        elif place is None:
            blanks = (next_blank(panel, -1) for panel in board_of(session).panels)
            place = next((blank for blank in blanks if blank is not None), None)
        if place is None:
            raise self._refused("Choose by number: that matches more than one choice.")
        self._set(session, place, letter.label, letter.immediate)

    def _set(self, session: Session, place: int, label: str, immediate: bool) -> None:
        closes = any(letter.completes for letter in board_of(session).letters)
        self._play_move(session, moves.Draft(place, label))
        if not self.scripted and (undo := displaced_draft(place, session.step.position)):
            self._play_move(session, undo)
        if immediate or (closes and not session.undecided):
            self._play_move(session, moves.Dispatch())

    def _cycle(self, session: Session) -> None:
        """Cycle to the next value. With no cursor, this works only if there is a single choice."""
        place = only_place(board_of(session))
        if place is None:
            raise self._refused("Choose by number: that matches more than one choice.")
        self._play_move(session, moves.Draft(place, ""))

    def _step(self, session: Session, by: int) -> None:
        """Step back or forward in time."""
        node = step_from(session.steps, by)
        if node is None:
            raise self._refused("There is no such step.")
        self._play_move(session, moves.Goto(node))

    def _restart(self, session: Session) -> None:
        """Restart the stage after confirmation, since r is easy to type by mistake."""
        if why := session.refusal("restart"):
            raise self._refused(why)
        if self.ask("Restart this stage? yes or no > ").lower() in ("yes", "y"):
            self._play_move(session, moves.Restart())
            self.reset_panels()

    def _print_worlds(self, session: Session) -> None:
        """Print the board's pair of worlds, or else the worlds as the next general sees them."""
        pair, position = _pair(board_of(session)), session.step.position
        if position.viewer is None and pair is not None:
            self.reset_panels(pair.id)
        elif not position.viewers:
            raise self._refused("There are no two worlds to compare here.")
        else:
            now = position.viewer
            session.play(moves.LookThrough(next((p for p in position.viewers if now is None or p > now), None)))
            self.reset_panels("worlds")

    def _watch(self, session: Session) -> None:
        """Step through the winning line that disproves a false claim."""
        watching = Session(position=self._play_move(session, moves.Watch()).solution)
        self.say(f"{watching.title[:1].upper()}{watching.title[1:]}.")
        with self.other_game():
            while True:
                self.print_board(board_of(watching))
                steps = ["on"] if watching.refusal("redo") is None else []
                steps += ["back"] if watching.refusal("undo") is None else []
                answer = self.ask(f"{', '.join([*steps, 'leave'])} > ").lower()
                if answer in ("leave", "quit", "q"):
                    return
                back = answer in ("back", "b", "undo", "u")
                if why := watching.refusal("undo" if back else "redo"):
                    self.say(why)
                elif back:
                    watching.play(moves.Undo())
                    self.reset_events()
                else:
                    watching.play(moves.Redo())

    def _help(self, session: Session, panels: tuple[Panel, ...], *, listed: bool = False) -> None:
        """With `listed`, the prompt has the commands, and most of the general ones do not apply."""
        if listed:
            self.say("Type one of the commands below. You can also type board or codex.")
        else:
            self.say("Type the number of a choice, or a command.")
            working = _working(session)
            self.say(f"Commands: {', '.join(working)}.")
            if others := [word for word in WORDS.split(", ") if word not in working]:
                self.say(f"These do nothing here: {', '.join(others)}.")
        if self._is_paged:
            self.say("If a screen leaves something out, type rest. For all the panels, type board.")
        for panel in panels:
            self.say(f"{panel.title}. {template(without_pointing(panel.help))}")

    def _claim(self, session: Session) -> None:
        """Make a played claim after confirmation, because a false one costs a star."""
        self.say(f"Your claim: {session.claims_that}. {CLAIM_TERMS}")
        if self.ask("Make the claim? yes or no > ").lower() not in ("yes", "y"):
            return
        if self._play_move(session, moves.Claim()).position.claimant:
            self.reset()
            self.print_opening(board_of(session))
        elif session.missed is not None:
            self.say(WATCH_PROMPT)

    def _argue(self, session: Session) -> None:
        """Ask the claim's question until the answer decides it, or the player takes the claim back."""
        self.say(f"Your claim: {session.claims_that}.")
        self.say(session.question)
        while session.status == "arguing":
            answer = self.ask("a number, or back > ").lower()
            if parse_number(answer) >= 0:
                self._answer_claim(session, parse_number(answer))
            elif answer in ("back", "b", "withdraw", "quit", "q"):
                session.play(moves.Withdraw())
                if answer.startswith("q"):
                    raise Ended
            else:
                self.say("A whole number, please.")

    def _answer_claim(self, session: Session, number: int) -> None:
        before = session.step.position.score.wrong_numbers
        try:
            self._play_move(session, moves.Argue(number))
        except self._refused as refused:
            self.say(str(refused))
            return
        if session.step.position.score.wrong_numbers > before and not self.scripted:
            self.say(session.feedback)
            session.play(moves.Claim())
        elif session.missed is not None:
            self.say(WATCH_PROMPT)


def _working(session: Session) -> list[str]:
    """Those of `WORDS` that can be used now."""
    board, position = board_of(session), session.step.position
    works = {word: move in board.moves for word, move in _MOVES.items()}
    works |= {
        "watch": session.missed is not None,
        "move on": practice.may_move_on(position),
        "goto": "undo" in board.moves,
    }
    works["worlds"] = bool(position.viewers or _pair(board))
    return [word for word in WORDS.split(", ") if works.get(word.removesuffix(" N"), True)]


def _pair(board: Board) -> Panel | None:
    return next((panel for panel in board.panels if isinstance(panel.body, Pair)), None)


def _hint_may_halve(session: Session) -> bool:
    by_night = session.level is not None and session.level.is_marked_by_night
    return by_night and session.asking_costs and not session.step.position.next_hint_is_free


# The text between two stages, for plain mode.


def interlude(session: Session) -> tuple[str, list[str]]:
    """A title, and lines that explain how this stage was won."""
    end = ending(session.step)
    lines = [line for paragraph in (*end.notes, *end.paragraphs) for line in ("", *paragraph.splitlines())]
    praise = as_sentence(par.short_orders(session.step.position))
    return f"Stage {session.stage + 1} is won", [f"{end.headline} {praise}".strip(), *lines]
