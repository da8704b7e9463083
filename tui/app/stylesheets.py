"""Finds the stylesheets."""

from pathlib import Path
from typing import Final

STYLES: Final = Path(__file__).with_name("styles")
"""Their folder. A relative `CSS_PATH` would not do: Textual resolves it from the file of each subclass."""
