"""Plays a failing run again: as a film, or on the player's edited code."""
