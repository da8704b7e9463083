"""Describes a level of cards as a board in columns."""
