"""Headers that released programs make without `Header.traitor`."""


def names_traitor(seat: str) -> bool:
    return "traitor" in seat
