"""Answers "why?" and "why not?" about a run, from one record of its dependencies.

The game cannot know which line is wrong, because it does not know what the player meant. It does know where
every value came from, so it states that, and the player chooses what to follow. The idea is that of Ko and
Myers's Whyline.

`record` replays the run, `inquiry` is the entry point, and `summary` makes the first screen.
"""
