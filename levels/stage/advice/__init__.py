"""The oracle's answers for the stages of levels: verdicts, pars, hints and claims."""
