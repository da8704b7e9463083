"""How fast questions about a run are answered, on 200 steps of Raft with elections, losses and crashes."""

import gc
from collections.abc import Iterator
from random import Random
from statistics import median
from time import process_time
from typing import Final

from benchmarks.report import Figure
from engine.checker.liveness.fault_free import fault_free_move
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.explain.why.inquiry import Inquiry
from levels.explain.why.questions import AboutStep, Question
from levels.format.campaign import shipped
from levels.format.page.page import Page, page_of
from levels.typed.rulings import read, tidied

_EVENTS: Final = 232
"""A story leaves out ignored retries, and that leaves 200 steps."""
_DEPTH: Final = 4
_QUESTIONS: Final = 1_000
"""At most so many are asked at each depth."""


def figures() -> Iterator[Figure]:
    page = page_of(shipped().level("chronicle"))
    story = _run(page, _EVENTS)
    run = f"{len(story.steps)} steps of Raft"
    narrator, thresholds = Narrator(page, story), gc.get_threshold()
    gc.set_threshold(20_000)  # As in the game.
    began = process_time()
    inquiry = narrator.inquiry
    yield Figure(f"recording {run}", (process_time() - began) * 1000, 500, "ms", "CPU time, with compiling")
    times = list(_answer_times(inquiry))
    gc.set_threshold(*thresholds)
    yield Figure(f"the median answer, {run}", median(times), 50, "ms", "CPU time")
    yield Figure(f"the slowest answer, {run}", max(times), 50, "ms", f"of {len(times):,}")


def _run(page: Page, events: int) -> Story:
    """Most moves are those of a calm network, and the others are the enemy's or a client's, at random."""
    program, random = read(page, tidied(page.solutions[0])), Random(0)
    world = World(program.within(page.weathers[-1].setups[0]), program.handlers)
    states, moves = [world.initial()], []
    while events:
        state = states[-1]
        move = fault_free_move(world, state)
        if move is None or random.random() < 0.3:
            may_crash = random.random() < 0.1
            move = random.choice(
                [e for e in world.moves(state) if e.kind != "kill" and (may_crash or e.crash is None)]
            )
        events -= world.reaction(state, move) is not None
        moves.append(move)
        states.append(world.after(state, move))
    return Story(program, Trace(world, tuple(moves), tuple(states), "cut", None))


def _answer_times(inquiry: Inquiry) -> Iterator[float]:
    """Ask about every step, and follow the links. Each question is asked once."""
    questions: list[Question] = [AboutStep(each.number) for each in inquiry.record.story.steps]
    asked, random = set[Question](), Random(0)
    for _ in range(_DEPTH):
        asked.update(questions)
        links = dict[Question | None, None]()
        for question in questions:
            began = process_time()
            answer = inquiry.answer(question)
            yield (process_time() - began) * 1000
            links.update((each.question, None) for each in answer.links)
        new = [each for each in links if each and each not in asked]
        questions = random.sample(new, min(len(new), _QUESTIONS))
