"""The names that the full-screen game shows for the generals C, L1, L2 and so on."""

from collections.abc import Mapping
from typing import Final, Self


class Nickname(str):
    """A display name that knows the label it stands for. Moves and files have the label."""

    label: str

    @classmethod
    def of(cls, label: str, name: str) -> Self:
        nickname = cls(name)
        nickname.label = label
        return nickname


_LIEUTENANTS: Final = "Geta Numa Otho Remus Livy Pliny Cato Ovid Sulla Varro Galba Piso Nerva"
NICKNAMES: Final[Mapping[str, str]] = {"C": Nickname.of("C", "Caesar")} | {
    f"L{number}": Nickname.of(f"L{number}", name) for number, name in enumerate(_LIEUTENANTS.split(), 1)
}


def label_of(name: str) -> str:
    """The label behind a nickname. Any other name is its own label."""
    return name.label if isinstance(name, Nickname) else name
