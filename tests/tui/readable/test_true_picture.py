"""The rows that the board draws are the run: each man's letters, their order and their fates.

The run's side is computed from its moves and states, or from its journal, and not with the board's helpers.
"""

import re
from collections import Counter, defaultdict
from random import Random

import pytest

from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.state import Envelope
from engine.checker.world.transitions import World
from engine.language.values import text_of
from engine.model.events import Send
from engine.model.transitions import Model
from engine.oracle.question import DEFAULT_LIMITS
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.game import moves
from levels.game.answers import answers_of, moves_to_answer, moves_to_run
from levels.game.session import LevelSession
from levels.generals.tasks.day import FaultInjectionTask
from levels.phrases import order_of
from levels.war_room import open_war_room
from levels.war_room.free_play import CAESAR, LIEUTENANTS, Dials
from tests.levels.stages import at_stage
from tests.levels.typed.ids import ON_A_BOARD
from tests.paths import BOTH_PATHS
from tests.soak import scaled, soak_except
from tests.tui.readable.drawn_rows import arrows_in, assert_pages_are_honest, letters_in
from tests.tui.readable.moments import steps
from tests.tui.view.generals.exhibits.look import picture
from tui.view.cards.messages import Telling
from tui.view.cards.run import NightRun
from tui.view.cards.world import columns_in, run_world
from tui.view.game_board import board_of
from tui.view.generals.plans.draft import Draft
from tui.view.generals.tasks.day_scene import VisibleDay

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

LEVELS = [each for each in map(shipped().level, BOTH_PATHS) if not each.is_page]
NIGHTS = [(each.id, night.number) for each in LEVELS if each.has_nights for night in nights_of(each)]
STAGES = [(each.id, n + 1) for each in LEVELS if not each.has_nights for n in range(len(each.stages))]
WIDTHS = (43, 77, 80)
"""Beside Orders at 80 and at 120 columns, and without them."""


def happened(trace):
    """Receiver -> (sender, letter, fate) in order, and the letters that were sent but never had their turn."""
    world, turns, waiting, held = trace.world, defaultdict(list), Counter(), Counter()
    for state, move in zip(trace.states, trace.moves, strict=False):
        if (letters := world.messages_for(state, move)) and move.kind != "copy":
            envelope = world.envelope(letters[move.subject])
            fate = {"capture": "lost", "hold": "held"}.get(move.kind, "read")
            turns[envelope.receiver].append((envelope.sender, envelope.payload, fate))
            waiting[envelope] -= move.kind not in ("lie", "hold")
            held[envelope] += (move.kind == "hold") - (move.kind == "release" and held[envelope] > 0)
        elif move.kind == "copy":
            waiting[world.envelope(letters[move.subject])] += 1
        reaction = world.reaction(state, move)
        for line in reaction.until(move.crash).lines if reaction else ():
            sends = (each for each in line.commands if isinstance(each, Send))
            waiting.update(Envelope(reaction.process, each.receiver, each.payload) for each in sends)
    return turns, +waiting, +held


def says(drawn, letter, kinds):
    """Whether a row has a letter's kind, if there are several, and its first value or the initial of that."""
    first = text_of(letter.values[0]) if letter.values and letter.values[0] not in (None, "", ()) else ""
    is_word = first and not isinstance(letter.values[0], tuple)
    return (letter.kind in drawn.words or (len(kinds) == 1 and any(letter.values))) and (
        not is_word or first in drawn.words or re.search(rf"\b{first[0]}\b", drawn.words)
    )


def assert_true(night, trace, is_open=False):
    run, world = NightRun(night, trace), trace.world
    columns, (turns, waiting, held) = columns_in(run), happened(trace)
    board = run_world(Telling(run, columns, is_open=is_open))
    for row in board.messages:
        assert len({(each.text, each.fate) for each in row.letters if not each.is_open}) <= 1
    for width in WIDTHS:
        drawn = [each for each in letters_in(board, width) if each.fate != "unsent"]
        for process, column in enumerate(columns):
            own = [each for each in drawn if each.receiver == column]
            unread = Counter(e.sender for e in waiting.elements() if e.receiver == process != e.sender)
            if process in world.traitors:  # He has no turns: he sees each letter as it is sent.
                assert Counter(columns.index(each.sender) for each in own) == unread
                continue
            expected = [each for each in turns[process] if each[0] != process]
            shown = [each for each in own if each.fate != "unread"]
            assert [(columns.index(e.sender), e.fate) for e in shown] == [(e[0], e[2]) for e in expected]
            pairs = zip(shown, expected, strict=True)
            assert all(says(one, letter, world.setup.messages) for one, (_, letter, _) in pairs), shown
            # A letter that is still held has been drawn as that.
            rest = Counter(columns.index(each.sender) for each in own if each.fate == "unread")
            assert (
                unread - Counter(e.sender for e in held.elements() if e.receiver == process) <= rest <= unread
            )
        assert_pages_are_honest(board, width, 6)


@pytest.mark.parametrize(("id", "number"), NIGHTS)
def test_the_attacks_on_every_listed_wrong_answer(id, number):
    night = nights_of(shipped().level(id))[number - 1]
    for orders in night.wrong.values():
        assert_true(night, night.verdict(orders).attack)
    assert_true(night, board_run(World(night.setups[0], night.solution)))


@pytest.mark.parametrize(("id", "number"), NIGHTS)
def test_generated_attacks_on_cards(id, number):
    night, random = nights_of(shipped().level(id))[number - 1], Random(f"{id} {number}")
    for _ in range(scaled(3)):
        orders = random.choice([night.solution, *night.wrong.values()])
        trace = board_run(World(random.choice(night.setups), orders))
        for _ in range(random.randint(1, 5)):
            by_kind = defaultdict(list)
            for each in tricks(trace):
                by_kind[each.kind].append(each)
            if by_kind:
                trace = random.choice(random.choice(list(by_kind.values()))).applied_to(trace)
        if len(trace.moves) < 100:
            assert_true(night, trace, is_open=not night.sections and random.random() < 0.5)


def assert_army_is_true(session, run):
    """A sentence may stand for the loyal letters of a round, or a count for a traitor's reports."""
    (world,) = board_of(session).scene.content.worlds
    summed_up = {each.arrives for each in world.messages if not each.letters or each.kind == "reports"}
    is_army, traitors = run.protocol.machine.processes > 2, run.now.traitors
    sent = Counter(
        (e.process, e.peer, "read", order_of(e.payload).upper() if is_army else "")
        for e in run.journal
        if e.kind == "sent" and e.payload is not None and e.peer not in traitors
        if not is_army or e.round not in summed_up
    )
    lost = Counter((e.process, e.peer, "read", "") for e in run.journal if e.kind == "captured")
    expected = sent - lost + Counter({(*key[:2], "lost", ""): n for key, n in lost.items()})
    rows = [row for row in world.messages if row.sender is not None]
    texts = {
        (row.sender, each.column, row.arrives): each.text for row in rows for each in row.letters if each.at
    }
    found, drawn = Counter(), list(letters_in(world, 80))
    for each in (each for each in drawn if each.fate != "unsent"):
        if not is_army:
            found[each.sender // 2, each.receiver // 2, each.fate, ""] += 1
        elif each.receiver not in traitors and max(1, each.round) not in summed_up:
            words = texts.get((each.sender, each.receiver, max(1, each.round)), each.words)
            orders = {
                order for order in ("ATTACK", "RETREAT") if re.search(rf"\b({order}|{order[0]})\b", words)
            }
            found.update((each.sender, each.receiver, each.fate, order) for order in orders)
    assert found == expected
    assert_pages_are_honest(world, 80, 6)


def play_at_random(session, random):
    """Change some letters or dials, and run them. Returns the run, if the board shows just one."""
    position = session.step.position
    if position.snapshot.task:
        for place, choice in enumerate(session.batch):
            session.play(moves.Draft(place, random.choice(choice.labels)))
        session.play(moves.Dispatch())
        board = board_of(session).scene.content
        is_plan = session.level.stages[session.stage].task.kind == "plan" and len(board.worlds) == 1
        rows = board.worlds[0].messages
        is_listed = any(each.letters for each in rows) and not any(each.at for each in rows)
        is_run = is_plan and is_listed and not board.worlds[0].roofs and board.worlds[0].cast_before
        return Draft(session.step.position.snapshot).example() if is_run else None
    for key in answers_of(position).open:
        if random.random() < 0.5 and key in answers_of(session.step.position).open:
            changes = {key: random.choice(answers_of(session.step.position).open[key].choice.labels)}
            for move in moves_to_answer(session.step.position, changes, DEFAULT_LIMITS):
                session.play(move)
    for move in moves_to_run(session.step.position, DEFAULT_LIMITS):
        session.play(move)
    return session.run


@pytest.mark.parametrize(("id", "number"), STAGES)
def test_generated_letters_and_plans(id, number):
    random = Random(f"{id} {number}")
    for _ in range(scaled(2)):
        session = at_stage(id, number)
        if run := play_at_random(session, random):
            assert_army_is_true(session, run)
        for world in board_of(session).scene.content.worlds:
            for row in world.messages:
                assert len({(each.text, each.fate) for each in row.letters if not each.is_open}) <= 1


@pytest.mark.parametrize("role", [CAESAR, LIEUTENANTS])
@pytest.mark.parametrize(("generals", "rounds", "seals"), [(4, 2, "no"), (5, 3, "yes"), (6, 2, "no")])
def test_free_play(role, generals, rounds, seals):
    random = Random(f"{role} {generals}")
    session = open_war_room(Dials(role, generals, 2, rounds, seals).setting(random))
    assert_army_is_true(session, play_at_random(session, random))
    (world,) = board_of(session).scene.content.worlds
    assert (world.rounds, world.needs_rounds) == (rounds, seals == "yes")


OTHERS = [each for each in ON_A_BOARD if each not in BOTH_PATHS and not shipped().level(each).is_page]


def runs_in_bands(id):
    """The failed and the won run of each stage, with its scene, if that has one world of letters."""
    session = LevelSession(shipped().level(id))
    for name, step in steps(session):
        position, scene = step.position, board_of(step).scene
        task = position.run.model
        if not name.endswith(("failed", "won")) or not scene.is_run or scene.content.worlds[1:]:
            continue
        if isinstance(task, FaultInjectionTask):
            yield VisibleDay(position.snapshot, task).day.run, scene
        elif isinstance(task, Model) and not position.argued and position.part.role != "city":
            yield position.run, scene


@pytest.mark.parametrize("id", soak_except(OTHERS, "dead-mans-order", "the-choir", "duelling-proposers"))
def test_the_runs_of_every_other_level(id):
    if (level := shipped().level(id)).has_nights:
        for night in (each for each in nights_of(level) if not each.typed):
            if len((trace := board_run(World(night.setups[0], night.solution))).moves) < 100:
                assert_true(night, trace)
        return
    for run, scene in runs_in_bands(id):
        read = (e for e in run.journal if e.kind == "delivered" and e.process != e.peer)
        if run.model.machine.id == "signed-messages" and len(run.now.traitors) > 1:
            read = (e for e in read if e.peer not in run.now.traitors)  # The traitors share what they get.
        happened, drawn = Counter((e.process, e.peer) for e in read), Counter(arrows_in(scene))
        is_summed_up = any("←" in row.kind or row.kind == "reports" for row in scene.content.worlds[0].messages)
        assert drawn, picture(scene, 200, 60)
        assert drawn.keys() <= happened.keys() if is_summed_up else drawn == happened, picture(scene, 200, 60)
