"""`check` and `pack` refuse the same packs and give the same warnings, but only `check` needs solutions."""

import json
from pathlib import Path

import pytest

from levels.course.archive import archive_of
from levels.course.assignment import without_solution
from levels.course.pack import open_pack
from levels.format import campaign, placeholders
from levels.format.io.toml_text import toml_text
from tests.tui.cli.check_and_pack_helpers import LEVEL
from tui.cli.commands import check
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("few_random_plays")

HEAD = 'format = 1\nid = "lab"\ntitle = "Lab"\n'
WRONG_PAR = LEVEL.replace("par = 1", "par = 2")
SCENARIO = '[scenario]\nprotocol = "acknowledgements"\ndepth = 2\norder = "attack"\n'
RENAME = "draft.toml is not named after its id, “gate”: rename it to gate.toml"

CASES = {
    "wrong par": ({"gate.toml": WRONG_PAR}, 1, "the oracle proves 1"),
    "name in capitals": ({"GATE.TOML": WRONG_PAR}, 1, "the oracle proves 1"),
    "losing reference": ({"gate.toml": LEVEL.replace("[2]", "[]")}, 1, "the reference does not win"),
    "typo": ({"gate.toml": LEVEL + "slo = true\n"}, 2, "unknown key “slo”"),
    "no levels": ({}, 2, "there are no levels in it"),
    "duplicate id": ({"gate.toml": LEVEL, "copy.toml": LEVEL}, 2, "has the same id"),
    "scenario": ({"demo.toml": SCENARIO}, 2, "this is a scenario"),
    "order misses the file": ({"pack.toml": HEAD + 'order = ["gate"]', "draft.toml": LEVEL}, 2, RENAME),
    "misnamed but playable": ({"draft.toml": LEVEL}, 0, RENAME),
    "campaign level hides the file": (
        {"pack.toml": HEAD + 'order = ["last-word"]', "gate.toml": LEVEL.replace('"gate"', '"last-word"')},
        0,
        "rename it to last-word.toml",
    ),
    "template": ({"gate.toml": LEVEL.replace("Two generals", placeholders.THEOREM)}, 0, "to write: theorem"),
    "macOS metadata": ({"gate.toml": LEVEL, "._gate.toml": "\0"}, 0, "1 level"),
}


@pytest.fixture(autouse=True)
def empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(files):
    for name, text in {"pack.toml": HEAD, **files}.items():
        Path(name).write_text(text, encoding="utf-8")


@pytest.mark.parametrize(("files", "code", "message"), CASES.values(), ids=CASES)
def test_check_and_pack_agree(capsys, files, code, message):
    write(files)
    for command in ("check .", "check pack.toml", "pack ."):
        assert run(command.split()) == code
        assert "".join(capsys.readouterr()).count(message) == 1
    assert Path("lab.pack").exists() == (code == 0)


@pytest.mark.parametrize(("level", "code"), [(LEVEL, 0), (WRONG_PAR, 1)])
def test_otherwise_valid_level_can_be_packed_without_a_solution(capsys, level, code):
    write({"gate.toml": level.replace("reference = { capture = [2] }\n", "")})
    assert run(["pack", "."]) == code
    assert ("gate has no [reference]" in capsys.readouterr().out) == (code == 0)
    assert run(["check", "."]) == 1


def test_a_copy_for_students_is_packed_with_its_stages_and_claims():
    levels = map(campaign.shipped().level, ("the-fourth-general", "last-word"))
    write({f"{level.id}.toml": toml_text(without_solution(level)) for level in levels})
    assert run(["pack", "."]) == 0


def test_pack_errors_are_json_on_request(capsys):
    write({"gate.toml": WRONG_PAR})
    assert run(["pack", ".", "--json"]) == 1
    assert json.loads(capsys.readouterr().out)["line"] == 9


def test_a_zip_file_can_take_levels_from_the_campaign():
    files = {"pack.toml": HEAD + 'order = ["gate", "the-order"]', "gate.toml": LEVEL}
    Path("lab.zip").write_bytes(archive_of(files))
    assert run(["check", "lab.zip"]) == run(["pack", "lab.zip"]) == 0
    assert open_pack("lab.pack").level("the-order").digest == campaign.shipped().level("the-order").digest


def test_pack_does_not_overwrite_other_zip_files():
    write({"gate.toml": LEVEL})
    submissions = archive_of({"ada.jsonl": "{}"})
    Path("lab.zip").write_bytes(submissions)
    assert run(["pack", ".", "-o", "lab.zip"]) == 2
    assert Path("lab.zip").read_bytes() == submissions


def test_an_internal_error_names_the_file_and_checking_continues(monkeypatch, capsys):
    def crash(level, **options):
        raise KeyError(level.id)

    monkeypatch.setattr(check, "certify", crash)
    write({"gate.toml": LEVEL})
    assert run(["check", "."]) == 2
    out, err = capsys.readouterr()
    assert err.startswith("gate.toml: cannot be checked because of a bug in Strategikon (KeyError: 'gate')")
    assert "pack.toml" in out
