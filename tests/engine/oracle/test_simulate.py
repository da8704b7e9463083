"""The simulation that follows a search which has given up."""

from dataclasses import replace
from io import StringIO
from json import loads

import pytest

from engine.model.cluster.clock import ClusterClock
from engine.model.cluster.simulation import ClusterSimulation
from engine.model.faults import Faults
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.oracle.ask import ask
from engine.oracle.question import Question, SearchLimits
from engine.protocols.raft.machine import Raft
from tests.soak import soak
from tui.cli.commands.solve import solve_files


def raft(mutant: str, servers: int = 3, terms: int = 2, crashes: int = 1) -> Asynchronous:
    faults = Faults(captures=0, crashes=crashes, restarts=crashes)
    return Asynchronous(Raft(servers, terms, 1, 0, mutant), (None,) * servers, faults)


def question(model: Asynchronous, about: str = "election-safety") -> Question:
    return Question(Run(model), about, False, frozenset({"scheduler"}), measure="steps")


def limits(states: int) -> SearchLimits:
    return SearchLimits(10, simulation=SearchLimits(states))


@pytest.mark.parametrize(
    ("model", "about", "states"),
    [
        (raft("forget-vote"), "election-safety", 400),
        soak(raft("vote-for-any-log", crashes=0), "state-machine-safety", 60_000),
        soak(raft("skip-log-check", terms=3, crashes=0), "log-matching", 60_000),
        soak(raft("never-step-down", crashes=0), "leader-append-only", 60_000),
        soak(raft("commit-old-terms", 5, 5, 3), "leader-completeness", 60_000),
        soak(raft("commit-old-terms", 5, 5, 3), "state-machine-safety", 60_000),
    ],
)
def test_a_found_run_is_legal_and_finished_and_has_no_cost(model, about, states):
    asked = question(model, about)
    answer = ask(asked, limits(states))
    assert (answer.verdict, answer.because.rule, answer.cost) == ("winnable", "simulation", None)
    replayed = Run(model, answer.line.picks)
    assert replayed.over
    assert asked.reached(replayed.now)


@pytest.mark.soak
def test_it_continues_the_run_of_the_question_and_is_repeatable():
    asked = question(raft("forget-vote"))
    asked = asked.at(asked.start.then(asked.start.pending.index("timeout 2")))
    line = ask(asked, limits(800)).line
    assert line.picks[:1] == asked.start.picks
    assert asked.reached(Run(asked.model, line.picks).now)
    assert ask(asked, limits(800)).line.picks == line.picks


def test_a_fruitless_simulation_is_no_proof():
    answer = ask(question(raft("forget-vote", terms=1, crashes=1), "state-machine-safety"), limits(100))
    assert (answer.verdict, answer.because.limit, answer.proof) == ("unknown", "states", ())
    assert answer.because.text.endswith("simulated runs. That is no proof of safety.")


def test_explicit_limits_and_foreign_schedulers_get_no_simulation():
    asked = question(raft("forget-vote"))
    assert "simulat" not in ask(asked, SearchLimits(10)).because.text
    assert "simulat" not in ask(replace(asked, owners=frozenset({"network"})), limits(400)).because.text


def test_it_reports_progress_and_stops_when_told():
    seen = list[int]()
    simulation = ClusterSimulation(
        ClusterClock(raft("none")), SearchLimits(stop=lambda: len(seen) == 3, on_progress=seen.append)
    )
    assert simulation.find() is None
    assert seen == [16, 32, 48]
    assert simulation.states == 48


@pytest.mark.soak
@pytest.mark.parametrize("measure", ["", soak('measure = "steps"')])
def test_solve_gives_the_run_but_no_par(tmp_path, measure):
    file, out = tmp_path / "vote.toml", StringIO()
    file.write_text(
        '[scenario]\nprotocol = "raft"\nheartbeats = 0\nmutant = "forget-vote"\ncrashes = 1\nrestarts = 1\n'
        f'[goal]\nbreak = "election-safety"\n{measure}\n'
    )
    assert solve_files([str(file)], as_json=True, seconds=600, states=400, out=out, err=out) == 0
    result = loads(out.getvalue())
    assert (result["verdict"], result["par"], result["because"]["rule"]) == ("winnable", None, "simulation")
    assert any(pick["pick"].startswith("restart") for pick in result["line"])
