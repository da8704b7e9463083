"""What grading finds out about a submission and each of its attempts."""

from dataclasses import dataclass, field, replace
from typing import Literal, NamedTuple

from engine.language.setup import Handlers
from levels.course.grading.matching.signatures import Signature
from levels.course.grading.ownership.owners import Source
from levels.course.grading.replaying.attempt_analysis import AttemptAnalysis
from levels.course.grading.replaying.failed_tries import LastTry
from levels.course.identity import Identifier
from levels.course.night_marks import ATTACK
from levels.game.stars import NightWin

Verdict = Literal[
    "ok", "other-student", "other-level", "edited", "unfinished", "missing", "unreadable", "pending", "disputed"
]


class Suspicion(NamedTuple):
    """Why the lecturer must decide whether a valid attempt counts. One decision can settle all of a `kind`."""

    kind: Literal["solution", "exam", "early", "several"]
    text: str


class RecordedResult(NamedTuple):
    """The result at a blank page that a file records, and that an earlier judge may have given.

    Attributes:
        stars: 0 if it records no win.
        weathers: how many weathers with faults its best protocol got past.
        is_bound: whether the file lacks that count, so that it is only the highest that is possible.
    """

    stars: int
    weathers: int
    is_bound: bool = False


class Winner(NamedTuple):
    """The cards that won a night, or for night 0 the last text that won a page. `digest` is the play digest."""

    digest: str
    night: int
    orders: Handlers | str


@dataclass(frozen=True, slots=True)
class Attempt:
    """One attempt at a level.

    Attributes:
        verdict, reason: how it is judged, and why in a sentence.
        solved, stars, moves: the result of the replay, and the number of moves.
        counts: whether its result counts for the student.
        right: how many answers are right, if this is an exam.
        bet: whether the bet, or else the predictions, were right; None if none was made.
        traits: values unique to this attempt: its random ID and its move times. Empty in old files.
        began, seconds, help: when it began (UTC), how long it took, how often the oracle was asked. These
            are unverified, and None or "" if the file lacks them.
        course: its tries and losing moves, if requested.
        player: the ID that determined its variant, which in a group or under blind marking is not the owner's.
        fingerprint: a hash of its content, whichever file it is in.
        stages: how many stages its level has; 0 unless it is from a pack of format 2 or later.
        stage_stars, unaided: the stars after each stage that was won, and how many of those had the third star.
        remarks: the clauses of `reason` that follow the number of stars.
        version: the number of the earlier version of the homework that it is graded on; 0 for the current one.
        overruled: the verdict that it would have without the earlier versions; "" if they played no part.
        wins, hinted: see `Score`. `wins` is None unless the level was marked by night, or by attack and fix.
        scores: if it is solved, the name and value of each score of its orders or protocols.
        signatures: digests of its edits and protocols, if requested.
        analysis_error: the name of an exception that left `course` or `signatures` incomplete; "" if none.
        beaten_by: if it is "pending", what another attempt needs to make it irrelevant; "" if none can.
        last_try: why its last try failed, if requested. Only a file's last attempt at a level has one.
        tested: whether a protocol that won is tested, not proved.
        has_tested_winner: the same, even if the level is not solved because its attack is missing.
        claim: what its file records, if that is more than the judge gives.
        winners: its winning protocols, for the oral check.
    """

    level: str
    verdict: Verdict
    reason: str
    solved: bool = False
    stars: int = 0
    moves: int = 0
    counts: bool = False
    right: int | None = None
    bet: bool | None = None
    traits: tuple[str, ...] = ()
    began: str = ""
    seconds: int | None = None
    help: int | None = None
    course: AttemptAnalysis | None = None
    player: str = ""
    fingerprint: str = field(default="", compare=False)
    stages: int = 0
    stage_stars: tuple[int, ...] = ()
    unaided: int = 0
    remarks: tuple[str, ...] = field(default=(), compare=False)
    version: int = 0
    overruled: str = ""
    wins: tuple[NightWin, ...] | None = None
    hinted: frozenset[int] = frozenset()
    scores: tuple[tuple[str, int], ...] = ()
    signatures: tuple[Signature, ...] = ()
    analysis_error: str = ""
    beaten_by: Literal["", "a win", "full marks"] = ""
    last_try: LastTry | None = None
    tested: bool = False
    has_tested_winner: bool = field(default=False, compare=False, repr=False)
    suspicion: Suspicion | None = None
    claim: RecordedResult | None = None
    winners: tuple[Winner, ...] = field(default=(), compare=False, repr=False)

    def as_claimed(self) -> Attempt:
        """The attempt as it would be if its `claim` were true."""
        if self.claim is None:
            return self
        stars, weathers, _ = self.claim
        claimed = replace(self, verdict="ok" if stars else "unfinished", solved=stars > 0, stars=stars)
        if self.wins is None:
            return replace(claimed, stage_stars=(0,) * min(weathers, self.stages))
        attacks = (each for each in self.wins if each.stage == ATTACK)
        return replace(claimed, wins=(*attacks, *(NightWin(at + 1, False, False) for at in range(weathers))))


@dataclass(frozen=True, slots=True)
class Graded:
    """A submission after its attempts were replayed.

    Attributes:
        student: the ID of its student; "" if nobody is named.
        source: what identified the student.
        problem: why some or all of it is unreadable; "" otherwise.
        late: whether the learning platform marks it as late.
        time, submitted: see `Submission`.
        others: how many attempts are at levels that are not part of the homework.
        foreign: see `Submission`.
        teammates: the other members, if a group submitted it.
        account: the Canvas or Moodle account it came from, if known.
        doubt: why its owner, or one of its owners, could not be identified.
        unknown_player: an ID in its attempts that is not in the roster.
        other_pack: the pack its attempts are from, if that is not the one being graded.
        pending: whether the `problem` is only that the time limit was reached.
        was_cut_short: whether its worker failed outside any attempt.
        is_misplaced: see `Submission`.
        players: the IDs in its saved games.
        candidates: the students who fit its name equally well, if nothing else tells whose it is.
        enemy_error: why the enemy was unavailable for one of its searches; "" if it never was.
    """

    file: str
    student: str = ""
    source: Source = ""
    attempts: tuple[Attempt, ...] = ()
    problem: str = ""
    late: bool = False
    time: tuple[int, ...] = ()
    others: int = 0
    foreign: bool = False
    teammates: tuple[str, ...] = ()
    account: Identifier | None = None
    doubt: str = ""
    unknown_player: str = ""
    other_pack: str = ""
    submitted: str = ""
    pending: bool = False
    was_cut_short: bool = False
    is_misplaced: bool = False
    players: tuple[str, ...] = ()
    candidates: tuple[str, ...] = ()
    enemy_error: str = field(default="", repr=False)
