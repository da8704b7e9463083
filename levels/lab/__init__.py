"""Runs a program that the user names against a challenge, and reports the result."""
