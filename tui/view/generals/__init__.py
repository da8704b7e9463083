"""Draws the levels that run a built-in protocol. `scene.py` chooses between the bands and an exhibit."""
