"""The wrong protocols of each page, and what must be true of a dare."""

from random import Random

from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from levels.format.level import Level
from levels.format.page.attack import Target
from levels.format.page.page import page_of
from levels.game.fooled import open_sent
from levels.typed.attack.progress import position_after
from tests.levels.typed import samples
from tests.levels.typed.senate import samples as senate
from tests.levels.typed.service import samples as service


def wrong_protocols(level: Level) -> list[tuple[str, str]]:
    """Names and texts: the starter, and then the others in a seeded order."""
    file = page_of(level).file
    own = {"senate": senate, "chronicle": service}.get(level.id)
    source, mark = (own, "-wrong-") if own else (samples, f"{level.id}-wrong-")
    wrong = [(name, source.text_of(name)) for name in source.NAMES if mark in name]
    wrong += [(f"protocol-{at}", each.text) for at, each in enumerate(file.protocol, 1) if each.fails]
    Random(0).shuffle(wrong)
    return [("starter", file.page.starter), *wrong]


def checked_target(line: str) -> Target:
    """Opens a code. Its attack must replay from text, and give a failing run whose moves the `World` allows."""
    level = open_sent(line, None)
    assert not {"protocol", "hint", "name", "finale", "records"} & level.data.keys()
    assert not {"opening", "hints", "broken", "simplifies"} & level.data["attack"].keys()
    target = page_of(level).target
    trace = position_after(target, target.solution).trace
    assert trace.failure
    data = to_data(Verdict(False, 0, attack=trace), [target.setup])
    assert from_data(data, [target.setup], target.starter.handlers)
    return target
