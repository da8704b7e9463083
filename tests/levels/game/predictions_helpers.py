"""What `test_predictions.py` shares with other tests."""

from typing import Any

from levels.format.io.toml_text import toml_text
from levels.format.level import Level
from levels.format.load import loads
from tests.earlier_levels import earlier_level

ASKED = {"after": "first-change", "question": "Will it rain?", "options": ["yes", "never"], "answer": "never"}


def text_of(id: str, free: Any = True, **asked: Any) -> str:
    """An earlier level with a prediction instead of its bet."""
    data = {key: value for key, value in earlier_level(id).data.items() if key != "bet"}
    text = {"before": "It is dusk.", "won": "Well done."}
    return toml_text({**data, "text": text, "score": {"free": free}, "predict": [ASKED | asked]})


def level_of(id: str = "last-word", free: Any = True, **asked: Any) -> Level:
    return loads(text_of(id, free, **asked))
