"""The panels for the player's choices."""
