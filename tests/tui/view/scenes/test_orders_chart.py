"""The rules of the chart of a run, checked on what is drawn."""

import re
from dataclasses import replace
from functools import cache
from random import Random

import pytest

from engine.checker.setup import Block, Line
from engine.checker.world.trace import play
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits
from levels.cards.explain.diagnosis import explain
from levels.cards.explain.victory import victory_runs
from levels.cards.tricks import tricks
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.tasks.orders import OrdersState
from tests.levels.cards.examples import random_orders
from tests.soak import soak, soak_except
from tui.view.panels.body import RenderContext
from tui.view.panels.glyphs import ASCII, UNICODE, spell
from tui.view.panels.lines import plain
from tui.view.scenes.orders.diagram import chart_of, rows_of
from tui.view.scenes.orders.focus import MAX_PINNED, essential_steps
from tui.view.scenes.orders.listing import place_of
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.scene import OrdersScene

LEVELS = (
    "march-at-dawn",
    "urn",
    "night-watch",
    "half-the-army",
    "paymaster",
    "granary",
    "group-chat",
    "scribes",
)
SIZES = ((80, 17), (80, 29), (120, 29))
"""The scene in a terminal of 80x24, and of 120x36 with and without the drawer."""
FACE = re.compile(r"\([-o^xO]_[-o^xO]\)")


@cache
def runs(level):
    """Failing runs, or if none is found quickly, runs with random tricks."""
    rng, nights, found = Random(level), nights_of(shipped().level(level)), []
    for night in rng.choices(nights, k=8):
        orders = random_orders(night, rng)
        if (trace := night.verdict(orders, SearchLimits(states=150)).attack) is None:
            trace = play(World(rng.choice(night.setups), orders))
            for _ in range(3):
                possible = list(tricks(trace))
                trace = rng.choice(possible).applied_to(trace) if possible else trace
        found.append(Run(replace(night, table=None), trace))  # A table would replace the chart.
    return found


def drawn(run, size, cursor=None, glyphs=UNICODE, phase="writing"):
    scene = OrdersScene(run.night, OrdersState(phase, run.trace.world.orders, run.trace, "refuted"), run)
    return scene.draw(RenderContext(*size, glyphs, cursor or run.places[-1]))


def shown_steps(run, drawing):
    return {step: spots[0] for step, at in enumerate(run.places[:-1]) if (spots := drawing.spots_of(at))}


def lanes_of(run, drawing):
    """The column of each process's face."""
    faces = next(found for line in drawing.lines if (found := list(FACE.finditer(plain(line)))))
    columns = dict(zip(run.trace.world.setup.cast, (each.start() + 2 for each in faces), strict=False))
    return [columns[name] for name in run.trace.world.machine.names]


def text_of(drawing):
    return "\n".join(map(plain, drawing.lines))


def is_diagnosed(run):
    return run.explanation.cause != explain(replace(run.night, diagnoses=()), run.trace).cause


def style_at(line, x):
    return [style for text, style in line for _ in text][x].split()[0]


each_level = pytest.mark.parametrize("level", soak_except(LEVELS, *LEVELS[::2]))


@pytest.mark.sample(every=2)
@each_level
def test_named_steps_and_tricks_are_never_folded(level):
    for run in runs(level):
        trace, found = run.trace, run.explanation
        needed = {at for at, move in enumerate(trace.moves) if trace.world.tricks(trace.states[at], move)}
        if len(lost := {at for at in needed if trace.moves[at].kind == "capture"}) > MAX_PINNED:
            # Those that the text names are added again below, and the chart has to count the others.
            needed -= lost
        needed |= {*found.named, found.step} - {None} if found else set()
        kinds = {each.envelope.letter.kind for each in run.journeys if each.ended is not None}
        for size in SIZES:
            shown = shown_steps(run, drawing := drawn(run, size))
            assert needed <= shown.keys()
            said = re.search(r"hidden steps? \((\d+) letters? lost\)", text_of(drawing))
            assert int(said[1] if said else 0) == len(lost - shown.keys())
            if found and re.search(r"captures (?!\d+ letters)", found.cause) and not is_diagnosed(run):
                assert lost <= shown.keys()
            letters = {each.envelope.letter.kind for each in run.journeys if each.ended in shown}
            assert kinds & set(re.findall(r"\w+", found.text if found else "")) <= letters
            # The panel scrolls only for steps that matter.
            if len(drawing.lines) > size[1]:
                assert {
                    row.steps[0] for row in rows_of(run) if shown.keys() & row.steps and not row.steps[1:]
                } <= (essential_steps(run, ""))


@pytest.mark.sample(every=3)
@each_level
@pytest.mark.parametrize("glyphs", [UNICODE, ASCII], ids=["unicode", "ascii"])
def test_each_letter_has_its_own_arrow_between_two_faces(level, glyphs):
    for run in runs(level):
        colours = {}
        for size in SIZES:
            drawing = drawn(run, size, glyphs=glyphs)
            lanes, shown = lanes_of(run, drawing), shown_steps(run, drawing)
            assert [each.y for each in shown.values()] == sorted(each.y for each in shown.values())
            for step, spot in shown.items():
                if (letter := run.journey_ending(step)) is None:
                    continue
                (sender, receiver, payload), line = letter.envelope, drawing.lines[spot.y]
                text, start, end = plain(line), lanes[sender], spot.x + spot.width
                assert drawing.spots_on(spot.y) == [spot]
                assert spot.x <= lanes[receiver] < end
                near = " ".join(plain(each) for each in drawing.lines[spot.y : spot.y + 3])
                assert spell(run.words(letter.envelope), glyphs) in near
                assert (text[spot.x : end] == "[held]") == (letter.held == step)
                if sender == receiver:
                    continue
                assert text[start] in (glyphs.bullet, glyphs.hollow)
                shaft = text[start + 1 : spot.x] if start < spot.x else text[end:start]
                shaft = shaft.replace(spell(run.words(letter.envelope), glyphs), "")
                heads = glyphs.right if start < spot.x else glyphs.left
                assert re.fullmatch(
                    rf"{heads}[-.─∙┄ ]*", re.sub("late|copy", "", shaft)[:: -1 if start < spot.x else 1]
                )
                if sender not in run.trace.world.traitors:
                    assert colours.setdefault(payload.kind, style_at(line, start)) == style_at(line, start)


@pytest.mark.sample(every=3)
@each_level
def test_letters_leave_in_the_order_sent_and_before_what_their_sender_does_next(level):
    for run in runs(level):
        rows, first, fates = rows_of(run), {}, {}
        for y, (_, event) in enumerate(rows):
            assert len(event.targets) <= 1
            first |= {end.letter: y for end in event.sources if end.letter}  # A broadcast leaves.
            for end in event.targets:
                assert (event.sources[0].fate == "waiting") == (
                    end.letter in first or run.journeys[end.letter - 1].is_copy
                )
                first.setdefault(end.letter, y)
                fates.setdefault(end.letter, []).append(end.fate)
        assert first.keys() == {each.number for each in run.journeys}
        assert all(set(each[:-1]) <= {"waiting", "late"} for each in fates.values())
        for step in range(len(run.reactions)):
            for letter in run.sent_in(step):
                sender, receiver, _ = letter.envelope
                for later in (e for e in run.journeys[letter.number :] if e.envelope.sender == sender):
                    if not later.is_copy and (later.sent > step or later.envelope.receiver == receiver):
                        assert first[letter.number] < first[later.number]
                for y, (steps, event) in enumerate(rows[: first[letter.number]]):
                    own = [end for end in event.targets or event.sources if end.lane == sender]
                    if own and event.kind != "option" and (event.steps or not event.targets):
                        is_crash = not event.targets and own[0].fate == "lost"
                        is_deed = own[0].label not in ("", "held", "lost") or not event.targets
                        assert not (is_crash and steps[0] >= step), y
                        assert not (is_deed and own[0].at > run.places[step] if own[0].at else False), y


@pytest.mark.soak
@each_level
def test_the_chart_scrolls_to_each_step_and_cuts_no_text(level):
    for run in runs(level):
        for cursor in run.places[:: 1 + len(run.places) // 6]:
            drawing = drawn(run, SIZES[0], cursor)
            assert cursor == run.places[-1] or (drawing.spots_of(cursor) and len(drawing.lines) == SIZES[0][1])
        chart = chart_of(run, None, overview=False).draw(RenderContext(48, 2000))
        assert not any("…" in plain(line) for line in chart.lines)
        assert "more line" not in "".join(map(plain, drawn(run, SIZES[0], phase="won").lines))


@pytest.mark.soak
def test_a_win_keeps_the_letters_that_its_lesson_mentions():
    run = max(runs("granary"), key=lambda each: len(each.reactions))
    first = next(each for each in run.journeys if each.ended is not None)
    kind = first.envelope.letter.kind
    told = Run(replace(run.night, lesson=f"It all began with the {kind}.", lessons=()), run.trace)
    shown = shown_steps(told, drawn(told, SIZES[0], phase="won"))
    assert len(shown) < len(run.reactions)
    assert kind in {each.envelope.letter.kind for each in run.journeys if each.ended in shown}


@cache
def failure(level, number, design):
    night = nights_of(shipped().level(level))[number - 1]
    return Run(replace(night, table=None), night.verdict(night.wrong[design]).attack)


@pytest.mark.parametrize(
    ("level", "number", "design", "evidence"),
    [
        ("three-scribes", 3, "lowest rank", ["REPORT SOUTH 2", "REPORT NORTH 1", "WRITE NORTH 3"]),
        ("three-scribes", 4, "note the rank only on writes", ["ASK 2", "WRITE NORTH 1 late"]),
        soak("watchtowers", 4, "15 quiet minutes", ["on its way"]),
    ],
)
def test_a_long_run_shows_the_evidence_for_its_diagnosis(level, number, design, evidence):
    text = text_of(drawing := drawn(failure(level, number, design), SIZES[0]))
    assert [each for each in evidence if each not in text] == []
    assert len(drawing.lines) == SIZES[0][1]


@pytest.mark.parametrize("size", SIZES)
def test_letters_that_are_still_on_their_way_hide_no_lifeline(size):
    night = nights_of(shipped().level("watchtowers"))[0]
    orders = night.solution | {Block("captain", "NEWS"): (Line("majority"), Line("act"))}
    run = Run(night, night.verdict(orders).attack)
    drawing = drawn(run, size)
    rows = [text for text in map(plain, drawing.lines) if "on its way" in text]
    assert len(rows) == 4
    for text in rows:
        start, end = sorted(map(text.index, (UNICODE.bullet, UNICODE.hollow)))
        others = [x for x in lanes_of(run, drawing) if not start <= x <= end]
        assert {start, end} <= set(lanes_of(run, drawing))
        assert "NEWS sheep" in text[start:end]
        assert all(text[x] == UNICODE.wall for x in others)


def test_a_broadcast_leaves_in_one_row():
    night = nights_of(shipped().level("watchtowers"))[-1]
    texts = [each.event.text for each in rows_of(Run(night, play(World(night.setups[0], night.solution))))]
    assert texts[:4] == ["begins", "sends VOTE 1 sheep", "VOTE 1 sheep", "sends VOTE 1 wolves"]


def test_one_line_says_what_is_hidden_and_how_to_see_it():
    run = failure("three-scribes", 3, "lowest rank")
    text = text_of(drawing := drawn(run, SIZES[0]))
    assert f"{len(run.reactions) - len(shown_steps(run, drawing))} hidden steps" in text
    assert "press up to see all" in text
    assert "[lost]" in text
    assert not re.search(r"┄[\d›]", text)


def test_long_orders_are_never_folded():
    night = nights_of(shipped().level("three-scribes"))[4]
    scene = OrdersScene(night, OrdersState("writing", night.solution), None)
    for block in night.open:
        own = [place_of(night, block, at) for at in range(len(night.solution[block]) + 1)]
        drawing = scene.draw(RenderContext(*SIZES[0], UNICODE, own[0]))
        assert all(map(drawing.spots_of, own))
        assert "lines)" not in text_of(drawing)


@pytest.mark.parametrize(
    ("level", "number", "evidence"),
    [
        ("granary-key", 4, ["[refuses]", "REFUSED ─"]),
        ("granary-key", 5, ["[refuses]", "REFUSED ─"]),
        ("three-scribes", 2, ["S1 showed NORTH. S2 showed a blank page.", "Bruno marched NORTH."]),
    ],
)
def test_a_win_shows_its_point_above_a_long_lesson(level, number, evidence):
    night = nights_of(shipped().level(level))[number - 1]
    run = Run(night, victory_runs(night, night.solution, None)[0])
    lines = drawn(run, (80, 14), phase="won").lines[:14]
    assert [each for each in evidence if not any(each in plain(line) for line in lines)] == []


def test_a_long_result_with_many_processes_takes_the_whole_width():
    run = failure("three-scribes", 3, "lowest rank")
    assert max(lanes_of(run, drawn(run, SIZES[0]))) > 70
    assert "On a REPORT" in text_of(drawn(run, SIZES[0], run.places[run.explanation.step]))
