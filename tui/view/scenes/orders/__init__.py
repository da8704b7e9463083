"""Step 5 for cards: draws the picture, the orders, and a run to step through."""
