"""Step 4 for cards: says what went wrong in a run, or chooses the runs that illustrate a win.

Start with `diagnosis`. It uses the level's own texts where one fits, and otherwise those from `causes`.
"""
