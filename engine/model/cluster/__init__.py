"""A running cluster: a scheduler with a clock for asynchronous protocols."""
