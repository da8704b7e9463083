"""Lets the player attack a typed protocol by hand, in moves such as "deliver", "cut" and "crash".

- `decisions` and `literals` read and write them as text.
- `rules` turns each into steps of the `World`, which lead from one `position` to the next.
- `lies` has the drafts that a traitor edits.
- `search` lets the simulator go on from a position, and `lines` turns its run into few decisions.
- `exhaustive` proves that a position can no longer be won.
"""
