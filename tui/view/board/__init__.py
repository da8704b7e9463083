"""The board: a column for each character, with Messages, Votes and Outcome as bands across them.

`description` says what a board holds, and `layout` draws it. Each kind of play describes its own
positions in those terms.
"""
