"""Draws a level of cards: the orders, a run, and the player's attack."""
