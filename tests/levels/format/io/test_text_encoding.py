"""A file is read as it was saved, or refused with its line."""

import random
import sys
from collections import Counter

import pytest

from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.sheet import read_sheets
from levels.format.io.errors import LevelErrors
from levels.format.io.text_encoding import Undecodable, decode, decode_lossy
from levels.format.io.toml_source import read_source

WESTERN = "Renée Müllner Søren Åkerlöv Iñigo Peñalbí François Conceição Jörg Weißdorn Zoë Lefèvre"
NAMES = {
    "cp1250": "Łucja Żółwińska Přemysl Čermáček Győző Kőrösfői Małgorzata Dvořáček Wiśniak",
    "cp1251": "Иван Снегирёв Ольга Лесникова Дмитро Вербенко",
    "cp1252": WESTERN,
    "cp1253": "Νίκος Αστεράκης Ελένη Δαφνοπούλου Γιώργος",
    "cp1254": "Çağla Yıldırımer Işıl Doğanay Barış Karadağlı",
    "mac_roman": WESTERN,
    "gbk": "王小岚 李青禾 张雨桐 陈星野",
    "big5": "陳雨桐 林青禾 黃小嵐 張星野",
    "shift_jis": "山田 花乃 佐藤 ひかり 鈴木 蒼太",
    "euc_kr": "김하늘 이바다 박새봄 최가람",
}


def rosters(encoding):
    names, choice = NAMES[encoding].split(), random.Random(0).choice
    for size in (3, 5, 10, 50, 200) * 2:
        rows = (f"s{n},{choice(names)} {choice(names)},s{n}@example.org\r\n" for n in range(size))
        yield "id,name,email\r\n" + "".join(rows)


@pytest.mark.parametrize("encoding", NAMES)
def test_generated_rosters_are_read_or_refused(encoding):
    found = Counter()
    for text in rosters(encoding):
        assert decode(text.encode()) == text
        try:
            found["right" if decode(text.encode(encoding)) == text else "garbled"] += 1
        except Undecodable:
            found["refused"] += 1
    # Turkish is the known limit: in Windows-1252, its letters are Icelandic ones.
    expected = {"cp1252": {"right": 10}, "cp1254": {"refused": 9, "garbled": 1}}
    assert found == expected.get(encoding, {"refused": 10})


@pytest.mark.parametrize(
    "title",
    [
        "Übung 3",
        "Café",
        "Niccolò Boldù",
        "Año 1",
        "A – B",
        "Anna’s",
        "„groß“",
        "«\xa0café\xa0»",
        "a\xa0b",
        "§ 3",
        "…",
    ],
)
def test_windows_1252_with_few_accents_is_read(title):
    text = f'id = "hw"\ntitle = "{title}"\n'
    assert decode(text.encode("cp1252")) == text


@pytest.mark.parametrize("mark", ["", "\ufeff"])
@pytest.mark.parametrize("stray", [b"\xc3", b"\xe9", b"\xa0\r\n", b"Ren\xe9e M\xfcllner\r\n"])
@pytest.mark.parametrize("name", ["Zoë", "Łucja", "李", "Иван"])
def test_utf_8_with_stray_bytes_is_refused_or_keeps_its_other_lines(mark, stray, name):
    raw = f"{mark}name\r\n{name}\r\n".encode() + stray
    with pytest.raises(Undecodable) as refusal:
        decode(raw)
    assert refusal.value.line == 3
    assert decode_lossy(raw).startswith(f"name\r\n{name}\r\n")


def test_a_byte_order_mark_rules_out_windows_1252():
    with pytest.raises(Undecodable):
        decode(b"\xef\xbb\xbfname\nRen\xe9e\n")


def test_cut_off_utf_16_is_refused():
    with pytest.raises(Undecodable) as refusal:
        decode("name\rZoë".encode("utf-16")[:-1])
    assert refusal.value.line == 2


@pytest.mark.parametrize("text", ["", "Ã©", "a+AOk-b", "\x1b$B", "~{<:~}", "# coding: cp1251\né", "%PDF-é"])
def test_valid_utf_8_needs_no_detection(text, monkeypatch):
    monkeypatch.setitem(sys.modules, "chardet", None)
    assert decode(text.encode()) == text


@pytest.mark.parametrize("read", [read_sheets, read_source, DecisionsFile])
def test_a_refusal_names_the_file_the_line_and_the_fix(read, tmp_path):
    file = tmp_path / "saved"
    file.write_bytes("student,decision\n# Иван Снегирёв\n".encode("cp1251"))
    with pytest.raises(LevelErrors, match=r"saved:2:1: .* save the file as UTF-8"):
        read(str(file))


def test_a_name_that_the_decisions_file_cannot_hold_is_left_out(tmp_path):
    file, saved = tmp_path / "decisions.csv", "student,decision,name,problem,case\ns1,,Jörg,,\n"
    file.write_bytes(saved.encode("cp1252"))
    DecisionsFile(str(file)).append([{"student": "s2", "name": "Łucja"}, {"student": "s3", "name": "Zoë"}])
    assert file.read_bytes().decode("cp1252") == f"{saved}s2,,,,\ns3,,Zoë,,\n"
