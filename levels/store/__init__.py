"""The player's transcripts, progress and settings on disk."""
