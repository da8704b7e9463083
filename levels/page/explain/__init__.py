"""Step 4 for a typed protocol: says what went wrong in a run.

`story` retells the run as its processes see it, `facts` picks what to say about it, and `narrator` puts the
text together. `holdings` lists who held what, and `mistakes` classifies the run for the class report.
"""
