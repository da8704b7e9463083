"""The runs of standing orders under attack. The player, the search and replay all use this one model.

`transitions` defines `World`, which leads from one `state` to the next. It consists of the `reactions` of the
processes, the possible `moves`, and the `goals`. `trace` plays one run to its end.
"""
