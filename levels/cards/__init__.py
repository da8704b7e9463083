"""Standing orders: the edits, attacks, explanations and checks of a night.

`engine.checker` lists the five steps from orders to the screen.
"""
