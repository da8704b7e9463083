"""Presenting a level: the audience votes, and the engine plays each group's choice."""
