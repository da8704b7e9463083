"""Grading: finds submissions, replays their attempts, and writes the results for a gradebook."""
