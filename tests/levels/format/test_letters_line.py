"""A friend code survives being pasted into a chat, and a damaged one is detected."""

from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from engine.model.orders import ATTACK, ORDERS, RETREAT
from levels.format.friend_code import (
    MAX_DEPTH,
    MAX_GENERALS,
    MAX_TRAITORS,
    NONCE_RANGE,
    FriendCodeError,
    Letters,
    Reply,
    find_letters,
    fits,
    parse_friend_code,
    paths,
)

FOUR = Letters(4, 1, 2, 1, RETREAT, (ATTACK, ATTACK, RETREAT), 99)

ARMIES = [
    (generals, depth, most)
    for generals in range(3, MAX_GENERALS + 1)
    for depth in range(1, MAX_DEPTH + 1)
    for most in range(1, MAX_TRAITORS + 1)
    if fits(generals, depth, most)
]


@st.composite
def letters(draw: st.DrawFn) -> Letters:
    generals, depth, most = draw(st.sampled_from(ARMIES))
    general = draw(st.integers(1, generals - 1))
    count = len(paths(generals, depth, general))
    told = draw(st.lists(st.sampled_from([None, *ORDERS]), min_size=count, max_size=count))
    default, number = draw(st.sampled_from(ORDERS)), draw(st.integers(0, NONCE_RANGE - 1))
    return Letters(generals, depth, general, most, default, tuple(told), number)


@given(letters(), st.sampled_from(ORDERS), st.data())
def test_a_code_holds_letters_and_an_answer(sent: Letters, decided: str, data: st.DataObject) -> None:
    assert parse_friend_code(sent.line) == sent
    others = [None, *(p for p in range(sent.generals) if p != sent.general)]
    reply = Reply(sent, decided, data.draw(st.sampled_from(others)))
    assert parse_friend_code(reply.line) == reply
    assert set(sent.line + reply.line) <= set("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-")


CHATS = {
    "small letters": str.lower,
    "text around it": lambda line: f"Here is my inbox: {line} See you tonight!",
    "a quoted mail": lambda line: f"On Tue, Ada wrote:\n> {line[:14]}\n> {line[14:]}\n\nNo idea.",
    "a frame of the terminal": lambda line: f"│  {line[:17]}  │\r\n│  {line[17:]}  │",
    "curly quotes": lambda line: f"“{line}”",
    "bold": lambda line: f"**{line}**",
    "long dashes": lambda line: line.replace("-", "\N{EN DASH}"),
    "no hyphens": lambda line: line.replace("-", " "),
    "signs that cannot be seen": lambda line: line.replace("-", "-\N{ZERO WIDTH SPACE}"),
    "O and I for 0 and 1": lambda line: line[:6] + line[6:].replace("0", "O").replace("1", "I"),
}


@pytest.mark.parametrize("chat", CHATS)
def test_a_code_survives_chat_formatting(chat: str) -> None:
    assert parse_friend_code(CHATS[chat](FOUR.line)) == FOUR


def test_an_answer_takes_precedence_over_quoted_letters() -> None:
    reply = Reply(FOUR, ATTACK, None)
    assert parse_friend_code(f"> {FOUR.line}\n{reply.line}") == reply


def test_a_typo_is_detected() -> None:
    line = FOUR.line
    for at in range(6, len(line)):
        wrong = line[:at] + ("7" if line[at] != "7" else "8") + line[at + 1 :]
        if line[at] != "-":
            with pytest.raises(FriendCodeError, match="damaged"):
                parse_friend_code(wrong)
    with pytest.raises(FriendCodeError, match="damaged"):
        parse_friend_code(line[:-1])
    with pytest.raises(FriendCodeError, match="begins with INBOX-"):
        parse_friend_code("Nothing in my inbox today")


@given(st.text(max_size=200))
def test_any_text_is_harmless(text: str) -> None:
    for start in ("", "INBOX-", "REPLY-"):
        with pytest.raises(FriendCodeError):
            parse_friend_code(start + text)


def test_the_documented_example_is_valid() -> None:
    page = Path(__file__).parents[3] / "docs/reference/files.md"
    assert parse_friend_code(page.read_text(encoding="utf-8").partition("## Friend codes")[2]).general == 2


def test_a_code_is_found_in_a_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    assert find_letters("inbox.txt") is None
    file = tmp_path / "inbox.txt"
    file.write_text(f"Hi!\n{FOUR.line}\n", encoding="utf-16")
    assert find_letters("inbox.txt") == find_letters(str(file)) == FOUR
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("USERPROFILE", str(tmp_path))
    assert find_letters("~/inbox.txt") == FOUR
    assert find_letters(FOUR.line) == find_letters(f"~{FOUR.line}") == FOUR
    file.write_text("Hi!\nINBOX-0123\n")
    with pytest.raises(FriendCodeError, match="inbox"):
        find_letters(str(file))
    file.write_text("[scenario]\n")
    assert find_letters(str(file)) is None
    assert find_letters("last-word") is None
