"""Alias analysis: lets two names hold the same list, as in Python, although the values are immutable.

The searches need immutable values, and most code cannot tell the difference. `flow` and `groups` find the
values for which it can: those that may be changed while something else holds them. `lowering` rewrites the
checked tree so that only these are kept in *cells*, which can be shared and changed. A back end just has to
provide the operations in `nodes`, as `run/cells.py` does.
"""
