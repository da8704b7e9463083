"""What `test_touch.py` shares with other tests."""

import pytest


def touch(width, height):
    device = {"viewport": {"width": width, "height": height}, "has_touch": True, "is_mobile": True}
    return pytest.param(device | {"timezone_id": "Asia/Kolkata"}, id=f"{width}x{height}")
