"""A blank page in plain mode. The player edits the draft's file, and the game runs it."""

from collections.abc import Callable
from contextlib import suppress
from typing import Final

from engine.checker.world.trace import Trace
from engine.language.parse.syntax import CodeError
from engine.simulator.host import SimulatorUnavailableError
from levels.cards.orders_code import OWN_LEVEL
from levels.cards.text.file import OrdersText, read_text, text_of
from levels.explain.narrator import Narrator as RunNarrator
from levels.explain.story import Story
from levels.format.io.errors import LevelErrors
from levels.format.io.sanitize import clean
from levels.format.page.page import page_of
from levels.game import moves
from levels.game.dares import dare_with, may_dare_with
from levels.game.move_rules import Refused
from levels.game.position import Step
from levels.game.session import Session
from levels.store.home import Home
from levels.typed.attack.dare import why_no_dare
from levels.typed.attack.rematch import rematch, what_changed
from levels.typed.attack.words import rematch_words
from levels.typed.briefing import sections
from levels.typed.caveats import caveats
from levels.typed.finale import finale_mistake, finale_run, with_death
from levels.typed.hints import NO_HINT, SKIPPED, hint_title, hints_to_take
from levels.typed.last_edit import last_edit
from levels.typed.live import live_clock
from levels.typed.proofs import WIN_EARNS_ALL
from levels.typed.rulings import LONGER, Ruling, as_typed, read, rule, tidied
from levels.typed.versions import is_stored_whole
from levels.typed.wins import awaits_proof, with_proof
from levels.war_room.own_clusters import open_protocol
from tui.external_editor import edit_file
from tui.plain.attack import WHY_HELP, PlainAttack, PlainWhy
from tui.plain.cluster import PlainProtocolCluster
from tui.plain.console import Console, Ended, Rank
from tui.view.typed.marks import FIX_ALONE, attack_mark
from tui.view.typed.notes import failure_note, overturned_note, proof_note
from tui.view.typed.report import report, steps
from tui.view.typed.results import AttackFindings, following, narrator_of, saved_texts

_TABLE_WIDTH: Final = 79
_SECTIONS: Final = {"task": slice(0, 3), "language": slice(3, 4), "records": slice(4, 5), "rules": slice(5, 6)}


class PlainPage:
    """`play_move` takes a move and optional limits. Without a `home`, `run` needs a file."""

    def __init__(
        self, console: Console, session: Session, home: Home | None, play_move: Callable[..., Step]
    ) -> None:
        assert session.level is not None
        self._console, self._session, self._play, self._level = console, session, play_move, session.level
        self._page, self._draft = page_of(session.level), home.draft(session.level.id) if home else None
        self._reported: Ruling | None = None
        """The last result that was printed, which may be that of a longer attack."""
        self._home, self._store = home, home.verdicts if home else None
        self._why: PlainWhy | None = None

    def play(self) -> None:
        """Returns when the player moves on after a win. Raises `Ended` if they quit."""
        console = self._console
        console.say(f"{self._level.title}. {self._level.text.before}")
        if target := self._page.target:
            if not (self._session.run.now.attack.best and target.table.fix):
                self._break_by_hand()
            if not target.table.fix:
                self._print_win()
                return
        with console.ranked(Rank.STORY):
            self._print_sections("task")
        if overturned := self._session.overturned:
            console.say(overturned_note(overturned))
            self._print_report(overturned)
        if self._draft:
            self._draft.create(self._session.run.now.text)
            with console.ranked(Rank.VERDICT):
                console.say("Edit this file, and then type run:")
                console.line(str(self._draft.path))
        while True:
            console.warn()
            commands = self._commands()
            words = ", ".join((*commands, *_SECTIONS, "quit"))
            with console.ranked(Rank.PROMPT):
                console.say(f"Type: {words}. To run another file: run FILE.")
            word, _, file = console.ask().partition(" ")
            try:
                if (word := word.lower()) in ("quit", "q", "leave"):
                    raise Ended
                if word in _SECTIONS:
                    self._print_sections(word)
                elif word == "run":
                    self._run(file.strip().strip("\"'"))
                elif word == "why" and word in commands:
                    self._ask_why(file)
                elif word in ("help", "?") and "why" in commands:
                    console.say(WHY_HELP)
                elif word == "next" and word in commands:
                    return
                elif word in commands:
                    commands[word]()
                elif word not in ("", "help", "?"):  # The prompt lists the commands.
                    raise Refused(self._why_not(word))
            except (Refused, LevelErrors, SimulatorUnavailableError) as refused:
                console.say(str(refused))

    def _commands(self) -> dict[str, Callable[[], object]]:
        is_won, last = bool(self._session.run.now.winners), self._session.run.now.last
        every: dict[str, tuple[object, Callable[[], object]]] = {
            "run": (True, lambda: None),
            "attack": (self._page.target, self._break_by_hand),
            "edit": (self._draft, self._edit),
            "show": (True, self._show),
            "why": (self._failure, lambda: None),
            "steps": (self._failure, self._print_steps),
            "live": (True, self._run_live),
            "hint": (self._level.hints_for(0), self._hint),
            "protocols": (self._draft, self._open_saved),
            "dare": (self._failure and may_dare_with(self._level, self._failure), self._dare),
            "longer": (last and last.verdict.holds, self._attack_longer),
            "prove": (self._unproved, self._prove),
            "finale": (is_won and self._page.finale, self._finale),
            "next": (is_won, lambda: None),
        }
        return {word: command for word, (applies, command) in every.items() if applies}

    def _why_not(self, word: str) -> str:
        """Why a word is not among the `_commands`."""
        last = self._reported or self._session.run.now.last
        no_dare = (why_no_dare(last) or OWN_LEVEL) if last else "run a protocol first"
        no_draft = "This game has no draft file. Type run FILE."
        return {
            "edit": no_draft,
            "protocols": no_draft,
            "why": "That asks about a failing run, and there is none. Type run first.",
            "steps": "That lists every step of a failing run, and there is none.",
            "hint": "This level has no hints.",
            "dare": f"You cannot dare a friend: {no_dare}.",
            "longer": "A longer attack needs a protocol that has just won.",
            "prove": "That needs a win that is only tested, and that the game has not tried to prove yet.",
            "finale": "The finale comes after a win." if self._page.finale else "This level has no finale.",
            "next": "You can move on after a win. To leave now, type quit.",
        }.get(word, f"There is no command “{clean(word, 40)}”.")

    def _print_sections(self, word: str) -> None:
        for section in sections(self._page)[_SECTIONS[word]]:
            self._console.say(f"{section.title}:")
            for term, text in section.items:
                if text:
                    self._console.item("  ", f"{term.removesuffix(':')}: {text}" if term else text)
                else:
                    self._console.line(f"  {term}")

    def _text(self, file: str = "") -> OrdersText:
        if not file and not (self._draft and self._draft.path.is_file()):
            return text_of(self._session.run.now.text, "")
        return read_text(file or str(self._draft and self._draft.path))

    def _show(self) -> None:
        for number, line in enumerate("\n".join(self._text().lines).rstrip().split("\n"), 1):
            self._console.line(f"{number:>3}  {line}".rstrip())

    def _edit(self) -> None:
        assert self._draft is not None
        self._draft.create(self._session.run.now.text)
        if problem := edit_file(self._draft.path):
            raise Refused(problem)

    def _run(self, file: str) -> None:
        source, said = self._text(file), {""}

        def say_score(progress: AttackFindings) -> None:
            if self._console.terminal and progress.score not in said:
                said.add(progress.score)
                self._console.notify(progress.score)

        self._play(moves.Write("\n".join(source.lines)))
        self._print_rematch()
        previous = self._last_result
        self._play(moves.Dispatch(), following(self._page, self._session.run.now.text, say_score))
        ruling = as_typed(self._session.run.now.last, source)
        if (edit := last_edit(previous, ruling)) and edit.text:
            self._console.say(edit.text)
        self._print_report(ruling)
        if ruling.verdict.holds:
            self._print_win()
            if self._unproved:
                self._console.say("To search for a proof, type prove. It cannot change your stars.")

    def _print_win(self) -> None:
        missing = [each.why for each in self._session.stars if not each.earned]
        why = f": {'; '.join(missing)}" if missing and self._page.target else ""
        earned = len(self._session.stars) - len(missing)
        result = f"You win! You have {earned} of 3 stars{why}." if earned else FIX_ALONE
        if missing and self._page.win_earns_all:
            result += f" {WIN_EARNS_ALL}"
        mark = attack_mark(self._level, self._home)
        if mark and mark.stars != earned:
            result = mark.sentence
        elif mark and not (earned and self._console.scripted):
            result += f" {mark.sentence}"
        with self._console.ranked(Rank.VERDICT):
            self._console.say(f"{self._level.text.won} {result}")

    def _break_by_hand(self) -> None:
        PlainAttack(self._console, self._session, self._play).play()
        has_fix = self._page.target and self._page.target.table.fix
        if has_fix and not self._console.scripted and (mark := attack_mark(self._level, self._home)):
            self._console.say(mark.sentence)

    def _print_rematch(self) -> None:
        page, now = self._page, self._session.run.now
        if page.target and now.attack.best:
            with suppress(CodeError):  # The report says what is wrong.
                played = rematch(page.target, now.attack.best, read(page, now.text))
                self._console.say(rematch_words(page, played))
                if change := what_changed(page.target, now.attack.best, played):
                    self._console.say(change.text)

    @property
    def _last_result(self) -> Ruling | None:
        """The result of the last text that could be run."""
        earlier = (node.run.now.last for node in self._session.step.position.node.back())
        return next((each for each in (self._reported, *earlier) if each and not each.mistake), None)

    @property
    def _unproved(self) -> Ruling | None:
        last = self._reported or self._session.run.now.last
        return last if last and last.verdict.holds and awaits_proof(last) else None

    def _prove(self) -> None:
        assert self._unproved is not None
        self._print_report(ruling := with_proof(self._unproved, store=self._store))
        if ruling.verdict.holds:
            self._console.say(proof_note(ruling))

    def _run_live(self) -> None:
        source = self._text()
        try:
            clock = live_clock(self._page, read(self._page, tidied("\n".join(source.lines))))
        except CodeError as error:
            raise source.error(error.line, source.message_for(error, error.line)) from None
        with suppress(Ended):
            PlainProtocolCluster(self._console, open_protocol(clock, f"{self._level.title}, live")).play()

    def _attack_longer(self) -> None:
        effort = (self._reported.effort if self._reported else 1) * LONGER
        self._console.notify(f"Attacking {effort:,} times as long as usual.")
        self._print_report(rule(self._page, self._session.run.now.last.text, effort=effort))

    def _print_report(self, ruling: Ruling) -> None:
        self._reported, self._why = ruling, None
        for part in report(ruling, self._console.terminal or _TABLE_WIDTH):
            with self._console.ranked(Rank.VERDICT if part == failure_note(ruling) else Rank.REPLY):
                if isinstance(part, str):
                    self._console.say(part)
                else:
                    for line in part:
                        self._console.line(line)

    @property
    def _failure(self) -> Ruling | None:
        last = self._reported or self._session.run.now.last
        return last if last and last.verdict.attack else None

    def _print_steps(self) -> None:
        """Print every step of the failing run, and the limits of the search that found it."""
        if (failure := self._failure) and (narrator := narrator_of(failure)):
            for text in (*steps(narrator), *caveats(failure)):
                self._console.say(text)

    def _ask_why(self, words: str) -> None:
        if self._why is None:
            narrator = narrator_of(self._failure) if self._failure else None
            assert narrator is not None
            self._why = PlainWhy(self._console, narrator)
        self._why.ask(words)
        if not words.strip():
            self._console.say(WHY_HELP)

    def _dare(self) -> None:
        assert self._failure is not None
        line = dare_with(self._level, self._failure).line
        self._console.say("Can a friend find the run that breaks your protocol? Send them this line:")
        self._console.line(line)

    def _hint(self) -> None:
        hints = self._level.hints_for(0)
        now, taken = self._session.run.now, self._session.step.position.author_hints
        count = hints_to_take(self._page, now.passed, now.last, taken, self._level)
        for _ in range(count):
            self._play(moves.Hint())
        if count > 1:
            self._console.say(SKIPPED)
        taken = self._session.step.position.author_hints
        if not taken:
            raise Refused(NO_HINT)
        title = hint_title(self._level, now.passed, now.last, taken)
        if self._console.scripted:  # Scripts may look for the released words.
            title = f"Hint {taken} of {len(hints)}"
        self._console.say(f"{title}. {hints[taken - 1].text}")

    def _choose(self, question: str, options: list[str]) -> int:
        return self._console.number(
            f"{question} Or type back.", options, lambda text: text.lower() in ("back", "")
        )

    def _open_saved(self) -> None:
        draft = self._draft
        assert draft is not None
        draft.changed()
        if (old := draft.text) is not None:
            self._play(moves.Write(old))
        saved = saved_texts(self._page, self._session.step.position, draft.copies())
        if (at := self._choose("Which one do you want to load?", list(saved.values()))) < 0:
            return
        draft.changed()  # It may have been saved again in the meantime.
        if draft.text is not None and (draft.text != old or not is_stored_whole(draft.text)):
            draft.keep(draft.text)
        draft.save(list(saved)[at])
        draft.create(list(saved)[at])
        if draft.note:
            self._console.say(draft.note)
            draft.note = ""

    def _finale(self) -> None:
        try:
            self._play_finale()
        except CodeError as error:
            raise Refused(finale_mistake(error)) from None

    def _play_finale(self) -> None:
        ruling, table = self._session.run.now.winners[-1], self._page.file.finale
        if table is None or (run := finale_run(ruling)) is None:
            raise Refused("The enemy found no attack in the finale.")

        def narrator(trace: Trace) -> RunNarrator:
            return RunNarrator(self._page, Story(ruling.program, trace))

        self._console.say(table.story)
        if not run.failure:
            calm = narrator(run)
            options = [calm.sentence(each) for each in calm.story.steps]
            if (at := self._choose("Who stops for good, after which step?", options)) < 0:
                return
            run = with_death(run, calm.story.steps[at].at, calm.story.steps[at].process)
        result = (
            [narrator(run).text, table.lesson] if run.failure else ["The others finish. Try another moment."]
        )
        for rank, texts in ((Rank.REPLY, steps(narrator(run))), (Rank.VERDICT, result)):
            with self._console.ranked(rank):
                for text in texts:
                    self._console.say(text)
