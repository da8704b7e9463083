"""Typing a protocol on a blank page, attacking one by hand, and reading the run that breaks it."""
