"""The worlds and possible traitors panels for any general in any run, and what they must hide."""

from dataclasses import replace
from typing import Any

import pytest

from engine.model.agents import Flip, Loyal, Split
from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.question import SearchLimits
from engine.protocols import machine
from tests.engine.oracle.armies import army, two_faced
from tests.engine.worlds import two
from tests.sessions import previewed
from tests.tui.view.generals.panels.general_helpers import TWINS
from tests.tui.view.generals.panels.reading import of_text, opened, strings
from tui.view.board.model import Panel
from tui.view.draw.body import Prose
from tui.view.draw.pair import Pair
from tui.view.draw.rows import Rows
from tui.view.stage.optional import possible_worlds as worlds
from tui.view.stage.optional.possible_worlds import MAX_LINES
from tui.view.stage.visibility import Visibility, run_visibility


def sight(run: Run[Any], viewers: tuple[int, ...] | None = None, seats: tuple[int, ...] = ()) -> Visibility:
    """A run as it is seen by these, or by somebody who sees everything."""
    model = run.model
    assert isinstance(model, Model)
    blank = ("",) * model.machine.processes
    scene = previewed(opened("the-order"))
    seen = None if viewers is None else frozenset(viewers)
    return Visibility(scene, model, run, run, seats, seen, blank, blank)


def pair(panel: Panel) -> Pair:
    assert isinstance(panel.body, Pair)
    return panel.body


def below(panel: Panel) -> list[str]:
    body = panel.body
    assert isinstance(body, Pair | Rows)
    return [line.text for line in body.below]


def prose(panel: Panel) -> list[str]:
    assert isinstance(panel.body, Prose)
    return [line.text for line in panel.body.lines]


THREE = play(army(3, 1, (2,)), {"traitor": Flip()})


def test_three_tents_with_full_visibility() -> None:
    """The real run is on the left; the world that requires the opposite of L1 is on the right."""
    panel = worlds.of_run(sight(THREE), 1)
    body = pair(panel)
    assert panel.title == "Worlds as L1 sees them"
    assert (body.viewer, body.left, body.right) == (
        "L1",
        "really: L2 is the traitor, C ordered ATTACK",
        "C is the traitor",
    )
    assert [(line.left, line.right, line.same, line.hidden) for line in body.lines] == [
        ("C tells L1 ATTACK", "C tells L1 ATTACK", True, False),
        ("C tells L2 ATTACK", "C tells L2 RETREAT (a lie)", False, True),
        ("L1 tells L2: C said ATTACK", "L1 tells L2: C said ATTACK", True, False),
        ("L2 tells L1: C said RETREAT", "L2 tells L1: C said RETREAT", True, False),
    ]
    assert below(panel) == [
        "In the left world L1 ought to ATTACK: the loyal commander said ATTACK.",
        "In the right world L1 ought to RETREAT: L2 retreats.",
        "2 of 3 sets of traitors fit what L1 has heard.",
    ]


def test_lines_visible_to_the_general_match_in_both_worlds() -> None:
    runs = [
        play(army(7, 2, (0, 6)), {"traitor": Flip()}),
        play(army(8, 1, (0, 1)), {"traitor:0": two_faced(4, 8), "traitor:1": Split()}),
        Run(two("acknowledgements", depth=3)).finish_honestly(),
        Run(two("acknowledgements", depth=4)).then(0, 1),
    ]
    for run in runs:
        for general in range(len(run.now.states)):
            panel = worlds.of_run(sight(run), general)
            if isinstance(panel.body, Pair):
                assert all(line.same or line.hidden for line in panel.body.lines)


def test_two_generals() -> None:
    run = Run(two("acknowledgements", depth=3)).finish_honestly()
    panel = worlds.of_run(sight(run), 0)
    assert (pair(panel).left, pair(panel).right) == ("really: nothing goes wrong", "letter 3 is taken")
    assert pair(panel).lines[-1].same
    assert below(panel) == [
        "In the left world Belisarius ought to ATTACK: every message arrived.",
        "In the right world Belisarius ought to RETREAT: Narses stays.",
    ]
    assert prose(worlds.of_run(sight(run), 1)) == ["No other world looks like this to Narses."]
    assert worlds.suspects_of_run(sight(run), 0) is None


def test_the_rule_is_safe_within_the_bound() -> None:
    run = play(army(4, 1, (3,)), {"traitor": Flip()})
    panel = worlds.of_run(sight(run), 1)
    assert "No world that looks like this requires L1 to do anything but ATTACK." in below(panel)


def test_no_decision_is_correct_when_the_others_disagree() -> None:
    """Slide 22: two traitors are one too many for one round of notes."""
    run = play(army(8, 1, (0, 1)), {"traitor:0": two_faced(4, 8), "traitor:1": Split()})
    panel = worlds.of_run(sight(run), 2)
    assert (pair(panel).left, pair(panel).right) == ("really: C and L1 are the traitors", "C is the traitor")
    assert len(pair(panel).lines) == 49
    assert below(panel) == [
        "In the left world L2 cannot decide correctly, since the others disagree: L3 and L4 attack,"
        " L5, L6 and L7 retreat.",
        "In the right world L2 ought to ATTACK: L1, L3, L4, L5, L6 and L7 attack.",
        "7 of 29 sets of traitors fit what L2 has heard.",
    ]


def test_an_unfinished_run_says_so() -> None:
    panel = worlds.of_run(sight(Run(army(4, 1, (0, 3))).then(0, 0, 1)), 1)
    assert below(panel)[0].startswith("In the left world L1 ought to ATTACK, if there are no more lies: ")
    # Of the second round nothing is said yet, though a world without traitors runs on to its end.
    assert [line.left.split()[0] for line in pair(panel).lines] == ["C", "C", "C"]


def test_protocol_without_decisions_shows_a_notice() -> None:
    gossip = machine("push-gossip", generals=4, rounds=2)
    run = Run(Rounds(gossip, (None,) * 4))
    assert prose(worlds.of_run(sight(run), 1)) == [
        "Nobody decides anything here, so nobody can decide wrongly."
    ]


def test_protocol_without_rounds_shows_a_notice() -> None:
    run = Run(Asynchronous(machine("ben-or", generals=3, faults=1), (ATTACK, ATTACK, RETREAT)))
    assert prose(worlds.of_run(sight(run), 1)) == [
        "This protocol has no rounds, so there are no worlds to compare."
    ]


def test_long_runs_are_truncated() -> None:
    """Lines that differ or that L1 sees are kept first, then only those that differ."""
    seen = pair(worlds.of_run(sight(play(army(8, 2, (7,)), {"traitor": Flip()})), 1))
    assert len(seen.lines) < MAX_LINES
    assert any(not line.hidden for line in seen.lines)
    assert seen.below[0].text == f"{259 - len(seen.lines)} more lines are not shown."
    differing = pair(worlds.of_run(sight(play(army(10, 2, (9,)), {"traitor": Flip()})), 1))
    assert all(line.left != line.right for line in differing.lines)


def test_traitor_has_no_required_decision() -> None:
    assert prose(worlds.of_run(sight(THREE), 2)) == [
        "L2 is a traitor, so no decision is right or wrong for him."
    ]
    mine = worlds.of_run(sight(THREE, viewers=(2,), seats=(2,)), 2)
    assert prose(mine) == ["You are a traitor, so no decision is right or wrong for you."]


def test_information_hidden_from_the_player_is_not_shown() -> None:
    hidden = sight(THREE, viewers=(1,), seats=(1,))
    for general in (0, 2):
        text = prose(worlds.of_run(hidden, general))
        assert text == [f"You cannot see what {hidden.name(general)} sees."]
        told = worlds.suspects_of_run(hidden, general)
        assert told is not None
        assert prose(told) == text


def test_players_own_view_does_not_reveal_the_real_world() -> None:
    panel = worlds.of_run(sight(THREE, viewers=(1,), seats=(1,)), 1)
    assert panel.title == "Worlds as you see them"
    assert (pair(panel).left, pair(panel).right) == ("C is the traitor", "L2 is the traitor, C ordered ATTACK")
    assert below(panel) == [
        "In the left world you ought to RETREAT: L2 retreats.",
        "In the right world you ought to ATTACK: the loyal commander said ATTACK.",
        "2 of 3 sets of traitors fit what you have heard.",
    ]
    assert not any("really" in text for text in strings(panel))


@pytest.mark.parametrize("name", [name for name in TWINS if "dawn" not in name])
def test_indistinguishable_runs_have_the_same_panels(name: str) -> None:
    """Two matches that differ only in what L1 does not see."""
    panels = []
    for text in TWINS[name]:
        session = of_text(text)
        scene = previewed(session)
        assert isinstance(scene.model, Model)
        seen = replace(run_visibility(scene, scene.model), scene=scene)
        assert seen.viewers == frozenset({1})
        panels.append((worlds.of_run(seen, 1), worlds.suspects_of_run(seen, 1)))
    assert panels[0] == panels[1]


class TestReckoning:
    """The facts of who lied."""

    def of(self, run: Run[Any], general: int) -> Panel:
        panel = worlds.suspects_of_run(sight(run), general)
        assert panel is not None
        return panel

    def test_traitor_cannot_be_identified(self) -> None:
        panel = self.of(play(army(4, 1, (3,)), {"traitor": Flip()}), 1)
        body = panel.body
        assert isinstance(body, Rows)
        assert panel.title == "Who could be a traitor, as far as L1 knows"
        assert [row.cells for row in body.rows] == [("loyal", "L2"), ("cannot tell", "C, L3")]
        assert body.meter == (2, 4)
        assert [line.text for line in body.above] == ["2 of 4 sets of traitors fit what L1 has heard."]
        assert below(panel) == ["C told L1 ATTACK; L3 says that C told him RETREAT: C or L3 is a traitor."]

    def test_commander_is_certainly_the_traitor(self) -> None:
        panel = self.of(play(army(4, 1, (0,)), {"traitor": two_faced(1, 4)}), 1)
        assert isinstance(panel.body, Rows)
        assert [row.cells for row in panel.body.rows] == [("traitor", "C"), ("loyal", "L2, L3")]
        assert [row.lie for row in panel.body.rows] == [True, False]

    def test_slide_28(self) -> None:
        panel = self.of(play(army(8, 2, (0, 1)), {"traitor:0": two_faced(4, 8), "traitor:1": Flip()}), 5)
        body = panel.body
        assert isinstance(body, Rows)
        assert body.meter == (1, 29)
        assert [row.cells for row in body.rows if row.lie] == [("traitor", "C, L1")]
        assert below(panel)[-1].endswith("more contradictions.")

    def test_search_limit_is_reached(self) -> None:
        run = play(army(7, 2, (6,)), {"traitor": Loyal()})
        panel = worlds.suspects_of_run(sight(run), 1, SearchLimits(states=2))
        assert panel is not None
        assert prose(panel) == ["The search did not find the possible traitors in time."]
        assert prose(worlds.of_run(sight(run, viewers=(1,), seats=(1,)), 1, SearchLimits(states=2))) == [
            "Time ran out before the search found another world that looks like this to you."
        ]
