"""Draws a level of cards: the picture, the orders, and a run to step through."""
