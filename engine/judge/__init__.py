"""Gives a typed protocol its verdict. Every try, check and mark comes from here.

- `driver` combines the exact searches of `engine.checker` with the runs of `engine.simulator`.
- `sizes` aims the simulator at the sizes in a protocol's own code.
- `hand_attacks` lets the simulator search on from a position of an attack by hand.
"""
