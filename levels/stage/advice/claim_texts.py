"""The answers to a claim that a goal is impossible, if that is not accepted."""

from typing import Final

TOO_EARLY: Final = "Run it first. After a failure, you may call it impossible."
NOT_SHOWN: Final = "Your runs do not show that it is impossible. Keep trying."
"""The answer to a claim that is false or premature, which gives neither away."""
