"""Finds and reports work that matches a classmate's. No mark depends on it."""
