"""Rewrites `match`, classes and the types of `collections` as the plainer Python that the checker accepts.

The values that result are strings, tuples, lists and dictionaries, so no search knows of these features.
`definitions` reads the imports and classes. What `votes[key]` or `entry.term` means depends on where the value
was made, which `origins` finds out. `rewriter` then goes through the code, and takes the replacements from
`containers`, `records` and `patterns`.
"""
