"""Builds the `Story` of an attack that the player is making by hand, up to its latest move."""

from collections.abc import Collection
from typing import Final

from engine.checker.by_hand.position import AttackPosition
from engine.checker.world.acts import move_for
from engine.checker.world.state import Move, Reaction, State
from engine.checker.world.trace import Ending, Trace
from engine.language.program import Program
from levels.explain.scenes import CALM, SceneBuilder, StoryStep
from levels.explain.story import Story
from levels.explain.why.record import is_idle

WAIT: Final = "a wait"
"""The event of a step in which a process crashes between two handlers. No handler can have this name."""


class AttackStory(Story):
    """The story of an attack by hand.

    It has every step in the order in which it was played, so a step keeps its number from move to move.
    """

    def __init__(self, program: Program, now: AttackPosition) -> None:
        self._now = now
        super().__init__(program, _trace_so_far(now))

    def latest(self, preferred: Collection[int] = ()) -> StoryStep:
        """The last step of the latest move that has any effect, if possible of a `preferred` process."""
        earlier = len(self._now.previous.steps) if self._now.previous else 0
        acting = (each for each in self.steps if each.at >= earlier and not is_idle(each))
        return max(acting, key=lambda each: (each.process in preferred, each.number), default=self.steps[-1])

    def _worth_telling(self, scenes: list[StoryStep]) -> list[StoryStep]:
        """Keep every scene, but mark the end of the faults only where the player has chosen it."""
        scenes, now = [each for each in scenes if each.event != CALM], self._now
        if now.previous and now.decision and now.decision.verb == "calm" and now.previous.steps:
            last = len(now.previous.steps) - 1
            scenes.insert(sum(each.at <= last for each in scenes), StoryStep(last, -1, CALM))
        return scenes

    def _builder(self) -> SceneBuilder:
        return _AttackSceneBuilder(self.trace, self.is_violation, self._now)


class _AttackSceneBuilder(SceneBuilder):
    """Builds the scenes of an attack by hand, whose position knows which messages are still in flight."""

    def __init__(self, trace: Trace, is_violation: bool, now: AttackPosition) -> None:
        super().__init__(trace, is_violation)
        self._now = now

    def _scene(self, at: int, reaction: Reaction) -> StoryStep:
        """Build the scene of a move.

        A crash before a handler's first effect becomes a `WAIT` scene: the `World` needs a handler for a crash
        to interrupt, but the player has not triggered that one.
        """
        if self.trace.moves[at].crash != 0:
            return super()._scene(at, reaction)
        process = reaction.process
        before, after = (self.trace.world.variables(each)[process] for each in self.trace.states[at : at + 2])
        scene = StoryStep(at, process, WAIT, before, after, crashed=True, round=self.trace.states[at].round)
        scene.past = {scene, *self._latest.get(process, scene).past}
        self._latest[process] = scene
        return scene

    def mark_losses(self, scenes: list[StoryStep]) -> None:
        self._mail.mark_losses_except((*self._now.in_flight, *self._now.state.later))


def _trace_so_far(now: AttackPosition) -> Trace:
    """Build a trace from the recorded steps of an attack.

    Unlike `AttackPosition.trace`, this replays nothing. In each state, the network has only the message
    that arrives next.
    """
    states, moves = list[State](), list[Move]()
    for act, state, _ in now.steps:
        move = move_for(now.world, state, act)
        states.append(state if move else state.with_in_flight((int(act.event),)))
        moves.append(move or Move("deliver", 0, act.crash))
    ending: Ending = "cut"
    failure = None
    if now.is_broken and (failure := now.world.violation(now.state)):
        ending = "violation"
    elif now.is_broken:
        ending, failure = "cut" if now.in_flight or now.state.timers else "quiet", now.world.unmet(now.state)
    return Trace(now.world, tuple(moves), (*states, now.state), ending, failure)
