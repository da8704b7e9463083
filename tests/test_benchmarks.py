"""The benchmarks are run by hand, so nothing else would notice a broken import."""

from importlib import import_module
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]


@pytest.mark.slow
def test_every_benchmark_can_be_imported():
    modules = [import_module(f"benchmarks.{file.stem}") for file in sorted(ROOT.glob("benchmarks/[a-z]*.py"))]
    assert sum(hasattr(each, "figures") for each in modules) > 10
