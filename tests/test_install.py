"""`make play` where pip has no Deno."""

import re
import subprocess
from pathlib import Path
from unittest.mock import Mock

import pytest

from tools import install


@pytest.mark.parametrize("exit_codes", [[0], [1, 0, 0], [1, 2], [1, 0, 3]])
def test_a_failed_installation_is_repeated_without_deno(monkeypatch, capsys, exit_codes):
    monkeypatch.setattr(subprocess, "call", pip := Mock(side_effect=exit_codes))
    assert install.main() == exit_codes[-1]
    assert pip.call_count == len(exit_codes)
    assert not any(word.startswith("deno") for call in pip.call_args_list[1:] for word in call.args[0])
    assert ("Installed without Deno" in capsys.readouterr().out) == (exit_codes == [1, 0, 0])


def test_the_documented_command_has_every_other_library():
    page = (Path(__file__).parents[1] / "docs/reference/commands.md").read_text("utf-8")
    documented = re.search(r'pip install "(textual.*)" (.*)', page)
    textual, *others = install.libraries()
    assert documented[1] == textual
    assert set(documented[2].split()) == {re.match(r"\w+", each)[0] for each in others}
