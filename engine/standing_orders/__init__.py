"""Standing orders: protocols that the player assembles from cards, and the enemy that attacks them."""
