"""Blank pages: the verdict on a typed protocol, the story of a run, and the texts that explain the task."""
