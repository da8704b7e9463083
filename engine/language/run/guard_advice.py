"""An error message whose only remedy is to test a value before using it."""

from typing import Self


class GuardAdvice(str):
    """The whole message. An explanation shows only the `cause`, since such a test would hide the real bug."""

    cause: str

    @classmethod
    def of(cls, cause: str, remedy: str) -> Self:
        message = cls(f"{cause}: {remedy}")
        message.cause = cause
        return message
