"""Step 3: tries every run of a world, and returns a verdict with any run that fails.

Start with `verdicts` for cards, and `weathers` for a typed protocol. They choose among three searches:
`simplest_attack` is the general one, and `asynchronous` and `rounds` are faster for their kinds of enemy.
"""
