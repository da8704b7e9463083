"""The slow audits of a level's content, which `strategikon check --audit` runs.

`plan` lists the audits of a level, and `record` remembers those that have passed, so that each runs again only
when its night, its page or the checker changes. `settings` has the exceptions that an author has accepted.
"""
