"""What `test_commands.py` shares with other tests."""

import io
from collections.abc import Callable
from typing import Any


def said(command: Callable[..., int], *given: Any, **options: Any) -> tuple[int, str, str]:
    """A command's exit code and what it printed."""
    out, err = io.StringIO(), io.StringIO()
    code = command(*given, **options, out=out, err=err)
    return code, out.getvalue(), err.getvalue()
