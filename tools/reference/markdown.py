"""The few pieces of Markdown that the reference needs."""

from collections.abc import Iterable, Sequence


def grid(heads: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """A table, or "" if there are no rows."""
    lines = [_row(cells) for cells in rows]
    return "\n".join([_row(heads), "|" + "---|" * len(heads), *lines]) if lines else ""


class Printed:
    """Prints each row of a page once. A later section links to the one that has the row."""

    def __init__(self) -> None:
        self._sections: dict[tuple[str, ...], str] = {}

    def grid(self, section: str, heads: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
        """`section` is the heading above the table, and must be its own anchor."""
        by_section: dict[str, list[Sequence[str]]] = {}
        for row in rows:
            by_section.setdefault(self._sections.setdefault(tuple(row), section), []).append(row)
        new = by_section.pop(section, [])
        links = (
            f"See [{other}](#{other}) for {', '.join(row[0] for row in repeated)}."
            for other, repeated in by_section.items()
        )
        return paragraphs(grid(heads, new), " ".join(links))


def _row(cells: Sequence[str]) -> str:
    return "| " + " | ".join(unwrapped(cell).replace("|", "\\|") for cell in cells) + " |"


def unwrapped(text: str) -> str:
    return " ".join(text.split())


def paragraphs(*texts: str) -> str:
    return "\n\n".join(filter(None, texts))


def names(items: Iterable[object]) -> str:
    return ", ".join(f"`{item}`" for item in items)
