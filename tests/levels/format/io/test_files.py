"""Replacing a file preserves symlinks and permissions."""

import os
import stat
import sys
from pathlib import Path

import pytest

from levels.format.io.files import read_open, replace_text

unix = pytest.mark.skipif(
    sys.platform == "win32", reason="Windows has neither these permissions nor such links"
)


@unix
def test_symlinks_are_followed_and_permissions_preserved(tmp_path: Path) -> None:
    real, link = tmp_path / "real.toml", tmp_path / "link.toml"
    real.write_text("old", encoding="utf-8")
    real.chmod(0o640)
    link.symlink_to(real)
    replace_text(link, "new")
    assert link.is_symlink()
    assert real.read_text(encoding="utf-8") == "new"
    assert stat.S_IMODE(real.stat().st_mode) == 0o640


@unix
def test_a_backup_made_of_hard_links_keeps_the_old_content(tmp_path: Path) -> None:
    one, other = tmp_path / "one.toml", tmp_path / "other.toml"
    one.write_text("old", encoding="utf-8")
    os.link(one, other)
    replace_text(one, "new")
    assert (one.read_text(encoding="utf-8"), other.read_text(encoding="utf-8")) == ("new", "old")


def test_an_open_file_is_read_from_the_start_up_to_the_limit(tmp_path: Path) -> None:
    file = tmp_path / "play.jsonl"
    file.write_bytes(b"0123456789")
    descriptor = os.open(file, os.O_RDWR | getattr(os, "O_BINARY", 0))
    try:
        os.read(descriptor, 4)
        assert read_open(descriptor, 20) == b"0123456789"
        assert read_open(descriptor, 3) == b"0123"
    finally:
        os.close(descriptor)
