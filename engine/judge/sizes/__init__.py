"""Attacks the sizes in a protocol's code, such as a snapshot after 50 entries. Start with `attack.py`."""
