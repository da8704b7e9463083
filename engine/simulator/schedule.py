"""Decides how many steps each strategy gets in each attack, and cuts them into jobs."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Any, Final, NamedTuple

from engine.checker.search.fault_models import includes, is_calm, is_timely
from engine.language.seals import substituted, words_in
from engine.language.setup import Setup
from engine.simulator.attacker import Weather

GLANCE_STEPS: Final = 12_000
TEST_STEPS: Final = 60_000
"""The steps in short runs of each fault model, before and after the small exact search."""
LONGER_STEPS: Final = 1_400_000
"""The steps of the longer attack. A tested win gets twice as many."""
AFTER_FAILURE_SHARE: Final = 0.125
"""The share of `LONGER_STEPS` that a fault model gets if a harder one has failed.

It is small because the player is waiting to see that failure. Edge cases get the same share.
"""
INPUT_STEPS: Final = 4_000
"""The steps for each generated input."""
JOB_STEPS: Final = 70_000
"""The most steps in a job. Many short searches beat one long one, and keep the memory flat."""
FIXED_JOB_STEPS: Final = 150_000
"""The most steps in a job that usually ends much sooner by itself."""
OUTAGE_JOBS: Final = 4
"""The number of jobs that share the outages in the longer attack."""
TIMELY_SHARE: Final = 0.25
"""The share of the usual steps that a timely fault model gets, since it leaves far fewer choices."""
PLAYBOOK_SHARE: Final = 0.25
"""The share of an asynchronous attack that goes to the level's known attacks."""
AFTER_OUTAGES_SHARE: Final = 0.25
"""The share of the longer asynchronous attack that goes to runs after outages."""
BALLOT_STEPS: Final = 140_000
"""The steps of the strategy "ballots" in the standard attack, if a level has traitors on `links`."""
HARASSMENT_STEPS: Final = 120_000
"""The steps of the standard attack in which a traitor goes on lying after the other faults have stopped."""
HARASSMENT_SHARE: Final = 0.12
CONSENSUS_SHARES: Final = {"ballots": 0.6, "schedules": 0.05}
MILD_CONSENSUS_SHARES: Final = {"ballots": 0.04, "schedules": 0.02}
BROADCAST_SHARES: Final = {"ballots": 0.1, "schedules": 1}
"""Each strategy's share of the longer attack, if a level has traitors on `links`.

Consensus has several costly fault models, and random schedules rarely break it. So most of its steps go to
ballots, in the fault model whose traitors can tell any lie.
"""
TARGETED_SHARES: Final = {"races": 0.2, "stalling": 0.15, "underLoad": 0.15, "lookalikes": 0.15}
"""The steps of each strategy that follows the longer attack, as a share of that attack's steps."""
STALE_REPLIES_SHARE: Final = 0.05
"""The same for the strategy "staleReplies", which follows them."""
DEPOSITIONS_SHARE: Final = 0.12
"""The same for the strategy "depositions", which a service gets as well."""
PIPELINE_SHARE: Final = 0.5
"""The steps of the strategy "pipelines" in a brief attack on a service, as a share of the others."""
MARATHON_STAGES: Final = 150
MARATHON_STEPS: Final = 800
"""The most stages (clients or crashes) of a marathon that one job contests, and its steps for each."""
STRINGS_PER_STEP: Final = 200
LONGER_STRINGS_PER_STEP: Final = 2
"""How many extra strings a job may make for each step that it was given, before it ends.

Only the longer attack has the lower limit, so padding does not hide a bug that the first attacks find.
"""
RETRY_STEPS: Final = 100_000
"""The steps that the strategy "ballots" gets to find a shorter failure than its first."""
RETRIED_LENGTH: Final = 60
"""The length above which a failure found by "ballots" is retried.

A run through many views cannot be shrunk to the first view.
"""
RETRIES_SHORTENED: Final = 3
"""How many of the shortest failures from those retries are shrunk."""
DIVIDED_WEIGHT: Final = 6
"""How many times more steps of "ballots" a setup gets if its inputs differ than if they are all alike."""
CONTINUATION_ROUNDS: Final = 16
CONTINUATION_STEPS: Final = 25_000
"""The jobs that each strategy gets in a search from a player's position, and the steps in each."""


class Job(NamedTuple):
    """A worker's unit of work: attack a setup for some steps, with a strategy of `js/search/strategies.js`.

    A job of outages or marathons tries only one `part` of them. With `shorter_than`, a job returns the shortest
    failure that it finds, instead of the first.
    """

    setup: Setup
    strategy: str
    steps: int
    part: int = 0
    parts: int = 1
    shorter_than: int = 0


def glance(weather: Weather) -> list[Job]:
    """The jobs of the first, brief attack on a fault model."""
    return _ballots(weather, GLANCE_STEPS) + _short_runs(weather, GLANCE_STEPS)


def usual(weather: Weather, has_tried_outages: bool) -> list[Job]:
    """The jobs of the standard attack on a fault model.

    The outages are the same in each asynchronous fault model, so only the first gets them.
    """
    first = weather[0]
    jobs = _in_turn([_ballots(weather, BALLOT_STEPS), _harassment(weather, HARASSMENT_STEPS)])
    jobs += _short_runs(weather, TEST_STEPS)
    if first.links and first.enemy.asynchronous and first.enemy.deaths:
        jobs.insert(0, Job(first, "earlyDeaths", FIXED_JOB_STEPS))
    if first.enemy.asynchronous and not has_tried_outages:
        jobs.append(Job(first, "outages", JOB_STEPS))
    return jobs


def for_inputs(generated: Weather, effort: int) -> list[Job]:
    mapped = (each for each in generated if each.links and each.enemy.asynchronous and not each.service)
    silences = [Job(each, "silences", FIXED_JOB_STEPS) for each in mapped]
    return _short_runs(generated, effort * INPUT_STEPS * len(generated)) + silences


def longer(weather: Weather, effort: int, has_failed: bool = False) -> list[Job]:
    """The jobs of the long attack on a fault model. `has_failed` cuts its steps to `AFTER_FAILURE_SHARE`."""
    first, enemy = weather[0], weather[0].enemy
    steps = _longer_steps(effort, has_failed)
    if enemy.asynchronous:
        late, parts = int(steps * AFTER_OUTAGES_SHARE), range(0 if has_failed else OUTAGE_JOBS)
        outages = [Job(first, "outages", JOB_STEPS, part, OUTAGE_JOBS) for part in parts]
        return _in_turn([_short_runs(weather, steps - late), _jobs(first, "afterOutages", late), outages])
    if any(map(is_divided, weather)):
        is_mild = enemy.twins or not enemy.traitors
        return _in_shares(weather, steps, MILD_CONSENSUS_SHARES if is_mild else CONSENSUS_SHARES)
    has_stragglers = enemy.reliable and not (first.service or enemy.traitors)
    stragglers = [Job(each, "stragglers", FIXED_JOB_STEPS) for each in weather if has_stragglers]
    return stragglers + _in_shares(weather, steps, BROADCAST_SHARES)


def targeted(weather: Weather, effort: int, has_failed: bool = False) -> list[Job]:
    """The jobs that follow the longer attack. They aim at situations that its runs rarely reach."""
    steps, strategies = _longer_steps(effort, has_failed), _targeted_strategies(weather)
    jobs = _in_turn(
        _jobs(setup, strategy, _share(setup, weather, int(steps * TARGETED_SHARES[strategy])))
        for setup in weather
        for strategy in strategies
    )
    if weather[0].enemy.asynchronous:
        each = int(steps * STALE_REPLIES_SHARE) // len(weather)
        jobs += _in_turn(_jobs(setup, "staleReplies", each) for setup in weather)
    if weather[0].enemy.asynchronous and weather[0].service:
        each = int(steps * DEPOSITIONS_SHARE) // len(weather)
        jobs += _in_turn(_jobs(setup, "depositions", each) for setup in weather)
    return jobs + _in_turn(map(_marathons, weather))


def brief(weather: Weather, steps: int) -> list[Job]:
    """The jobs of the longer and the targeted attack, with only so many steps in all."""
    jobs = _in_turn([longer(weather, 1, has_failed=True), targeted(weather, 1, has_failed=True)])
    jobs = [job for job in jobs if job.steps != FIXED_JOB_STEPS and job.strategy != "marathons"]
    if weather[0].service and weather[0].enemy.asynchronous:
        pipelines = _jobs(weather[0], "pipelines", int(PIPELINE_SHARE * sum(job.steps for job in jobs)))
        jobs = _in_turn([pipelines, jobs])
    total = max(1, sum(job.steps for job in jobs))
    repeats = -(-steps // total)
    return [job._replace(steps=job.steps * steps // (total * repeats)) for job in jobs * repeats]


def stretching(setup: Setup, steps: int) -> list[Job]:
    return list(_jobs(setup, "stretching", steps))


def _marathons(setup: Setup) -> list[Job]:
    """The jobs that use every client and crash. Edge cases get them in full, since they set the bounds."""
    enemy, clients = setup.enemy, len(setup.service.requests) if setup.service else 0
    if not (clients or (enemy.asynchronous and enemy.crashes)):
        return []
    stages = max(clients, enemy.crashes)
    parts = -(-stages // MARATHON_STAGES)
    return [Job(setup, "marathons", MARATHON_STEPS * stages // parts, part, parts) for part in range(parts)]


def _targeted_strategies(weather: Weather) -> tuple[str, ...]:
    first, enemy = weather[0], weather[0].enemy
    if first.service:
        return ("underLoad",) if enemy.asynchronous else ()
    if any(map(is_divided, weather)):
        return ()  # Ballots already set rivals against each other.
    if enemy.traitors:
        return ("lookalikes",) if first.has_open_lies and first.forged and not enemy.twins else ()
    return ("races", "stalling") if enemy.reliable else ()


def _longer_steps(effort: int, has_failed: bool) -> int:
    return int(effort * LONGER_STEPS * (AFTER_FAILURE_SHARE if has_failed else 1))


def max_strings(job: Job, is_longer: bool) -> int:
    """The number of strings after which a job ends."""
    return job.steps * (LONGER_STRINGS_PER_STEP if is_longer else STRINGS_PER_STEP)


def continuations(setup: Setup) -> list[Job]:
    jobs = _ballots([setup], CONTINUATION_STEPS) + _short_runs([setup], CONTINUATION_STEPS)
    return jobs * CONTINUATION_ROUNDS


def retries(jobs: Sequence[Job], failed: Job, length: int) -> list[Job]:
    """The jobs that look for a shorter failure than the one of this `length`, with any choice of traitor."""
    if failed.strategy != "ballots" or length <= RETRIED_LENGTH:
        return []
    setups = list(dict.fromkeys(each.setup for each in jobs if is_divided(each.setup) or each is failed))
    return [Job(each, "ballots", RETRY_STEPS // len(setups), shorter_than=length) for each in setups]


def steps_of_a_tested_win(weathers: Sequence[Weather], effort: int) -> int:
    """Estimate the steps that the driver asks for if it finds neither a failure nor a proof. At least 1."""
    jobs, attacked = list[Job](), [each for each in weathers if not is_calm(each[0])]
    for at, weather in enumerate(attacked):
        jobs += glance(weather) + usual(weather, has_tried_outages=True)
        if not any(includes(harder[0], weather[0]) for harder in attacked[at + 1 :]):
            generated = weather[0].with_generated_inputs
            jobs += longer(weather, 2 * effort) + (for_inputs(generated, effort) if generated else [])
            jobs += targeted(weather, 2 * effort)
    return max(1, sum(job.steps for job in jobs if job.steps != FIXED_JOB_STEPS))


def _in_shares(weather: Weather, steps: int, shares: Mapping[str, float]) -> list[Job]:
    ballots = _ballots(weather, int(steps * shares["ballots"]))
    harassment = _harassment(weather, int(steps * HARASSMENT_SHARE))
    return _in_turn([ballots, harassment, _short_runs(weather, int(steps * shares["schedules"]))])


def _harassment(weather: Weather, steps: int) -> list[Job]:
    return _in_turn(
        _jobs(each, "harassment", steps // len(weather)) for each in weather if each.enemy.keeps_lying
    )


def _ballots(weather: Weather, steps: int) -> list[Job]:
    """The jobs of the strategy "ballots". There are none unless the level has traitors on `links`."""
    if weather[0].simulation.choices is None or not weather[0].enemy.reliable:
        return []
    weights = [DIVIDED_WEIGHT if is_divided(each) else 1 for each in weather]
    pairs = sorted(zip(weather, weights, strict=True), key=lambda pair: -pair[1])
    return _in_turn(_jobs(setup, "ballots", steps * weight // sum(weights)) for setup, weight in pairs)


def _short_runs(weather: Weather, steps: int) -> list[Job]:
    first = weather[0]
    if first.enemy.twins:
        return []
    if first.enemy.asynchronous:
        each = steps // len(weather)
        plays = int(each * PLAYBOOK_SHARE) if first.simulation.playbook else 0
        shares = (("playbook", plays), ("episodes", each - plays))
        return _in_turn(_jobs(setup, *share) for share in shares for setup in weather)
    strategy = "rounds" if first.rounds else "schedules" if first.enemy.reliable else "timely"
    steps = int(steps * TIMELY_SHARE) if is_timely(first) else steps
    return _in_turn(_jobs(setup, strategy, _share(setup, weather, steps)) for setup in weather)


def _share(setup: Setup, weather: Weather, steps: int) -> int:
    """One setup's share of a fault model's steps.

    With open lies, each choice of traitors gets the same total. A traitor's own inputs are not varied, so equal
    shares for all setups would neglect the traitor who can do most harm.
    """
    if not setup.has_open_lies:
        return steps // len(weather)
    inputs = Counter(each.enemy.traitors for each in weather)
    return steps // (len(inputs) * inputs[setup.enemy.traitors])


def _jobs(setup: Setup, strategy: str, steps: int) -> Iterator[Job]:
    count = -(-steps // JOB_STEPS)
    return (Job(setup, strategy, steps // count) for _ in range(count))


def _in_turn(lists: Iterable[Iterable[Job]]) -> list[Job]:
    """The first job of each list, then the second, and so on. Any of them may find the failure."""
    return [job for row in zip_longest(*lists) for job in row if job]


# Finds the values that processes could disagree about. They are the words in a level's inputs.

_NONSENSE: Final = ("banana", "turnip", "walrus")


class Candidate(NamedTuple):
    """A value (`word`) that the enemy can promote, and the `inputs` of a traitor's twin that knows no other."""

    word: Any
    inputs: Mapping[str, Any]


def candidates(setup: Setup) -> list[Candidate]:
    """Three values to promote: up to two rival inputs, the setup's own first, and then nonsense words.

    Empty if the level has no `choices`.
    """
    if (choices := setup.simulation.choices) is None:
        return []
    own = {name: setup.constants[name] for name in choices}
    rivals = _words((*own.values(), *choices.values()), setup)
    return [
        Candidate(word, {name: substituted(value, dict.fromkeys(rivals, word)) for name, value in own.items()})
        for word in (*rivals[:2], *_NONSENSE)[:3]
    ]


def is_divided(setup: Setup) -> bool:
    """Whether a setup's inputs contain at least two rival values."""
    return len(_words(tuple(setup.constants[name] for name in setup.simulation.choices or ()), setup)) > 1


def _words(values: tuple[Any, ...], setup: Setup) -> list[Any]:
    return [each for each in dict.fromkeys(words_in(values)) if each is not None and each not in setup.cast]
