"""Step 4 for a typed protocol: says what went wrong in a run.

`story` retells the run as its processes see it, `facts` and `_stall` find what can be said about it,
`_selection` picks from that, and `narrator` puts the text together. `_focus` chooses the steps to show.
`holdings` lists who held what, and `mistakes` classifies the run for the class report.
"""
