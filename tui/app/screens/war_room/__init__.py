"""Setting up a scenario of your own, and injecting faults into a running cluster."""
