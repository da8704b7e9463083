"""Watching a cluster run in real time, and injecting faults."""
