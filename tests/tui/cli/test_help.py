"""`--help` lists the commands by what they are for."""

import re

from tui.cli.entry import run
from tui.cli.parser import commands


def test_each_command_is_listed_once_and_playing_comes_first(capsys):
    assert run(["--help"]) == 0
    out = capsys.readouterr().out
    listed = re.findall(r"(?m)^  (\w+)  ", out.partition("\nPlay:\n")[2])
    assert (listed[0], sorted(listed)) == ("play", sorted(commands.commands))
