"""Keyboard input, from the terminal driver to the key map."""
