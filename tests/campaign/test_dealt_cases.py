"""Saved games store only the answers to cases, so the campaign must always deal the same ones."""

from collections.abc import Iterator
from hashlib import sha256

from levels.format.campaign import shipped
from levels.generals.tasks.cases import Cases, CasesState, CasesTask
from tests.paths import RELEASED_IDS

DIGESTS = {
    "one-last-letter 4": "18dd72c8",
    "chain-of-worlds 1": "9bf804f1",
    "three-tents 3": "f365f3a9",
    "retreat-to-be-safe 1": "1dcc2846",
    "retreat-to-be-safe 2": "e7639353",
    "the-fourth-general 1": "b232f473",
    "ask-them-twice 1": "70a1c2ea",
    "seven-tents 3": "f199b954",
    "the-price 2": "4fd46b18",
    "three-all 1": "9375bf96",
    "three-all 2": "22aba77f",
    "three-all 3": "f0df6704",
    "twenty-five-notes 1": "7cc44e0d",
    "another-round 1": "463ec7c5",
    "another-round 2": "a8e91132",
    "crashed-or-slow 1": "12370b25",
    "crashed-or-slow 2": "2cd457e4",
    "dominoes 2": "536264aa",
    "dominoes 3": "bd7e2158",
    "dead-mans-order 1": "5af8fb29",
    "dead-mans-order 2": "5af8fb29",
    "seal-and-wax 3": "d3128e14",
    "shared-seals 1": "40eddf03",
    "shared-seals 2": "0400d5f3",
    "broken-wax 1": "b16233ea",
    "broken-wax 2": "b16233ea",
    "broken-wax 3": "e1648d44",
    "four-computers 3": "a46ed781",
    "reliable 2": "24fe092e",
    "endless 2": "1fd6f930",
    "secure 2": "193397cb",
    "one-administrator 2": "e4cd83eb",
    "echo-ready 1": "9c6ad803",
    "echo-ready 2": "9c6ad803",
    "all-the-kings 1": "3818d877",
    "all-the-kings 2": "3818d877",
    "change-of-view 1": "71f7ad40",
    "change-of-view 2": "71f7ad40",
    "change-of-view 3": "71f7ad40",
}
"""By level and stage number."""


def digests() -> Iterator[tuple[str, str]]:
    """A digest of the targets and answers of the first series, and of the case that follows a mistake."""
    for id in sorted(RELEASED_IDS):
        for number, stage in enumerate(shipped().level(id).stages, 1):
            if isinstance(stage.task, CasesTask) or (stage.claim and stage.claim.play):
                task = Cases.from_stage(stage, None)
                after_mistake, _ = task.advance(CasesState(solved=True, missed=True), 0)
                states = [*(CasesState(number=at) for at in range(task.length)), after_mistake]
                dealt = [(case.targets, sorted(case.answer)) for case in map(task.case, states)]
                yield f"{id} {number}", sha256(ascii(dealt).encode()).hexdigest()[:8]


def test_every_stage_deals_the_cases_that_saved_games_answered():
    assert dict(digests()) == DIGESTS, (
        "The cases have changed, so saved games may no longer replay. If you released or changed a stage, "
        "update its line in DIGESTS. Otherwise fix the argument: it must deal the same cases on every Python "
        "version and with every PYTHONHASHSEED. To deal other cases, add an argument with a new name."
    )
