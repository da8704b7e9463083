"""Saves the failing run of a try in its transcript, and replays it. See `docs/reference/files.md`.

The run is a comment: after the try, its text is written again, with one more line.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from engine.checker.liveness.fault_free import fault_free_move
from engine.checker.liveness.typed_runs import judged_from
from engine.checker.search.rounds.forgery import situations
from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from engine.checker.world.trace import Trace
from engine.oracle.question import Result
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.format.io.sanitize import clean
from levels.format.page.page import Page
from levels.typed.attack.progress import is_attack
from levels.typed.proofs import under_rule, weathers_earned
from levels.typed.rulings import Ruling, read, tidied, without_comments

_COMMENT: Final = "\n# saved result: "


@dataclass(frozen=True)
class SavedTry:
    """A run of a protocol, as a transcript describes it. Nothing in it is verified.

    Attributes:
        at: the index of its move.
        result: the JSON that was saved for a failure; "" if there is none.
        stars: the stars that the transcript claims after it; 0 if it claims no win yet.
    """

    at: int
    text: str
    result: str = ""
    stars: int = 0

    @property
    def is_undecided(self) -> bool:
        """Whether the exact search ran alone, and found neither a failing run nor all proofs."""
        results = _saved_results(self)[1]
        return "undecided" in results and "fails" not in results


def text_with_result(ruling: Ruling) -> str:
    """The text that saves a try that failed or lacks a proof; "" for any other."""
    if ruling.program is None or ruling.verdict.holds:
        return ""
    data = {**to_data(ruling.verdict, ruling.setups), "passed": ruling.passed}
    return ruling.text + _COMMENT + json.dumps(data, separators=(",", ":"))


def saves_result(written: str, text: str) -> bool:
    """Whether a `write` move only adds a result to the current text.

    Comments may differ, since a starter's comments can be reworded after a game was saved.
    """
    before, comment, result = written.rpartition(_COMMENT)
    return bool(comment) and "\n" not in result and without_comments(before) == without_comments(text)


def saved_tries(page: Page, moves: Sequence[Mapping[str, Any]]) -> Iterator[SavedTry]:
    text, last = tidied(page.file.page.starter), None
    for at, move in enumerate(moves):
        if move["move"] == "dispatch":
            if last:
                yield last
            last = SavedTry(at, text)
        elif move["move"] == "write" and page.target and is_attack(move["text"]):
            continue
        elif move["move"] == "write" and not saves_result(move["text"], text):
            text = tidied(move["text"])
        elif move["move"] == "write" and last and last.at == at - 1:
            last = replace(last, result=move["text"].rpartition(_COMMENT)[2])
        elif move["move"] == "end" and last and move["won"]:
            last = replace(last, stars=max(last.stars, move["stars"]))
    if last:
        yield last


def starred_tries(page: Page, moves: Sequence[Mapping[str, Any]]) -> Iterator[SavedTry]:
    """The tries after which a transcript records a new star."""
    stars = 0
    for each in saved_tries(page, moves):
        if each.stars > stars:
            stars = each.stars
            yield each


def claimed_wins(page: Page, moves: Sequence[Mapping[str, Any]]) -> list[SavedTry]:
    """The protocols behind each new star in a transcript. Empty if no release can have accepted one of them."""
    starter = _code(page.file.page.starter)
    wins: list[SavedTry] = []
    winner = None
    for each in saved_tries(page, moves):
        if _code(each.text) != starter and (not each.result or each.is_undecided):
            winner = each
        elif not page.target:  # An attack by hand can add a star to an earlier fix.
            winner = None
        if each.stars > (wins[-1].stars if wins else 0):
            if winner is None:
                return []
            wins.append(replace(winner, stars=each.stars))
    return wins


def _code(text: str) -> list[str]:
    """The lines of a protocol, without comments and blank lines."""
    return [code for line in tidied(text).splitlines() if (code := line.partition("#")[0].rstrip())]


def saved_weathers(page: Page, saved: SavedTry) -> int:
    """How many weathers a failed try earned, according to its saved result alone."""
    passed, results = _saved_results(saved)
    return min(weathers_earned(page.proofs, passed, Verdict(False, 0, results=results)), len(page.weathers) - 1)


def _saved_results(saved: SavedTry) -> tuple[int, tuple[Result, ...]]:
    try:
        data = json.loads(saved.result)
        return int(data["passed"]), tuple(data.get("results", ()))
    except AttributeError, LookupError, TypeError, ValueError, OverflowError, RecursionError:
        return 0, ()


def saved_ruling(page: Page, saved: SavedTry) -> Ruling | None:
    """The saved failure, with its run replayed. None if there is none, or the run does not fail.

    It is never a win. That the protocol survives the weathers before the run's, and whether they are
    proved, is only the file's claim.
    """
    if not saved.result:
        return None
    try:
        return _replayed(page, saved.text, json.loads(saved.result))
    except MemoryError:
        raise
    except Exception:
        # The file can contain anything. Without its result, the try is searched as usual.
        return None


def _replayed(page: Page, text: str, data: Any) -> Ruling | None:
    program = read(page, text)
    setups = tuple(each for weather in page.weathers for each in situations(program, weather.setups))
    verdict, passed = from_data(data, setups, program.handlers), data["passed"]
    if verdict is None or verdict.holds or verdict.error:
        return None
    if type(passed) is not int or not 0 <= passed < len(page.weathers):
        return None
    if not _is_consistent(page, passed, verdict):
        return None
    if (run := verdict.attack) and not (_fails(run) and Narrator(page, Story(program, run)).consequence):
        return None
    verdict = replace(verdict, grew=clean(verdict.grew), saturated=tuple(map(clean, verdict.saturated)))
    return Ruling(page, text, program, None, passed, verdict, setups=setups)


def _is_consistent(page: Page, passed: int, verdict: Verdict) -> bool:
    """Whether the search can give these results under the page's rule, which may have changed since."""
    results = verdict.results
    if verdict.attack:
        return "fails" not in results[:passed] and results[passed:] == ("fails",)
    if "fails" in results or "undecided" in results or len(results) != len(page.weathers):
        return False
    return under_rule(page.proofs, len(results), replace(verdict, holds=True)) == (passed, verdict)


def _fails(run: Trace) -> bool:
    """Whether a saved run really fails.

    Work that is undone where a run stops is a failure only if it stays undone when the run goes on.
    """
    world, last = run.world, run.states[-1]
    if run.ending == "violation" or world.violation(last):
        return run.ending == "violation" and run.failure == world.violation(last)
    if run.ending == "harassed":
        # Only its beginning is saved, and the work gets done once the lies stop. So the rest is believed.
        has_lie = any(move.kind == "lie" for move in run.moves)
        return world.faults.keeps_lying and has_lie and world.unmet(last) is not None
    if run.ending == "quiet" and fault_free_move(world, last):
        return False
    return judged_from(world, last).trace.failure is not None
