"""`strategikon check --fix` writes the values that the oracle proves, including whole references."""

import re
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.load import load
from tests.levels.commands_helpers import said
from tests.soak import soak
from tui.cli.commands.check import check_paths
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("few_random_plays")


@pytest.fixture
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    return tmp_path


REFERENCE = re.compile(r"^(?:reference = .*\n|\[(?:stage\.)?reference\]\n(?:(?!\[).*\n?)*)", re.MULTILINE)


@pytest.mark.parametrize(
    "id",
    [
        "retreat-to-be-safe",
        "the-fourth-general",
        "count-the-notes",
        "the-tired-city",
        "three-tents",
        soak("keep-them-guessing"),
        soak("dominoes"),
        pytest.param("rule-forge", marks=pytest.mark.soak),
    ],
)
def test_missing_references_are_added(id: str, tmp_path: Path) -> None:
    source = shipped().source(id)
    assert source is not None
    text = REFERENCE.sub("", source.read_text(encoding="utf-8"))
    file = tmp_path / "level.toml"
    file.write_text(text, encoding="utf-8")
    code, _, err = said(check_paths, [str(file)])
    assert code == 1
    assert "stage 1 has no [reference]: `strategikon check --fix` writes one" in err
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    assert all(stage.reference is not None for stage in load(file).stages)
    assert [line for line in text.splitlines() if line not in file.read_text(encoding="utf-8")] == []


@pytest.mark.usefixtures("number_claims")
def test_wrong_claim_number_is_fixed(tmp_path: Path) -> None:
    source = shipped().source("the-fourth-general")
    assert source is not None
    right = source.read_text(encoding="utf-8")
    file = tmp_path / "level.toml"
    file.write_text(right.replace("\nnumber = 2", "\nnumber = 17"), encoding="utf-8")
    assert said(check_paths, [str(file)])[0] == 1
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    assert file.read_text(encoding="utf-8") == right


@pytest.mark.parametrize("old", ['order = "retreat" },\n]', "traitors = [0, 6]"])
def test_outdated_reference_is_regenerated(old: str, here: Path) -> None:
    assert run(["new", "ten-tents"]) == 0
    file = here / "ten-tents.toml"
    text = file.read_text(encoding="utf-8")
    new = {"traitors = [0, 6]": "traitors = [0, 5]"}.get(old, 'order = "attack" },\n]')
    changed = text.replace(old, new).replace("seats = [0, 6]", f"seats = {[0, 5] if '5' in new else [0, 6]}")
    file.write_text(changed + "\n# The end.\n", encoding="utf-8")
    code, _, err = said(check_paths, [str(file)])
    assert code in (1, 2)
    assert "reference" in err
    assert said(check_paths, [str(file)], fix=True)[0] == 0
    fixed = file.read_text(encoding="utf-8")
    assert fixed.startswith(changed[: changed.index("[reference]")])
    assert "# The end." in fixed


def test_file_is_unchanged_if_the_oracle_cannot_prove_it(here: Path) -> None:
    file = here / "large.toml"
    assert run(["new", "large"]) == 0
    text = file.read_text(encoding="utf-8").replace("traitors = [0, 6]", "traitors = [0, 5]")
    text = text.replace("seats = [0, 6]", "seats = [0, 5]").replace('break = "agreement"', 'break = "validity"')
    file.write_text(text, encoding="utf-8")
    code, _, err = said(check_paths, [str(file)], fix=True)
    assert (code, file.read_text(encoding="utf-8")) == (2, text)
    assert "this goal makes no sense here" in err
    assert len(err.splitlines()) == 2, err
    assert "not changed" in err.splitlines()[-1]
    assert "reference" not in err.replace(str(file), ""), "the reference would be fixed if the goal were right"
