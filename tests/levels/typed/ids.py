"""The campaign's blank pages, and its other levels, which are played on a board."""

from levels.format.campaign import shipped


def _has_table(id, name):
    return f"\n[{name}]".encode() in shipped().source(id).read_bytes()


PAGES = [id for id in shipped().ids if _has_table(id, "page")]
ON_A_BOARD = [id for id in shipped().ids if not _has_table(id, "page")]
ATTACKS = [id for id in PAGES if _has_table(id, "attack")]
"""The pages that open with an attack."""
