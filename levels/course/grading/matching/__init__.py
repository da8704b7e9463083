"""Finds and reports work that matches a classmate's, or a protocol that comes with the page."""
