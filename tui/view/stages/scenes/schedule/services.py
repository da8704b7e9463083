"""What a protocol's presenter adds to a chart: summaries of states, texts of messages, and work."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from engine.model.configuration import Configuration
from engine.model.day import FaultSchedule
from engine.model.machine import Machine
from tui.view.presenters import presenter_of
from tui.view.presenters.base import Notes
from tui.view.stages.scenes.schedule.cast import Person, colour
from tui.view.stages.scenes.schedule.chart import End, Event
from tui.view.stages.scenes.schedule.trace import trace


def summarised(people: tuple[Person, ...], machine: Machine, now: Configuration) -> tuple[Person, ...]:
    """Replace each process's notes with a summary, if the protocol has one."""
    return with_notes(people, lambda process: presenter_of(machine).summary(process, now.states))


def with_notes(people: tuple[Person, ...], notes_of: Callable[[int], Notes]) -> tuple[Person, ...]:
    """Replace the notes of each running process for which `notes_of` has any."""
    return tuple(
        person if person.crashed or (notes := notes_of(p)) is None else replace(person, notes=notes)
        for p, person in enumerate(people)
    )


def message_texts(machine: Machine, day: FaultSchedule) -> list[str]:
    return list(presenter_of(machine).message_texts([line.message.payload for line in day.lines]))


def server_steps(machine: Machine, day: FaultSchedule) -> Iterator[tuple[int, Event]]:
    """What the processes do that their messages do not show, by step."""
    presenter = presenter_of(machine)
    for step in trace(day):
        if text := presenter.work(step):
            yield step.number, Event("action", text, (End(step.process),), tone=colour(step.process))
