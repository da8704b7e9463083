"""What `test_level_forms.py` shares with other tests."""

from pathlib import Path

FORMS = Path(__file__).with_name("level-forms.tsv")
RELEASED = [tuple(line.split("\t")) for line in FORMS.read_text(encoding="utf-8").splitlines()]
