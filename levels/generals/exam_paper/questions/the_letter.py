"""Two armies exchange letters: losing which letter makes one army march alone?"""

from dataclasses import dataclass
from typing import Any

from engine.model.faults import Faults
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.protocols.two_generals.messengers import Bundle, Messengers
from levels.generals.exam_paper.question import DataTable, ExamQuestion, QuestionPart, SeededRandom

NAMES = ("Belisarius", "Narses")


@dataclass(frozen=True, slots=True)
class LetterPlan:
    """A protocol for two generals.

    Attributes:
        letters: for each letter, its sender (0 or 1) and the number of the letter it waits for (0 for none).
        needs: the number of letters that each general must receive to march.
    """

    letters: tuple[tuple[int, int], ...]
    needs: tuple[int, int]

    def marching(self, taken: int) -> tuple[bool, ...]:
        """Whether each army marches if letter number `taken` is captured (0 for none)."""
        # Each letter gets its own bundle, because the letters in a bundle are lost together.
        bundles = [Bundle(writer, 1, after - 1 if after else None, "") for writer, after in self.letters]
        model = Rounds(Messengers(bundles, self.needs), (ATTACK, None), Faults(captures=1))
        run: Run[Any] = Run(model)
        sent = 0
        while run.pending is not None:
            sent += 1
            run.extend(int(sent == taken))
        return tuple(decision == ATTACK for decision in run.now.decisions)

    @property
    def alone(self) -> tuple[int, ...]:
        """The letters whose loss makes one army march alone."""
        return tuple(i for i in range(1, len(self.letters) + 1) if len(set(self.marching(i))) == 2)

    @property
    def is_nontrivial(self) -> bool:
        """Whether exactly one loss causes a lone march, another stops both armies, and a third is harmless."""
        ends = {self.marching(i) for i in range(1, len(self.letters) + 1)}
        calm = all(self.marching(0))
        return calm and len(self.alone) == 1 and {(True, True), (False, False)} <= ends


def _plan(draw: SeededRandom) -> LetterPlan:
    """A random plan. Belisarius writes first, and each reply waits for a letter addressed to its sender."""
    letters: list[tuple[int, int]] = []
    rounds: list[int] = []
    wanted = draw.between(4, 6)
    while len(letters) < wanted:
        after = draw.below(len(letters) + 1)
        round_ = rounds[after - 1] + 1 if after else 1
        if rounds and round_ < rounds[-1]:
            continue
        letters.append((1 - letters[after - 1][0] if after else 0, after))
        rounds.append(round_)
    due = [sum(writer != general for writer, _ in letters) for general in (0, 1)]
    return LetterPlan(tuple(letters), (draw.between(1, max(1, due[0])), draw.between(1, max(1, due[1]))))


def question(draw: SeededRandom) -> ExamQuestion:
    """Pick a plan of four to six letters, exactly one of which causes a lone march if lost."""
    plan = _plan(draw)
    while not plan.is_nontrivial:
        plan = _plan(draw)
    return build_question(plan)


def build_question(plan: LetterPlan) -> ExamQuestion:
    (taken,) = plan.alone
    marches = plan.marching(taken).index(True)
    rows = tuple(
        (f"letter {i}", f"from {NAMES[writer]}", f"after letter {after}" if after else "at once")
        for i, (writer, after) in enumerate(plan.letters, 1)
    )
    need, other = plan.needs
    return ExamQuestion(
        "A plan of letters",
        "Two armies want to march together. A letter “after letter 1” is sent only if letter 1 arrives. "
        f"Belisarius marches if he receives {need} or more, Narses if he receives {other} or more.",
        "You may capture one letter. Which one makes one army march alone?",
        (QuestionPart(tuple(f"letter {i}" for i in range(1, len(plan.letters) + 1)), f"letter {taken}"),),
        f"Without letter {taken}, {NAMES[marches]} has all the letters he needs and marches; "
        f"{NAMES[1 - marches]} has too few and stays.",
        "last-word",
        exhibit=DataTable(rows),
        facts=plan,
    )
