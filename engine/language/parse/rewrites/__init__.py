"""Finds the Python in a protocol that the language lacks, and writes the lines that would do the same."""
