"""Rules of the architecture that import-linter cannot express. Its contracts are in pyproject.toml."""

import ast
import re
from collections import Counter, defaultdict
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest

from levels.format.campaign import shipped
from tests.sources import nodes_of

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[1]
LAYERS = ("engine", "levels", "tui")


@pytest.fixture(scope="module")
def sources():
    """Path -> the nodes of its syntax tree."""
    files = (file for layer in LAYERS for file in (ROOT / layer).rglob("*.py"))
    return {file.relative_to(ROOT): nodes_of(file) for file in files}


def is_private(name):
    return name.startswith("_") and not name.startswith("__")


def test_there_is_no_import_cycle_even_inside_functions_or_for_types():
    graph = grimp.build_graph(*LAYERS, cache_dir=None)
    TopologicalSorter({name: graph.find_modules_directly_imported_by(name) for name in graph.modules}).prepare()


def test_no_context_variable_carries_data_past_the_signatures(sources):
    modules = ((file, getattr(node, "module", "")) for file, nodes in sources.items() for node in nodes)
    assert [file for file, module in modules if module == "contextvars"] == []


@pytest.mark.parametrize("layer", LAYERS)
def test_a_class_name_has_one_meaning_in_a_layer(layer, sources):
    """The API fixes the names of events and moves, and the game shows those of a protocol's messages."""
    fixed = ("engine/model/events.py", "engine/protocols/", "levels/game/moves.py")
    names = Counter(
        node.name
        for file, nodes in sources.items()
        if file.parts[0] == layer and not file.as_posix().startswith(fixed)
        for node in nodes
        if isinstance(node, ast.ClassDef) and node.col_offset == 0 and not is_private(node.name)
    )
    assert [name for name, times in names.items() if times > 1] == []


def test_no_module_or_package_is_private(sources):
    assert [file for file in sources if any(map(is_private, file.parts))] == []


def test_no_private_name_is_imported(sources):
    imports = (
        (file, node) for file, nodes in sources.items() for node in nodes if isinstance(node, ast.ImportFrom)
    )
    ours = ((file, node) for file, node in imports if node.module.startswith(LAYERS))
    assert [f"{file}: {each.name}" for file, node in ours for each in node.names if is_private(each.name)] == []


def test_no_screen_or_view_uses_the_private_members_of_another(sources):
    """A subclass may use those of its base class."""
    members, uses = defaultdict(set), set()
    for file, nodes in sources.items():
        for node in nodes:
            match node:
                case ast.FunctionDef(name=name) | ast.Name(id=name, ctx=ast.Store()):
                    members[name].add(file)
                case ast.Attribute(value=ast.Name(id="self"), attr=name, ctx=ast.Store()):
                    members[name].add(file)
                case ast.Attribute(value=value, attr=name) if is_private(name) and file.parts[0] == "tui":
                    if ast.unparse(value) not in ("self", "cls", "super()") and name != "_replace":
                        uses.add((file, name))
    assert (
        sorted(f"{file}: {name}" for file, name in uses if name in members and file not in members[name]) == []
    )


def test_private_attributes_are_used_only_inside_their_package(sources):
    packages, uses = defaultdict(set), set()
    for file, nodes in sources.items():
        for node in nodes:
            match node:
                case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.ClassDef(name=name):
                    packages[name].add(file.parent)
                case ast.Name(id=name, ctx=ast.Store()):
                    packages[name].add(file.parent)
                case ast.Attribute(value=ast.Name(id="self"), attr=name, ctx=ast.Store()):
                    packages[name].add(file.parent)
                case ast.Attribute(attr=name) if is_private(name):
                    uses.add((file, name))
    # A name that none of our modules defines belongs to a library, as does a named tuple's `_replace`.
    ours = ((file, name) for file, name in uses if name in packages and name != "_replace")
    leaks = [f"{file}: {name}" for file, name in ours if not any(map(file.is_relative_to, packages[name]))]
    assert not leaks, "\n".join(sorted(leaks))


def test_only_one_module_uses_the_private_parts_of_textual(sources):
    """import-linter sees another library as a single module, so no contract can say this."""
    ours, attributes, files = set(), set(), set()
    for file, nodes in sources.items():
        for node in nodes:
            match node:
                case ast.ImportFrom(module=module, names=names) if module.partition(".")[0] == "textual":
                    if any(map(is_private, (*module.split("."), *(each.name for each in names)))):
                        files.add(file)
                case ast.Import(names=names) if any(each.name.startswith("textual._") for each in names):
                    files.add(file)
                case ast.FunctionDef(name=name) | ast.Name(id=name, ctx=ast.Store()):
                    ours.add(name)
                case ast.Attribute(value=ast.Name(id="self"), attr=name, ctx=ast.Store()):
                    ours.add(name)
                case ast.Attribute(value=value, attr=name) if is_private(name) and file.parts[0] == "tui":
                    if ast.unparse(value) not in ("self", "super()") and name not in ("_replace", "_asdict"):
                        attributes.add((file, name))
    files |= {file for file, name in attributes if name not in ours}
    assert files == {Path("tui/textual_internals.py")}


READS_OUTSIDE_TEXT = (
    # What a player or a student types.
    "engine/checker/by_hand/decisions.py",
    "engine/language/parse/outline.py",
    "levels/cards/text/file.py",
    "levels/format/clock_table.py",
    "levels/typed/unsupported.py",
    "levels/typed/cheats.py",
    "levels/typed/rulings.py",
    "levels/game/earlier_orders.py",
    "levels/war_room/task.py",
    "tui/plain/attack.py",
    "tui/plain/level_lists.py",
    "tui/view/draw/code_lines.py",
    "tui/app/widgets/code_editor.py",
    # What an author writes: names, stories, hints, and the captions of their own protocols.
    "engine/util/grammar.py",
    "levels/format/nudges.py",
    "levels/phrases.py",
    "tui/plain/console.py",
    # Lecturers' files, learning platforms' exports, students' programs, and results of earlier releases.
    "levels/course/",
    "levels/lab/",
    "levels/lecture/",
    "levels/store/backup.py",
    # The output of other programs.
    "engine/language/parse/advice.py",
    "engine/language/run/call_frame.py",
    "levels/format/validate.py",
    "levels/format/io/toml_syntax.py",
    "tui/capture/",
    "tui/app/input/terminal.py",
    "tui/web/",
)
NOT_ENGLISH = re.compile(
    r"\(\?P?<\w+>|\\[a-zA-Z]|\[[^]]*\]"  # The syntax of a regular expression.
    r"|\{[\w-]+\}|\|pointing"  # A key in a text.
    r"|[._/-]\w+|\w+[._/-](?!\s)|strategikon"  # Part of an ID, a file name or a command.
)
SEARCHES = {
    "replace",
    "startswith",
    "endswith",
    "removeprefix",
    "removesuffix",
    "partition",
    "rpartition",
    "split",
}
IS_TEXT = re.compile(
    r"\b(cause|cell|headline|label|line|seat|sentence|story|text|title|why|(casefold|lower|strip)\(\))$"
)


def searched_for(node):
    """The expression that a node looks for in a text, if any."""
    match node:
        case ast.Call(ast.Attribute(value=ast.Name("re")), [pattern, *_]):
            return pattern
        case ast.Call(ast.Attribute(attr=method), [part, *_]) if method in SEARCHES:
            return part
        case ast.Compare(ast.Constant() | ast.JoinedStr() as part, [ast.In() | ast.NotIn()]):
            return part
    return None


def words_searched_for(nodes):
    """The literals with an English word that the nodes look for in a text.

    `"word" in x` counts only if `x` is named like a text, since it is usually a collection.
    """
    for node in nodes:
        for each in ast.walk(part) if (part := searched_for(node)) else ():
            text = NOT_ENGLISH.sub("#", each.value) if type(getattr(each, "value", 0)) is str else ""
            is_key = isinstance(node, ast.Compare) and not IS_TEXT.search(ast.unparse(node.comparators[0]))
            if re.search(r"\b[a-z]{2,} [a-z“]" if is_key else r"[A-Za-z][a-z]{2}", text):
                yield each.value


def test_no_module_searches_the_text_of_another(sources):
    found = {
        (str(file), text)
        for file, nodes in sources.items()
        if not file.as_posix().startswith(READS_OUTSIDE_TEXT)
        for text in words_searched_for(nodes)
    }
    assert not found


def test_no_text_that_plain_mode_prints_relies_on_its_verb_being_replaced(sources):
    files = (each for each in sources if each.as_posix().startswith(("levels/", "tui/view/", "tui/plain/")))
    texts = ((file, node.value) for file in files for node in sources[file] if isinstance(node, ast.Constant))
    assert not [each for each in texts if re.search(r"\b[Pp]ress \{", str(each[1]))]


@pytest.mark.parametrize(
    ("code", "is_found"),
    [
        ('line.startswith("can")', True),
        ('line.endswith(" running")', True),
        ('line.partition("consistency: ")', True),
        ('re.compile(r"(\\d+) (?:votes|hours)")', True),
        ('"is lost" in line', True),
        ('"lie" in cell', True),
        ('"traitor" in scene.headline.lower()', True),
        ('name.endswith(".toml") or id.startswith("panel-") or "key" in table', False),
    ],
)
def test_the_search_for_english_finds_words_and_patterns(code, is_found):
    assert bool(list(words_searched_for(ast.walk(ast.parse(code))))) is is_found


def test_the_board_and_the_title_screen_name_no_level(sources):
    ids = {each for each in shipped().all_ids if "-" in each}
    found = {
        (str(file), word)
        for file, nodes in sources.items()
        if file.as_posix().startswith(
            (
                "tui/view/board/",
                "tui/view/cards/",
                "tui/view/generals/bands/",
                "tui/view/campaign/",
                "tui/app/screens/campaign/",
            )
        )
        for node in nodes
        if isinstance(node, ast.Constant)
        for word in ids.intersection(re.findall(r"[\w-]+", str(node.value)))
    }
    assert not found


def test_no_string_or_collection_is_multiplied_by_a_truth_value(sources):
    """Write `if`. `tools/mypy_plugin.py` also finds the cases in which only the types show it."""

    def is_sequence(node):
        is_text = isinstance(node, ast.Constant) and isinstance(node.value, str)
        return is_text or isinstance(node, ast.JoinedStr | ast.List | ast.Tuple)

    def is_truth(node):
        match node:
            case ast.Compare() | ast.UnaryOp(ast.Not()) | ast.Call(ast.Name("bool" | "any" | "all")):
                return True
            case ast.Name(name) | ast.Attribute(_, name):
                return name.lstrip("_").startswith(("is_", "has_"))
        return False

    found = [
        f"{file}:{node.lineno}"
        for file, nodes in sources.items()
        for node in nodes
        if isinstance(node, ast.BinOp) and isinstance(node.op, ast.Mult)
        for one, other in ((node.left, node.right), (node.right, node.left))
        if is_sequence(one) and is_truth(other)
    ]
    assert found == []


def test_a_name_that_is_imported_only_for_types_is_quoted_in_signatures(sources):
    """Textual evaluates the annotations of a callback, which would raise NameError."""
    found = []
    for file, nodes in sources.items():
        blocks = (
            each for each in nodes if isinstance(each, ast.If) and ast.unparse(each.test) == "TYPE_CHECKING"
        )
        aliases = (each for block in blocks for each in ast.walk(block) if isinstance(each, ast.alias))
        names = {each.asname or each.name for each in aliases}
        for node in nodes if names else ():
            annotation = node.annotation if isinstance(node, ast.arg) else getattr(node, "returns", None)
            if annotation and any(getattr(each, "id", "") in names for each in ast.walk(annotation)):
                found.append(f"{file}:{annotation.lineno}")
    assert found == []
