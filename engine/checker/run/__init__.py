"""Step 2: runs one handler of one process, which yields its new variables and the letters that it sends.

`machine` runs a block of cards, and `typed_machine` a typed handler. Both call `interpreter`, which runs the
functions that `compiler` makes.
"""
