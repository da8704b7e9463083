"""What `test_saving.py` shares with other tests."""

from typing import Any

OM: dict[str, Any] = {
    "protocol": "oral-messages",
    "generals": 4,
    "depth": 1,
    "order": "attack",
    "traitors": [3],
}
CHAIN: dict[str, Any] = {"protocol": "acknowledgements", "depth": 3, "order": "attack"}
FLOOD: dict[str, Any] = {
    "protocol": "flood-set",
    "generals": 3,
    "faults": 1,
    "rounds": 1,
    "inputs": ["retreat", "attack", "attack"],
    "crashes": 1,
}
