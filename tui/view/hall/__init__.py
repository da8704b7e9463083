"""Slides for presentations, and the projector view of a live room."""
