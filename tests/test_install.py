"""The set-up of `make play` and `make test`, also where pip lacks a package."""

import re
import subprocess
from pathlib import Path
from unittest.mock import MagicMock, Mock

import pytest

from tools import install, make_venv


@pytest.fixture
def commands(monkeypatch):
    monkeypatch.setattr(subprocess, "Popen", MagicMock())
    monkeypatch.setattr(subprocess, "call", call := Mock())
    return call


@pytest.mark.parametrize("exit_codes", [[0, 0, 0], [0, 2], [1, 0, 0, 0], [1, 2], [1, 0, 3]])
def test_a_failed_installation_is_repeated_without_deno(commands, capsys, exit_codes):
    commands.side_effect = exit_codes
    assert install.main() == exit_codes[-1]
    has_deno = [any(word.startswith("deno") for word in call.args[0]) for call in commands.call_args_list]
    assert has_deno == [True] + [False] * (len(exit_codes) - 1)
    assert ("Installed without Deno" in capsys.readouterr().out) == (exit_codes == [1, 0, 0, 0])


def test_the_test_tools_are_never_installed_without_deno(commands):
    commands.side_effect = [1]
    assert install.main("test") == 1
    assert any(word.startswith("pytest") for word in commands.call_args.args[0])


@pytest.mark.parametrize(("exit_codes", "last_module"), [([0, 0], "pip"), ([0, 1, 0], "venv")])
def test_the_bundled_pip_is_used_if_the_recent_one_is_unavailable(
    commands, monkeypatch, exit_codes, last_module
):
    monkeypatch.setattr(make_venv, "problem", Mock(side_effect=[None, ""]))
    commands.side_effect = exit_codes
    make_venv.main()
    assert (commands.call_count, commands.call_args.args[0][2]) == (len(exit_codes), last_module)


def test_the_documented_command_has_every_other_library():
    page = (Path(__file__).parents[1] / "docs/reference/commands.md").read_text("utf-8")
    documented = re.search(r'pip install "(textual.*)" (.*)', page)
    textual, *others = install.libraries()
    assert documented[1] == textual
    assert set(documented[2].split()) == {re.match(r"[\w-]+", each)[0] for each in others}
