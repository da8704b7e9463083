"""How points are written, in every menu, report and table."""


def points_text(points: float) -> str:
    """Formats points without a needless ".0", an exponent or floating-point noise."""
    return f"{round(points, 6):.12g}"


def out_of(points: float, maximum: float) -> str:
    return f"{points_text(points)} of {points_text(maximum)}"
