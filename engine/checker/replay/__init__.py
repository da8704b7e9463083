"""Replays in the `World` what a simulator or an exact search has found. The simulator itself is in `_enemy`.

A failing run arrives as one of `plans`. It is followed in a `_run`, and `recovery` checks that
the work gets done once the faults stop. `counterexample` then makes the `Trace` that the player sees.
"""
