"""What `test_friend.py` shares with other tests."""


def line_in(shown: str, word: str) -> str:
    """The line on the screen that begins with this word."""
    return next(part for part in shown.split() if part.startswith(f"{word}-"))
