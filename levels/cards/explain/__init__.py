"""Explains what went wrong in a run of cards, or chooses the runs that illustrate a win.

Start with `diagnosis`. It uses the level's own texts where one fits, and otherwise general ones.
"""
