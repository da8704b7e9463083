"""Works out which homework each submitted file belongs to."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Final

from levels.course.grading.ownership.owners import owners_of
from levels.course.grading.ownership.submissions import Submission, find_submissions
from levels.course.grading.platforms.downloads import parse_path
from levels.course.roster import Roster
from levels.format.io.errors import file_error
from levels.store.transcript import Header, Transcript, transcripts_in

_MANY: Final = 4
"""Fewer unknown students may have enrolled late."""


class Filing:
    """Reads the files under `paths`. Raises `LevelErrors` as `find_submissions` does.

    Attributes:
        main: the ID of the pack that most of them name; "" if none names any, or if most are exams.
    """

    def __init__(self, paths: Sequence[str]) -> None:
        self._paths = paths
        self._packs: list[set[str]] = []
        self._by_download: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
        self._senders: dict[str, list[tuple[Submission, list[str]]]] = defaultdict(list)
        for download, submission in self._files():
            headers = _headers_in(submission)
            self._packs.append({each.pack for each in headers if each.pack or each.level.startswith("exam-")})
            self._by_download[download].update(self._packs[-1])
            if headers:
                self._senders[download[0]].append((replace(submission, raw=b""), [e.student for e in headers]))
        self.main = _commonest(sum(self._by_download.values(), Counter()))

    def refuse_strangers(self, roster: Roster) -> None:
        """Raise `LevelErrors` if a path has the work of another class, which would be hard to delete again."""
        for path, files in self._senders.items():
            owners = (owners_of(each.name, roster, players, each.submitters) for each, players in files)
            unknown = sum(not (each.ids or each.candidates) for each in owners)
            if unknown >= _MANY and 4 * unknown > 3 * len(files):
                message = f"almost no file in it matches a student in {roster.file}, so nothing was stored"
                raise file_error(path, f"{message}: is it this class's download, and is the roster complete?")

    def filed(self, weeks: Collection[str], default: str) -> Iterator[tuple[str, Submission]]:
        """Each file with its week's ID. One that names none of `weeks` goes with the rest of its download."""
        for packs, (download, submission) in zip(self._packs, self._files(), strict=True):
            votes = Counter({id: n for id, n in self._by_download[download].items() if id in weeks})
            name = parse_path(submission.name)
            is_per_assignment = name is not None and name.platform in ("canvas", "canvas quiz", "moodle")
            for id in sorted(packs.intersection(weeks)):
                is_usual = 2 * votes[id] > votes.total()
                yield id, replace(submission, is_misplaced=is_per_assignment and not is_usual)
            if packs.isdisjoint(weeks):
                yield _commonest(votes) or default, submission

    def _files(self) -> Iterator[tuple[tuple[str, str], Submission]]:
        """Each file with its download: the path that was given, and the folder or zip file inside it."""
        for path in self._paths:
            for submission in find_submissions([path]):
                yield (path, submission.name.removesuffix(submission.own_name)), submission


def _headers_in(submission: Submission) -> list[Header]:
    found = () if submission.problem else transcripts_in(submission.raw, submission.name)
    return [each.header for each in found if isinstance(each, Transcript)]


def _commonest(ids: Counter[str]) -> str:
    return max(sorted(ids, reverse=True), key=ids.__getitem__, default="")
