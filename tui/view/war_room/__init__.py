"""Draws the war room: a running cluster, and the army of free play."""
