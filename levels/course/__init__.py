"""Homework: packs of levels, a variant for each student, and the roster of a class."""
