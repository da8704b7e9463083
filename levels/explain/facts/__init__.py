"""Facts that can be read off a run's steps. Most serve to classify it for the class report.

A fact says what happened in a step, and never that the step was wrong: no rule can know that of an arbitrary
protocol. Nothing here depends on what a protocol calls its letters or variables.
"""
