"""Turns keys into cursor moves and drafts, and says which keys apply."""
