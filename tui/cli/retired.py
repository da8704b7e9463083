"""Leads from the ID of a retired level to its successor. The old level is only for saved games and packs."""

import sys


def current_id(name: str) -> str:
    """Any other name stays as it is."""
    from levels.format.campaign import shipped

    if new := shipped().successors.get(name):
        print(f"{name} is retired, so this is its successor, {new}.", file=sys.stderr)
    return new or name
