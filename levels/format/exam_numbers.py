"""An exam's number also selects its syllabus, so that released numbers keep their questions."""

from typing import Final

PATH_EXAMS: Final = range(1_000_000, 2_000_000)
"""The exams on the main path. Those with lower numbers also cover optional levels."""
