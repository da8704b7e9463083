"""How rounds are named on screen."""

from engine.model.machine import Machine, note_round


def round_label(machine: Machine, round_: int) -> str:
    """A round's name. Where an order is relayed, the order is round 1 and the first notes are round 2."""
    name = machine.round_name(round_)
    return f"round {round_}" if name == note_round(round_, machine.rounds) else name
