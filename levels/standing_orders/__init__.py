"""Levels in which the player writes the protocol: their file format, explanations, hints and checks."""
