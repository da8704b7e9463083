"""What `test_short_orders.py` shares with other tests."""

from levels.cards.edits import edit_towards, edits
from levels.cards.task import RUN


def make(session, label):
    session.set(0, label)
    session.dispatch()


def write_solution(session):
    night = session.playing.model.night
    while session.run.now.phase != "writing":
        make(session, RUN)
    while edit := edit_towards(night, session.run.now.orders, night.solution):
        make(session, edit.label)


def write_long_orders(session):
    """The solution, with its last line written twice."""
    write_solution(session)
    night = session.playing.model.night
    block = night.open[-1]
    lines = night.solution[block]
    make(
        session,
        next(e for e in edits(night, night.solution) if e == ("add", block, len(lines), lines[-1])).label,
    )
