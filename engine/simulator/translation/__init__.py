"""Translates a checked protocol and its level's code to a JavaScript module.

It is the second back end for the checked tree, and charges the same work as `run/compiler.py`. The module has
only the translator's own words and numbers: names become indexes, and strings go in a table of constants.
"""
