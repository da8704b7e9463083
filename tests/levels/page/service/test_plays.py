"""What each instruction of a play does to a service, and how plays are learned."""

from dataclasses import replace

import pytest

from engine.checker._earlier.enemy.clients import MAX_WAITING
from engine.checker._earlier.enemy.instructions import perform
from engine.checker._earlier.enemy.run import Run
from engine.checker.replay.counterexample import simulated_world
from engine.checker.replay.plans import follow, plan_of
from engine.checker.replay.playbook import parse_play
from tests.engine.checker.simulated import with_playbook
from tests.levels.page.service.samples import text_of
from tests.levels.page.service.worlds import FAILS_IN, PAGE, setup_in, words
from tools import learn_plays

NAMES = ("S1", "S2", "S3")


def world_of(text):
    return simulated_world(*setup_in("Fever", text))


def play(run, text):
    """Returns the steps."""
    run.catch_up()
    start = len(run.acts)
    for instruction in parse_play(text, NAMES, run.world.service):
        perform(run, instruction)
    return ", ".join(words(run.world, each.event) for each in run.acts[start:])


ELECTED = "lead S1 S2; delay"


@pytest.mark.parametrize(
    ("before", "text", "steps"),
    [
        ("delay", "write S1; read S3", "request 47 S1, request 12 S3"),
        ("delay", "retry S1", ""),
        ("write S1; write S1", "retry S2", "request 12 S2"),
        (f"{ELECTED}; write S1; talk S1 S2", "retry S2", "request 47 S2"),
        (f"{ELECTED}; write S3; write S1; talk S1 S2", "retry S2", "request 47 S2"),
        ("delay", "lead S1 S2", "timer election S1, CANDIDATE S2, VOTE S1"),
        (f"{ELECTED}; lead S2 S1", "lead S3 S2", "timer election S3, CANDIDATE S2, " * 3 + "VOTE S3"),
        (f"{ELECTED}; write S1", "talk S1 S2", "ENTRIES S2, STORED S1"),
        (f"{ELECTED}; write S1", "stall S1 S2", "ENTRIES S2"),
        (f"{ELECTED}; write S1; stall S1 S2", "talk S1 S2", ""),
        (f"{ELECTED}; write S1; stall S1 S2", "late S1", "STORED S1"),
        ("timeout S1", "stall S1 S2", "CANDIDATE S2, VOTE S1, ENTRIES S2"),
    ],
)
def test_each_instruction(before, text, steps):
    run = Run(world_of(text_of("raft-right")))
    play(run, before)
    assert play(run, text) == steps


def test_only_a_few_clients_wait_at_once():
    run = Run(world_of(FAILS_IN["Plague"]))
    play(run, "read S2; write S2;" * MAX_WAITING)
    assert [each.values[1] for each in run.state.history.waiting] == [None, "fox", None, "bee", None]


def test_a_plan_without_its_replies_leaves_no_more_clients_waiting():
    """The work of checking a history grows with the factorial of their number."""
    run = Run(world_of(FAILS_IN["Plague"]))
    play(run, "write S2; retry S1;" * 12)
    again = Run(run.world)
    follow(again, [each for each in plan_of(run.world, run.acts) if each.process == 1], [])
    assert (len(run.state.history.replies), len(again.state.history.waiting)) == (12, MAX_WAITING)


@pytest.mark.soak
def test_a_play_is_learned_for_a_mistake_that_the_playbook_misses(tmp_path, monkeypatch, capsys):
    known = "lead S1 S2; write S1; talk S1 S2"
    last = PAGE.weathers[-1]
    page = replace(PAGE, weathers=(replace(last, setups=(with_playbook(last.setups[0], (known,)),)),))
    monkeypatch.setattr(learn_plays, "page_of", lambda _: page)
    text, file = text_of("raft-wrong-log-in-memory"), tmp_path / "forgetful.txt"
    file.write_text(text, encoding="utf-8")
    learn_plays.main("chronicle", str(file), str(file))
    _, learned, comment = capsys.readouterr().out.split('"')
    assert comment == ",  # forgetful\n"
    old, new = (parse_play(each, NAMES, PAGE.scored.service) for each in (known, learned))
    wrong, right = world_of(text), world_of(text_of("raft-right"))
    assert learn_plays.refutes(new, wrong)
    assert not learn_plays.refutes(old, wrong)
    assert not learn_plays.refutes(new, right)
