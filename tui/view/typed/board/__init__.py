"""The board of a typed protocol: the same picture of a live cluster, a failing run, a win and an animation.

1. One moment of a recorded or live run becomes a `frame`.
2. A `Survey` of the whole run gives each variable its shape, colours and rank. No name has any meaning.
3. `columns` draws each variable, `tables` fits them into State and Votes, and `network` draws the Map.
4. `board` puts these panels together with Messages, Code and Outcome.
"""
