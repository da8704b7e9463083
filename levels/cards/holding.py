"""Marks the notes of a figure that come from its `holds`."""


class Holding(str):
    """A note that stays under its owner when it changes, instead of moving to Outcome."""
