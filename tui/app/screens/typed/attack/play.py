"""What the screens of an attack share: saving its moves, undo, hints, and leaving."""

from collections.abc import Callable, Sequence
from functools import partial
from threading import Event
from time import monotonic, sleep
from typing import Final

from textual.content import Content
from textual.widgets import Static
from textual.worker import get_current_worker

from engine.checker.by_hand.decisions import Decision, DecisionError
from engine.checker.by_hand.position import AttackPosition
from engine.checker.by_hand.rules import HarmlessCalmError
from engine.language.parse.syntax import CodeError
from engine.language.program import Program
from engine.oracle.question import SearchLimits
from engine.simulator.host import SimulatorUnavailableError
from engine.util.grammar import upper
from levels.format.page.attack import Target
from levels.format.page.page import Page, page_of
from levels.format.tracks import Track
from levels.game import moves
from levels.game.move_rules import Refused
from levels.game.play import play
from levels.game.position import Step
from levels.game.session import Session
from levels.game.stars import Star
from levels.typed.attack import words
from levels.typed.attack.dead_ends import Adviser, Attack, AttackHint, DeadEnd, Lookout
from levels.typed.attack.progress import AttackProgress, advanced, attack_text, position_after
from levels.typed.attack.random_play import samples
from levels.typed.certify import level_mistake
from tui.app.input.keymap import BY_ID
from tui.app.screens.base import GameScreen
from tui.app.screens.campaign.after_win import go_on
from tui.app.screens.dialogs import Hint, Notice, PaidHelp
from tui.app.screens.typed.attack.board import AttackBoard
from tui.app.screens.typed.attack.dialogs import AdviceNotice, calm_notice
from tui.app.screens.worker import QUICK, Wait, Worker
from tui.platform import IN_BROWSER, jobs_block_input, run_job, yield_to_ui
from tui.view.campaign.navigation import switch_track
from tui.view.campaign.path_attack import OFFER, attack_criteria, is_path_attack, record_attack
from tui.view.draw.lines import Span
from tui.view.results.ending import Ending


def saved_attack(session: Session) -> tuple[Page, Program, AttackPosition, Sequence[AttackPosition]]:
    """The arguments of the `AttackBoard` that resumes a game's attack."""
    assert session.level is not None
    page = page_of(session.level)
    assert page.target is not None
    now = position_after(page.target, session.run.now.attack.decisions)
    return page, page.target.starter, now, samples(page, now.path[0])


class AttackPlay:
    """Plays an attack on a screen. `follow` makes the move that a hint suggests, in place of `go`."""

    def __init__(
        self,
        screen: AttackBoard,
        session: Session,
        follow: Callable[[AttackPosition, Decision], None] | None = None,
    ) -> None:
        assert session.level is not None
        assert screen.page.target is not None
        self._screen, self._session, self._level = screen, session, session.level
        self._target, self.table = screen.page.target, screen.page.target.table
        self._adviser, self._follow = Adviser(self._target), follow or self.go
        self.worker, self.warning = Worker(screen, self.look_ahead), DeadEndLine(self._target)
        self.furthest = screen.now
        """The position that redo leads toward."""
        self._nudges = 0

    @property
    def is_on_path(self) -> bool:
        """Whether the attack completes the level. It is asked each time, since the fix changes the track."""
        game = self._screen.game
        return is_path_attack(game.pack, game.home, self._session)

    @property
    def progress(self) -> AttackProgress:
        progress: AttackProgress = self._session.run.now.attack
        return progress

    def victory(self) -> Sequence[Span]:
        """What a successful attack did, and its lesson."""
        screen, lesson = self._screen, " ".join((self.table.broken or "").split())
        consequence = upper(screen.inspection.narrator.consequence)
        banner = f"{screen.game.glyphs.star} You broke it!"
        if self.is_on_path:
            banner = f"V I C T O R Y  {self._path_stars()}"
        return (banner, "loyal bold solid"), (f" {consequence}", "loyal bold"), (lesson, "plain")

    def ending(self) -> Ending:
        """The same as the result of any other level."""
        screen = self._screen
        stars: tuple[Star, ...] = ()
        if self.is_on_path:
            record_attack(screen.game.home, self._session)
            stars = tuple(Star(title, earned, "") for title, earned in attack_criteria(self._session).items())
        is_perfect = all(each.earned for each in stars)
        return Ending(
            "Victory" if stars else "You broke it",
            True,
            upper(screen.inspection.narrator.consequence),
            (" ".join(f"{self.table.broken or ''} {words.score(screen.page, screen.now)}".split()),),
            stars,
            invitation=self._another_star()
            or ("" if is_perfect else "Three stars need the best score, and no costly hint."),
        )

    def _path_stars(self) -> str:
        glyphs, stars = self._screen.game.glyphs, record_attack(self._screen.game.home, self._session)
        return " ".join(glyphs.star * stars + glyphs.star_open * (3 - stars))

    def score(self) -> str:
        return f"{words.score(self._screen.page, self._screen.now)} {self._another_star()}".rstrip()

    def _another_star(self) -> str:
        if not self.progress.may_gain_star(self.table.par, bool(self._level.deal)):
            return ""
        return f"For another star, undo ({self._screen.game.keyring.key('undo')}) and find a shorter way."

    def inactive_commands(self) -> set[str]:
        now = self._screen.now
        applies = {"undo": now.previous, "restart": now.previous, "redo": now is not self.furthest}
        applies |= {"attack-run": now.is_broken, "hint": not now.is_broken}
        return {id for id, does in applies.items() if not does}

    def command(self, id: str, run: Callable[[], None]) -> None:
        """Run a command once the last move is saved. Leaving first cancels a search."""
        if not (id == "leave" and self.worker.interrupt()):
            self.worker.after_current_job(run)
        else:
            self.look_ahead()

    def look_ahead(self) -> None:
        """Look for a dead end, if hints are allowed. A board with a forecast shows the outcome anyway."""
        if self._level.move_hints and not self.table.forecast:
            self.warning.examine(self._screen.now, (self.progress.best, *self._adviser.found))

    # Moves.

    def go(self, start: AttackPosition, decision: Decision | None = None) -> None:
        """Go to a position, or on from it, and save the attack in the game."""

        def work(limits: SearchLimits) -> tuple[AttackPosition, moves.Move, Step]:
            after = advanced(self._target, start, decision) if decision else start
            move = moves.Write(attack_text(after.decisions))
            return after, move, play(self._session.step.position, move, limits)

        def done(found: tuple[AttackPosition, moves.Move, Step]) -> None:
            after, move, step = found
            self._session.commit_moves([(move, step)])
            self.furthest = after if decision else self.furthest
            self._screen.show(after)

        self.warning.cancel()
        self.worker.start(work, done, QUICK, self._failed)

    def _failed(self, error: Exception) -> None:
        if isinstance(error, HarmlessCalmError):
            self._screen.app.push_screen(calm_notice(error.after, self.table.quiet))
        elif isinstance(error, DecisionError):
            self._screen.announce(words.refusal(error))
        elif isinstance(error, SimulatorUnavailableError):
            self._screen.announce(error.in_one_line)
        elif isinstance(error, CodeError):
            self._screen.announce(f"That move {level_mistake(error)}")
        elif isinstance(error, Refused):
            self._screen.announce(str(error))
        else:
            raise error

    def undo(self) -> None:
        if self._screen.now.previous:
            self.go(self._screen.now.previous)
        else:
            self._screen.announce(BY_ID["undo"].idle)

    def redo(self) -> None:
        if self._screen.now is self.furthest:
            self._screen.announce(BY_ID["redo"].idle)
        else:
            self.go(self.furthest.path[len(self._screen.now.path)])

    def restart(self) -> None:
        self.go(self._screen.now.path[0])

    # Hints.

    def hint(self) -> None:
        nudges = [each for each in self.table.hints if words.is_free(self._level, each)]
        if self._screen.now.is_broken:
            self._screen.announce("You have broken it already.")
        elif self._nudges < len(nudges) and not self.progress.is_hinted:
            self._nudges += 1
            title = f"Free hint {self._nudges} of {len(nudges)}"
            self._screen.app.push_screen(Hint(title, ["\n\n".join(nudges[: self._nudges])], self.hint))
        elif not (self._level.move_hints or (self.table.fix and not self.progress.best)):
            self._screen.announce(words.NO_ADVICE)
        elif self._session.asking_costs:
            text = "\n\n".join((*nudges, words.advice_warning(self._level, bool(self.progress.best))))
            question = PaidHelp("More help?", text, yes="yes", no="no, keep trying")
            self._screen.app.push_screen(question, lambda yes: self._help() if yes else None)
        else:
            self._help()

    def _help(self) -> None:
        if self._level.move_hints:
            self._ask_enemy()
        else:
            self._pay_for_help(lambda: self._screen.dismiss(None))

    def _pay_for_help(self, then: Callable[[], object]) -> None:
        move = moves.Write(attack_text(self._screen.now.decisions, is_hinted=True))
        self.worker.play(self._session, move, lambda _: then(), failed=self._failed)

    def _ask_enemy(self) -> None:
        now = self._screen.now

        def found(advice: AttackHint) -> None:
            text = words.advice_words(now, advice)
            if not advice.rest:
                self._screen.announce(text)
                return
            notice = AdviceNotice(text, partial(self._follow, now.path[-1 - advice.undo], advice.rest[0]))
            self._pay_for_help(lambda: self._screen.app.push_screen(notice))

        wait = Wait("The enemy is searching on from here", has_bar=False, has_count=False)
        self.warning.cancel()
        self.worker.start(
            lambda limits: self._adviser.advice(now.decisions, lambda: limits.stopped),
            found,
            wait,
            self._failed,
        )

    # Leaving.

    def finish(self) -> None:
        screen, level = self._screen, self._level
        if self.is_on_path:
            screen.game.finished.add(level.id)
            screen.app.push_screen(
                PathWin(
                    level.title,
                    level.text.won,
                    partial(go_on, screen.game, level.id, screen.leave_game),
                    self._fix,
                )
            )
            return
        if self.table.fix:
            self._screen.dismiss(None)
            return
        glyphs = self._screen.game.glyphs
        stars = [
            f"{glyphs.star if e.earned else glyphs.star_open} {upper(e.why)}." for e in self._session.stars
        ]
        self._screen.game.finished.add(self._level.id)
        notice = Notice("You broke it", [" ".join(self._level.text.won.split()), "", *stars], "leave")
        self._screen.app.push_screen(notice, lambda _: self.leave())

    def _fix(self) -> None:
        switch_track(self._screen.game.pack, self._screen.game.home, Track.WRITE_PROTOCOLS)
        self._screen.dismiss(None)

    def leave(self) -> None:
        if self.table.fix and self.progress.best and not self.is_on_path:
            self._screen.dismiss(None)
        else:
            self._screen.leave_game()


# The dialog after the attack of a page on the main path.


class PathWin(Notice):
    """Tells the level's story, and offers the typed fix. Closing it in any other way calls nothing."""

    KEYS = (("enter", "next level"), ("f", "fix the code"))
    BINDINGS = [("enter", "choose(False)", "next level"), ("f", "choose(True)", "fix the code")]

    def __init__(self, title: str, story: str, go_on: Callable[[], None], fix: Callable[[], None]) -> None:
        super().__init__(title, (" ".join(story.split()), "", OFFER))
        self._go_on, self._fix = go_on, fix
        self.add_class("-wide")

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return self.KEYS

    def action_choose(self, wants_fix: bool) -> None:
        self.dismiss(None)
        self.app.call_next(self._fix if wants_fix else self._go_on)


# The line below the board that warns of a dead end, and the background search behind it.

_HEAD_START_SECONDS: Final = 0.15
"""The delay before a search, so that the move is drawn first, and quick moves start only one search."""
_SLICE_SECONDS: Final = 0.001
_PAUSE_SECONDS: Final = 0.0001


class DeadEndLine(Static):
    """Warns the player that their attack seems unable to succeed from here.

    It is hidden unless there is a warning. No key ever waits for its search.
    """

    DEFAULT_CSS = "DeadEndLine { display: none; height: auto; padding: 0 1; }"

    def __init__(self, target: Target) -> None:
        super().__init__()
        self._lookout, self._cancelled = Lookout(target), Event()
        self.dead_end: DeadEnd | None = None

    def cancel(self) -> None:
        self._cancelled.set()

    def examine(self, now: AttackPosition, known: Sequence[Attack]) -> None:
        """Search from a position. A warning about an earlier one on its path stays until the answer comes."""
        self.cancel()
        made, old, is_open = now.decisions, self.dead_end, self._lookout.needs_search(now, known)
        self._cancelled = cancelled = Event()
        stays = is_open and old and made[: len(old.made)] == old.made
        self._show(old._replace(made=made) if old and stays else None, cancelled)
        if is_open:
            run_job(self, partial(self._search, made, known, cancelled), group="dead end")

    def _search(self, made: Attack, known: Sequence[Attack], cancelled: Event) -> None:
        worker, resumed_at = get_current_worker(), monotonic()

        def is_cancelled() -> bool:
            nonlocal resumed_at
            if IN_BROWSER:
                yield_to_ui()
            elif monotonic() - resumed_at > _SLICE_SECONDS:
                sleep(_PAUSE_SECONDS)  # This releases the GIL, for which the UI would wait 5 ms each time.
                resumed_at = monotonic()
            return cancelled.is_set() or worker.is_cancelled

        if jobs_block_input() or (not IN_BROWSER and cancelled.wait(_HEAD_START_SECONDS)):
            return
        found = None
        for found in self._lookout.warnings(made, known, is_cancelled):
            self.call_later(self._show, found, cancelled)
        if found is None:
            self.call_later(self._show, None, cancelled)

    def _show(self, found: DeadEnd | None, cancelled: Event) -> None:
        if cancelled.is_set():
            return
        self.dead_end, self.display = found, bool(found)
        if found:
            assert isinstance(self.screen, GameScreen)
            way_back = found.way_back(f"undo ({self.screen.game.keyring.key('undo')})")
            self.update(
                Content.assemble((found.finding, "$gold bold" if found.proof else "$gold"), " ", way_back)
            )
