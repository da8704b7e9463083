"""Nouns agree with their numbers."""

from engine.util.grammar import amount, plural, quantity


def test_only_one_is_singular():
    assert [plural(number, "point") for number in (0, 0.5, 1, 2)] == ["points", "points", "point", "points"]


def test_digits_and_words_take_the_same_plural():
    assert quantity(2, "crash") == "2 crashes"
    assert quantity(2, "crash", in_words=True) == "two crashes"
    assert [quantity(number, "lie", in_words=True) for number in (0, 1, 11)] == [
        "no lies",
        "one lie",
        "11 lies",
    ]


def test_a_unit_loses_its_ending_for_one():
    units = ("crashes", "boxes", "lies", "captures", "gold")
    assert [amount(1, unit) for unit in units] == ["1 crash", "1 box", "1 lie", "1 capture", "1 gold"]
    assert amount(1200, "words") == "1,200 words"
    assert amount(3, "gold", more=True) == "3 more gold"
