"""What a board shows after a move: the animation, the story line and the result."""
