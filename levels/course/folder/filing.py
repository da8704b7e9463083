"""Works out which homework each submitted file belongs to."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from levels.course.grading.ownership.submissions import Submission, find_submissions
from levels.course.grading.platforms.downloads import parse_path
from levels.store.transcript import Transcript, transcripts_in


class Filing:
    """Reads the files under `paths`. Raises `LevelErrors` as `find_submissions` does.

    Attributes:
        main: the ID of the pack that most of them name; "" if none names any.
    """

    def __init__(self, paths: Sequence[str]) -> None:
        self._paths = paths
        self._packs: list[set[str]] = []
        self._by_download: dict[tuple[str, str], Counter[str]] = defaultdict(Counter)
        for download, submission in self._files():
            self._packs.append(_packs_in(submission))
            self._by_download[download].update(self._packs[-1])
        self.main = _commonest(sum(self._by_download.values(), Counter()))

    def filed(self, weeks: Collection[str], default: str) -> Iterator[tuple[str, Submission]]:
        """Each file with its week's ID. One that names none of `weeks` goes with the rest of its download."""
        for packs, (download, submission) in zip(self._packs, self._files(), strict=True):
            usual = _commonest(Counter({id: n for id, n in self._by_download[download].items() if id in weeks}))
            name = parse_path(submission.name)
            is_per_assignment = name is not None and name.platform in ("canvas", "canvas quiz", "moodle")
            for id in sorted(packs.intersection(weeks)) or [usual or default]:
                yield id, replace(submission, is_misplaced=is_per_assignment and usual not in ("", id))

    def _files(self) -> Iterator[tuple[tuple[str, str], Submission]]:
        """Each file with its download: the path that was given, and the folder or zip file inside it."""
        for path in self._paths:
            for submission in find_submissions([path]):
                yield (path, submission.name.removesuffix(submission.own_name)), submission


def _packs_in(submission: Submission) -> set[str]:
    found = () if submission.problem else transcripts_in(submission.raw, submission.name)
    return {each.header.pack for each in found if isinstance(each, Transcript) and each.header.pack}


def _commonest(ids: Counter[str]) -> str:
    return max(sorted(ids), key=ids.__getitem__, default="")
