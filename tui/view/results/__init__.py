"""The end of a stage or a level: its text, its pages and its animation."""
