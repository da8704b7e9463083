"""Count the votes that the player cannot influence, as evidence that a goal is impossible."""

from engine.model.configuration import Configuration
from engine.model.orders import Order
from engine.model.run import Run
from engine.model.transitions import Model
from engine.protocols.oral.eig_tree import Path
from engine.protocols.oral.oral_messages import OralMessages


def sure_votes(
    run: Run[Configuration], about: Path, counter: int, seats: tuple[int, ...], saying: Order | None = None
) -> int:
    """The number of votes in `counter`'s tally that do not come directly from the player's seats.

    That general's own vote is the value it received directly. A vote relayed by a loyal general counts as
    beyond the player's control, whether or not the relayed value is true.

    Args:
        run: a finished run of oral messages in which the player's seats were honest.
        about: the path that is voted on; (0,) is the commander's order.
        saying: if given, count only the votes for this order.

    Raises:
        ValueError: there is no such vote.
    """
    model = run.model
    if not isinstance(model, Model) or not isinstance(model.machine, OralMessages):
        raise ValueError("only oral messages have votes of this kind")
    for ballot in model.machine.ballots(counter, run.now.states[counter]):
        if ballot.about == about:
            return sum(
                voter not in seats
                and (voter != counter or about[-1] not in seats)
                and (saying is None or vote == saying)
                for voter, vote in zip(ballot.voters, ballot.votes, strict=True)
            )
    raise ValueError(f"process {counter} counts no votes about {about}")
