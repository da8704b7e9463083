"""Choosing what to play: the title screen, the codex, the summaries after a win, and submitting homework."""
