"""Scripted runs of small services, which do not depend on what a search finds first."""

from functools import cache

from engine.checker.world.state import Move
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from levels.explain.narrator import Narrator
from levels.explain.story import Story
from levels.format.load import loads
from levels.format.page.page import page_of
from levels.typed.rulings import read, tidied
from tests.levels.typed.samples import page_for

USURPERS = """\
# Whoever times out leads, without an election.
scribe, disk:
    term = 0
    log = []

scribe, memory:
    role = "follower"
    seen = set()
    copies = 0

scribe, on start():
    start_timer("coup")

scribe, on timer(name):
    term, role = term + 1, "leader"
    send(OTHERS, TERM, term)

scribe, on TERM(theirs):
    if theirs > term:
        term, role = theirs, "follower"

scribe, on request(ticket, word):
    if role == "leader":
        seen.add(ticket)
        log.append((term, ticket, word))
        send(OTHERS, COPY, term, log)

scribe, on COPY(theirs, entries):
    if theirs >= term:
        term, role, log = theirs, "follower", entries
        copies += 1
        send(sender, COPIED, entries)

scribe, on COPIED(entries):
    reply(entries[-1][1], [word for _, _, word in entries if word is not None])
"""
FORGETFUL = USURPERS.replace("    log = []\n\nscribe, memory:", "\nscribe, memory:\n    log = []")
ONE_SCRIBE = """\
scribe, memory:
    words = []
scribe, on request(ticket, word):
    if word is not None:
        words.append(word)
    reply(ticket, words)
"""
FIRST_WRITE = "timeout S1; write S1; COPY S2; COPIED S1"
OVERWRITE = f"{FIRST_WRITE}; timeout S3; write S3; COPY S2; COPIED S3"

_REGISTER = """\
format = 2
id = "register"
title = "The register"
source = "Any text"
idea = "One value."
theorem = "None."
text = { before = "Clients write.", won = "Won." }
weather = [{ title = "Calm" }, { title = "Storm", asynchronous = true }]
roles.scribe.deeds = { enter = { means = "enters" }, leave = { means = "leaves" } }

[page]
goal = "Keep one value"
task = "Keep one value."
cast = { S1 = "scribe", S2 = "scribe" }
starter = '''MODEL'''

[service]
role = "scribe"
request = ["new"]
reply = ["result"]
means = "Writes, or reads."
script = "((1,), (None,))"
operations = { write = "(number + 1,)", read = "(None,)" }
model = '''MODEL'''

[goals.one-register]
never = "not linearizable"
says = "No register gives these replies."

[goals.one-inside]
never = "sum((each.kind == 'enter') - (each.kind == 'leave') for each in history) > 1"
says = "Two are inside."

[goals.waits]
at_the_end = "any(not each.replies for each in requests)"
says = "A client waits."
"""
ALONE = """\
scribe, memory:
    value = 0
scribe, on request(ticket, new):
    if new is not None:
        value = new
    reply(ticket, value if new is None else "ok")
"""


@cache
def register():
    return page_of(loads(_REGISTER.replace("MODEL", ALONE), "register.toml"))


def _move(world: World, state, action: str) -> Move:
    """As in "timeout S1", "write S1", "retry S1", "COPY S2", "COPY S2 crash [LINES]", "kill S1" or "heal"."""
    verb, *rest = action.split()
    if verb == "heal":
        return Move(verb)
    process = world.machine.names.index(rest[0])
    if verb in ("kill", "partition"):
        return Move(verb, process)
    if verb == "timeout":
        move = Move(verb, [world.owner_of(each) for each in state.timers].index(process))
    elif verb.isupper():
        envelopes = enumerate(map(world.envelope, state.in_flight))
        move = Move(
            "deliver", max(at for at, e in envelopes if (e.receiver, e.payload.kind) == (process, verb))
        )
    else:
        letters = list(state.history.requests.values())[-1:]
        if verb != "retry":
            letters = [world.new_requests(state.history)[world.service.operations.index(verb)]]
        move = Move("request", world.requests(state).index(world.request(process, letters[0])))
    if rest[2:]:
        return move._replace(crash=int(rest[2]))
    return move._replace(crash=len(world.reaction(state, move).lines)) if rest[1:] else move


def scripted(text: str, script: str, weather: str = "Storm", page=None) -> Narrator:
    """The last step must break a goal. Unless the weather is asynchronous, letters arrive by themselves."""
    page = page or page_for("chronicle")
    program = read(page, tidied(text))
    setup = next(each for each in page.weathers if each.title == weather).setups[0]
    world = World(program.within(setup), program.handlers)
    states, moves = [world.initial()], []

    def make(move):
        assert move in world.moves(states[-1])
        assert not world.violation(states[-1])
        moves.append(move)
        states.append(world.after(states[-1], move))

    def settle():
        while not world.violation(states[-1]) and (
            states[-1].agenda or (states[-1].in_flight and not setup.faults.asynchronous)
        ):
            make(world.moves(states[-1])[0])

    settle()
    for action in script.split("; "):
        make(_move(world, states[-1], action))
        settle()
    failure = world.violation(states[-1])
    assert failure
    return Narrator(page, Story(program, Trace(world, tuple(moves), tuple(states), "violation", failure)))
