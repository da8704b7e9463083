"""The texts that a player needs at hand: the task, the names, the weathers and the language."""

import re
from collections.abc import Iterator
from typing import Final, NamedTuple

from engine.checker.liveness.fault_free import EXTENSION, MAX_TIMEOUTS
from engine.checker.liveness.recovery import MAX_WAITS, SERVICE_HURRY
from engine.checker.replay.paths import MAX_WAITING, allows_bursts
from engine.checker.search.costs import TIMEOUT_HOURS
from engine.checker.search.rounds.forgery import FORGERY_DETAILS
from engine.language.setup import Service
from engine.language.values import brief
from engine.util.grammar import join_names, quantity, upper, with_article
from levels.format.campaign import measure_name
from levels.format.page.page import Page, Weather
from levels.format.page.service import TICKET
from levels.typed import proofs
from levels.typed.caveats import counted_inputs, inputs_note, proved_inputs
from levels.typed.proofs import RULE_TEXTS
from levels.typed.wins import par_of

MEASURES: Final = {
    "letters": "messages between different processes",
    "hours": "how long the work takes, if each message takes an hour",
    "writes": "statements that change a disk",
}
_SERVICE_MEASURES: Final = {
    **MEASURES,
    "hours": f"until the reply; a message takes one, a timeout {TIMEOUT_HOURS}",
    "size": "how many numbers, words and other values the largest message holds",
    "failover": "hours to answer the next request, once whoever replied last has stopped for good",
}
_RANDOM_LIES: Final = "Random runs try the messages that your code sends, and change them."
_TWIN_LIES: Final = (
    "The traitor runs copies of your code, repeats loyal messages under its own name, and changes what it "
    "sends."
)
_DROP_RULE: Final = (
    "If a traitor's message makes its handler raise an error, it is thrown away whole: nothing changes, "
    "and nothing is sent. So you can reject a lie with assert, and need only check what you store. Any other "
    "error fails."
)


class Section(NamedTuple):
    """A titled part of the briefing. Each item is a term, which may be empty, and its text."""

    title: str
    items: tuple[tuple[str, str], ...]


def sections(page: Page) -> tuple[Section, ...]:
    task = [*page.file.page.task.split("\n"), RULE_TEXTS.get(page.proofs, "")]
    return (
        Section("The task", tuple(("", each) for each in task if each)),
        Section("The fault models: the conditions in which your code is tested", tuple(_weathers(page))),
        Section("Names you can use", tuple(_names(page))),
        Section("The language", tuple(_language(page))),
        Section("The records", _records(page)),
        Section("What a win proves", tuple(("", each) for each in proof(page))),
    )


def score_text(measure: str, score: int) -> str:
    if measure == "failover":
        return f"{quantity(score, 'hour')} after a death"
    name = measure_name(measure)
    return quantity(score, name.removesuffix("s")) if name.endswith("s") else f"{name} {score}"


def measure_meanings(page: Page) -> dict[str, str]:
    own = {name: each.means for name, each in page.file.records.measures.items()}
    return (_SERVICE_MEASURES if page.is_service else MEASURES) | own


def _records(page: Page) -> tuple[tuple[str, str], ...]:
    file, best = page.file, page.records
    if file.attack:
        par = f"one for an attack of at most {file.attack.length(file.attack.par, file.page.rounds or 0)}"
        stars = f"one star for the fix, {par}, and one for an attack without the enemy's hints"
        return (("", f"You earn {stars}. Hints for the fix are free."), ("", proofs.RULE))
    if not best:
        return (("", "This level has no records. A win earns all three stars, and hints are free."),)
    records = ((score_text(name, score), measure_meanings(page)[name]) for name, score in best.items())
    untimed = ", which must not need a timeout. Messages cannot be counted if the sending never stops"
    if file.page.rounds:
        untimed = ""
    if service := page.weathers[0].setups[0].service:
        last = len(service.script)
        untimed = f". Of requests {last // 2 + 1} to {last}, the most expensive one counts"
        if any("all_letters" in code.reads for code in page.measures.values()):
            untimed += ", unless a score is a total"
        untimed += ". What a timer sends after the work is done does not count"
    par = " or ".join(score_text(name, score) for name, score in par_of(page).items())
    second = f"par ({par}) or any record" if par else "a record"
    scoring = (
        f"A winning protocol is scored in a calm run {file.records.when_scored}{untimed}. "
        f"You earn one star for winning, one for matching {second}, and one for matching every record. "
        "You may use a different protocol for each record. Hints are free. The best known scores:"
    )
    marks = (("", proofs.WIN_EARNS_ALL),) if page.win_earns_all else ()
    return *marks, ("", scoring), *records, *(("", each) for each in zero_note(page))


def zero_note(page: Page) -> Iterator[str]:
    """Explains a record of no letters at all."""
    if page.records.get("letters") == 0:
        when = page.file.records.when_scored
        yield f"Messages count only {when}, so 0 is possible. Other runs may send any number."


def _names(page: Page) -> Iterator[tuple[str, str]]:
    file, several = page.file, len(page.file.roles) > 1
    sealers = [id_ for id_, role in file.roles.items() if role.seal]
    if file.page.rounds:
        yield "round", "1 for messages sent at the start; answers arrive a round later"
    for id_, role in file.roles.items():
        cast = [name for name, own in file.page.cast.items() if own == id_]
        whose = f"({id_}) " if several else ""
        if len(cast) == 1:
            yield cast[0], f"a name to send to; runs the {id_} code"
        elif len(cast) <= 3:
            yield ", ".join(cast), f"names to send to; each runs the {id_} code"
        else:
            yield f"{cast[0]}, ...", f"{', '.join(cast)} are names to send to; each runs the {id_} code"
        if file.service and file.service.role == id_:
            request, reply = (", ".join((TICKET, *each)) for each in (file.service.request, file.service.reply))
            yield f"on request({request}):", f"{whose}runs when a client asks. {file.service.means}"
            where = "" if file.service.asks == "once" else f", at any {id_}"
            yield f"reply({reply})", f"{whose}answers a client, now or in any later handler{where}"
            if file.service.holds:
                yield f"on done({TICKET}):", f"{whose}runs some time after the reply, when that client is done"
            repeats = "" if file.service.asks == "once" else ", even if it is retried"
            yield TICKET, f"a number that names one request{repeats}; tickets are in no particular order"
        if id_ in sealers[:1]:
            which = f"({', '.join(sealers)}) " if several else ""
            yield "seal(value)", f"{which}your signature on a value; others can copy it, but not forge it"
            yield "sealer(s, value)", f"{which}who made s, if it is a signature on this value; otherwise None"
        yield from ((name, whose + each.means) for name, each in role.knows.items())
        yield from (
            (f"{name}({', '.join(each.fields)})", whose + each.means) for name, each in role.deeds.items()
        )
    yield from ((name, brief(page.scored.constants[name])) for name in file.page.constants)
    if links := page.scored.links:
        roads = (f"{name} to {join_names(list(others)) or 'nobody'}" for name, others in links.items())
        yield "", f"Messages can go only on these links: from {'; '.join(roads)}."


def _weathers(page: Page) -> Iterator[tuple[str, str]]:
    """The title and the rule of each weather.

    A rule that includes an earlier weather's refers to that weather instead of repeating it.
    """
    earlier: list[tuple[Weather, list[str]]] = []
    for weather in page.weathers:
        own = re.split(r"(?<=\.) ", weather.rule)
        shown = own
        for other, sentences in earlier:
            new = [each for each in own if each not in sentences]
            gone = [each for each in sentences if each not in own]
            adds_losses = weather.setups[0].faults.asynchronous and not other.setups[0].faults.asynchronous
            if new and not gone:
                shown = [f"As in {other.title}.", *new]
            elif adds_losses and len(gone) == 1 < len(sentences):  # Only the rule for letters is replaced.
                shown = [f"As in {other.title}, but:", *new]
        earlier.append((weather, own))
        yield weather.title, " ".join(shown)


def _crashing_roles(page: Page) -> list[str]:
    """The roles that can crash."""
    cast, enemies = page.file.page.cast, (each.setups[0].faults for each in page.weathers)
    return list(dict.fromkeys(cast[name] for each in enemies if each.crashes for name in each.victims or cast))


def _language(page: Page) -> Iterator[tuple[str, str]]:
    file, role = page.file, next(iter(page.file.roles))
    crashing = _crashing_roles(page)
    others = " Any other role's name works the same way." if len(file.roles) > 1 else ""
    yield (
        "",
        f"Write Python, indented under headings like these. Undeclared variables last for one event.{others}",
    )
    yield f"{role}, memory:", "variables and initial values, such as items = set()"
    if owners := [each for each in crashing if file.roles[each].disk]:
        yield f"{owners[0]}, disk:", f"the same, but kept if it {file.words.crashes}"
    yield f"{role}, on start():", "runs first, and again after a restart" if role in crashing else "runs first"
    yield f"{role}, on HELLO(a, b):", "runs when such a message arrives; invent any name in CAPITALS"
    if file.page.rounds:
        yield f"{role}, on dawn():", f"runs after round {file.page.rounds}, the last"
    else:
        yield f"{role}, on timer():", "runs once after each start_timer(), unless you cancel_timer()"
    if page.is_service:
        yield f"{role}, on timer(name):", "the same, for several timers; write one of these two headings"
        yield (
            "start_timer(name, length)",
            "starts or restarts that timer, and cancel_timer(name) stops it. If the heading has no name, write "
            f"start_timer(length). The length is optional, and {file.words.enemy} ignores it.",
        )
    if crashing:
        yield f"{crashing[0]}, on restart():", "if you write it, it runs after a restart instead of start"
    yield "send(TO, HELLO, 1, 2)", "TO is a name, or a list or set of names"
    yield 'print("got", a)', "shows at its step in a failing run"
    if page.scored.drops_bad_lies:
        yield "assert sender == leader", "any error throws a traitor's message away, as if it had never come"
    yield "me, sender", "this process, and the sender of the message that it reads"
    yield (
        "",
        (
            "You can use if, for, match, sets, lists, dictionaries, comprehensions, [*log, entry], len, max, "
            "Counter, deque and the like, and def, Enum and dataclasses at the left margin. Unlike in Python, "
            "sets and dictionaries are always read in sorted order, and lists and tuples are one type. A "
            "comment on the first line names your protocol."
        ),
    )
    yield from _model(page)


def bounds(weather: Weather) -> str:
    """The limits of the exhaustive search, as in " in which each..."; "" if it has none."""
    setup = weather.setups[0]
    if setup.bounds:
        each = (
            f"each {role} sends at most {quantity(n, 'different message')} of each kind"
            for role, n in setup.bounds.items()
        )
        return f" in which {join_names(list(each))}"
    return ""


def _crash_rule(page: Page) -> Iterator[str]:
    if crashing := _crashing_roles(page):
        timers = "timers" if page.is_service else "timer"
        who = upper(with_article(" or ".join(crashing)))
        yield (
            f"{who} can {page.file.words.crash} between any two statements, even before "
            f"the first. It restarts at once, with its memory reset and its {timers} off. One assignment, even "
            "a, b = x, y, is one write."
        )


def _service_rules(page: Page, service: Service) -> Iterator[str]:
    words, role = page.file.words, service.role
    has_bursts = any(allows_bursts(each.setups[0]) for each in page.weathers)
    clients = max([len(service.requests), *(each.clients or 0 for each in page.file.edge_case)])
    yield (
        f"{upper(words.enemy)} attacks with random runs, with up to {clients} clients in each, "
        f"of whom {'usually ' if has_bursts else ''}at most {MAX_WAITING} wait at once. "
        "Where clients ask freely, there are too many runs to try them all. So the case without faults "
        "can be proved, but a win is only tested."
    )
    if service.model:
        yield (
            "Replies are linearizable if one machine could have given them, by running the model (see the "
            "language) once for each ticket, at some moment between its first request and its first reply. "
            "A request without a reply may have taken effect, or not. A read may run again for a later reply."
        )
    yield from _crash_rule(page)
    yield from _reliable_rule(page)
    if page.weathers[-1].setups[0].faults.asynchronous:
        yield (
            f"Where messages can be late, any {words.timer} can run out at any moment, and earlier messages "
            "may never arrive once the faults stop."
        )
    if service.holds:
        yield f"Until a client is done, no other comes to its {role}."
    timer, turns = f"the {words.timer} that was started longest ago", EXTENSION * MAX_TIMEOUTS // SERVICE_HURRY
    waiting = {
        "anywhere": f"a waiting client asks the next living {role}, beginning with the one that replied last. "
        f"When each has been asked, {timer} runs out, and the clients ask again",
        "one server": f"the waiting clients ask again, and then {timer} runs out",
        "once": f"{timer} runs out",
    }
    start = f"{upper(with_article(role))} may ignore a request."
    if service.asks == "once":
        start = "A client never asks again."
    yield (
        f"{start} Without faults, and once they stop, all messages arrive in order. Whenever none is "
        f"left, {waiting[service.asks]}. You have at least {turns:,} such turns to finish the work."
    )


def _reliable_rule(page: Page) -> Iterator[str]:
    if any(each.setups[0].faults.reliable for each in page.weathers):
        yield (
            f"Where messages can be late, a {page.file.words.timer} can run out at any moment. Once the faults "
            "stop, the late messages arrive in order, and the work must get done."
        )


def _model(page: Page) -> Iterator[tuple[str, str]]:
    if page.file.service and page.file.service.model:
        yield "", "The model, which is the service on one machine:"
        yield from ((line, "") for line in page.file.service.model.split("\n") if line)


def proof(page: Page) -> Iterator[str]:
    """The paragraphs of "What a win proves", which say what the enemy tries."""
    last, words = page.weathers[-1], page.file.words
    if page.scored.service:
        yield from _service_rules(page, page.scored.service)
        yield from inputs_note(page)
        return
    inputs = counted_inputs(page)
    generated = len(last.setups[0].simulation.inputs)
    more = f" Random runs also try {generated} more." if generated else ""
    if not last.setups[0].provable:
        inputs, more = quantity(len(proved_inputs(page)) + generated, "set") + " of inputs", ""
    search = f", and then tries to cover every run{bounds(last)}" if last.setups[0].provable else ""
    only_tested = "" if search else " There are too many runs to try them all, so a win is only tested."
    yield f"{upper(words.enemy)} attacks with random runs{search}, with {inputs}.{more}{only_tested}"
    yield from inputs_note(page)
    yield from _reliable_rule(page)
    if bounds(last):
        yield (
            "For example, ASK 1 and ASK 3 are two different messages of the kind ASK. If their reader runs "
            "different lines for them, they count as two kinds. A bug that needs more attempts may be missed."
        )
    yield from _crash_rule(page)
    if last.setups[0].faults.asynchronous:
        yield (
            f"{upper(with_article(words.timer))} can run out at any moment. The faults may stop at any "
            f"point, and earlier messages may never arrive. After that, the {words.timer}s run out in turn and "
            f"every message arrives, and the work must get done within {EXTENSION * MAX_TIMEOUTS:,} timeouts, "
            "or more after a long fault."
        )
    if last.setups[0].bounds:
        yield (
            "The search checks that the work gets done after every run with only one different message of each "
            "kind, and after a sample of the other runs."
        )
    if last.setups[0].faults.traitors and last.setups[0].faults.lies:
        when = "in any round" if page.scored.rounds else "at any moment"
        order = ", and a round's messages arrive in any order" if page.scored.rounds else ""
        yield (
            f"Anybody may be a traitor. A traitor may stay silent, or send anybody any number of lies {when}. "
            f"“sender” cannot be forged{order}."
        )
        if page.scored.has_signatures:
            yield "Traitors share their signatures, and can copy any signature that has reached one of them."
        if page.scored.drops_bad_lies:
            yield _DROP_RULE
        if last.setups[0].faults.keeps_lying:
            yield (
                f"In {last.title}, a traitor may go on lying after the faults stop, to all alike. If it "
                f"keeps restarting every {words.timer}, none runs out. The work must get done within "
                f"{MAX_WAITS} {words.timer} periods."
            )
        if last.setups[0].faults.twins:
            yield "The traitors send only what copies of your code write."
        else:
            yield FORGERY_DETAILS if search else _RANDOM_LIES if page.scored.rounds else _TWIN_LIES
