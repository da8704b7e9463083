"""The CPU time of the verdict on the slowest solution of each blank page."""

from collections.abc import Iterator
from time import process_time
from typing import Final

from benchmarks.report import Figure
from levels.format.campaign import page_topics, shipped
from levels.format.page.page import Page, page_of
from levels.page.rulings import rule, tidied

AIM: Final = 20
"""In seconds."""


def figures() -> Iterator[Figure]:
    for id in page_topics():
        if id != "chronicle":  # It has a benchmark and a target of its own.
            page = page_of(shipped().level(id))
            seconds = [_seconds_to_win(page, text) for text in page.solutions]
            note = f"of {len(seconds)}; the fastest takes {min(seconds):.1f} s"
            yield Figure(f"{id}, slowest solution", max(seconds), AIM, "s", note)


def _seconds_to_win(page: Page, text: str) -> float:
    began = process_time()
    ruling = rule(page, tidied(text))
    assert ruling.verdict.holds, text
    return process_time() - began
