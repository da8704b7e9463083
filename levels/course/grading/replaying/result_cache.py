"""Caches the result of each stored submission, so that a new decision or deadline needs no replay.

An entry is signed with a secret in the data folder. So only this computer can write one, and a file that
anybody else has put there is never unpickled.
"""

import hmac
import pickle
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import replace
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Final, cast

from levels.course.grading.graded import Graded
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.grader import Grader
from levels.course.keys import read_or_make_key
from levels.course.publishing import game_files
from levels.format.io.errors import LevelErrors
from levels.format.io.files import remove_quietly, replace_bytes
from levels.store.home import Home

_SIGNATURE_BYTES: Final = 32
_NAME_LENGTH: Final = 20


class ResultCache:
    """The results of one `Grader` with its current options. A cache that cannot be used only costs time."""

    def __init__(self, folder: Path, grader: Grader) -> None:
        self._folder, self._grader = folder, grader
        self._options = sha256(ascii(grader.options).encode()).hexdigest()[:8]
        key = grader.given.key if isinstance(grader.given, ByKey) else None
        versions = [(each.digest, each.was_found) for each in (grader.homework, *grader.homework.earlier)]
        self._secret = b""
        with suppress(LevelErrors):
            secret = read_or_make_key(Home.default().path / "grading.key")
            context = ascii((judge_digest(), versions, key, grader.options))
            self._secret = hmac.digest(secret, context.encode(), "sha256")

    def get(self, submission: Submission) -> Graded | None:
        try:
            entry = self._file(submission).read_bytes()
        except OSError:
            return None
        signature, content = entry[:_SIGNATURE_BYTES], entry[_SIGNATURE_BYTES:]
        if not (self._secret and hmac.compare_digest(signature, self._signature(submission, content))):
            return None
        facts, graded = cast("tuple[bytes, Graded]", pickle.loads(content))
        if facts != self._roster_digest(submission, graded):
            return None
        return replace(graded, file=submission.name, time=submission.changed)

    def put(self, submission: Submission, graded: Graded) -> None:
        if self._secret and self._is_final(graded):
            content = pickle.dumps((self._roster_digest(submission, graded), graded))
            with suppress(OSError):
                replace_bytes(self._file(submission), self._signature(submission, content) + content)

    def keep_only(self, digests: Iterable[str]) -> None:
        """Remove the results of any other submission than those with these digests."""
        names = {each[:_NAME_LENGTH] for each in digests}
        for file in self._folder.glob("*"):
            if file.name[:_NAME_LENGTH] not in names:
                remove_quietly(file)

    def _is_final(self, graded: Graded) -> bool:
        """After a limit, a crash or a missing enemy, another run may do better."""
        skipped = "a win" if self._grader.best_only else None
        is_open = (
            e.analysis_error or (e.verdict == "pending" and e.beaten_by != skipped) for e in graded.attempts
        )
        return not (graded.was_cut_short or graded.enemy_error or any(is_open))

    def _file(self, submission: Submission) -> Path:
        return self._folder / f"{submission.digest[:_NAME_LENGTH]}-{self._options}"

    def _signature(self, submission: Submission, content: bytes) -> bytes:
        return hmac.digest(self._secret, submission.digest.encode() + content, "sha256")

    def _roster_digest(self, submission: Submission, graded: Graded) -> bytes:
        return sha256(ascii(self._grader.roster_facts(submission, graded)).encode()).digest()


@cache
def judge_digest() -> str:
    """Changes with any edit to the code or the levels that grading uses."""
    digest = sha256()
    for name, content in sorted(game_files("engine", "levels").items()):
        digest.update(name.encode() + content)
    return digest.hexdigest()
