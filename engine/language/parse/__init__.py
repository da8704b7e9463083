"""The compiler's front end: parses protocols and goals, written in a subset of Python, into checked trees.

Start with `program_of` in `program`, which takes the text of a typed protocol through these passes. `outline`
splits it at its headings, and `desugar` rewrites `match`, classes and collections as plainer Python.
`statements`, `expressions` and `calls` check the code, resolve its names and inline its helpers. `sharing` is
an alias analysis, which lets immutable values behave like Python's mutable ones.

`syntax` parses the smaller language of cards, and defines `Code`, the result for both languages.
"""
