"""`strategikon new`: writes a working example of a level or a course, to be edited."""

import json
import re
from pathlib import Path
from typing import Final, TextIO

from engine.util.grammar import quantity
from levels.format.campaign import shipped
from levels.format.field_types import id_and_title
from levels.format.io.errors import LevelErrors, file_error, write_file
from levels.format.io.files import reason
from levels.format.io.toml_source import read_source, source_of
from levels.format.io.toml_text import toml_text
from levels.format.load import is_scenario, level_in
from levels.format.placeholders import BEFORE, IDEA, THEOREM, WON
from tui.cli.commands.fix_level import without
from tui.cli.commands.output import print_errors

_STRING: Final = re.compile(r"""("[^"\n]*"|'[^'\n]*')""")

TEMPLATE = f"""\
# A Strategikon level. Validate it with `strategikon check {{id}}.toml`.
format = 1
id = "{{id}}"
title = "{{title}}"
source = "Lamport, Shostak, Pease 1982"
idea = "{IDEA}"
theorem = "{THEOREM}"

[scenario]
protocol = "oral-messages"
generals = 7
depth = 1              # the m in OM(m)
order = "attack"
traitors = [0, 6]

[player]
role = "traitor"
seats = [0, 6]

[goal]
break = "agreement"
do = "Split the loyal lieutenants"
measure = "lies"
expect = "winnable"
par = 3                # `strategikon check --fix` fills in the right number

[claim]                # lets the player claim that the goal is impossible, and then show why
play = "votes"

[text]
before = "{BEFORE}"
rules = "Each lieutenant follows the majority of his own order and the others' notes. A tie means RETREAT."
won = "{WON}"

[score]
free = true            # the level opens on its board, and a failed try costs nothing

[reference]
says = [
  {{{{ general = 0, heard = [], to = 4, order = "retreat" }}}},
  {{{{ general = 0, heard = [], to = 5, order = "retreat" }}}},
  {{{{ general = 6, heard = [0], to = 1, order = "retreat" }}}},
]
"""

_LEFT_OUT: Final = '''
# The original's protocols are left out: `new --with-solutions` copies them.
# `check` and `pack` use them until you add one that wins:
# [[protocol]]
# text = """
# ...
# """
'''


def write_course(as_json: bool, out: TextIO) -> int:
    from levels.course.folder.course_file import COURSE_FILE, course_template

    if Path(COURSE_FILE).exists():
        raise file_error(COURSE_FILE, "already exists; nothing was written")
    write_file(COURSE_FILE, course_template().encode())
    advice = "Set your roster, time zone and deadlines in it, and then run: strategikon assign week-01"
    print(json.dumps({"file": COURSE_FILE}) if as_json else f"{COURSE_FILE} created. {advice}", file=out)
    return 0


def write_template(
    id: str,
    *,
    like: str | None = None,
    with_solutions: bool = False,
    as_json: bool = False,
    out: TextIO,
    err: TextIO,
) -> int:
    """Create a level file in the current folder, deriving its ID and file name from `id`.

    The copy of a blank page has the original's protocols and winning attack only `with_solutions`.
    """
    try:
        id, title = id_and_title(id)
        file, quoted = Path(f"{id}.toml"), json.dumps(title, ensure_ascii=False)
        text = TEMPLATE.format(id=id, title=quoted[1:-1]) if like is None else _copy_level(like, id, quoted)
        left_out, had_attack = 0, False
        if not with_solutions:
            text, left_out = _without_protocols(text, str(file))
            text, had_attack = _without_attack_solution(text, str(file))
        if like and (left_out or had_attack):
            text = _naming_original(text, like)
        with file.open("x", encoding="utf-8", newline="\n") as stream:
            stream.write(text)
    except ValueError as wrong:
        errors = file_error("", str(wrong))
    except FileExistsError:
        errors = file_error(str(file), "already exists; nothing was written")
    except OSError as error:
        errors = file_error(str(file), reason(error))
    except LevelErrors as wrong:
        errors = wrong
    else:
        if as_json:
            print(
                json.dumps({"file": str(file), "id": id} | ({"left_out": left_out} if left_out else {})),
                file=out,
            )
        else:
            print(f"{file} created. Preview it as you edit: strategikon play {file} --watch", file=out)
            if left_out:
                print(
                    f"Left out: {quantity(left_out, 'protocol')}, with the solutions. `check` uses the "
                    "original's until you add yours. To see them, make the copy with --with-solutions",
                    file=out,
                )
            if had_attack:
                print("Left out: “solution” in [attack]", file=out)
        return 0
    print_errors(errors.errors, as_json, out, err)
    return 2


def _copy_level(name: str, id: str, title: str) -> str:
    """Copy a level's text with a new ID and title. `title` is already quoted."""
    pack = shipped()
    entry = pack.source(name)
    if entry is None and not Path(name).exists():
        raise file_error("", pack.unknown_level_message(name))
    source = read_source(name) if entry is None else source_of(entry.read_bytes(), name)
    if is_scenario(source):
        return _from_scenario(source.file, title)
    level_in(source)
    lines = source.text.split("\n")
    places = source.positions.values
    for key, value in (("id", f'"{id}"'), ("title", title)):
        place = places[(key,)]
        row, at = lines[place.line - 1], place.column - 1
        old = _STRING.match(row, at)
        lines[place.line - 1] = row[:at] + value + (row[old.end() :] if old else "")
    if ("twin",) in places:
        # The copy is not the twin of the original's twin.
        del lines[places[("twin",)].line - 1]
    if lines[0].startswith("#") and f"{source.level}.toml" in lines[0]:
        del lines[0]
    return f"# Based on {source.level}. Validate it with `strategikon check {id}.toml`.\n" + "\n".join(lines)


def _without_protocols(text: str, file: str) -> tuple[str, int]:
    """A blank page without its `[[protocol]]` tables, and their number. Wrong ones are almost solutions."""
    source = source_of(text, file)
    if not (total := len(source.data.get("protocol", ()))):
        return text, 0
    stripped = without(source, [("protocol", at) for at in range(total)])
    if stripped is None or "protocol" in stripped.data:  # They are inline tables.
        text = toml_text({key: value for key, value in source.data.items() if key != "protocol"})
    else:
        text = stripped.text
    return f"{text.rstrip()}\n{_LEFT_OUT}", total


def _without_attack_solution(text: str, file: str) -> tuple[str, bool]:
    """A page without the solution of its attack, and whether it had one."""
    source = source_of(text, file)
    attack = dict(source.data.get("attack", {}))
    if not attack.pop("solution", ""):
        return text, False
    stripped, expected = without(source, [("attack", "solution")]), {**source.data, "attack": attack}
    return stripped.text if stripped and stripped.data == expected else toml_text(expected), True


def _naming_original(text: str, original: str) -> str:
    """Add `solutions_from` below the first line. The copy of a copy already has it."""
    if "solutions_from" in source_of(text, original).data:
        return text
    first, _, rest = text.partition("\n")
    return f"{first}\nsolutions_from = {json.dumps(original, ensure_ascii=False)}\n{rest}"


def _from_scenario(file: str, title: str) -> str:
    """Turn a scenario into the text of a level, as the war room does."""
    from levels.format.scenario_file import read_scenario
    from levels.war_room import InvalidSetting, NotALevel, setting_of_file
    from levels.war_room.saving import level_text

    goal = read_scenario(file).goal
    objective = (goal.verb, goal.name) if goal is not None and goal.verb != "make" else None
    try:
        setting = setting_of_file(file)
        if not setting.mine:
            raise NotALevel("everybody who can cause faults is in [cast]; leave one out for the player")
        return level_text(setting, json.loads(title), objective)
    except (NotALevel, InvalidSetting) as wrong:
        message = str(wrong).rstrip(".")
        raise file_error(file, f"cannot turn this into a level: {message}") from None
