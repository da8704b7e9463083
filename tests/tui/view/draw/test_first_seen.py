"""Each symbol is explained once, one at a time, newest first."""

from tui.view.board.glossary import FirstSeen, Meaning


def board(*names: str) -> list[Meaning]:
    """A board with these signs, one for each panel."""
    return [Meaning(name, name, "a sign", panel) for panel, name in enumerate(names)]


def names(found: list[Meaning]) -> str:
    """The names of signs, in their order."""
    return "".join(each.name for each in found)


def test_known_symbols_are_not_explained() -> None:
    known = {"="}
    first_seen = FirstSeen(known)
    assert names(first_seen.next(board("=", "†", "·"))) == "†·"
    known.add("†")
    assert names(first_seen.next(board("=", "†", "·"))) == "·"


def test_new_symbol_comes_before_existing_ones() -> None:
    first_seen = FirstSeen(set())
    first_seen.next(board("=", "·"))
    assert names(first_seen.next(board("=", "·", "†"))) == "†=·"


def test_only_a_new_symbol_replaces_the_current_explanation() -> None:
    first_seen = FirstSeen(set())
    first_seen.next(board("=", "·"))
    assert first_seen.next(board("=", "·"), go_on=False) == []
    assert names(first_seen.next(board("=", "·", "†"), go_on=False)) == "†"


def test_symbols_of_the_focused_panel_come_first() -> None:
    first_seen = FirstSeen(set())
    first_seen.next(board("=", "·", "×"))
    assert names(first_seen.next(board("=", "·", "×"), lit=2)) == "×=·"
