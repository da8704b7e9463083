"""Confirms a failing run from the simulator or an exact search, by replaying it in the `World`.

The run arrives as a `Plan` (`plans`), whose steps are taken in a `Run` (`run`). `recovery` checks that the
work gets done once the faults stop, and `counterexample` makes the `Trace` that the player sees.
"""
