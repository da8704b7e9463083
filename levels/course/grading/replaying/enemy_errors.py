"""Reports an unavailable enemy once for a whole class."""

from collections.abc import Iterable

from engine.simulator.host import EnemyUnavailableError
from levels.course.grading.graded import Graded


def raise_enemy_error(files: Iterable[Graded]) -> None:
    """Raise the first `EnemyUnavailableError` that grading these files met, if any."""
    for file in files:
        if file._enemy_error:
            raise EnemyUnavailableError(file._enemy_error)
