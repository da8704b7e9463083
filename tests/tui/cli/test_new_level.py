"""`strategikon new ID --like LEVEL`, and ids of shipped levels where files are expected."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.load import load
from tests.levels.commands_helpers import said
from tui.cli.commands.check import check_paths
from tui.cli.entry import run


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


@pytest.mark.soak
def test_any_shipped_level_can_be_used_as_a_template() -> None:
    for old in shipped().levels:
        assert run(["new", f"like-{old.id}"[:40], "--like", old.id]) == 0
        new = load(f"{f'like-{old.id}'[:40]}.toml")
        assert (new.bet, new.text, new.hints) == (old.bet, old.text, old.hints)
        if old.has_nights:  # Nights hold compiled code, so they are compared as written.
            assert (new.play_digest, new.data["night"]) == (old.play_digest, old.data["night"])
        elif old.is_page:
            assert (new.play_digest, new.data["page"]) == (old.play_digest, old.data["page"])
            assert old.data.keys() - new.data.keys() == {"protocol"}
        else:
            assert new.stages == old.stages
        assert (new.id, new.title, new.twin) == (f"like-{old.id}", f"Like {old.id.replace('-', ' ')}", None)


@pytest.mark.soak
@pytest.mark.usefixtures("short_attacks")
def test_a_copy_of_a_page_has_protocols_only_on_request(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["new", "bare", "--like", "first-page"]) == 0
    assert "--with-solutions" in capsys.readouterr().out
    assert run(["new", "whole", "--like", "first-page", "--with-solutions"]) == 0
    bare, whole = load("bare.toml").data, load("whole.toml").data
    assert whole["protocol"] == shipped().level("first-page").data["protocol"]
    assert {key for key in whole if bare.get(key) != whole[key]} == {"id", "title", "protocol"}
    assert run(["check", "bare.toml"]) == 0
    assert "send(" not in capsys.readouterr().out


@pytest.mark.parametrize(
    ("old", "new", "code", "message"),
    [
        ("", "", 0, ""),
        ("bell.toml", "gone.toml", 2, "copy.toml:2:18: the solutions of “gone.toml” cannot be used"),
        ('solutions_from = "bell.toml"', "", 1, "add a [[protocol]] that wins"),
        ("open_door", "let_in", 1, "copy.toml:2:1: a solution of the original no longer fits"),
    ],
)
@pytest.mark.usefixtures("short_attacks")
def test_check_tries_a_copy_with_the_solutions_of_its_original(capsys, old, new, code, message):
    Path("bell.toml").write_bytes((Path(__file__).parents[3] / "docs/examples/doorbell.toml").read_bytes())
    assert run(["new", "copy", "--like", "bell.toml"]) == 0
    Path("copy.toml").write_text(text := Path("copy.toml").read_text("utf-8").replace(old, new), "utf-8")
    assert run(["check", "--fix", "copy.toml"]) == code
    assert message in capsys.readouterr().err
    assert Path("copy.toml").read_text("utf-8") == text
    assert "protocol" not in load("copy.toml").data


def test_protocols_in_inline_tables_are_left_out_too() -> None:
    assert run(["new", "bare", "--like", "first-page"]) == 0
    text = Path("bare.toml").read_text("utf-8")
    Path("bare.toml").write_text(f'protocol = [{{ text = "# secret" }}, {{ text = "" }}]\n{text}', "utf-8")
    assert run(["new", "copy", "--like", "bare.toml"]) == 0
    assert "secret" not in Path("copy.toml").read_text("utf-8")
    assert load("copy.toml").play_digest == load("bare.toml").play_digest


def test_copy_of_a_copy_passes_check() -> None:
    assert run(["new", "mine", "--like", "the-order"]) == 0
    assert run(["new", "yours", "--like", "mine.toml"]) == 0
    assert Path("yours.toml").read_text(encoding="utf-8").count("#") == Path("mine.toml").read_text(
        encoding="utf-8"
    ).count("#")
    assert said(check_paths, ["yours.toml"])[0] == 0


@pytest.mark.soak
def test_a_copy_needs_no_name(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["new", "--like", "paymaster"]) == 0
    assert load("my-paymaster.toml").title == "My paymaster"
    assert run(["new", "--like", "./my-paymaster.toml"]) == 0
    assert load("my-my-paymaster.toml").has_nights
    assert run(["new"]) == 2
    assert "Missing argument 'NAME'" in capsys.readouterr().err


def test_unknown_template_level_is_an_error(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["new", "mine", "--like", "three-al"]) == 2
    assert capsys.readouterr().err == "there is no level “three-al”; did you mean “three-all”?\n"
    assert not Path("mine.toml").exists()


@pytest.mark.parametrize("command", ["check", "simulate", "solve"])
def test_shipped_level_can_be_given_by_id(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([command, "the-order"]) == 0
    assert run([command, "three-al"]) == 2
    assert capsys.readouterr().err == "there is no file or level “three-al”; did you mean “three-all”?\n"


@pytest.mark.parametrize(
    ("name", "id", "title"),
    [
        ("seven-tents", "seven-tents", "Seven tents"),
        ("my-level.toml", "my-level", "My level"),
        ("Der schwache König", "der-schwache-konig", "Der schwache König"),
        ("One of the longest names that anybody can think of", "one-of-the-longest-names-that-anybody", None),
        ('Week 3: "notes" & votes', "week-3-notes-votes", 'Week 3: "notes" & votes'),
    ],
)
def test_free_form_name_gives_the_id_and_title(name: str, id: str, title: str | None) -> None:
    for like in ([], ["--like", "the-order"]):
        assert run(["new", name, *like]) == 0
        level = load(f"{id}.toml")
        assert (level.id, level.title) == (id, title or name)
        Path(f"{id}.toml").unlink()
