"""What the board of every stage is built from: its header, its goal, and what the player may see."""
