"""The colour of each process in a picture."""

TONES = ("network", "loyal", "gold", "retreat", "attack")


def colour(process: int) -> str:
    return TONES[process % len(TONES)]
