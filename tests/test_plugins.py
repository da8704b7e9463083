"""Each layer's table lists all of its plug-ins, under their own names."""

from pathlib import Path

import pytest

import engine.plugins
import levels.plugins
from engine.protocols import PROTOCOLS
from levels.war_room import Sandbox, example
from tui.view import plugins as views

pytestmark = pytest.mark.slow
ROOT = Path(__file__).parents[1]


def modules_with(text, *folders):
    files = (file for folder in folders for file in (ROOT / folder).rglob("*.py"))
    found = (file for file in files if text in file.read_text("utf-8") and file.stem != "__init__")
    return {".".join(file.relative_to(ROOT).with_suffix("").parts) for file in found}


def test_every_solver_is_listed_for_a_protocol():
    machines = (Sandbox(example(id).setting).run.model.machine for id in PROTOCOLS)
    listed = {solver.__module__ for machine in machines for solver in engine.plugins.solvers(machine)}
    assert modules_with("\ndef answer(", "engine/oracle") - listed == {"engine.oracle.search"}


def test_every_task_is_listed_under_its_kind_and_has_a_view():
    for kind in levels.plugins.TASKS:
        assert levels.plugins.task(kind).kind == kind
        assert views.task_view(kind).board
    listed = {levels.plugins.task(kind).__module__ for kind in levels.plugins.TASKS}
    assert modules_with("(Task[", "levels") <= listed


def test_every_judge_and_its_view_are_listed():
    listed = {levels.plugins.judge(name).__module__ for name in levels.plugins.JUDGES}
    assert modules_with("(Judge):", "levels") <= listed
    drawn = {name for name in levels.plugins.JUDGES if views.judge_view(name)}
    assert drawn == {module.rpartition(".")[2] for module in modules_with("VIEW = JudgeView(", "tui")}


def test_every_argument_is_listed_under_its_name_and_has_a_view():
    for name in levels.plugins.ARGUMENTS:
        assert levels.plugins.argument(name).name == views.case_view(name).__module__.rpartition(".")[2] == name
    listed = {levels.plugins.argument(name).__module__ for name in levels.plugins.ARGUMENTS}
    assert modules_with("(Argument):", "levels") <= listed


@pytest.mark.parametrize(
    ("look_up", "base"), [(views.presenter, "Presenter"), (views.cluster_details, "Details")]
)
def test_every_view_of_a_protocol_is_listed(look_up, base):
    ids = {Sandbox(example(id).setting).run.model.machine.id for id in PROTOCOLS}
    listed = {view.__module__ for id in (*ids, "standing-orders", "typed-protocol") if (view := look_up(id))}
    assert modules_with(f"{base}):", "tui/view/protocols") - {"tui.view.protocols.raft_task"} == listed
