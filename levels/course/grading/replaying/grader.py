"""Replays the attempts in a submission on the lecturer's copy of the levels.

The result recorded in a file is only checked. What the moves actually do is what counts.
"""

import hashlib
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from engine.model.versions import RulesVersion
from engine.simulator.host import SimulatorUnavailableError
from levels.course.assignment_folder import played_versions, unrestricted
from levels.course.grading.graded import Attempt, Graded, Suspicion, Verdict
from levels.course.grading.homework import Homework
from levels.course.grading.matching.known_protocols import KnownProtocols
from levels.course.grading.matching.signatures import EditHistory
from levels.course.grading.ownership.owners import Owners, owners_of, player_id
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.platforms.downloads import parse_path
from levels.course.grading.replaying.assigned_variants import ByTable, VariantLookup
from levels.course.grading.replaying.attempt_analysis import AttemptAnalysis, analyze_attempt
from levels.course.grading.replaying.attempt_result import (
    earlier_format,
    format_mismatch,
    with_lines_waived,
    with_result,
)
from levels.course.grading.replaying.failed_tries import AnalysisErrors, Tries
from levels.course.grading.replaying.searches import (
    CardSearches,
    FixSearches,
    Guard,
    Interrupted,
    Needs,
    PageSearches,
    RecentResults,
    Searches,
)
from levels.course.identity import same_id
from levels.course.night_marks import has_attack
from levels.course.pack import Pack
from levels.course.roster import Roster
from levels.course.variants import variants
from levels.format.level import Level
from levels.format.play_digest import identity
from levels.format.play_id import fits
from levels.format.upgrade.archived_levels import played_version
from levels.game.homework import has_own_deal
from levels.game.level_cache import SharedLevelCache
from levels.game.move_rules import Refused
from levels.game.opening import OTHER_NIGHTS, level_for_transcript, replay
from levels.game.position import Position
from levels.game.practice import FULL_SERIES
from levels.game.session import LevelSession, Session
from levels.store.transcript import Header, Move, Transcript, TranscriptError, transcripts_in

if TYPE_CHECKING:
    from levels.format.verdict_store import VerdictStore

MIN_IDENTICAL_TIMES: Final = 10
"""The number of identical move times that rules out a coincidence."""

UNCHECKED: Final = "the variant's owner was not checked, because no key was given"

REWORDED: Final = "the variant's owner was not checked, because the level was reworded after it was played"

EARLIER_FORMAT: Final = "played from a pack of format {}, and graded as such"

LEFT_EARLY: Final = "it was played in the campaign, and moved on before the end of a series of cases"

_OTHER_PACK: Final = "this attempt is from the pack {}: pass that pack with --levels"

NOT_GRADED: Final = "not graded yet, because {}"

SEED: Final = 0
"""The seed the game always uses. Any other would change the random draws."""


class Grader:
    """Grades submissions in sequence, building and solving each stage only once.

    `given` looks up each student's variant; None if all have the same. `courses` enables the slower search for
    losing moves.
    """

    feedback = False
    """Whether to explain the last try at each level."""
    exact_scores = True
    """Whether to search the protocols that may improve a score, but cannot earn a star."""
    best_only = False
    """Whether a win at a blank page leaves the file's attempts without one unsearched, and so "pending"."""
    only = ""
    """The one level whose attempts are graded; "" for all."""
    guard = Guard()
    """Replaced in a worker process, to limit each attempt and each search."""
    verdicts: "VerdictStore | None" = None
    """Set in a worker process, to share verdicts with the others. It must never be a player's cache."""
    untimed: Callable[[], AbstractContextManager[object]] = nullcontext
    """Set in a worker process, to stop its clock during work that is bounded and earns no marks."""

    def __init__(
        self,
        homework: Homework,
        roster: Roster | None = None,
        given: VariantLookup | None = None,
        courses: bool = False,
    ) -> None:
        self.homework, self.roster, self.given, self.courses = homework, roster, given, courses
        self.compares = courses
        self._level_cache = SharedLevelCache()
        self._recent = RecentResults()
        self._solutions = KnownProtocols(homework)

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.homework, self.roster, self.given), self.options

    @property
    def options(self) -> dict[str, object]:
        names = "courses", "feedback", "exact_scores", "best_only", "compares", "only"
        return {name: getattr(self, name) for name in names}

    def grade(self, hand_in: Submission) -> Graded:
        games: list[Transcript] = []
        problems = [hand_in.problem] if hand_in.problem else []
        for play in transcripts_in(hand_in.raw, hand_in.name) if hand_in.raw and not hand_in.problem else ():
            if isinstance(play, TranscriptError):
                problems.append(f"line {play.line}: {play.message}" if play.line else play.message)
            elif play.header.setting is None:
                games.append(play)
        players = tuple(play.header.student for play in games)
        owners = self._owners(hand_in, players)
        levels = [(play, level) for play in games if (level := self.homework.level(play.header.level))]
        wanted = [each for each in levels if self.only in ("", each[1].id)]
        attempts = self._judge_all(wanted, owners.ids or owners.candidates)
        download = parse_path(hand_in.name)
        unknown = [text for text in players if text and not player_id(self.roster, text)]
        return Graded(
            file=hand_in.name,
            student=owners.ids[0] if owners.ids else "",
            source=owners.source,
            attempts=attempts,
            problem=problems[0] if problems else "",
            late=download is not None and download.late,
            time=hand_in.changed,
            others=len(games) - len(levels),
            foreign=hand_in.foreign,
            teammates=owners.ids[1:],
            account=None if hand_in.is_misplaced else owners.account,
            doubt=owners.doubt,
            unknown_player=unknown[0] if unknown and not self._unverifiable(owners.ids) else "",
            other_pack=max(map(self._other_pack, games), default=""),
            submitted=hand_in.submitted,
            is_misplaced=hand_in.is_misplaced,
            players=players,
            candidates=owners.candidates,
        )

    def roster_facts(self, submission: Submission, graded: Graded) -> object:
        """All that this result has taken from the roster. While it is the same, so is the result."""
        owners = self._owners(submission, graded.players)
        players = [player_id(self.roster, each) for each in dict.fromkeys(graded.players)]
        # The reason for this verdict may name any student.
        is_rejected = any("other-student" in (each.verdict, each.overruled) for each in graded.attempts)
        labels = [each.label for each in self.roster.students] if self.roster and is_rejected else None
        return owners, self._unverifiable(owners.ids), players, labels

    def _owners(self, submission: Submission, players: Sequence[str]) -> Owners:
        if self.homework.student:
            return Owners((self.homework.student,), "assignment")
        return owners_of(submission.name, self.roster, players, submission.submitters)

    def _other_pack(self, play: Transcript) -> str:
        pack = self.homework.pack
        return "" if pack is not None and pack.id == play.header.pack else play.header.pack

    def _unverifiable(self, owners: Sequence[str]) -> bool:
        """Whether the owners' real IDs are unknown: under blind marking, or for a group without a roster."""
        if self.roster is None:
            return len(owners) > 1
        return any(id in self.roster.by_id and self.roster.by_id[id].anonymous for id in owners)

    def _judge_all(
        self, plays: Sequence[tuple[Transcript, Level]], owners: Sequence[str]
    ) -> tuple[Attempt, ...]:
        """The attempts that claim a win go first, since they can make the others irrelevant."""
        by_time = sorted(range(len(plays)), key=lambda number: plays[number][0].header.began)
        latest = {plays[number][1].id: number for number in by_time}
        attempts, won = dict[int, Attempt](), set[str]()
        for number in sorted(range(len(plays)), key=lambda number: not _claims_win(plays[number][0])):
            play, level = plays[number]
            # A win with a hinted attack can earn less than an unfinished attempt.
            is_beaten = level.is_page and not has_attack(level) and level.id in won and not _claims_win(play)
            needs = Needs(
                mark=not (is_beaten and self.best_only),
                every_try=self.courses,
                last_try=self.feedback and latest[level.id] == number,
                scores=self.exact_scores,
            )
            try:
                with self.guard.step(f"attempt {number}", level.id):
                    attempt = self._judge_attempt(play, level, owners, needs)
            except Interrupted as error:
                reason = NOT_GRADED.format(error)
                attempt = Attempt(level.id, "pending", reason, moves=len(play.moves), began=play.header.began)
            if attempt.verdict == "pending" and is_beaten:
                attempt = replace(attempt, beaten_by="a win")
            if attempt.verdict == "ok" and attempt.solved:
                won.add(level.id)
            attempts[number] = replace(attempt, fingerprint=_fingerprint(play))
        return tuple(attempts[number] for number in range(len(plays)))

    def _judge_attempt(self, play: Transcript, level: Level, owners: Sequence[str], needs: Needs) -> Attempt:
        """Judge an attempt as the work of one of the file's owners."""
        player = player_id(self.roster, play.header.student)
        if self._unverifiable(owners) and play.header.student:
            owners = [play.header.student]
        try:
            for student in [player] if player in owners else owners or [""]:
                attempt = self._attempt(play, level, student, needs)
                if attempt.verdict != "other-student":
                    break
        except MemoryError, SimulatorUnavailableError:
            raise
        except Exception as error:
            # Submissions can contain anything. A bug in the game must not cost other attempts their marks.
            reason = f"the game cannot replay this attempt ({type(error).__name__})"
            attempt = Attempt(level.id, "unreadable", reason, moves=len(play.moves))
        return attempt

    def _attempt(self, play: Transcript, level: Level, student: str, needs: Needs) -> Attempt:
        header = play.header
        attempt = Attempt(
            header.level,
            "ok",
            "",
            moves=len(play.moves),
            traits=tuple(_copy_fingerprints(play)),
            began=header.began,
            seconds=play.times[-1] if play.times else None,
        )
        if header.nights != level.set_nights and self.homework.pack:
            return replace(attempt, verdict="other-level", reason=as_clause(OTHER_NIGHTS))
        # A level file's games have its ID as their pack.
        if header.pack and not self.homework.pack and (header.deal or header.pack != header.level):
            return replace(attempt, verdict="other-level", reason=_OTHER_PACK.format(header.pack))
        exact = self._identify(level, header, student)
        found = exact or self._identify_reworded(level, header, student)
        if found is None:
            changed = "this level differs from your copy: one of the two was changed after it was assigned"
            if self._other_pack(play):
                changed = _OTHER_PACK.format(header.pack)
            return replace(attempt, verdict="other-level", reason=changed)
        level, expected, played = found
        tries = Tries() if self.courses and (played.has_nights or played.is_page) else None
        edits = EditHistory() if self.compares and (played.has_nights or played.is_page) else None
        errors = AnalysisErrors()

        def watch(position: Position) -> None:
            with errors.caught():
                for each in (tries, edits):
                    if each is not None:
                        each.watch(position)

        try:
            form = self.homework.pack.under_own_rules(played) if header.deal and self.homework.pack else played
            form = (self.homework.pack.with_scheme(form) if self.homework.pack else form).as_homework()
            searches = self._searches(play, form, needs)
            results = searches.result if searches else None
            replayed = replay(
                play, form, self._level_cache, self.verdicts, rough=True, watch=watch, results=results
            )
        except Refused as refused:
            return replace(attempt, verdict="other-level", reason=as_clause(str(refused)))
        if (
            played.has_nights
            and RulesVersion(header.rules).scores_lines_and_tests
            and self.homework.pack
            and not header.pack
        ):
            replayed = with_lines_waived(replayed)
        attempt = with_result(attempt, replayed)
        if tries and searches:
            tries.forget(searches.skipped)
        if self.courses:
            attempt = replace(attempt, course=self._analysis(replayed.session, play.moves, tries, errors))
        if edits:
            with self.untimed(), errors.caught():
                attempt = replace(attempt, signatures=edits.signatures())
        if self.compares and played.is_page:
            with self.untimed(), errors.caught():
                texts = (each.text for each in replayed.session.run.now.winners)
                if solution := self._solutions.pasted(played.id, texts):
                    attempt = replace(attempt, suspicion=Suspicion("solution", f"it won with {solution}"))
        if searches and needs.last_try:
            with errors.caught():
                attempt = replace(attempt, last_try=searches.last_try())
        if searches and searches.incomplete:
            errors.first = errors.first or "a search did not finish"
        attempt = replace(attempt, analysis_error=errors.first)
        owner = player_id(self.roster, header.student)
        attempt = replace(attempt, player=header.student if owner and self.given else student)
        if owner and student and same_id(owner) != same_id(student):
            return _rejected(
                attempt, "other-student", f"the attempt names {self._label(header.student)} as its student"
            )
        if played is not expected and self.given is None:
            attempt = _with_remark(attempt, UNCHECKED)
        elif played is not expected and not exact:
            # Labels and display names help to select the variants, and the old ones are gone.
            attempt = _with_remark(attempt, REWORDED)
        elif played is not expected:
            whose = self._describe_owner(level, played)
            if header.student and not owner and header.student != student:
                whose += f"; it names “{header.student}”, who is not in the roster"
            return _rejected(attempt, "other-student", f"it was played on {whose}")
        if header.deal and not has_own_deal(header):
            return _rejected(attempt, "other-student", "it was dealt for another student")
        if self.homework.pack:
            attempt = _with_format_checked(attempt, header, played, self.homework.pack)
            if not attempt.counts:
                return attempt
        if header.seed != SEED:
            reason = f"the game plays levels with the seed {SEED}, not {header.seed}"
            return _rejected(attempt, "edited", reason)
        if searches and searches.pending:
            # Its points so far count. Moves that were not replayed may hold help, which costs later attempts.
            attempt = replace(attempt, verdict="pending", reason=NOT_GRADED.format(searches.pending))
            attempt = replace(attempt, beaten_by="full marks" if replayed.whole else "")
            return attempt if needs.mark else replace(attempt, stage_stars=())
        if replayed.reason == FULL_SERIES and not header.pack:
            # The move was legal where it was made, so the file was not edited.
            return _with_remark(attempt, LEFT_EARLY)
        if (
            isinstance(searches, PageSearches)
            and replayed.whole
            and (not replayed.line or searches.explains_stars())
        ):
            claim = searches.claim(attempt.stars)
            if claim is None or self.homework.pack is None or self.homework.pack.had_other_judge:
                return replace(attempt, claim=claim)
        if replayed.line and not exact:
            reason = (
                "this level was reworded, and a move no longer fits it: grade with the copy that was played"
            )
            return _rejected(attempt, "other-level", reason)
        if replayed.line:
            line = play.lines[replayed.line - 1] if play.lines else replayed.line
            return replace(attempt, verdict="edited", reason=f"line {line}: {as_clause(replayed.reason)}")
        return attempt

    def _searches(self, play: Transcript, level: Level, needs: Needs) -> Searches | None:
        """None if the level has no protocols to search. Raises `Refused` as `replay` does."""
        if not (level.is_page or level.has_nights):
            return None
        played = level_for_transcript(play.header, level)
        if played.is_page:
            searches = FixSearches if has_attack(played) else PageSearches
            return searches(played, play.moves, needs, self.guard, self.verdicts, self._recent)
        return CardSearches(played, play.moves, needs, self.guard)

    def _expected(self, level: Level, student: str, named: str) -> Level:
        """The variant that a student was assigned."""
        if self.given is None or not student:
            return level
        return self.given(
            level, student, named if same_id(player_id(self.roster, named)) == same_id(student) else ""
        )

    def _identify(self, level: Level, header: Header, student: str) -> tuple[Level, Level, Level] | None:
        """The version of the level that an attempt is from, the student's variant of it, and the one played."""
        form, found = played_version(level, header.digest), None
        digest = form.play_digest if form else header.digest
        for version in played_versions(level):
            expected = self._expected(version, student, header.student)
            if digest in (expected.play_digest, expected.digest):
                return version, expected, expected
            every = self._variants(version)
            played = next((each for each in every if digest in (each.play_digest, each.digest)), None)
            if played and isinstance(self.given, ByTable) and self.given.accepts(played, student):
                return version, played, played
            # An older table of variants covers one version, and says nothing about the others.
            covered = bool(getattr(self.given, "others", ())) or any(e.digest == expected.digest for e in every)
            if played and covered:
                found = found or (version, expected, played)
        return found

    def _identify_reworded(
        self, level: Level, header: Header, student: str
    ) -> tuple[Level, Level, Level] | None:
        """Like `_identify`, for an attempt at the level under other wording."""
        every = [expected := self._expected(level, student, header.student)]
        # Only wording in the digest can change who gets which variant.
        if identity(level) != level.play_digest:
            every += (each for version in (level, *unrestricted(level)) for each in self._variants(version))
        played = next((each for each in every if fits(identity(each), header.digest, header.play)), None)
        return None if played is None else (level, expected, played)

    def _variants(self, level: Level) -> tuple[Level, ...]:
        pack = self.homework.pack
        varies = pack is not None and pack.assignment is None and level.id not in pack.alike
        return variants(level) if varies else (level,)

    def _describe_owner(self, level: Level, played: Level) -> str:
        given = self.given
        students = []
        if self.roster is not None and given is not None:
            students = [s for s in self.roster.students if given(level, s.id).digest == played.digest]
        whose = "a variant that is not this student's"
        if len(students) == 1:
            whose = f"the variant of {students[0].label}"
        # A student who played the pack instead of their assignment has not copied from anyone.
        return whose + (", or on the pack itself" if played.digest == level.digest else "")

    def _label(self, named: str) -> str:
        student = None if self.roster is None else self.roster.find(named)
        return named if student is None or not student.name else student.label

    def _analysis(
        self, play: Session, moves: Sequence[Move], tries: Tries | None, errors: AnalysisErrors
    ) -> AttemptAnalysis:
        assert isinstance(play, LevelSession)
        with self.untimed():
            if tries is None:
                return analyze_attempt(play, moves)
            nights = tuple(tries.analyzed(errors))
        return AttemptAnalysis(tries.wins, nights=nights, digest=play.level.play_digest)


def _with_format_checked(attempt: Attempt, header: Header, played: Level, pack: Pack) -> Attempt:
    """An attempt from an earlier format of a pack counts only if the pack says `upgraded`."""
    if reason := format_mismatch(header, played, pack):
        return _rejected(attempt, "other-level", reason)
    format = earlier_format(header, played, pack)
    return _with_remark(attempt, EARLIER_FORMAT.format(format)) if format else attempt


def _claims_win(play: Transcript) -> bool:
    return any(move["move"] == "end" and move["won"] for move in play.moves)


def _fingerprint(play: Transcript) -> str:
    header = play.header
    content = ascii((header.student, header.digest, header.seed, header.play, header.began, play.moves))
    return hashlib.sha256(content.encode()).hexdigest()


def _copy_fingerprints(play: Transcript) -> Iterator[str]:
    """Fingerprints that two attempts share only if one is a copy."""
    if play.header.play:
        yield play.header.play
    times = [time for time in play.times if time is not None]
    if len(set(times)) >= MIN_IDENTICAL_TIMES:
        # A copy with a new random number still has the same move times.
        yield hashlib.sha256(repr((play.header.level, times)).encode()).hexdigest()


def _rejected(attempt: Attempt, verdict: Verdict, reason: str) -> Attempt:
    return replace(attempt, verdict=verdict, reason=reason, counts=False)


def as_clause(sentence: str) -> str:
    text = sentence.removesuffix(".")
    return text[:1].lower() + text[1:]


def _with_remark(attempt: Attempt, remark: str) -> Attempt:
    return replace(attempt, reason=f"{attempt.reason}; {remark}", remarks=(*attempt.remarks, remark))
