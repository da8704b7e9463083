"""Runs a compiled protocol in the simulated cluster (`model.cluster`), for the player to watch and disturb.

`cards` adapts a protocol made of cards, and `machine` a typed one. `clock` decides what is due.
`script` turns a counterexample, or a run with seeded faults, into a list of moments.
"""
