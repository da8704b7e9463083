"""Turns a position into pictures and text. Nothing here imports Textual."""

from tui.view import plugins, registry

registry.table = plugins
