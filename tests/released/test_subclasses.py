"""A program can override the public members of a session or screen, and assign to its attributes."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from levels.certification.reference_play import follow
from levels.session import moves
from levels.session.level_session import LevelSession
from levels.session.move_rules import Refused
from levels.session.recorded_play import RecordedLevel
from levels.stage.playable import PlayableStage
from levels.stage.snapshot import MoveKind, Snapshot
from levels.war_room.examples import example
from levels.war_room.session import Sandbox
from tests.earlier_levels import earlier_level
from tests.released.describe import released_rows
from tui.capture.screenshots import studio
from tui.screens.generals.play import PlayScreen

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


class Strict(LevelSession):
    """Counts drafts and forbids undo."""

    drafted = 0
    title = "No undo"

    def set(self, place: int, label: str) -> None:
        super().set(place, label)
        self.drafted += 1

    def refusal(self, move: MoveKind) -> str | None:
        return "Not in this course." if move == "undo" else super().refusal(move)

    def hint(self) -> str:
        return "Ask your tutor."

    @property
    def scene(self) -> Snapshot:
        return replace(super().scene, chapter="Week 3")


@pytest.fixture
def session() -> Strict:
    session = Strict(earlier_level("last-word"))
    session.bet(0)
    return session


def test_records_and_moves_go_through_overrides(session: Strict) -> None:
    session.move({"move": "set", "place": 0, "label": ""})
    session.play(moves.Draft(0))
    assert session.drafted == 2
    assert session.play(moves.Hint()).hints == ("Ask your tutor.",)


def test_an_added_refusal_is_enforced(session: Strict) -> None:
    session.set(0, "")
    for undo in (session.undo, lambda: session.move({"move": "undo"}), lambda: session.play(moves.Undo())):
        with pytest.raises(Refused, match="Not in this course"):
            undo()
    assert "undo" not in session.board.moves


def test_the_board_shows_overrides(session: Strict) -> None:
    assert (session.board.header.title, session.board.header.chapter) == ("No undo", "Week 3")
    assert session.board is session.board


async def test_keys_go_through_overrides(session: Strict) -> None:
    async with studio() as app:
        await app.board(session)
        for key in ("space", "u"):
            await app.pilot.press(key)
            await app.settled()
            assert (session.drafted, len(session.drafts)) == (1, 1)


def test_released_attributes_can_be_assigned(session: Strict) -> None:
    session.set(0, "")
    history = session.position.history
    history.now, session.eyes.viewer = history.nodes[0], 1
    assert (history.now.number, session.step.position.viewer) == (0, 1)


def subclass(**members: object) -> LevelSession:
    session: LevelSession = type("Own", (LevelSession,), members)(replace(earlier_level("last-word"), bet=None))
    return session


def test_a_status_that_changes_between_moves_ends_the_game() -> None:
    clock = {"up": False}
    session = subclass(
        status=property(lambda self: "lost" if clock["up"] else LevelSession.status.__get__(self))
    )
    session.set(0, "")
    session.foresee("dispatch")
    assert not session.over
    clock["up"] = True
    session.look_again()
    assert session.over
    assert "dispatch" not in session.board.moves
    for dispatch in (session.dispatch, lambda: session.play(moves.Dispatch())):
        with pytest.raises(Refused, match="The run is over"):
            dispatch()
    assert session.debrief.won is False
    assert session.step.position.status == "playing"


def test_may_go_back_forbids_jumps_and_makes_a_restart_final() -> None:
    session = subclass(may_go_back=False)
    session.set(0, "")
    with pytest.raises(Refused, match="cannot be undone"):
        session.goto(0)
    session.restart()
    assert len(session.steps) == 1


@pytest.mark.parametrize(
    ("members", "reason"),
    [
        ({"obstacle": "Show your tutor first."}, "Show your tutor first"),
        ({"MUST": {"fate": "Think first."}}, "Think first"),
    ],
)
def test_an_override_can_block_a_dispatch(members: dict[str, object], reason: str) -> None:
    with pytest.raises(Refused, match=reason):
        subclass(**members).dispatch()


def test_an_override_can_lift_a_restriction() -> None:
    with pytest.raises(Refused, match="Decide first"):
        subclass().dispatch()
    session = subclass(MUST={})
    session.dispatch()
    assert session.run.picks


def test_the_tables_and_the_list_of_moves_can_be_overridden() -> None:
    tables = property(lambda self: self.level.stages[self.stage].model_copy(update={"undo": False}))
    session = subclass(tables=tables, MOVES=("set", "undo"))
    session.set(0, "")
    assert session.moves == {"set"}


def test_the_stars_count_the_hints_of_a_subclass() -> None:
    for members, earned in (({}, False), ({"hints_used": 0}, True)):
        session = subclass(**members)
        session.hint()
        follow(session)
        assert session.stars[2].earned is session.debrief.stars[2].earned is earned
        assert session.step.position.score.hints == 1


def test_queries_go_through_overrides() -> None:
    session = subclass(
        fatal=0,
        hints_shown=("Ask your tutor.",),
        MUST={},
        debrief=property(lambda self: replace(LevelSession.debrief.__get__(self), headline="Time is up.")),
    )
    assert session.hint() == "Ask your tutor."
    while not session.over:
        session.dispatch()
    debrief = session.play(moves.AskDebrief()).debrief
    assert debrief is not None
    assert (debrief.headline, debrief.fatal) == ("Time is up.", 0)


def test_a_subclass_can_supply_its_own_stages() -> None:
    stage = PlayableStage(earlier_level("last-word").stages[0])
    session = subclass(playing_of=lambda self, number: stage)
    assert session.playing is stage
    assert session.run.model is stage.model


@pytest.mark.parametrize("name", ["LevelSession", "Sandbox", "Advisor", "RecordedLevel"])
def test_every_attribute_that_was_writable_keeps_its_value(name: str, session: Strict) -> None:
    (attributes,) = (row[3].split() for row in released_rows("d6e8fee8") if row[1:3] == (name, "writable"))
    make = {
        "LevelSession": lambda: LevelSession(session.level),
        "Sandbox": lambda: Sandbox(example("oral-messages").setting),
        "Advisor": lambda: session.counsel,
        "RecordedLevel": lambda: RecordedLevel(LevelSession(session.level), []),
    }[name]
    for attribute in attributes:
        owner, value = make(), object()
        setattr(owner, attribute, value)
        assert getattr(owner, attribute) is value, attribute


def test_assignments_take_effect() -> None:
    session = subclass()
    session.hint()
    session.consult()
    session.counsel.used, session.counsel.listened = 0, False
    session.level = replace(session.level, title="Week 3")
    assert session.board.header.title == "Week 3"
    follow(session)
    assert session.stars[2].earned


async def test_a_command_that_a_program_calls_makes_its_move_at_once() -> None:
    session = subclass()
    async with studio() as app:
        await app.board(session)
        screen = app.app.screen
        assert isinstance(screen, PlayScreen)
        screen.do_cycle()
        assert len(session.drafts) == 1
        screen.do_undo()
        assert not session.drafts
        screen.action_command("redo")
        assert len(session.drafts) == 1
        screen.do_act()
        assert session.run.picks
        screen.do_earlier()
        assert not session.run.picks


async def test_a_screen_sees_its_moves_through_its_overrides() -> None:
    seen: list[object] = []

    class Commands(PlayScreen):
        def do_cycle(self) -> None:
            super().do_cycle()
            seen.append(len(self.match.drafts))

        def on_oracle_worker_answered(self, event: PlayScreen.Answered) -> None:
            super().on_oracle_worker_answered(event)
            seen.append("answered")

    class Attempts(PlayScreen):
        def attempt(self, move: MoveKind, act: Callable[[], object], idle: str = "") -> bool:
            seen.append(move)
            return move != "undo" and super().attempt(move, act, idle)

    async with studio() as app:
        for kind, expected, drafts in ((Commands, [1, "answered"], 0), (Attempts, ["set", "undo"], 1)):
            seen.clear()
            app.app.show_screen(kind(session := subclass()))
            await app.settled()
            for key in ("space", "u"):
                await app.pilot.press(key)
                await app.settled()
            assert (seen, len(session.drafts)) == (expected, drafts)


async def test_a_screen_shows_the_board_of_a_subclass() -> None:
    session = subclass(board=property(lambda self: replace(LevelSession.board.__get__(self), status="Mine.")))
    async with studio() as app:
        await app.board(session)
        await app.pilot.press("space")
        await app.settled()
        assert (app.app.screen.board.status, len(session.drafts)) == ("Mine.", 1)
