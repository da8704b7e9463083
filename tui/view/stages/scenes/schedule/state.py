"""The processes of an asynchronous run, with the facts to show below their lifelines."""

from collections.abc import Collection

from engine.model.configuration import Configuration
from engine.model.orders import ORDERS
from engine.model.transitions import Model
from levels.phrases import shown
from tui.view.presenters import presenter_of
from tui.view.presenters.base import NOTHING
from tui.view.stages.scenes.schedule.cast import Person, colour


def people(
    model: Model, now: Configuration, viewers: Collection[int] | None = None, usual: Configuration | None = None
) -> tuple[Person, ...]:
    """The processes as `viewers` know them. By default, facts that differ from `usual` come first."""
    return tuple(
        Person(
            model.name(p), colour(p), _notes(model, p, now, usual or now), p in now.crashed, p in now.traitors
        )
        if viewers is None or p in viewers
        else Person(model.name(p), colour(p), ("?",))
        for p in range(model.machine.processes)
    )


def _notes(model: Model, process: int, now: Configuration, usual: Configuration) -> tuple[str, ...]:
    machine = model.machine
    if process in now.crashed:
        return ("crashed",)
    if (read := machine.reads(process, now.states[process])) is not None:
        return tuple(read) or ("has read nothing",)
    state = now.states[process]
    facts = machine.facts(process, state)
    if (own := presenter_of(machine).notes(state)) is not None:
        notes = own
    elif machine.ordered_facts:
        notes = tuple(f"{name}: {value}" for name, value in facts)
    else:
        expected = machine.facts(process, usual.states[process])
        ranked = sorted(facts, key=lambda fact: fact in expected)
        notes = tuple(f"{name}: {value}" for name, value in ranked if value not in NOTHING)
    decision = now.decisions[process]
    return (f"decides {shown(str(decision))}", *notes) if decision in ORDERS else notes
