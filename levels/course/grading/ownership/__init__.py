"""Whose work a submission is, and what follows if two students submit the same."""
