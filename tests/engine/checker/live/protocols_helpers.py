"""What `test_protocols.py` shares with other tests."""

from engine.checker.world.trace import Trace
from levels.explain.story import Story
from levels.game import moves
from levels.typed.live import attack_film
from levels.typed.rulings import read, tidied
from levels.war_room.cluster import moment_of
from tests.levels.typed.service.samples import WRONG, text_of
from tests.levels.typed.service.worlds import PAGE, Game
from tui.view.war_room.board import story_of
from tui.view.war_room.details import details_of

RAFT = text_of("raft-right")
FIGURE_8 = "raft-wrong-commits-an-old-term"


def program(text, page=PAGE):
    return read(page, tidied(text))


def stored_story(name):
    world = Game("Fever", text_of(name)).world
    states, made = [world.initial()], []
    for label in WRONG[name].labels:
        made.append({each.label: each for each in world.moves(states[-1])}[label])
        states.append(world.after(states[-1], made[-1]))
    violation = world.violation(states[-1])
    ending, failure = ("violation", violation) if violation else ("loop", world.unmet(states[-1]))
    return Story(program(text_of(name)), Trace(world, tuple(made), tuple(states), ending, failure))


def run(session, *pokes, ms=1_000):
    for poke in pokes:
        session.play(moves.Interfere(poke))
    end = moment_of(session.step.position).time + ms
    while moment_of(session.step.position).time < end and not session.refusal("clock"):
        session.play(moves.RunTo(end))
    return moment_of(session.step.position)


def told(film, frame=-1):
    return story_of(details_of(film.clock.model, film.clock.frames[frame]))


def assert_plays_as_told(page, story):
    """After each step, its process has the variables that the checker gave it, and the same goal breaks."""
    film = attack_film(page, story, "")
    frames = {each.time: each for each in film.clock.frames}
    for scene, time in zip(story.steps, film.times, strict=True):
        if time not in frames:
            assert scene.event == "dawn" or story.mistake
        elif not scene.crashed and scene is not story.steps[-1]:
            assert frames[time].now.states[scene.process].variables == scene.after
    broken = {each.name for each in film.clock.frames[-1].violations}
    if story.is_violation:
        goal = story.trace.failure.goal
        assert ("code" if story.mistake or goal == "unasked" else goal) in broken
    else:
        assert broken <= {"jam"}
    for at in range(len(frames)):
        assert told(film, at)
