"""The panels that show a run's history: log, timeline, map and process states."""
