"""A typed protocol in the running cluster (`engine.cluster`).

`machine` runs its handlers, `surroundings` adds its clients, and `clock` decides what is due. `script` plays
an attack and `storm` a run with faults, each as a list of moments that the player can watch.
"""
