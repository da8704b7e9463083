"""The engine, blank pages and marking material use the field's terms, and not those of the stories."""

import ast
import re
from pathlib import Path

import pytest

from levels.cards.text.writing import assumptions
from levels.format.campaign import read_tables, shipped
from levels.format.orders.stages import nights_of
from levels.format.page.page import page_of
from levels.typed.briefing import sections

ROOT = Path(__file__).parents[1]
STORY_WORD = re.compile(
    r"(?<![a-z])(?:letters?|faint\w*|hourglass\w*|weathers?|deeds?|(?:un|re)?seal(?:s|ed|er|ing)?|couriers?|tents?)"
    r"(?![a-z])"
)
KEPT = re.compile(
    r"`[^`]*`|\bseal(?:er)?\([^)]*\)|“\w+”|\"\w+\"|\{[^{}]*\}"
    r"|(?:capital|small) letters|empty tent|sealed orders"
)
"""The language's own names, quoted keys, letters of the alphabet, and two titles."""
FILE_KEYS = {"middleware/pubsub/machine.py": {"letters"}, "signed/signed_messages.py": {"seals"}}
"""A protocol's arguments are the keys of its scenario file."""
TYPED = (
    *("engine/language", "engine/checker/by_hand", "levels/typed", "levels/explain", "levels/format/page"),
    *("tui/view/typed", "tui/app/screens/typed", "tui/plain/page.py", "tui/plain/attack.py"),
    *("levels/cards/text", "tui/view/reports/orders_file.py", "tui/cli/commands/challenge_orders.py"),
    *("tui/cli/commands/challenge_page.py", "tui/view/protocols/typed_protocol.py"),
)
MARKING = (
    *("levels/course/grading", "levels/course/oral", "levels/course/instructions.py"),
    *("levels/course/night_marks.py", "tui/view/reports/oral.py"),
)
CODE_KEYS = {"when", "never", "at_the_end", "each", "value", "id", "moves", "votes"}
PAGES = [id for id in shipped().ids if "page" in read_tables(shipped().chapter_of(id).files[id])]


def story_words(text):
    words = re.sub("(?<=[a-z])(?=[A-Z])", " ", text).lower()
    return STORY_WORD.findall(KEPT.sub("", words))


def files(*places, suffix=".py"):
    paths = (ROOT / each for each in places)
    return [file for path in paths for file in ([path] if path.is_file() else path.rglob(f"*{suffix}"))]


def strings(file):
    """The file's docstrings, and its other strings."""
    nodes = list(ast.walk(ast.parse(file.read_text("utf-8"))))
    docs = {each.value for each in nodes if isinstance(each, ast.Expr)}
    texts = [each for each in nodes if isinstance(each, ast.Constant) and isinstance(each.value, str)]
    return [e.value for e in texts if e in docs], [e.value for e in texts if e not in docs]


def test_the_search_finds_story_words_in_any_spelling():
    assert story_words("hasSeals MAX_SEALED a Letter, fainted; seal(x) `deeds` content") == [
        *("seals", "sealed", "letter", "fainted")
    ]


def test_the_engines_names_and_comments_have_no_story_word():
    found = [(file.name, word) for file in files("engine", suffix="") for word in story_words(file.stem)]
    for file in files("engine"):
        source = file.read_text("utf-8")
        fields = (
            getattr(e, key, "") for e in ast.walk(ast.parse(source)) for key in ("id", "attr", "name", "arg")
        )
        names = {each for each in fields if isinstance(each, str)}
        names -= FILE_KEYS.get(file.as_posix().rpartition("engine/protocols/")[2], set())
        texts = (*names, *strings(file)[0], *re.findall("(?m)(?:^ *|  )# .*", source))
        found += [(file.name, text) for text in texts if story_words(text)]
    for file in files("engine", suffix=".js"):
        lines = (re.sub('"[^"]*"', "", each) for each in file.read_text("utf-8").splitlines())
        found += [(file.name, line) for line in lines if story_words(line)]
    assert [each for each in found if not each[0].endswith(".pyc")] == []


@pytest.mark.parametrize("places", [TYPED, MARKING], ids=["typed code", "marking"])
def test_no_sentence_about_typed_code_or_marks_has_a_story_word(places):
    sentences = ((file.name, text) for file in files(*places) for text in strings(file)[1] if " " in text)
    internal = re.compile("seal(er)?, with sets as lists|make a seal|find the sealer")
    assert [each for each in sentences if story_words(each[1]) and not internal.fullmatch(each[1])] == []


@pytest.mark.slow
def test_the_fault_model_of_a_file_of_orders_has_no_story_word():
    levels = (shipped().level(id) for id in shipped().ids)
    nights = (night for level in levels if level.has_nights for night in nights_of(level) if night.faults)
    assert [text for text in map(assumptions, nights) if story_words(text)] == []


def texts_in(value, key=""):
    if isinstance(value, dict | list):
        for name, each in value.items() if isinstance(value, dict) else ((key, each) for each in value):
            yield from () if name in (*CODE_KEYS, "protocol") else texts_in(each, name)
    elif isinstance(value, str):
        yield value


@pytest.mark.parametrize("id", PAGES)
def test_a_page_has_no_story_word(id):
    tables = read_tables(shipped().chapter_of(id).files[id])
    if "attack" in tables:  # Saved attacks and dare codes have a digest of the starter, which is their target.
        del tables["page"]["starter"]
    if id == "first-page":
        tables["page"]["task"], _, words = tables["page"]["task"].rpartition("\n\n")
        assert "A letter is now a message" in words
    assert [text for text in texts_in(tables) if story_words(text)] == []


@pytest.mark.slow
@pytest.mark.parametrize("id", PAGES)
def test_a_pages_help_has_no_story_word_and_each_fault_model_has_a_meaning(id):
    page = page_of(shipped().level(id))
    texts = [text for each in sections(page) for text in (each.title, *(item[1] for item in each.items))]
    found = [text for text in texts if story_words(text)]
    assert [text for text in found if not text.startswith("Code uses the standard terms.")] == []
    assert [each.meaning == "no faults" for each in page.weathers] == [True] + [False] * len(page.weathers[1:])
