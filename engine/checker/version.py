"""The version of the checker, which decides whether a level's recorded audits still count."""

from typing import Final

CHECKER_VERSION: Final = 1
"""Raise this by hand when a verdict can change, or an audit gets stricter. Every audit is then due again.

That includes changes to the language and the simulator. A refactoring or a speed-up needs no new version.
"""
