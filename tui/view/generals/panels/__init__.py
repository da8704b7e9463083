"""The panels of a run of a built-in protocol: its history, and the player's choices."""
