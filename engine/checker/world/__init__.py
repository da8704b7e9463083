"""The model that is checked: a transition system of processes, network and faults, with its goals.

Start with `World` in `transitions`, which leads from one `state` to the next. It combines the `reactions` of
the processes, the moves that the fault model allows, and the `goals`. A finished run is a `trace`, and its
portable form is a `path`. A service adds `clients`, their `history`, and a test of `linearizability`.

The exact searches, replay and the player's own attacks all use this one model.
"""
