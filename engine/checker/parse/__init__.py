"""Step 1: turns the code of cards, goals and typed protocols into checked syntax trees.

`syntax` parses cards and goals. For a typed protocol, `outline` splits the text at its headings, and
`statements`, `expressions` and `aliasing` check the code below each. `program` turns the result into orders.
"""
