"""Runs a compiled protocol in the simulated cluster (`model.cluster`), for the player to watch and disturb.

`cards` adapts a protocol made of cards, and `machine` a typed one. For a typed protocol, `surroundings` adds
the clients, and `clock` decides what is due. `script` replays a counterexample, and `storm` plays a run with
seeded faults, each as a list of moments.
"""
