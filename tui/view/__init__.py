"""Turns a position into pictures and text. Nothing here imports Textual."""

from tui.view import plugins
from tui.view.stage import registry

registry.table = plugins
