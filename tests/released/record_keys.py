"""Records which key bindings a release accepts, for `test_key_bindings.py`.

In a checkout of the release, run `PYTHONPATH=. python THIS_FILE COMMIT >> key-bindings.tsv`.

Each line has the release, a screen, its commands, and those of `KEYS` that none of them may take.
The script also checks that two commands may have the same key unless they share a screen.
"""

import string
import sys
from itertools import combinations
from typing import get_args

from textual.keys import _character_to_key

from tui.app.input import keymap
from tui.app.input.own_keys import validate_bindings

_CHARACTERS = string.ascii_letters + string.digits + string.punctuation.replace(",", "")
_NAMED = "enter space tab escape backspace delete insert home end pageup pagedown up down left right"
_MODIFIED = "shift+tab shift+up shift+down ctrl+underscore ctrl+minus alt+x"
KEYS = (
    *map(_character_to_key, f"{_CHARACTERS},é"),
    *f"{_NAMED} {_MODIFIED}".split(),
    *(f"f{number}" for number in range(1, 13)),
    *(f"ctrl+{letter}" for letter in string.ascii_lowercase),
)
"""The keys that are tried, under Textual's names."""


def record(release: str) -> None:
    def accepts(bindings: dict[str, str]) -> bool:
        return not validate_bindings(bindings)[1]

    screens = {scope: [each.id for each in keymap.scope_commands(scope)] for scope in get_args(keymap.Scope)}
    for pair in combinations(keymap.BY_ID, 2):
        meet = any(set(pair) <= set(ids) for ids in screens.values())
        assert meet or accepts(dict.fromkeys(pair, "f24")), pair
    for scope, ids in screens.items():
        others = {key: [id for id in ids if key not in keymap.BY_ID[id].keys] for key in KEYS}
        refused = (key for key in KEYS if not any(accepts({id: key}) for id in others[key]))
        print(release, scope, " ".join(ids), " ".join(refused) or "-", sep="\t")


if __name__ == "__main__":
    record(sys.argv[1])
