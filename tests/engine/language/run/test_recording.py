"""The recording of a step agrees with the ordinary machine."""

import ast
from contextlib import suppress

import pytest

from engine.language.parse.syntax import CodeError
from engine.language.run.recording.executions import ABSENT
from engine.language.values import unboxed
from levels.explain.why.dataflow import access
from levels.explain.why.questions import Value
from levels.explain.why.record import Record
from tests.levels.explain.handlers import any_protocol
from tests.levels.explain.runs import Run, with_lie
from tests.soak import soak, times_scale


def assert_agrees(story):
    record = Record(story)
    for step, recording in record.recordings.items():
        for name, value in story.variables(step.process, step.after).items():
            assert record.read(Value(step.process, name, step.number)) == unboxed(value)
        assert_same_reads(record, recording)
        if step not in record.discarded:
            assert_same_effects(record, step)
    return record


def assert_same_reads(record, recording):
    for each in (e for own in recording.executions for whole in own.evaluations for e in whole.walk()):
        is_read = isinstance(each.node, ast.Name | ast.Subscript) and each.value is not ABSENT
        if is_read and (found := access(record, each)):
            assert record.read(found[0]) == each.value, each.execution.line


def assert_same_effects(record, step):
    story, recording = record.story, record.recordings[step]
    commands = {each.entry: each for each in record.commands(step)}
    values = dict(recording.names)
    for at, effect in enumerate(step.lines):
        values |= {each.name: each.value for each in recording.writes if each.entry == at}
        expected = story.variables(step.process, unboxed(story.during(step, at + 1)))
        assert {name: values[name] for name in expected} == expected
        if effect.commands or story.deeds_of_line(step, effect):
            assert commands[at].line == effect.line
    for letter in step.sent:
        kind, fields = letter.envelope.payload
        assert record.senders[letter].arguments[1:] == (kind, *unboxed(fields))
    if step.skipped:
        assert recording.interrupted.line == step.skipped.line
    elif step is not story.steps[-1]:
        assert recording.interrupted is None
    elif story.mistake:
        assert recording.interrupted.line == story.mistake[0]


@pytest.mark.parametrize("batch", [0, *map(soak, range(1, times_scale(20)))])
def test_a_random_program_is_recorded_as_it_runs_wherever_it_crashes(batch):
    crashes = 0
    for seed in range(18 * batch, 18 * batch + 18):
        with suppress(CodeError):
            run = Run(any_protocol(seed)).at_random(seed, 4, crashes=0)
            assert_agrees(run.so_far().story)
            last = run.moves.pop()
            run.states.pop()
            for move in [each for each in run.options if each[:2] == last[:2]][:12]:
                story = run.make(move).so_far().story
                assert_agrees(story)
                crashes += story.steps[-1].crashed
                del run.moves[-1], run.states[-1]
    assert crashes > 15


def test_a_discarded_lie_changes_a_variable_only_until_its_error():
    record = assert_agrees(with_lie("if sender != Anna:\n    heard = [][heard]").story)
    assert set(record.discarded.values()) == {8}
    assert not any(map(record.commands, record.discarded))


def test_true_replaces_one_if_the_protocol_can_tell_them_apart():
    text = "city, memory:\n    x = [1]\ncity, on start():\n    x = [isinstance(True, bool)]"
    record = assert_agrees(Run(text).finished().story)
    [change] = record.changes(Value(0, "x", 3))
    assert repr((change.old, change.new)) == "((1,), (True,))"
