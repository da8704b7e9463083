"""A page that opens with an attack: the player's progress, hints, the rematch against a fix, and its checks."""
