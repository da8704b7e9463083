"""What `test_page_verdicts.py` shares with other tests."""

from dataclasses import replace

import pytest

from levels.typed import rulings


@pytest.fixture
def answer(monkeypatch):
    """Replaces the checker with a function of its limits and options. If that returns None, it is asked."""
    real = rulings.check
    monkeypatch.setattr(rulings, "_searched", {})

    def script(function):
        def check(weathers, orders, limits, options, *rest, **named):
            usual = replace(options, effort=1)
            return function(limits, options) or real(weathers, orders, limits, usual, *rest, **named)

        monkeypatch.setattr(rulings, "check", check)

    return script
