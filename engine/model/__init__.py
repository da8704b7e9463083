"""Processes, events, faults and schedulers. `transitions` has the relation that referees every run."""
