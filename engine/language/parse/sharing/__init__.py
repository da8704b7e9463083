"""Alias analysis: lets two names hold the same list, as in Python, although the values are immutable.

The searches need immutable values, and most code cannot tell the difference. `analysis` finds the values for
which it can: those that may be changed while something else holds them. `lowering` rewrites the checked tree so
that only these are kept in *cells*, which can be shared and changed. A back end just has to provide the
operations in `nodes`, as `run/_cells.py` does.
"""
