"""Old variable names and class members behave as they did: they can be read, assigned and overridden."""

import pkgutil
from dataclasses import replace
from importlib import import_module
from unittest.mock import patch

import pytest

from engine.oracle import question
from engine.protocols.oral.oral_messages import OralMessages
from engine.timing.asynchronous import Asynchronous
from engine.timing.synchronous import Rounds
from levels.classroom import variants
from strategikon.released.moved import MOVED, REMOVED
from tests.released.test_old_names import python
from tui.view.panels.prose import Prose

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_a_renamed_class_is_the_same_class_and_warns():
    with pytest.warns(DeprecationWarning, match=r"Patience is now engine\.oracle\.question\.SearchLimits"):
        assert question.Patience is question.SearchLimits


def test_assigning_to_an_old_constant_changes_the_new_one(monkeypatch):
    monkeypatch.setattr(variants, "MOST", 2)
    assert variants.MAX_VARIANTS == 2


def test_a_star_import_has_the_old_names():
    names = {}
    exec("from engine.oracle.question import *", names)
    assert (names["PATIENT"], names["MOST_STATES"]) == (question.DEFAULT_LIMITS, question.MAX_STATES)


@pytest.mark.filterwarnings("error")
def test_a_module_has_no_old_spelling_that_it_never_had():
    from engine.checker.world import goals

    names = {}
    exec("from engine.checker.world.goals import *", names)
    assert "MAX_TIMERS" in names
    assert "MOST_TIMERS" not in {*names, *dir(goals)}
    assert not hasattr(goals, "MOST_TIMERS")


def test_a_module_of_a_moved_package_is_the_same_module():
    from levels._scenes import _sketch
    from levels.panels.prose import Prose as OldProse

    assert OldProse is Prose
    assert _sketch is import_module("tui.view.scenes.sketch")


def test_a_module_that_became_a_package_keeps_its_names():
    from engine.protocols.raft import RAFT, machine

    assert RAFT is machine.RAFT


def test_a_renamed_field_keeps_its_keyword():
    limits = question.Patience(states=5, told=print)
    assert limits.told is limits.on_progress is print
    assert replace(limits, told=repr).on_progress is repr


def test_a_class_constant_can_be_overridden_under_its_old_name():
    class Wide(Prose):
        LEAST = 70

    assert (Wide.MIN_WIDTH, Wide(()).LEAST) == (70, 70)
    assert Prose.LEAST == Prose.MIN_WIDTH != 70


def test_a_member_can_be_patched_on_its_class_under_the_old_name(monkeypatch):
    before = Prose.MIN_WIDTH
    with monkeypatch.context() as patch:
        patch.setattr(Prose, "LEAST", 70)
        assert Prose(()).MIN_WIDTH == 70
    assert before == Prose(()).MIN_WIDTH


def test_a_method_can_be_assigned_on_a_class_under_the_old_name():
    class Army(OralMessages):
        pass

    Army.length = lambda self, key: 7
    assert (Army(4, 1).timer_priority("x"), OralMessages(4, 1).timer_priority("x")) == (7, 0)


def test_the_table_lists_every_removed_member():
    for classes in REMOVED.values():
        for name, (home, listed) in classes.items():
            members = dir(getattr(import_module(f"strategikon.released.{home}"), name))
            public = {each for each in members if each[0] != "_" or each == "__set__"}
            assert public == set(listed.split()), name


def test_merged_base_classes_keep_their_subclasses():
    timed = import_module("engine.timing.common").TimedModel
    links = import_module("engine.timing.faulty_links").FaultyLinks
    assert issubclass(Rounds, links)
    assert issubclass(links, timed)
    assert issubclass(Asynchronous, timed)
    assert not issubclass(Asynchronous, links)


@pytest.mark.soak
def test_an_old_module_is_found_although_git_has_left_its_packages_cache_behind(tmp_path):
    (tmp_path / "_accounts" / "__pycache__").mkdir(parents=True)
    code = (
        f"import tui.view.scenes.ring as ring; ring.__path__.append({str(tmp_path)!r});"
        "import tui.view.scenes.ring._accounts.base as base; print(base.__name__)"
    )
    assert python("-W", "ignore", "-c", code) == "tui.view.accounts.base\n"


@pytest.mark.parametrize("leftover", ["", "standing_orders/world/__pycache__"])
def test_old_packages_lead_to_their_modules_after_the_new_ones_are_loaded(tmp_path, leftover):
    (tmp_path / leftover).mkdir(parents=True, exist_ok=True)
    code = f"""
import engine.checker.live.cards, engine.checker.replay.budget
engine.__path__.append({str(tmp_path)!r})
from engine.standing_orders import live, search
from engine.standing_orders.world import World
from engine.standing_orders.world.goals import JAM
print(live.__name__, search.simulation.budget.__name__, World.__module__)
"""
    assert python("-W", "ignore", "-c", code).split() == [
        "engine.checker.live.cards",
        "engine.checker.replay.budget",
        "engine.checker.world.transitions",
    ]


def test_a_screen_that_became_a_package_can_still_be_patched(monkeypatch):
    monkeypatch.setattr("tui.screens.war_room.CHECKING", "Wait")
    assert import_module("tui.screens.war_room.screen").CHECKING == "Wait"


def test_a_patch_reaches_the_code_that_was_split_from_its_module():
    story, scenes = (import_module(f"levels.page.explain.{each}") for each in ("story", "_scenes"))
    with patch.object(story, "CALM", "quiet"):
        assert (story.CALM, scenes.CALM) == ("quiet", "quiet")
    assert (story.CALM, scenes.CALM) == ("calm", "calm")


def test_reloading_a_module_undoes_such_a_patch():
    code = """
from importlib import reload
from levels.page.explain import _scenes, story
story.CALM = "quiet"
print(reload(story).CALM, _scenes.CALM)
"""
    assert python("-c", code) == "calm calm\n"


@pytest.mark.parametrize(
    ("package", "child"), [("engine.standing_orders", "setup"), ("levels.standing_orders", "tricks")]
)
def test_a_moved_package_lists_its_modules_under_their_old_names(package, child):
    found = {each.name: each.ispkg for each in pkgutil.iter_modules(import_module(package).__path__)}
    assert found[child] is False
    assert {old.split(".")[2] for old in MOVED if old.startswith(f"{package}.")} <= found.keys()
    assert all(import_module(f"{package}.{name}") for name in found)
