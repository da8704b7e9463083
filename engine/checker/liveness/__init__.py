"""Decides liveness: whether the work gets done once the faults stop.

The adversary's last act may be to kill some processes. The messages in flight are then lost, if the network
can lose them, and the rest of the run is fault-free. Asking for more would be asking for what FLP proves
impossible.

- `fault_free` defines that run, has all limits on it, and decides whether it meets the goals.
- `typed_runs` applies this to a whole run of a typed protocol, for a verdict or for the board.
- `recovery` applies it to a replayed run, and also covers a traitor who goes on lying.
- `progress` decides the same for every state of an exact search, on that search's tables.
"""
