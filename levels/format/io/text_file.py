"""An in-memory text file, for code that expects a `Traversable`."""

from collections.abc import Iterator
from importlib.resources.abc import Traversable
from io import BytesIO, StringIO
from typing import IO, Any


class TextFile(Traversable):
    def __init__(self, name: str, text: str) -> None:
        self._name, self.text = name, text

    @property
    def name(self) -> str:
        return self._name

    def is_file(self) -> bool:
        return True

    def is_dir(self) -> bool:
        return False

    def iterdir(self) -> Iterator[Traversable]:
        raise NotADirectoryError(self._name)

    def joinpath(self, *descendants: Any) -> Traversable:
        raise NotADirectoryError(self._name)

    def open(self, mode: str = "r", *args: Any, **kwargs: Any) -> IO[Any]:
        return BytesIO(self.read_bytes()) if "b" in mode else StringIO(self.text)

    def read_bytes(self) -> bytes:
        return self.text.encode()

    def read_text(self, encoding: str | None = None, errors: str | None = None) -> str:
        return self.text
