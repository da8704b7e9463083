"""A compiler and a model checker for the distributed protocols that players write.

A protocol is a set of event handlers in a subset of Python. The player either types it as text (a "typed
protocol"), or assembles it from ready-made pieces of code ("cards"). The checker looks for a run that breaks a
level's safety or liveness goals under a fault model.

The compiler:

- `parse` turns source text into checked syntax trees.
- `run` compiles those to Python functions, and runs one handler of one process.

The model checker:

- `world` joins the processes, the network and the faults into a transition system, and checks its states.
- `search` has the exact searches, and the drivers that choose among the searches and return a verdict.
- `_simulator` compiles a typed protocol to JavaScript, and attacks it with seeded random runs.
- `replay` confirms a failing run in the `world`, and turns it into the counterexample that the player sees.

Two more packages let the player choose the faults:

- `_by_hand` has the rules for attacking a typed protocol step by step.
- `live` runs a protocol in the simulated cluster.

`setup` describes what is to be checked. `values`, `library` and `seals` are the language's data types, built-in
functions and signatures. Counterexamples are explained in `levels.page.explain` and `levels.cards.explain`.

Start reading at `parse.program.program_of`, `world.transitions.World` and `search.driver.check`.

Many identifiers use the game's words:

    orders, block        protocol, handler
    letter, road         message, network
    deed                 output
    enemy, trick         adversary, fault
    weather, calm        fault model, fault-free
    capture, hold, copy  drop, delay, duplicate
    traitor, lie, seal   Byzantine process, its message, signature
"""
