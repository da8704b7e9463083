"""Sends moves and queries to the worker, and steps through the history."""
