"""The play screen, which the generals and the cards share, and the replay of a saved game."""
