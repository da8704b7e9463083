"""Explains what went wrong in a run of a protocol that the player has typed.

`story` retells the run as its processes see it. `why` records its dependencies, and answers questions from
that record. `narrator` puts the text together, and `focus` chooses the steps to show of a long run.
`holdings` lists who held what, and `mistakes` uses `facts` to classify the run for the class report.
"""
