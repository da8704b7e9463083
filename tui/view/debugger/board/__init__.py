"""The board of a typed protocol: the same picture of a live cluster, a failing run, a win and an animation.

1. `recorded` and `live` turn one moment of a run into a `Frame`.
2. A `Survey` of the whole run gives each variable its `shapes`, colours and rank. No name has any meaning.
3. `columns` draws each variable, `tables` fits them into State and Votes, and `network` draws the Map.
4. `board` puts these `boxes` together with Messages, Code and Outcome.
"""
