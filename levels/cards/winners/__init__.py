"""Finds the orders that win a night, and attacks them with stronger enemies. Start with `audit.py`."""
