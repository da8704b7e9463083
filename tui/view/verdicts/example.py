"""An example of lies that fail, for the correct claim that none works."""

from dataclasses import replace

from engine.model.actions import Choose, Say
from engine.model.orders import ORDERS
from levels.stage.snapshot import Snapshot


def shows_example(snapshot: Snapshot) -> bool:
    """Whether the stage has ended with the claim that no lie works."""
    goal = snapshot.goal
    return bool(snapshot.over and not snapshot.run.over and goal and goal.expect == "impossible")


def with_lies(snapshot: Snapshot) -> Snapshot:
    """Finish the run with the player lying, to illustrate a correct claim that no lie works.

    A commander lies to every second lieutenant, since the same lie to all would be just another order.
    """
    run, seats = snapshot.run, snapshot.part.seats or tuple(snapshot.run.now.traitors)
    while (choice := run.pending) is not None:
        pick, subject = choice.honest, choice.subject
        if subject.kind == "seat":
            pick = len(choice.options) - 1
            seats = tuple(o.action.value for o in choice.options[pick:] if isinstance(o.action, Choose))
        elif (
            choice.owner.seat in seats
            and subject.receiver not in seats
            and (subject.process or subject.receiver % 2)
        ):
            lies = (
                at for at, o in enumerate(choice.options) if isinstance(o.action, Say) and o.label in ORDERS
            )
            pick = next((at for at in (*lies, *range(len(choice.options))) if at != choice.honest), pick)
        run = run.then(pick)
    return replace(snapshot, run=run, preview=None, matters=None, part=replace(snapshot.part, own_view=False))
