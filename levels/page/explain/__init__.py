"""Step 4 for a typed protocol: says what went wrong in a run.

`story` retells the run as its processes see it, `causes` picks the facts that matter, and `narrator` words
them. `mistakes` classifies the run for the class report.
"""
