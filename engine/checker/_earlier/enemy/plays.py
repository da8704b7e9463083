"""Varies a level's known attacks."""

from collections.abc import Sequence
from random import Random

from engine.checker.replay._instructions import Instruction
from engine.checker.replay.playbook import Play


def renamed(play: Play, roles: Sequence[str], rng: Random) -> Play:
    """The same play, with the processes of each role shuffled."""
    new: dict[int, int] = {}
    for role in dict.fromkeys(roles):
        peers = [process for process, own in enumerate(roles) if own == role]
        new.update(zip(peers, rng.sample(peers, len(peers)), strict=True))
    return tuple(Instruction(verb, tuple(new[each] for each in processes)) for verb, processes in play)


def edited(play: Play, playbook: Sequence[Play], roles: Sequence[str], rng: Random) -> Play:
    """A play with a few instructions left out, repeated, replaced or added."""
    instructions = list(renamed(play, roles, rng))
    for _ in range(rng.choice((1, 1, 2, 3))):
        at = rng.randrange(len(instructions))
        borrowed = rng.choice(renamed(rng.choice(playbook), roles, rng))
        fault = Instruction(rng.choice(("timeout", "crash", "tear")), (rng.randrange(len(roles)),))
        new = rng.choice((instructions[at], borrowed, borrowed, borrowed, fault))
        edit = rng.choice(("add", "add", "replace", "remove"))
        if edit == "remove" and len(instructions) > 1:
            del instructions[at]
        elif edit == "replace":
            instructions[at] = new
        else:
            instructions.insert(at, new)
    return tuple(instructions)
