"""What `test_first_release.py` shares with other tests."""

import json
from typing import Any

from tests.released.data import DATA

RELEASED = DATA["2807cc6"]
EXPECTED: dict[str, dict[str, Any]] = json.loads((RELEASED / "expected.json").read_text(encoding="utf-8"))
