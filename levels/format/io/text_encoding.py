"""Turns the bytes of a file that somebody has saved into text."""

import codecs
import re
from typing import Final

_UNICODE: Final = ("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be")
_CODE_PAGES: Final = ("cp1252", "cp1250", "cp1254", "cp1257", "mac-roman", "gb18030", "big5", "cp932", "cp949")
"""`decode` accepts only the first. The guess among the others is too often wrong to use."""
_CYRILLIC_AND_GREEK: Final = ("cp1251", "cp1253")
"""Candidates only if three bytes in a row can be their letters. Otherwise they win on names such as Niccolò."""
_MIN_SHARE: Final = 0.4
"""Windows-1252 wins with this share of the best score. For error rates, see docs/reference/files.md."""
_LETTER_AND_PUNCTUATION: Final = re.compile(rb"[\xc9-\xef][\x85\x91-\x94\xa0\xab\xbb]+")
"""Windows-1252 that is valid UTF-8 by chance, such as the end of „groß“."""


class Undecodable(ValueError):
    """A file cannot be read with certainty, from `line` on."""

    def __init__(self, line: int) -> None:
        super().__init__("this line is not in UTF-8: check its letters, and save the file as UTF-8")
        self.line = line


def encoding_of(raw: bytes) -> str:
    """The most likely codec of a file, or of its start. Binary files and damaged UTF-8 count as UTF-8."""
    utf8 = "utf-8-sig" if raw.startswith(codecs.BOM_UTF8) else "utf-8"
    if b"\0" in raw or raw.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return next((name for name in _scores(raw, _UNICODE) if name.startswith("utf-16")), utf8)
    if utf8 == "utf-8-sig" or _is_utf8(raw):
        return utf8
    # IDs, addresses and English text would outweigh the few words that tell the code pages apart.
    sample = b" %s " % b" ".join(part for part in re.split(rb"[\0-\x1f!-@]+", raw) if not part.isascii())
    candidates = _CODE_PAGES + (_CYRILLIC_AND_GREEK if re.search(rb"[\xc0-\xff]{3}", sample) else ())
    scores, western = _scores(sample, candidates), sample.decode("cp1252", "replace")
    best = max(scores.values(), default=0)
    alike = (score for name, score in scores.items() if sample.decode(name, "replace") == western)
    return "cp1252" if max(alike, default=0) >= _MIN_SHARE * best else next(iter(scores))


def _is_utf8(raw: bytes) -> bool:
    """Whether this is UTF-8, possibly cut off, or has UTF-8 characters among its invalid bytes."""
    try:
        codecs.getincrementaldecoder("utf-8")().decode(raw)
    except UnicodeDecodeError:
        return not _LETTER_AND_PUNCTUATION.sub(b" ", raw).decode(errors="ignore").isascii()
    return True


def _scores(sample: bytes, candidates: tuple[str, ...]) -> dict[str, float]:
    """chardet's confidence in each candidate that fits, best first."""
    import chardet  # UTF-8 does not need it.

    found = chardet.detect_all(
        sample, ignore_threshold=True, include_encodings=candidates, compat_names=False, no_match_encoding=None
    )
    return {each["encoding"]: each["confidence"] for each in found if each["encoding"]}


def decode(raw: bytes) -> str:
    """The text of a file in UTF-8, UTF-16 or Windows-1252, without a byte-order mark. Raises `Undecodable`."""
    encoding = encoding_of(raw)
    if encoding not in (*_UNICODE, "cp1252"):
        encoding = "utf-8"  # This fails at the first byte that is in doubt.
    try:
        return raw.decode(encoding)
    except UnicodeDecodeError as error:
        before = error.object[: error.start].decode(encoding, "replace")
        raise Undecodable(len(re.findall("\r\n|\r|\n", before)) + 1) from None


def decode_lossy(raw: bytes) -> str:
    """Like `decode`, but guesses, and turns invalid bytes into U+FFFD. Not for names and titles."""
    return raw.decode(encoding_of(raw), "replace")


def newline_of(text: str) -> str:
    """The first line ending in a text."""
    found = re.search("\r\n|\r|\n", text)
    return found[0] if found else "\n"


def with_plain_newlines(text: str) -> str:
    r"""Leave `\n` as the only line break for `str.splitlines`. Form feeds and the like become spaces."""
    return re.sub("[\v\f\x1c-\x1e]", " ", re.sub("\r\n?|[\x85\u2028\u2029]", "\n", text))
