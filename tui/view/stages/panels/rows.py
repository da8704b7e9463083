"""Rows for choices: one for the whole choice, or one for each option."""

from tui.view.draw.body import Row


def choice_row(
    cells: tuple[str, ...],
    place: int,
    value: str,
    options: tuple[str, ...],
    why: str,
    open_: bool = True,
    shows: int = 1,
) -> Row:
    """A row with an editable value, or a read-only one if `open_` is false."""
    if not open_:
        return Row(cells, value=value, shows=shows, why=why)
    return Row(cells, place, value, shows, options, state="open", why=why)


def option_row(
    cells: tuple[str, ...], place: int, value: str, options: tuple[str, ...], label: str, why: str = ""
) -> Row:
    """The row for `label` in a list of alternatives, of which `value` is selected."""
    return Row(cells, place, value, options=options, sets=label, chosen=value == label, state="open", why=why)
