"""Makes the ID of a new level from the name that its author types."""

import re
import unicodedata
from typing import Final

from levels.format.io.sanitize import clean

MAX_ID_LENGTH: Final = 40
NO_ID: Final = "a name needs letters or digits and no slash, because the file is named after it"


def id_and_title(name: str) -> tuple[str, str]:
    """Turn "The weak king" into ("the-weak-king", "The weak king"), or raise `ValueError(NO_ID)`."""
    name = " ".join(clean(name).split()).removesuffix(".toml")
    plain = unicodedata.normalize("NFKD", name.replace("ß", "ss")).encode("ascii", "ignore").decode().lower()
    id = re.sub(r"[^a-z0-9]+", "-", plain).strip("-")
    if len(id) > MAX_ID_LENGTH:
        id = id[: MAX_ID_LENGTH + 1].rpartition("-")[0] or id[:MAX_ID_LENGTH]
    if not id or re.search(r"[/\\]", name):
        raise ValueError(NO_ID)
    return id, id.replace("-", " ").capitalize() if name == id else name
