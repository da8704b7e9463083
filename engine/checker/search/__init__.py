"""Step 3: attacks a world, and returns a verdict with any run that fails.

Start with `driver` for a typed protocol, and `verdicts` for cards. `simulation` tries random runs. Of the
exact searches, `simplest_attack` is the general one, and `asynchronous` and `rounds` are faster for their kinds
of enemy.
"""
