"""Options that several subcommands share."""

import os
from functools import partial
from math import isnan
from typing import Any

import click


class Seconds(click.FloatRange):
    """A number of seconds. Rejects “nan”, which would disable the limit."""

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> float:
        seconds: float = super().convert(value, param, ctx)
        if isnan(seconds):
            self.fail(f"{value} is not a number of seconds.", param, ctx)
        return seconds


def home_folder(_context: click.Context, _option: click.Parameter, value: str | None) -> str | None:
    """Expand a leading tilde, which shells leave alone in `--svg=~/images`."""
    return value and os.path.expanduser(value)


flag = partial(click.option, is_flag=True)
path_option = partial(click.option, metavar="FILE", callback=home_folder)
output_option = partial(path_option, "-o", "--output")
json_flag = partial(flag, "--json", "as_json")
seconds_option = partial(click.option, "--seconds", type=Seconds(0, 86_400))
states_option = click.option(
    "--states", type=click.IntRange(1, 100_000_000), help="Maximum number of positions to search. [60000]"
)
student_option = click.option(
    "--student", default="", metavar="ID", help="Student ID for this run only; see whoami."
)
