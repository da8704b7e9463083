"""Every supported version of Python accepts the same texts, and reads them alike."""

import ast
from random import Random

import pytest

from engine.language.parse.syntax import CodeError, parse_python
from levels.typed.rulings import tidied
from tests.engine.language.harness import in_the_game, parsed, protocol

NEW_EMOJI, NEW_LETTER = "\U0001fae8", "\U00031350"
"""Both are from Unicode 15, which Python 3.11 does not know."""

F_STRINGS = [
    """f'a{x}b{{}}' "c" f"{y!r:>{w}.2f}" """,
    """f"{x = } {x=!s} {x=:3} {d['k']} {a != b} {(lambda: 1)()} { {1: 2}[1] }" """,
    r"""f"\n\"\N{EM DASH}{x}\\" rf'\d\N{x}' F'' """,
    '''f"""a "b"\n{x\n+ 1}""" ''',
    """f"{f'{x}'}", "# {x}", f'#{x}'  # f"{" """,
]


@pytest.mark.parametrize("source", F_STRINGS)
def test_an_f_string_is_read_as_python_reads_it(source):
    assert ast.unparse(parse_python(source)[0]) == ast.unparse(ast.parse(source))


def test_random_f_strings_are_read_as_python_reads_them():
    random, compared = Random(0), 0
    pieces = [
        "{x}",
        "{x!r}",
        "{",
        "}",
        "{{",
        "}}",
        "x",
        "'",
        ":",
        "!",
        "=",
        " ",
        "\\n",
        "[0]",
        ">3",
        "{x:>{n}}",
    ]
    for _ in range(1_500):
        source = 'f"' + "".join(random.choices(pieces, k=random.randint(0, 5))) + '"'
        try:
            expected = eval(source, {"x": "ab", "n": 4})
        except SyntaxError, ValueError, TypeError:
            continue
        [statement] = parse_python(source)
        assert eval(ast.unparse(statement), {"x": "ab", "n": 4}) == expected, source
        compared += 1
    assert compared > 300


@pytest.mark.parametrize(
    ("code", "result"),
    [
        ('x = f"is {"old" if me else "new"}"', "is old"),
        ("x = f'{f'{f'{me}'}'}'", "Anna"),
        ('x = f"{len("\\x41")}"', "1"),
        ('x = f"{\n    me  # Who?\n}"', "Anna"),
        (f"x = '{NEW_EMOJI}'  # {NEW_LETTER}", NEW_EMOJI),
    ],
)
def test_what_only_a_newer_python_accepts_is_accepted(code, result):
    assert in_the_game("x = 0", code)["x"] == result


def test_a_character_that_is_newer_than_this_python_is_saved_as_it_is():
    assert tidied(f"\x1b'{NEW_EMOJI}'\uffff") == f"'{NEW_EMOJI}'\ufffd"


@pytest.mark.parametrize(
    "text",
    [
        f"def unused():\n    {NEW_LETTER} = 1",
        f"on PING({NEW_LETTER}):\n    pass",
        "def unused():\n    return " + "-" * 300 + "1",
        "def unused():\n    return " + "f'{" * 20 + "1" + "}'" * 20,
    ],
    ids=lambda text: ascii(text[:30]),
)
def test_what_only_some_versions_accept_is_refused_by_all(text):
    with pytest.raises(CodeError):
        parsed(text)


@pytest.mark.parametrize(
    ("code", "advice"),
    [
        ("x = f'{me'", "never closed"),
        ("x = f'{me}", "a quote is never closed"),
        ("x = f'me}'", "write }} for the brace itself"),
        ("x = f'{}'", "are empty"),
        ("x = f'{me!x}'", "only r, s or a"),
        ("x = f'{1 +}'", "write this line as in Python"),
        ("x = f'{nobody}'", "there is no name “nobody”"),
        ("x = f'\\x'", "a wrong escape"),
    ],
)
def test_a_mistake_in_an_f_string_is_reported_at_its_line(code, advice):
    with pytest.raises(CodeError, match=advice) as error:
        parsed(protocol("x = 0", f'print(f"""\n{{x}}""")\n{code}'))
    assert error.value.line == 6
