"""Describes a run of a built-in protocol in the board's bands: Messages, Votes and Outcome."""
