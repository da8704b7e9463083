"""The outputs that `grade` and `oral` are asked for."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from levels.course.folder.week import Style


@dataclass(frozen=True)
class Targets:
    """Everything that one run writes.

    Attributes:
        printed: the format of the marks on standard output; None to print none.
        tables: the format of each file of marks.
        html, feedback, oral: the reports, and the folders of feedback and of oral sheets.
        optional: a file among `tables` that the command does not fail without.
        asked_sheets: the folder among `oral` that the command is `oral` for; "" if it is `grade`.
        prints_questions: whether it prints those as JSON.
    """

    printed: Style | None = None
    tables: Mapping[str, Style] = field(default_factory=dict)
    html: Sequence[str] = ()
    feedback: Sequence[str] = ()
    oral: Sequence[str] = ()
    optional: str = ""
    asked_sheets: str = ""
    prints_questions: bool = False

    @property
    def styles(self) -> list[Style]:
        return list(dict.fromkeys((*filter(None, [self.printed]), *self.tables.values())))


@dataclass(frozen=True)
class Wanted:
    """What the command line asks for. For `oral`, `output` is the folder of the sheets."""

    style: Style | None = None
    output: str | None = None
    html: str | None = None
    feedback: str | None = None
    is_oral: bool = False

    def targets(self, default: Style) -> Targets:
        """Without a course. `default` is the format of the marks if none is given."""
        if self.is_oral:
            folder = self.output or ""
            return Targets(oral=[folder], asked_sheets=folder, prints_questions=self.style == "json")
        style = self.style or default
        return Targets(
            printed=style if self.output is None else None,
            tables={} if self.output is None else {self.output: style},
            html=[] if self.html is None else [self.html],
            feedback=[] if self.feedback is None else [self.feedback],
        )
