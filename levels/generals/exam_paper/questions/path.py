"""The questions of an exam on the main path: one for each topic, in the order of the levels."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final

from engine.model.eig_tree import values_sent
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.oracle.epistemic.possible_traitors import received_orders
from engine.oracle.message_counts import min_generals
from engine.protocols import machine
from engine.util.grammar import join_names
from levels.generals.exam_paper.question import (
    Cast,
    DataTable,
    ExamQuestion,
    QuestionPart,
    SeededRandom,
    Statements,
    numbers,
)
from levels.generals.exam_paper.questions import the_account, the_letter, the_tally
from levels.generals.exam_paper.questions.the_fallacy import FALLACIES
from levels.phrases import initial, shown

# Questions on the rest of the main path: FLP, signatures, replays, the fallacies and middleware.

_CHECKS: Final = (
    ("the password", True),
    ("the password, always scrambled the same way", True),
    ("Caesar's seal on the word OPEN", True),
    ("Caesar's seal on today's date", True),
    ("Caesar's seal on a number that it has never seen", False),
    ("Caesar's seal on a random word that it picks anew each time", False),
)
"""What a gate asks for, and whether a copy of an accepted letter passes on the same day."""

_INCIDENTS: Final = (
    ("A shop sends each order once, and asks for no receipt. One never arrives.", "one-last-letter"),
    ("A page makes 200 tiny calls, one after another. From overseas, it takes a minute.", "two-emperors"),
    ("Every server forwards all that it hears to all the others. The links fill up.", "endless"),
    ("An app sends its password as plain text. A stranger in the café logs in with it.", "who-goes-there"),
    ("An app expects one server at a fixed address. A second is added, and the first moves.", "who-goes-there"),
    ("Another team restarts your server on its own schedule, and never tells you.", "who-goes-there"),
    ("Hourly backups to another continent work perfectly. Then the invoice comes.", "free"),
    ("One machine sends the number 1. Another reads the same two bytes as 256.", "post-office"),
)
"""An incident for each of `FALLACIES`, and the level in which that fallacy comes up."""


def flp(draw: SeededRandom) -> ExamQuestion:
    """Two silent servers, of which only one has a limit on its delays."""
    limit, silent = draw.sample(range(2, 10), 2)
    bounded, unbounded = draw.sample(("North", "South"), 2)
    facts = {
        bounded: f"{bounded}: a live server's answer always comes within {limit} seconds.",
        unbounded: f"{unbounded}: it usually comes within a second, but there is no limit.",
    }
    options = ("North", "South", "both", "neither")
    return ExamQuestion(
        "Dead or slow?",
        "In two networks, nobody lies and no message is lost, but one server may crash. In each, you have "
        f"waited {silent} seconds for a server to answer.",
        "Where is a crash certain, and where does FLP rule out guaranteed consensus?",
        (
            QuestionPart(options, bounded if silent > limit else "neither", "a certain crash"),
            QuestionPart(options, unbounded, "FLP applies"),
        ),
        f"Silence proves a crash only in {bounded}, after {limit} seconds; FLP is about deterministic "
        f"protocols with no limit on delays, as in {unbounded}.",
        "two-emperors",
        exhibit=Statements(tuple(sorted(facts.values()))),
        facts=Cast("you", ("North", "South")),
    )


def signatures(draw: SeededRandom) -> ExamQuestion:
    """Which chain of seals can three traitors put on an order that no loyal general has sealed?"""
    lieutenants = ("L1", "L2", "L3", "L4", "L5")
    a, b, c, d, e = draw.sample(lieutenants, 5)
    traitors = tuple(sorted((a, b, "C" if draw.below(3) else c)))
    chains = sorted([("C", a, b), ("C", d, a), ("C", c, b), ("C", e, b)])
    possible = ["+".join(chain) for chain in chains if set(chain) <= set(traitors)]
    return ExamQuestion(
        "Shared seals",
        "A valid chain has C's seal, then those of the lieutenants who passed it on. A seal is a signature: "
        "it covers the order, and cannot be forged. But traitors lend each other theirs.",
        "Which of these chains can the traitors produce for RETREAT?",
        (QuestionPart((*map("+".join, chains), "none"), possible[0] if possible else "none"),),
        "They can use each other's seals, but every other chain needs a loyal general's."
        if possible
        else "A valid chain begins with C's seal, and the loyal C never sealed RETREAT.",
        "borrowed-seals" if possible else "last-spring",
        exhibit=Statements(
            (f"The traitors are {join_names(traitors)}.", "Loyal generals have sealed only ATTACK.")
        ),
        facts=Cast("C", lieutenants, traitors),
    )


def replay(draw: SeededRandom) -> ExamQuestion:
    """Three gates, each with another check."""
    gates = dict(zip(("gate 1", "gate 2", "gate 3"), draw.sample(_CHECKS, 3), strict=True))
    return ExamQuestion(
        "A copied letter",
        "Caesar opens three gates by letter. A spy copies each letter, seal and all, and sends it to the same "
        "gate a minute later, on the same day. No gate restarts.",
        "What does each gate do with the copy?",
        tuple(
            QuestionPart(("opens", "stays shut"), "opens" if fooled else "stays shut", gate)
            for gate, (_, fooled) in gates.items()
        ),
        "A replay passes every check that the original did, unless the seal covers something that works once.",
        "who-goes-there",
        exhibit=Statements(tuple(f"{gate.capitalize()} wants {what}." for gate, (what, _) in gates.items())),
        facts=Cast("the spy", tuple(gates), ("the spy",)),
    )


def fallacy(draw: SeededRandom) -> ExamQuestion:
    right, (incident, level) = draw.choice(tuple(zip(FALLACIES, _INCIDENTS, strict=True)))
    return ExamQuestion(
        "It worked on my laptop",
        "A program passes all its tests on one machine. Then it meets a real network.",
        "Which fallacy did its authors believe?",
        (QuestionPart(FALLACIES, right),),
        f"On one machine, it is safe to assume that {right}.",
        level,
        exhibit=Statements((incident,)),
        facts=Cast("app", ("server", "server")),
    )


def middleware(draw: SeededRandom) -> ExamQuestion:
    """A lost letter or a crash, and middleware that may lack retries, a duplicate filter or a transaction."""
    rules: tuple[the_account.Rule, ...] = ("once", "again", "pays first")
    losses: tuple[the_account.FaultKind, ...] = ("request lost", "receipt lost")
    payment = the_account.Payment(draw.choice(rules), draw.choice(losses))
    crashes = draw.below(3) == 0
    if crashes:
        payment = the_account.Payment("pays first" if draw.below(2) else "notes first", "faints between")
    question = the_account.build_question(payment)
    lacks = {"once": "retries and a filter", "again": "a duplicate filter", "pays first": "nothing"}
    if crashes:
        right, setting = "a transaction", "Each request must be paid exactly once."
        moral = "a transaction commits the payment and its record together"
    else:
        right = lacks[payment.rule]
        setting = "Nobody ever crashes, but each request must be paid exactly once, whichever letter is lost."
        moral = "exactly once takes both retries and a duplicate filter"
    return replace(
        question,
        title="Middleware",
        text=f"{question.text} {setting}",
        asked="How much is paid tonight, and what else does this middleware need?",
        asks=(
            replace(question.asks[0], about="paid"),
            QuestionPart(("retries", "a transaction", *lacks.values()), right, "it needs"),
        ),
        why=f"{question.why.removesuffix('.')}; {moral}.",
        level="payday" if crashes else "post-office",
    )


# Questions on the first lesson: two generals, three generals, and the oral messages algorithm.

_ORDERS: Final = tuple(map(shown, ORDERS))
_SEVEN: Final = range(1, 8)


def _run(generals: int, depth: int, order: Order, lies: Sequence[Says], *traitors: int) -> Run[Any]:
    protocol = machine("oral-messages", generals=generals, depth=depth)
    model = Rounds(protocol, (order, *(None,) * (generals - 1)), Faults(traitors=traitors))
    return play(model, {"traitor": Script.of(lies)})


def receipts(draw: SeededRandom) -> ExamQuestion:
    """A chain of six letters, of which the last few may be decoys."""
    last = draw.between(2, 6)
    plan = the_letter.LetterPlan(tuple((at % 2, at) for at in range(6)), (last // 2, (last + 1) // 2))
    return replace(the_letter.build_question(plan), title="A chain of receipts", level="one-last-letter")


def default(draw: SeededRandom) -> ExamQuestion:
    """One of three generals lies, so that L1 has a tie."""
    traitor, order = draw.choice(((0, ATTACK), (0, RETREAT), (2, RETREAT), (2, ATTACK), (2, ATTACK)))
    lie = RETREAT if order == ATTACK else ATTACK
    if traitor:
        says = Says(2, (0,), 1, lie)
        facts = (f"C orders both to {shown(order)}.", f"The traitor L2 tells L1 that C said {shown(lie)}.")
    else:
        says = Says(0, (), 2, lie)
        facts = (f"The traitor C tells L1 {shown(order)}, and L2 {shown(lie)}.", "Both notes are true.")
    decided = _run(3, 1, order, [says], traitor).now.decisions
    options = ("neither", "agreement", "obedience")
    if traitor:
        right = "neither" if decided[1] == order else "obedience"
        why = f"L1 has a tie and retreats, and the loyal C ordered {shown(order)}."
    else:
        right = "neither" if decided[1] == decided[2] else "agreement"
        why = "Both have a tie and retreat together, and nobody has to obey a traitor."
    return ExamQuestion(
        "Three generals",
        "Two lieutenants swap notes about C's order. On a tie, they take the default: RETREAT. Loyal "
        "lieutenants must agree with each other, and must obey C if he is loyal.",
        "Which requirement fails tonight?",
        (QuestionPart(options, right),),
        why,
        "three-worlds",
        exhibit=Statements(facts),
        facts=Cast("C", ("L1", "L2"), ("L2" if traitor else "C",)),
    )


def majority(draw: SeededRandom) -> ExamQuestion:
    return replace(the_tally.question(draw), level="the-voting-urn")


def table(draw: SeededRandom) -> ExamQuestion:
    """A lieutenant's table in OM(2), after the commander and one of seven lieutenants have lied."""
    liar, who = draw.sample(_SEVEN, 2)
    loyal = [p for p in _SEVEN if p != liar]
    lies = [Says(0, (), p, RETREAT) for p in draw.sample(loyal, draw.choice((2, 3, 3)))]
    lies += [Says(liar, (0,), p, RETREAT) for p in draw.sample(loyal, draw.choice((2, 3, 3)))]
    run = _run(8, 2, ATTACK, lies, 0, liar)
    told = received_orders(run, who)
    ballots = {each.about: each for each in run.protocol.machine.ballots(who, run.now.states[who])}
    column, final = ballots[0, liar], ballots[0,]

    def cell(row: int, about: int) -> str:
        path = (0, *(p for p in (about, row) if p != who))
        return "·" if row != who and about in (row, who) else initial(told[path])

    return ExamQuestion(
        f"L{who}'s table",
        f"Each row has the notes that one lieutenant says he got. Column L{who} has L{who}'s own order. Each "
        "column gives one vote, and the default is RETREAT.",
        f"Which vote does column L{liar} give, and what does L{who} decide?",
        (
            QuestionPart(_ORDERS, shown(column.result), f"vote of column L{liar}"),
            QuestionPart(_ORDERS, shown(final.result), f"L{who}'s decision"),
        ),
        f"Column L{liar} has {column.attacks} of 6 for ATTACK{', a tie' if column.tie else ''}, "
        f"so {final.attacks} of "
        "the 7 columns say ATTACK.",
        "third-round",
        exhibit=DataTable(
            tuple((f"L{row} got", *(cell(row, about) for about in _SEVEN)) for row in _SEVEN),
            ("from", *(f"L{p}" for p in _SEVEN)),
        ),
    )


def army(draw: SeededRandom) -> ExamQuestion:
    """The generals, rounds and notes that it takes to tolerate some traitors."""
    d = draw.choice((2, 4, 5, 6))  # The level has asked about three.
    n = min_generals("oral-messages", d)
    notes = values_sent(n, 1) - values_sent(n, 0)
    return ExamQuestion(
        "Raise an army",
        "Nothing is signed. The loyal lieutenants must agree, and obey C if he is loyal. Use as few generals "
        "and rounds as you can.",
        "What does that take?",
        (
            QuestionPart(numbers(n, (d + 2, 2 * d + 1, 3 * d, 4 * d + 1)), str(n), "generals"),
            QuestionPart(numbers(d + 1, (2, d, d + 2, 2 * d + 1)), str(d + 1), "rounds"),
            QuestionPart(numbers(notes, (n - 1, notes // 2, n * n)), str(notes), "notes in round 2"),
        ),
        f"It takes 3d + 1 = {n} generals and d + 1 = {d + 1} rounds, and in round 2 each of {n - 1} "
        f"lieutenants writes to {n - 2} others.",
        "seventh-general",
        exhibit=Statements(
            (
                f"Up to {d} generals are traitors.",
                "C counts as a general.",
                "Round 1: C sends his order.",
                "Round 2: each lieutenant sends one note to every other lieutenant.",
            )
        ),
        facts=Cast("C", ("L1", "L2", "L3", "more?")),
    )


# The questions.

GENERATORS: Final[Mapping[str, Callable[[SeededRandom], ExamQuestion]]] = {
    "receipts": receipts,
    "default": default,
    "majority": majority,
    "table": table,
    "army": army,
    "flp": flp,
    "signatures": signatures,
    "replay": replay,
    "fallacy": fallacy,
    "middleware": middleware,
}
