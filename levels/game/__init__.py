"""Games in progress: their moves and rules, the stars and the debrief."""
