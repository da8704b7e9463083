"""The commands, from their `--help`, and the keys, from the key map."""

from collections.abc import Iterator
from inspect import cleandoc

import click

from levels.key_text import DEFAULT_KEYS
from tools.reference.markdown import Printed, grid, names, paragraphs, unwrapped
from tui.app.input.keymap import COMMANDS, Scope, shown
from tui.cli import parser

JSON = "--json"
"""Most commands have this option, so it has one table for all of them."""
SCREENS: dict[Scope, str] = {
    "everywhere": "Everywhere",
    "campaign": "The campaign",
    "play": "A board",
    "orders": "Standing orders",
    "page": "A blank page",
    "page-run": "A run of a typed protocol",
    "attack": "An attack on a typed protocol",
    "debrief": "A result",
    "briefing": "A briefing",
    "cluster": "A running cluster",
    "situations": "The war room's list",
    "war-room": "The war room's form",
    "codex": "The codex",
    "hall": "A presentation",
}


def commands() -> str:
    root = click.Context(parser.commands, info_name="strategikon")
    others = sorted(parser.commands.commands.items())
    contexts = [root, *(click.Context(command, root, name) for name, command in others)]
    printed = Printed()
    return paragraphs(*(_command(context, printed) for context in contexts))


def _command(context: click.Context, printed: Printed) -> str:
    command = context.command
    usage = " ".join([context.command_path, *command.collect_usage_pieces(context)])
    description = map(unwrapped, cleandoc(command.help or "").split("\n\n"))
    flags = (parameter for parameter in command.params if isinstance(parameter, click.Option))
    records = filter(None, (flag.get_help_record(context) for flag in flags))
    rows = ((f"`{option}`", text) for option, text in records if option != JSON)
    options = printed.grid(str(context.info_name), ("option", "meaning"), rows)
    return paragraphs(f"### {context.info_name}", f"    {usage}", *description, options)


def json_output() -> str:
    """The commands that have `--json`, grouped by what it prints."""
    groups: dict[str, list[str]] = {}
    for name, command in sorted(parser.commands.commands.items()):
        for flag in command.params:
            if isinstance(flag, click.Option) and JSON in flag.opts:
                groups.setdefault(flag.help or "", []).append(name)
    return grid(("command", f"`{JSON}`"), ((names(group), text) for text, group in groups.items()))


def keys() -> str:
    return paragraphs(*(part for scope in SCREENS for part in _screen(scope)))


def _screen(scope: Scope) -> Iterator[str]:
    """A command is listed only under the first screen that has it."""
    earlier = list(SCREENS)[: list(SCREENS).index(scope)]
    new = [each for each in COMMANDS if scope in each.scopes and not set(each.scopes) & set(earlier)]
    # Commands that share a description, such as the arrows, share a row.
    groups = {each.help: [other for other in new if other.help == each.help] for each in new}
    rows = (
        (names(shown(key) for each in group for key in each.advertised), names(each.id for each in group), text)
        for text, group in groups.items()
    )
    yield f"### {SCREENS[scope]}"
    yield grid(("keys", "command", "action"), rows)


def placeholders() -> str:
    return names(f"{{{name}}}" for name in DEFAULT_KEYS)
