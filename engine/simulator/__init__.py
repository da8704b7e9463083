"""Attacks typed protocols with seeded random runs: a simulator in JavaScript, and the code that runs it.

- `attacker` is the interface that `engine.judge.driver` uses, and `compiled` implements it.
- `translation` compiles a protocol to JavaScript, and `wire` converts setups and runs to JSON.
- `schedule` divides an attack into jobs, which `workers` runs on a `host`, such as `deno_host`.
- `js/` is the simulator itself. Start with `worker.js`.

It can find failures, which `engine.checker.replay` confirms, but it proves nothing.
"""
