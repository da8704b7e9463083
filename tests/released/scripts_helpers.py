"""What `test_scripts.py` shares with other tests."""

from collections import defaultdict

WINS = defaultdict(list)
