"""The model checker: searches a protocol's runs, and returns a verdict with any run that fails.

Start with `engine.judge.driver` for a typed protocol. It alternates between the simulator's random runs
and the exact search that `prover` chooses. For cards, start with `verdicts`. The exact searches are:

- `simplest_attack`, the general one for cards, with `graph` and `reductions`.
- `asynchronous`, for networks that lose, delay and duplicate any message.
- `rounds`, for synchronous rounds with Byzantine processes.
- `reliable_links`, for typed protocols on networks that only delay and reorder.

`costs` measures a protocol's fault-free run.
"""
