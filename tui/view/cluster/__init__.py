"""The picture and the panels of a running cluster."""
