"""Only the report needs the analysis of an attempt, so an error in it must not cost a mark. It is reported."""

from collections.abc import Iterator
from contextlib import contextmanager


class AnalysisErrors:
    """`first` is the name of the first exception that was caught; "" if none."""

    def __init__(self) -> None:
        self.first = ""

    @contextmanager
    def caught(self) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            self.first = self.first or type(error).__name__
