"""An old name behaves like any attribute, however it is imported, patched or deleted."""

import pickle
from importlib import import_module
from unittest import mock

import pytest

from engine import events, machine, properties
from engine.oracle import question
from engine.protocols.oral.oral_messages import OralMessages
from levels.format.campaign import shipped
from levels.session.level_session import LevelSession
from strategikon.released.loader import OldModule
from tests.released.attributes import CHECKS
from tests.released.test_old_names import python

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")

SOAK = ("autospec", "reloading")


@pytest.mark.soak
@pytest.mark.parametrize(
    "checks",
    [
        [name for name in CHECKS if name not in SOAK],
        *(pytest.param([name], marks=pytest.mark.soak) for name in SOAK),
    ],
    ids=" ".join,
)
def test_every_old_name(checks):
    assert python("-m", "tests.released.attributes", *checks) == ""


def test_the_game_uses_a_patched_old_name_until_the_patch_ends():
    real = properties.find_property
    with mock.patch("engine.properties.named", autospec=True) as fake:
        assert properties.find_property is fake
        with pytest.raises(TypeError):
            fake()
    assert properties.named is properties.find_property is real


def test_patches_of_the_old_and_the_new_name_nest():
    real = question.MAX_STATES
    with mock.patch.object(question, "MAX_STATES", 1):
        with mock.patch.multiple(question, MOST_STATES=2):
            assert question.MAX_STATES == 2
        assert question.MOST_STATES == 1
    assert question.MOST_STATES == question.MAX_STATES == real


def test_deleting_an_old_name_leaves_the_new_one(monkeypatch):
    real = properties.find_property
    monkeypatch.setattr(properties, "named", print)
    monkeypatch.delattr(properties, "named")
    assert properties.find_property is real
    with pytest.raises(ImportError):
        from engine.properties import named  # noqa: F401


def test_a_deleted_name_is_not_found_in_the_module_that_it_moved_to(monkeypatch):
    name = next(name for name in vars(machine) if name[0] != "_" and name in vars(events))
    monkeypatch.delattr(machine, name)
    assert not hasattr(machine, name)
    monkeypatch.setattr(machine, name, 1, raising=False)
    assert getattr(events, name) != 1


def test_a_moved_module_can_be_patched_in_its_package():
    real = import_module("levels.match")
    with mock.patch("levels.match") as fake:
        assert import_module("levels").match is fake
    assert import_module("levels").match is real


def test_a_reloaded_module_has_its_old_names_and_members_again():
    program = """
import importlib, engine.oracle.question as question
question.MOST_STATES = 1
del question.Patience
importlib.reload(question)
assert question.MOST_STATES == question.MAX_STATES > 1
assert question.Patience(told=print).told is print
"""
    assert python("-Wignore", "-c", program) == ""


@pytest.mark.sample(every=2)
@pytest.mark.parametrize("modules", ["unittest.mock, engine", "engine, unittest.mock"])
def test_an_old_method_can_be_patched_whenever_mock_is_imported(modules):
    program = f"""
import {modules}
from engine.protocols.oral.oral_messages import OralMessages
with unittest.mock.patch.object(OralMessages, "called", lambda self, round_: "dawn"):
    assert OralMessages(4, 1).round_name(1) == "dawn"
assert OralMessages(4, 1).round_name(1) != "dawn"
"""
    assert python("-Wignore", "-c", program) == ""


def test_nested_patches_of_an_old_name_end_one_at_a_time():
    with mock.patch("engine.properties.named", 1):
        with mock.patch.object(properties, "named", 2, create=True):
            assert properties.named == 2
        assert properties.named == 1
    assert callable(properties.named)


def test_a_dataclass_with_slots_inherits_renamed_members_once_mock_is_imported():
    program = "from unittest import mock; from levels.board import Grid; mock.Mock(spec=Grid)"
    assert python("-Wignore", "-c", program) == ""


def test_importing_the_game_leaves_mock_as_it_is():
    program = """
from unittest import mock
owners = [mock, *(each for each in vars(mock).values() if isinstance(each, type))]
before = [dict(vars(owner)) for owner in owners]
import engine.protocols.oral.oral_messages, levels.session.level_session, tui.app
for owner, members in zip(owners, before):
    assert vars(owner).keys() == members.keys(), owner
    assert all(vars(owner)[name] is member for name, member in members.items()), owner
"""
    assert python("-c", program) == ""


def test_an_autospec_of_an_old_method_gets_the_instance():
    army = OralMessages(4, 1)
    with mock.patch.object(OralMessages, "called", autospec=True) as fake:
        army.round_name(2)
    fake.assert_called_once_with(army, 2)


@pytest.mark.parametrize("name", ["scene", "ponders"])
def test_an_old_member_can_be_patched_on_a_subclass_alone(name):
    class Mine(LevelSession):
        pass

    level = shipped().level("last-word")
    with mock.patch.object(Mine, name, 7):
        assert getattr(Mine(level), name) == 7 != getattr(LevelSession(level), name)


def test_an_old_member_can_be_patched_and_deleted_on_an_instance():
    army, session = OralMessages(4, 1), LevelSession(shipped().level("last-word"))
    with mock.patch.object(army, "called", return_value="dawn"), mock.patch.object(session, "ponders") as fake:
        assert (army.round_name(1), session.ponders) == ("dawn", fake)
    assert army.called(1) == army.round_name(1) != "dawn"
    assert session.ponders("dispatch") is False
    for instance, name in ((army, "called"), (session, "ponders")):
        with pytest.raises(AttributeError):
            delattr(instance, name)


def test_an_old_member_can_be_unpickled_by_name():
    pickled = b"\x80\x04cengine.protocols.oral.oral_messages\nOralMessages.called\n."
    assert pickle.loads(pickled) is OralMessages.round_name


@pytest.mark.soak
def test_the_old_loader_class_still_loads_a_moved_module():
    program = """
import sys, types, levels.session.level_session as current
from strategikon.released import OldModule
OldModule().exec_module(types.ModuleType("levels.match"))
assert sys.modules["levels.match"] is current
"""
    assert python("-Wignore", "-c", program) == ""
    with pytest.raises(ImportError, match="not the old name"):
        OldModule().get_code("levels.nothing")
