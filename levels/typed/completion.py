"""Completes the name that is being typed. It reads words, not syntax, since the text rarely parses then."""

import re
from collections import Counter
from typing import Final

from engine.language.library import CHANGES, QUERIES
from engine.language.program import events_of, given_names
from levels.format.page.page import Page

_NOT_CODE: Final = re.compile(r"""(?s)("{3}|'{3}).*?(?:\1|\Z)|#[^\n]*|"[^"\n]*"?|'[^'\n]*'?""")
_UNFINISHED: Final = re.compile(r"(\.?)\b(\w{2,})\Z")


def completion(page: Page, before: str, after: str) -> str:
    """The rest of the name that ends `before`; "" if there is none. The most used wins, then the shortest."""
    before = _NOT_CODE.sub(" ", before)
    found = _UNFINISHED.search(before, before.rfind("\n") + 1)
    if not found or found[2][0].isdigit() or re.match(r"\w", after):
        return ""
    dot, start = found.groups()
    uses = Counter(re.findall(rf"\b{start}\w+", f"{before} {_NOT_CODE.sub(' ', after)}"))
    names = QUERIES | CHANGES if dot else {*uses, *given_names(page.scored, page.public)}
    events = set(events_of(page.scored))
    if before.endswith((f" on {start}", f"\non {start}")):
        names = events | set(filter(str.isupper, uses))
    else:
        names -= events
    longer = (name for name in names if name.startswith(start) and name != start)
    return min(longer, key=lambda name: (-uses[name], len(name), name), default="").removeprefix(start)
