"""Playing a level on the board, as a general, a traitor or the network, and replaying a saved game."""
