"""Builds the board of each kind of stage: its `panels`, its `scenes`, and the views of `tasks`."""
