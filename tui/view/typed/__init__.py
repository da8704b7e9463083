"""Draws and describes a typed protocol: its code, its runs and its results."""
