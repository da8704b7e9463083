"""What `test_solve_protocols.py` shares with other tests."""

import io
import json
from pathlib import Path
from typing import Any

from tui.cli.commands.solve import solve_files


def solved(folder: Path, text: str) -> tuple[int, dict[str, Any]]:
    file = folder / "a.toml"
    file.write_text(text, encoding="utf-8")
    out = io.StringIO()
    code = solve_files([str(file)], as_json=True, out=out, err=out)
    return code, json.loads(out.getvalue().splitlines()[0])
