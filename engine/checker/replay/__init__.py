"""Confirms a failing run from the simulator or an exact search, by replaying it in the `World`.

The run arrives as a path, whose steps `paths` takes in a `ReplayedRun` (`run`). `counterexample` then makes the
`Trace` that the player sees.
"""
