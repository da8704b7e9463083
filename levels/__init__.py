"""Level files, their rules, saved games and the classroom. This layer draws nothing."""

from levels import plugins, registry

registry.table = plugins
