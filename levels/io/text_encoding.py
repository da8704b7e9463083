"""Decodes a text file so that it can be written back in the same encoding and with the same line endings."""

import codecs
import re
from typing import Final, NamedTuple

_MARKS: Final = {codecs.BOM_UTF8: "utf-8", codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}


def with_plain_newlines(text: str) -> str:
    r"""Leave `\n` as the only line break for `str.splitlines`. Form feeds and the like become spaces."""
    return re.sub("[\v\f\x1c-\x1e]", " ", re.sub("\r\n?|[\x85\u2028\u2029]", "\n", text))


class TextEncoding(NamedTuple):
    """`mark` is the byte-order mark. In UTF-8, an invalid byte is a lone surrogate in the text."""

    mark: bytes = b""
    newline: str = "\n"

    def encode(self, text: str) -> bytes:
        codec = _MARKS.get(self.mark, "utf-8")
        text = text.replace("\n", self.newline)
        try:
            return self.mark + text.encode(codec, "surrogateescape" if codec == "utf-8" else "strict")
        except UnicodeEncodeError:
            return self.mark + text.encode(codec, "replace")


def decoded(raw: bytes) -> tuple[str, TextEncoding]:
    """The text, `with_plain_newlines`, and how the file stores it. The first line ending stands for all."""
    mark = next(filter(raw.startswith, _MARKS), b"")
    codec = _MARKS.get(mark, "utf-8")
    text = raw[len(mark) :].decode(codec, "surrogateescape" if codec == "utf-8" else "replace")
    newline = re.search("\r\n|\r|\n", text)
    return with_plain_newlines(text), TextEncoding(mark, newline[0] if newline else "\n")
