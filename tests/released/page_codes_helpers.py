"""What `test_page_codes.py` shares with other tests."""

import hashlib

from levels.format.campaign import shipped
from levels.format.page.page import page_of

LEVEL = shipped().level("first-page")
STARTER = page_of(LEVEL).file.page.starter


def with_noise(blocks):
    """Text that does not compress."""
    return f"NOISE = '{''.join(hashlib.sha256(bytes(at)).hexdigest() for at in range(blocks))}'\n{STARTER}"
