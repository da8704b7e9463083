"""Turns replayed attempts into marks, with the lecturer's decisions and late days."""
