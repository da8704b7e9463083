"""Card levels ("standing orders"): the edits, attacks, explanations and checks of each stage, or night.

The orders are compiled and searched by `engine.checker`.
"""
