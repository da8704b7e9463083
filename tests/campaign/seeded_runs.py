"""Runs of seeded wrong designs and attacks, with the diagnosis that explains each.

To read a run for every sentence of a level: `python -m tests.campaign.seeded_runs LEVEL [TRIES [SEED]]`.
"""

import sys
from random import Random

from engine.checker.liveness.fault_free import play
from engine.checker.liveness.typed_runs import board_run
from engine.language.run.interpreter import Meter, evaluate
from engine.language.setup import Handlers
from engine.oracle.question import SearchLimits
from levels.cards.explain.diagnosis import MAX_WORK, explain, names_of
from levels.cards.outcome_table import toggles
from levels.cards.task import StandingOrders
from levels.cards.tricks import tricks
from levels.cards.winners.audit import random_walk
from levels.cards.worlds import giveaway
from levels.format.campaign import file_of
from levels.format.load import load
from levels.format.orders.night import NEAR_MISS
from levels.format.orders.stages import nights_of
from tui.view.cards.run import NightRun
from tui.view.reports.orders_file import run_text

QUICK = SearchLimits(states=1_000)
"""Most wrong designs fail within so many states. The others are left out."""


def with_openings(nights):
    """Each night, with the solution of the night before."""
    return zip(nights, (Handlers(), *(each.solution for each in nights)), strict=False)


def first_attack(night, before):
    """The run that the attacking player starts from; None if they do not attack."""
    task = StandingOrders(night, before)
    now = task.initial()
    now = task.advance(now, 0)[0] if now.phase == "invited" else now
    return now.trace if now.phase == "attacking" else None


def seeded_runs(level, tries, seed=0):
    """Yields (night, run): the enemy's attack on each wrong design, and each step of the player's attacks."""
    for night, before in with_openings(nights_of(level)):
        random = Random(f"{night.title} {seed}")
        if not night.attack_wins:
            designs = [*night.wrong.values(), *(random_walk(night, (), random) for _ in range(tries))]
            attacks = (night.verdict(each, QUICK).attack for each in dict.fromkeys(designs))
            yield from ((night, each) for each in attacks if each)
        start = trace = first_attack(night, before)
        for _ in range(tries if start else 0):
            moves = [*toggles(trace)] or [*tricks(trace)]
            trace = random.choice(moves).applied_to(trace) if moves else start
            if trace.moves not in (board_run(trace.world).moves, play(trace.world).moves):
                yield night, trace
            trace = start if trace.failure or random.random() < 0.25 else trace


def diagnosis_of(night, trace):
    """The index of the diagnosis that explains a run, and its step; None and None if there is none."""
    names, goal = names_of(trace), trace.failure.goal if trace.failure else NEAR_MISS
    for at, diagnosis in enumerate(night.diagnoses):
        for step in reversed(names["steps"]) if goal in diagnosis.goals else ():
            if evaluate(diagnosis.when, {**names, "step": step}, Meter(MAX_WORK)):
                return at, step.fields
    return None, None


def sentence_of(night, trace):
    return giveaway(night, trace) or explain(night, trace).text


def main(id, tries="60", seed="0"):
    """Print the shortest run for each diagnosis, night, and kind of decisive step."""
    level, shortest = load(file_of(id)), {}
    for night, trace in seeded_runs(level, int(tries), seed):
        at, step = diagnosis_of(night, trace)
        kind = (step["captured"], step["crashed"], step["stopped"]) if step else (bool(trace.failure),)
        key = -1 if at is None else at, night.number, kind
        shortest[key] = min(shortest.get(key, trace), trace, key=lambda each: len(each.moves))
    nights = nights_of(level)
    for (at, number, _), trace in sorted(shortest.items()):
        night = nights[number - 1]
        source = "no diagnosis" if at < 0 else f"diagnosis {at + 1}"
        print(f"\nNight {number}, {source}: {sentence_of(night, trace)}")
        for block in night.open:
            print(f"  {block} = {'; '.join(map(night.text, trace.world.handlers[block]))}")
        print("\n".join(f"  {each}" for each in run_text(NightRun(night, trace), lambda _: [])))
    unseen = set(range(len(nights[0].diagnoses))) - {at for at, _, _ in shortest}
    print(f"\nDiagnoses that explained no run: {[each + 1 for each in sorted(unseen)]}")


if __name__ == "__main__":
    main(*sys.argv[1:])
