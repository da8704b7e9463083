"""The simulator of version 0.5.0, in Python. It judges the packs that were handed out with it, so it is frozen.

The game also offers it if the compiled one cannot run. `search/driver.py` imports `attacker`, and nothing else
here. `simulator` shares its steps among the `strategies`, which are made of:

- `episodes`: short runs that go on from the rarest `situations` so far, with `probes` after each deed;
- `outages`: faults that last long enough to reach the limit of a counter;
- `plays`: the attacks that a level knows, with random edits;
- `schedules`: runs on reliable links, where only the order of events varies;
- `traitors`: invented lies, and runs in rounds.

`shrinking` makes a failing run short.
"""
