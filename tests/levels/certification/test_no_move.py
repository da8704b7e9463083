"""`check` ends on a stage whose board offers no move."""

from pathlib import Path

from levels.cards import task as orders
from tui.cli.entry import run

LEVEL = str(Path(__file__).with_name("samples") / "first-word.toml")


def test_a_traitor_can_make_the_first_move():
    assert run(["check", LEVEL]) == 0


def test_a_stage_without_a_move_is_reported_at_once(monkeypatch, capsys):
    monkeypatch.setattr(orders, "trick_towards", lambda *_: None)
    assert run(["check", LEVEL]) == 1
    assert "offers no move" in "".join(capsys.readouterr())
