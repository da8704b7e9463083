"""Variants of the app, for presenting, hosting, replaying and watching a file."""
