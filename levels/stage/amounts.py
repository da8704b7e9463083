"""Puts a cost into words."""


def amount(number: int, measure: str, more: bool = False) -> str:
    """A number with its measure: "1 lie", "3 lies", "1 crash"."""
    one = {"crashes": "crash", "gold": "gold"}.get(measure, measure.removesuffix("s"))
    return f"{number} {'more ' if more else ''}{one if number == 1 else measure}"
