"""Lets the player attack a typed protocol by hand, in moves such as "deliver", "cut" and "crash".

- `decisions` and `naming` read and write them as text.
- `rules` turns each into steps of the `World`, which lead from one `position` to the next.
- `lies` has the drafts that a traitor edits.
- `lines` searches on from a position: for a win in few decisions, or for a proof that none is left.
"""
