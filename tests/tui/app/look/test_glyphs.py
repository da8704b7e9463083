"""Symbols are one cell wide in both Unicode and ASCII; how the symbol set is chosen."""

from dataclasses import fields as all_fields

import pytest
from rich.cells import cell_len

from tui.app.input.terminal import supports_unicode
from tui.view.draw.glyphs import ASCII, UNICODE, spell

WORDS = ("name", "keys", "city_small", "city", "city_large")


def fields(glyphs):
    return [each for each in all_fields(glyphs) if not each.name.startswith("_")]


@pytest.mark.parametrize("glyphs", [UNICODE, ASCII], ids=lambda glyphs: glyphs.name)
def test_every_symbol_is_one_cell_wide(glyphs):
    for field in fields(glyphs):
        value = getattr(glyphs, field.name)
        if field.name in WORDS:
            continue
        for sign in value if isinstance(value, tuple) else (value,):
            assert cell_len(sign) == len(sign) == 1, field.name


@pytest.mark.parametrize("glyphs", [UNICODE, ASCII], ids=lambda glyphs: glyphs.name)
def test_the_city_is_a_rectangle(glyphs):
    for city in (glyphs.city_small, glyphs.city, glyphs.city_large):
        assert len({cell_len(line) for line in city}) == 1


def test_ascii_symbols_are_pure_ascii():
    for field in fields(ASCII):
        value = getattr(ASCII, field.name)
        assert "".join(value).isascii(), field.name


def test_symbols_missing_from_fira_code_are_not_used():
    for field in fields(UNICODE):
        assert not set("▸✗★☆△◂") & set("".join(getattr(UNICODE, field.name)))


@pytest.mark.parametrize(
    ("environ", "unicode"),
    [
        ({"LANG": "en_GB.UTF-8"}, True),
        ({"LANG": "C.utf8"}, True),
        ({"LANG": "C"}, False),
        ({"LANG": "en_GB.UTF-8", "LC_ALL": "C"}, False),
        ({"LANG": "C", "LC_CTYPE": "de_DE.UTF-8"}, True),
        ({"LC_ALL": "de_DE.ISO-8859-1"}, False),
        ({"LANG": "en_GB.UTF-8", "TERM": "linux"}, False),
        ({"LANG": "en_GB.UTF-8", "TERM": "linux-16color"}, False),
    ],
)
def test_unicode_support_depends_on_term_and_locale(environ, unicode):
    assert supports_unicode(environ) is unicode


def test_text_is_transliterated_to_ascii():
    assert spell("4 · “R†” … ≤ é", ASCII) == '4 . "R%" ~ <= ?'
    assert spell("4 · “R†”", UNICODE) == "4 · “R†”"


@pytest.mark.parametrize(("encoding", "unicode"), [("UTF-8", True), ("ISO-8859-1", False)])
def test_locale_without_an_encoding_uses_the_system_encoding(monkeypatch, encoding, unicode):
    monkeypatch.setattr("locale.setlocale", lambda category: "en_IN")
    monkeypatch.setattr("locale.getencoding", lambda: encoding)
    assert supports_unicode({"LANG": "en_IN"}) is unicode
