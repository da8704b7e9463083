"""Decides how many steps each strategy gets in each attack, and cuts them into jobs."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Final, NamedTuple

from engine.checker._releases import Release
from engine.checker._simulator.attacker import Weather
from engine.checker._simulator.candidates import is_divided
from engine.checker.search.fault_models import includes, is_calm, is_timely
from engine.checker.setup import Setup

GLANCE_STEPS: Final = 12_000
TEST_STEPS: Final = 60_000
"""The steps in short runs of each weather, before and after the small exact search."""
LONGER_STEPS: Final = 1_400_000
"""The steps of the longer attack. A tested win gets twice as many."""
AFTER_FAILURE_SHARE: Final = 0.125
"""The part of them that a milder weather gets if a harder one has failed, and the player waits to see why."""
INPUT_STEPS: Final = 4_000
"""The steps for each generated input."""
JOB_STEPS: Final = 70_000
"""The most steps in a job. Many short searches beat one long one, and keep the memory flat."""
FIXED_JOB_STEPS: Final = 150_000
"""The most steps in a job that usually ends much sooner by itself."""
OUTAGE_JOBS: Final = 4
"""In the longer attack, the outages are shared among so many jobs."""
TIMELY_SHARE: Final = 0.25
"""The part of its steps that a timely weather gets, since the enemy has far fewer choices in it."""
PLAYBOOK_SHARE: Final = 0.25
AFTER_OUTAGES_SHARE: Final = 0.25
"""The parts of an asynchronous attack that go to the playbook, and in the longer one, to runs after outages."""
BALLOT_STEPS: Final = 140_000
HARASSMENT_STEPS: Final = 120_000
"""On a page with traitors on `links`: each weather's first steps in ballots, and those in which a traitor goes
on lying after the weather has cleared."""
HARASSMENT_SHARE: Final = 0.12
CONSENSUS_SHARES: Final = {"ballots": 0.6, "schedules": 0.05}
MILD_CONSENSUS_SHARES: Final = {"ballots": 0.04, "schedules": 0.02}
BROADCAST_SHARES: Final = {"ballots": 0.1, "schedules": 1}
"""The parts of the longer attack on such a page. Consensus has several heavy weathers, and is hardly broken by
random schedules. So most of its steps go to ballots, in the weather whose traitors can tell any lie."""
TARGETED_SHARES: Final = {"races": 0.2, "stalling": 0.15, "underLoad": 0.15, "lookalikes": 0.15}
"""The steps of the strategies that follow the longer attack, each as a part of that attack's."""
STRINGS_PER_STEP: Final = 200
LONGER_STRINGS_PER_STEP: Final = 2
"""A job ends once it has made so many extra strings for each step that it was given. Only the longer attack has
the lower limit, so padding does not hide a bug that the first attacks find."""
RETRY_STEPS: Final = 100_000
RETRIED_LENGTH: Final = 60
RETRIES_SHORTENED: Final = 3
"""Ballots get so many steps to improve on a failure of theirs that is longer than this, and the best few of
their failures are shortened. A run that has wandered through many views cannot be cut down to the first."""
DIVIDED_WEIGHT: Final = 6
"""A setup whose inputs differ gets so many times the ballots of one in which all are alike."""
CONTINUATION_ROUNDS: Final = 16
CONTINUATION_STEPS: Final = 25_000
"""A search from a player's position gives each strategy so many jobs, of so many steps."""


class Job(NamedTuple):
    """`strategy` is one in `js/search/strategies.js`. With outages, it gets only one `part` of them.

    With `shorter_than`, it returns the shortest failure that it finds, instead of the first.
    """

    setup: Setup
    strategy: str
    steps: int
    part: int = 0
    parts: int = 1
    shorter_than: int = 0


def glance(weather: Weather) -> list[Job]:
    return _ballots(weather, GLANCE_STEPS) + _short_runs(weather, GLANCE_STEPS)


def usual(weather: Weather, has_tried_outages: bool) -> list[Job]:
    """The outages are the same in each asynchronous weather, so only the first gets them."""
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
    return _in_turn(
        _jobs(setup, strategy, _share(setup, weather, int(steps * TARGETED_SHARES[strategy])))
        for setup in weather
        for strategy in strategies
    )


def _targeted_strategies(weather: Weather) -> tuple[str, ...]:
    first, enemy = weather[0], weather[0].enemy
    if first.release < Release.V0_7:
        return ()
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
    """The number of strings after which a job ends, or 0 for no limit."""
    if job.setup.release < Release.V0_7:
        return 0
    return job.steps * (LONGER_STRINGS_PER_STEP if is_longer else STRINGS_PER_STEP)


def continuations(setup: Setup) -> list[Job]:
    jobs = _ballots([setup], CONTINUATION_STEPS) + _short_runs([setup], CONTINUATION_STEPS)
    return jobs * CONTINUATION_ROUNDS


def retries(jobs: Sequence[Job], failed: Job, length: int) -> list[Job]:
    """Those that look for a shorter failure than one that a job has found, with any traitor."""
    if failed.strategy != "ballots" or length <= RETRIED_LENGTH:
        return []
    setups = list(dict.fromkeys(each.setup for each in jobs if is_divided(each.setup) or each is failed))
    return [Job(each, "ballots", RETRY_STEPS // len(setups), shorter_than=length) for each in setups]


def steps_of_a_tested_win(weathers: Sequence[Weather], effort: int) -> int:
    """About as many as the driver asks for if it finds neither a failure nor a proof. At least 1."""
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
    """None, unless the page has traitors on `links`."""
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
    """A traitor's own inputs are not varied, so equal shares would neglect the traitor who can do most harm."""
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
