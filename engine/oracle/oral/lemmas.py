"""The two lemmas that prove oral messages correct, instantiated with concrete numbers.

Source: Lamport, Shostak, Pease 1982, Lemma 1 and Theorem 1.

*A loyal sender* sends h to N receivers, y of them traitors. Each loyal receiver then counts N-y votes for h
that no traitor can change, and y votes from traitors.

*A traitor sender* may send each receiver a different value. What a loyal receiver relays arrives unchanged
(first lemma, one round later). All loyal generals agree on what a traitor relays (this lemma, with one traitor
fewer). So all loyal generals count the same votes.

If an attack exists, the first step whose inequality fails shows where.
"""

from dataclasses import dataclass

from engine.model.configuration import Configuration
from engine.model.eig_tree import Path
from engine.model.orders import ATTACK, RETREAT, Order
from engine.model.run import Run
from engine.model.transitions import Model
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import quantity, upper


@dataclass(frozen=True, slots=True)
class ProofStep:
    """One line of a proof, and whether its inequality holds."""

    text: str
    holds: bool


@dataclass(frozen=True, slots=True)
class LemmaProof:
    """Whether the lemmas prove correctness, and the proof steps."""

    proves: bool
    steps: tuple[ProofStep, ...]


@dataclass(frozen=True, slots=True)
class _Wording:
    """Inputs to a proof's text: the tie-break order (None if it varies) and who controls the traitors."""

    tie: Order | None
    yours: bool

    @property
    def whose(self) -> str:
        return "yours" if self.yours else "theirs"

    @property
    def fixed(self) -> str:
        return "you cannot change" if self.yours else "the traitors cannot change"


def prove(
    generals: int,
    depth: int,
    traitors: int,
    commander_loyal: bool,
    order: Order,
    tie: Order | None = RETREAT,
    yours: bool = True,
) -> LemmaProof:
    """Try to prove OM(depth) correct for `generals` generals, including the commander.

    Args:
        order: a loyal commander's order. It matters because a tie counts as one of the two orders.
        tie: the order that breaks ties; None if it varies between generals.
        yours: whether the player controls all traitors.
    """
    wording = _Wording(tie, yours)
    depth = min(depth, max(generals - 2, 0))
    steps: list[ProofStep] = []
    if commander_loyal:
        _loyal_sender("the loyal commander", depth, generals - 1, traitors, order, steps, wording)
    else:
        _traitor_sender(depth, generals - 1, traitors - 1, steps, wording, commander=True)
    return LemmaProof(all(step.holds for step in steps), tuple(steps))


def _loyal_sender(
    who: str, depth: int, receivers: int, traitors: int, order: Order, steps: list[ProofStep], wording: _Wording
) -> None:
    if depth == 0:
        steps.append(
            ProofStep(f"{upper(who)} tells every tent directly, so nobody can change the message.", True)
        )
        return
    sure = receivers - traitors
    holds = sure >= traitors if order == wording.tie else sure > traitors
    outcome = "the truth wins" if holds else "lies can win"
    if sure == traitors:
        means = (
            f"a tie, which counts as {wording.tie.upper()}"
            if wording.tie
            else "a tie, which tents count differently"
        )
        outcome = f"{means}: {outcome}"
    text = (
        f"{upper(who)} says {order.upper()}. Each loyal tent counts {quantity(receivers, 'vote')} on it:"
        f" {sure} honest, which {wording.fixed}, and {traitors} {wording.whose}; {outcome}."
    )
    if not traitors:
        text = f"{upper(who)} says {order.upper()}, and nobody who passes it on lies."
    steps.append(ProofStep(text, holds))
    if holds and depth > 1:
        _loyal_sender("a loyal lieutenant", depth - 1, receivers - 1, traitors, order, steps, wording)


def _traitor_sender(
    depth: int,
    receivers: int,
    traitors: int,
    steps: list[ProofStep],
    wording: _Wording,
    commander: bool = False,
) -> None:
    """Add the lines for a traitor as the sender; `traitors` are those among the receivers."""
    who = "the traitor commander" if commander else "a traitor lieutenant"
    if receivers - traitors < 2:
        steps.append(ProofStep(f"Fewer than two loyal tents listen to {who}: they cannot disagree.", True))
        return
    if depth == 0:
        text = f"{upper(who)} is the last to speak: each tent believes what it hears."
        steps.append(ProofStep(text, False))
        return
    sure = receivers - 1 - traitors
    loyal = receivers - traitors
    holds = depth == 1 or sure > traitors
    passes = f"Whatever {who} tells the {loyal} loyal tents, each passes on exactly what it heard"
    if depth == 1:
        text = f"{passes}, and all hear the same."
    else:
        outcome = "the truth wins" if holds else "lies can win"
        text = (
            f"{passes}. Each loyal tent counts {quantity(receivers - 1, 'vote')} on that: {sure} honest, which"
            f" {wording.fixed}, and {traitors} {wording.whose}; {outcome}."
        )
    steps.append(ProofStep(text, holds))
    if not holds:
        return
    if depth > 1:
        # One of the two orders needs a strict majority. A bound that holds for it also holds for the other.
        strict = RETREAT if wording.tie == ATTACK else ATTACK
        _loyal_sender("a loyal lieutenant", depth - 1, receivers - 1, traitors, strict, steps, wording)
    if traitors:
        _traitor_sender(depth - 1, receivers - 1, traitors - 1, steps, wording)
    if wording.tie is None and receivers % 2 == 0:
        text = (
            f"All loyal tents count the same {quantity(receivers, 'vote')}, but they count a tie differently."
        )
        steps.append(ProofStep(text, False))
    if all(step.holds for step in steps):
        text = (
            f"So all loyal tents count the same {quantity(receivers, 'vote')}, and make the same decision."
            if commander
            else f"So all loyal tents agree on what {who} passes on."
        )
        steps.append(ProofStep(text, True))


# Count the votes that the player cannot influence, as evidence that a goal is impossible.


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
