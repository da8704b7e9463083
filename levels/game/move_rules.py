"""The rules for when a move is legal, with the messages for the player."""

from typing import Final, Literal

from levels.format.level import Stage
from levels.key_text import KeyText
from levels.stage.snapshot import MoveKind
from levels.stage.tree import TreeNode

Status = Literal["betting", "playing", "arguing", "between", "won", "lost", "over"]


class Refused(Exception):
    """A move cannot be made. The message is one sentence for the player, and nothing has changed."""


MOVES: Final[tuple[MoveKind, ...]] = (
    "set",
    "dispatch",
    "empty",
    "undo",
    "redo",
    "hint",
    "consult",
    "bet",
    "predict",
    "claim",
    "forge",
    "next",
    "restart",
)
NO_UNDO: Final = "Moves cannot be undone in this stage."
NOTHING_TO_UNDO: Final = "There is nothing to undo."
NO_SEAL: Final = "No letter here has a loyal general's seal."
NO_STALE_MESSAGES: Final = "No old letters are waiting."
UNSEEN: Final = "This cannot be undone, since it revealed something."


def by_status(move: MoveKind, status: Status, bet: str) -> str | None:
    if move == "finish":
        return "This only works in the war room."
    if move == "bet":
        if status == "betting":
            return None
        return "Your bet is final." if bet else "There is no bet in this level."
    if status == "betting":
        return "Bet first: what do you think will happen?"
    if move == "next":
        return None if status == "between" else "You have not won this stage yet."
    if status == "won":
        return "You have won this level."
    if status == "between":
        return "You have won this stage. Continue to the next."
    if status == "arguing":
        return "Answer the question first, or take the claim back."
    return None


def by_stage(move: MoveKind, status: Status, tables: Stage) -> str | None:
    match move:
        case "set" | "dispatch" | "empty" if status == "lost":
            if tables.undo:
                return KeyText("The run is over; {undo} goes back.")
            return "The run is over; restart this stage."
        case "undo" | "redo" if not tables.undo:
            return NO_UNDO
        case "claim":
            return None if tables.claim else "This goal can be reached: there is nothing to claim."
        case _:
            return None


def history_refusal(move: MoveKind, node: TreeNode, can_redo: bool, sealing: bool = True) -> str | None:
    if move == "undo" and node.parent is None:
        return NOTHING_TO_UNDO
    if move == "undo" and sealing and node.sealed:
        return UNSEEN
    return "There is nothing to redo." if move == "redo" and not can_redo else None
