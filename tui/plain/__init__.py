"""Plain mode: the same game as numbered choices, one line at a time.

It uses no colour or cursor movement, so it works with screen readers, pipes and any terminal.
"""

from tui.plain.campaign import play_level
from tui.plain.console import Ended
from tui.plain.game import PlainGame

__all__ = ["Ended", "PlainGame", "play_level"]
