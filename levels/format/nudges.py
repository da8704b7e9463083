"""Decides which written hints give no move away, for homework.

The rule reads only the text, so it also covers packs that are already handed out. It errs towards withholding.
"""

import re
from typing import Final

_COMMAND: Final = re.compile(
    r"(?:^|[.?!:;,] )(?:(?:and|but|so|then|now|first|just) )*"
    r"(?:add|ask|capture|change|choose|collect|crash|cut|declare|delay|delete|deliver|drop|elect|end|fire|get"
    r"|give|heal|hold|ignore|keep|kill|leave|let|lie|lose|make|number|pass|pick|play|press|put|remove|repeat"
    r"|replace|reply|restart|seal|send|set|start|stop|talk|tell|time ?out|try|type|use|wait|write) ",
    re.IGNORECASE,
)


def is_nudge(text: str) -> bool:
    """Whether a hint ends with a question, and has no clause that tells the player to make a move."""
    text = " ".join(text.split())
    return text.endswith("?") and not _COMMAND.search(text)
