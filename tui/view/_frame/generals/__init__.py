"""Describes the stages of the protocol engine as frames: an army of generals, or two of them on their hills."""
