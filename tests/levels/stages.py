"""Reaches the later stages of the campaign's levels."""

from levels.certification.reference_play import _stage
from levels.format.campaign import shipped
from levels.format.nicknames import with_nicknames
from levels.game import moves
from levels.game.session import LevelSession
from levels.generals.tasks.cases import NEXT, Cases, CasesState


def shown_stage(id: str, number: int) -> LevelSession:
    """Like `at_stage`, with the names that the full-screen game gives the generals."""
    return at_stage(id, number, nicknames=True)


def at_stage(id: str, number: int, nicknames: bool = False) -> LevelSession:
    """A game at the start of a stage, counted from 1. The stages before it are won by their references."""
    level = shipped().level(id)
    session = LevelSession(with_nicknames(level) if nicknames else level)
    for _ in range(1, number):
        _stage(session, session.tables.reference)
        session.play(moves.NextStage())
    if session.step.position.prediction:
        session.play(moves.SkipPrediction())
    return session


def win(session: LevelSession) -> None:
    """Win the rest of a level by its references."""
    while session.status != "won":
        if session.status == "between":
            session.play(moves.NextStage())
        _stage(session, session.tables.reference)
        assert session.status in ("between", "won")


def typed_answers(id: str, number: int) -> str:
    """The lines that win a stage's cases in plain mode, if the player makes no mistake."""
    task = Cases.from_stage(shipped().level(id).stages[number - 1], None)
    answers = (task.case(CasesState(number=at)).answer for at in range(task.length))
    # If several targets can be marked, each has two lines in the menu: "no" and "yes".
    lines = 1 + task.argument.several
    return f"{NEXT}\n".join("".join(f"{lines * (at + 1)}\n" for at in each) + "submit\n" for each in answers)
