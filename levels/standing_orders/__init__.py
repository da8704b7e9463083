"""Standing orders: the edits, attacks, explanations and checks of a night.

`engine.standing_orders` lists the five steps from orders to the screen.
"""
