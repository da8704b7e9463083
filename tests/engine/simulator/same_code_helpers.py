"""What `test_same_code.py` shares with other tests."""

from engine.language.parse.syntax import CodeError
from engine.language.run.call_frame import is_out_of_room
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import ERROR
from engine.language.values import unboxed
from engine.simulator.compiled import greeting_for
from engine.simulator.translation.program import translated
from engine.simulator.wire import decoded, setup_data
from tests.engine.language.harness import parsed
from tests.engine.simulator.observer import observed
from tests.levels.typed.treaty import PAGE

KINDS = ("start", "timer", "timer")


def machine_for(text):
    program = parsed(text)
    return TypedMachine(program.within(PAGE.scored), program.handlers)


def compare(texts):
    """Returns how many of the texts were accepted, and so compared."""
    machines = {}
    for text in texts:
        try:
            machines[text] = machine_for(text)
        except CodeError:
            continue
    messages = [
        {
            "task": "handlers",
            "greeting": greeting_for(translated(e)),
            "setup": setup_data(e.setup),
            "kinds": KINDS,
        }
        for e in machines.values()
    ]
    for (text, machine), replies in zip(machines.items(), observed(messages), strict=True):
        state, place = machine.begin(0), list(machine.setup.roles["city"].variables).index(ERROR)
        for kind, reply in zip(KINDS, replies, strict=True):
            machine._run.cache_clear()  # A cached run is not charged again.
            before, lines = machine.meter.used, machine.run_handler(0, state, kind, {})
            state = lines[-1].variables if lines else state
            if error := state[place]:
                # Python counts a loop's turns by their lines, so it may call a one-line loop endless sooner.
                is_either = "does not end" in error[1] and "*= 200" in text
                expected = "out of room" if is_out_of_room(error[1]) else "mistake"
                assert reply["error"] == expected or (is_either and reply["error"]), (text, error)
                break
            assert reply["error"] is None, text
            found, expected = (
                [tuple(map(decoded, e)) for e in reply["lines"]],
                [unboxed(e.variables) for e in lines],
            )
            assert found == expected, text
            assert not machine.boxes_booleans or machine.stored(tuple(found)) == machine.stored(
                tuple(expected)
            ), text
            assert reply["work"] == machine.meter.used - before, text
    return len(machines)
