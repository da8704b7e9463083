"""The folder of a course: its settings, and all that it remembers about each week."""
