"""Puts a night's fault model into words, so that the rule on the screen always agrees with the enemy."""

from collections.abc import Iterator, Sequence

from engine.checker.search import random_runs
from engine.checker.search.asynchronous import card_search
from engine.language.run.interpreter import evaluate, items_of, text_of
from engine.language.setup import ANY, DAWN, RESTART, SIGNATURES, START, TIMER, Handlers, Setup
from engine.util.grammar import join_names, plural, quantity, upper
from levels.format.orders.night import Night
from levels.format.orders.tables import FaultsTable, Words

_NUMBERS = ("no", "one", "two", "three", "four", "five", "six", "seven", "eight")
_MAX_LISTED = 8
"""The most values of a lie that are listed one by one."""


def rule_of(faults: FaultsTable, setups: Sequence[Setup], words: Words) -> str:
    """A short sentence for each kind of fault. `details_of` says what they mean, and what cannot happen."""
    setup = setups[0]
    parts = [*_traitors(faults, setup, words), *_letters(faults, setup, words)]
    parts += *_late_starts(faults, words), *_crashes(setup, words)
    return " ".join(f"{upper(each)}." for each in parts) or f"Every {words.letter} arrives on time."


def _number(number: int) -> str:
    return _NUMBERS[number] if number < len(_NUMBERS) else str(number)


def _names(names: Sequence[str], words: Words, joint: str) -> str:
    return join_names([words.names.get(each, each) for each in names], joint)


def _letters(faults: FaultsTable, setup: Setup, words: Words) -> Iterator[str]:
    if faults.asynchronous:
        yield f"any {words.letter} may be lost, late or repeated"
    if faults.order == "sent" and not (setup.rounds or faults.late):
        yield f"no {words.letter} overtakes another"
    overtaken = faults.order == "any" and not setup.rounds
    if faults.max_delay:
        yield f"{words.letter}s take up to {faults.max_delay} {words.time}" + (
            ", in any order" if overtaken else ""
        )
    powers = (("lost", faults.lost, faults.lost_only), ("late", faults.late, faults.late_only))
    unlimited = [fate for fate, most, scope in powers if most == "any" and not scope]
    limited = ((fate, most, scope) for fate, most, scope in powers if most and fate not in unlimited)
    yield from (_some_letters(most, scope, fate, setup, words) for fate, most, scope in limited)
    if unlimited:
        fates = [*unlimited, "overtaken"] if overtaken else unlimited
        yield f"any {words.letter} may be {join_names(fates, 'or')}"
    elif overtaken and not faults.max_delay:
        yield f"{words.letter}s arrive in any order"


def _some_letters(most: int | str, scope: Sequence[str], fate: str, setup: Setup, words: Words) -> str:
    """As in "two letters from Anna may be lost"."""
    letters, items = words.letter if most == 1 else f"{words.letter}s", [each.split() for each in scope]
    owners = [f"{words.names.get(each[0], each[0])}'s" for each in items if each[0] in setup.cast]
    of = "" if most == "any" else "of "
    groups = [f"{of}{join_names(owners)} {words.letter}s"] if owners else []
    groups += (f"{letters} from {words.names.get(each[1], each[1])}" for each in items if each[0] == "from")
    groups += (f"{each[0]} {letters}" for each in items if each[0] in setup.messages)
    amount = f"{_number(most)} " if isinstance(most, int) else ""
    groups += (f"{letters} other than {each[1]}" for each in items if each[0] == "not")
    fate = "held until all others arrive" if fate == "late" and most != "any" else fate
    return f"{amount}{join_names(groups) or letters} may be {fate}"


def _late_starts(faults: FaultsTable, words: Words) -> Iterator[str]:
    """A latecomer who waits for earlier letters limits the enemy. One who may start at any moment does not."""
    alone = [name for name in faults.latecomers if name in faults.alone or not faults.late]
    if alone:
        yield f"no {words.letter} is under way when {_names(alone, words, 'or')} starts"
    if faults.late != "any" and (others := [name for name in faults.latecomers if name not in alone]):
        yield f"only held {words.letter}s are under way when {_names(others, words, 'or')} starts"


def _crashes(setup: Setup, words: Words) -> Iterator[str]:
    enemy, roles = setup.faults, {setup.cast[each] for each in setup.faults.victims}
    if enemy.deaths:
        dead = [f"{_number(most)} {plural(most, role)}" for role, most in enemy.deaths]
        yield f"{join_names(dead)} may stop for good"
    if not enemy.crashes:
        return
    peers = [name for name, role in setup.cast.items() if role in roles]
    if enemy.crashes == ANY:
        is_role = len(roles) == 1 < len(peers) == len(enemy.victims)
        who = f"any {roles.pop()}" if is_role else _names(enemy.victims, words, "or")
        yield f"{who} may {words.crash} and restart, any number of times"
        return
    if len(roles) == 1 < len(peers) == len(enemy.victims) and not (enemy.restarts and enemy.crashes > 1):
        yield f"{_number(enemy.crashes)} {plural(enemy.crashes, roles.pop())} may {words.crash}"
        return
    who = "anybody" if len(enemy.victims) == len(setup.cast) > 1 else _names(enemy.victims, words, "or")
    if enemy.crashes == len(enemy.victims) == 2 and not enemy.restarts:
        yield f"{_names(enemy.victims, words, 'and')} may both {words.crash}"
    elif who == "anybody" and enemy.crashes == 1:
        yield f"one {words.crash_name(1)} may strike anybody"
    elif enemy.crashes > 1:
        yield f"{who} may {words.crash}, up to {enemy.crashes} times in total"
    elif len(enemy.victims) > 1:
        yield f"{who} may {words.crash}, but only one"
    else:
        yield f"{who} may {words.crash}" + (" once" if enemy.restarts else "")


def _traitors(faults: FaultsTable, setup: Setup, words: Words) -> Iterator[str]:
    if not faults.traitors:
        return
    suspects, most = faults.suspects or tuple(setup.cast), faults.traitors
    if len(suspects) == most:
        who = _names(suspects, words, "and")
    elif len(suspects) == len(setup.cast):
        who = f"{_number(most)} {plural(most, words.traitor)}"
    elif most > 1:
        who = f"{_number(most)} of {_names(suspects, words, 'and')}"
    else:
        who = _names(suspects, words, "or")
    if faults.lies == 0:
        what = "keep silent"
    elif isinstance(faults.lies, int):
        what = f"send {_number(faults.lies)} {plural(faults.lies, words.letter)}"
    elif faults.lies == "one each":
        what = "lie once to each receiver"
    else:
        what = "lie repeatedly" if faults.lies == "any" else "lie"
    if faults.unsealed and setup.signed:
        what += f", with or without a {words.seal}"
    if banned := list(_banned_lies(faults, words)):
        what += f", but not {join_names(banned, 'or')}"
    yield f"{who} may {what}"


def _banned_lies(faults: FaultsTable, words: Words) -> Iterator[str]:
    if faults.lies == "no duplicates":
        yield f"send one {words.letter} twice"
    if not faults.copies:
        yield f"copy a {words.letter} with a {words.seal}"


def bounds_text(night: Night, orders: Handlers | None = None) -> str:
    """The limits of the exhaustive search, as in "with up to 3 lies"; "" if it has none for these `orders`."""
    setup = night.setups[0]
    if setup.bounds:
        each = (
            f"no {role} sends more than {quantity(n, 'different ' + night.words.letter)} of one kind"
            for role, n in setup.bounds.items()
        )
        return f"in which {join_names(list(each))}"
    searched = next((each.searched.faults for each in night.setups if each.searched), setup.faults)
    limits = [lies] if (lies := _lie_limit(night.setups)) else []
    if setup.faults.delays == ANY and _has_timer(night) and (orders is None or _starts_timer(night, orders)):
        limits.append(quantity(searched.delays, "early timeout"))
    return f"with up to {join_names(limits)}" if limits else ""


def _lie_limit(setups: Sequence[Setup]) -> str:
    """As in "3 lies", if the traitors may send more than the exhaustive search tries; "" if they may not."""
    for setup in setups:
        if setup.searched and not setup.typed and setup.searched.faults.lies < setup.faults.lies:
            return quantity(setup.searched.faults.lies, "lie")
    return ""


def _has_timer(night: Night) -> bool:
    return any(block.event == TIMER for block in night.headings)


def _starts_timer(night: Night, orders: Handlers) -> bool:
    """Whether any event can lead to a line that starts a timer."""
    lies = (kind for role in night.setups[0].roles.values() for kind in role.lies)
    events = [START, RESTART, DAWN, *lies]
    for event in events:
        lines = (line for block, own in orders.bodies if block.event == event for line in own)
        codes = [night.cards[line.card].code[line.setting] for line in lines]
        if any(code.calls("start_timer") for code in codes):
            return True
        events += {kind for code in codes for _, kind in code.sends}.difference(events)
    return False


def details_of(night: Night) -> Iterator[str]:
    """What a night's rule means, every restriction on its enemy, and what a win proves."""
    faults, setup, words = night.faults, night.setups[0], night.words
    assert faults is not None
    yield from _road_details(faults, night)
    for name in faults.latecomers:
        when = "at any moment" if faults.late == "any" else f"when the {words.road} is empty"
        when = f"when no {words.letter} is under way" if name in faults.alone else when
        yield f"{upper(words.names.get(name, name))} starts later, {when}."
    if faults.crashes:
        then = "The victim restarts at once" if faults.restarts else "The victim never restarts"
        where = f"before, between or after any lines, or between two {words.letter}s"
        yield f"A {words.crash_name(1)} can come {where}. {then}."
    if faults.traitors:
        yield from _traitor_details(faults, night)
    if faults.asynchronous:
        yield (
            f"Whenever {words.enemy} stops interfering, the work must get done, "
            f"even if the last {words.letter}s are lost."
        )
    elif "any" in (faults.lost, faults.late) and _has_timer(night):
        yield f"{upper(words.enemy)} stops interfering in the end, and the work must then get done."
    if setup.prompt and _has_timer(night):
        yield f"If {words.enemy} does nothing, the orders must not wait for the {words.timer}."
    if bounds := bounds_text(night):
        runs = card_search.RUNS if faults.asynchronous else random_runs.RUNS
        yield f"The search covers every run {bounds}. Beyond that limit, it only tries {runs} random runs."


def _road_details(faults: FaultsTable, night: Night) -> Iterator[str]:
    timer, letter, anything = night.words.timer, night.words.letter, faults.asynchronous
    if not anything:
        which = f"loyal {letter}" if faults.traitors else letter
        yield f"No {which} is repeated." if faults.lost else f"No {which} is lost or repeated."
    late = ", unless one is late" if faults.late not in (0, "any") else ""
    if anything or night.setups[0].rounds:
        yield f"{upper(letter)}s may overtake each other."
    elif faults.order == "channel":
        yield f"{upper(letter)}s with the same sender and receiver keep their order{late}."
    elif faults.order == "sent":
        yield f"All {letter}s arrive in the order in which they were sent{late}."
    if rounds := night.setups[0].rounds:
        yield f"The first {letter}s arrive in round 1, and answers a round later. Dawn follows round {rounds}."
    if faults.late not in (0, "any"):
        yield f"A late {letter} arrives only when no other is on the {night.words.road}."
    if _has_timer(night) and not faults.max_delay:
        early = anything or faults.late == "any"
        yield (
            f"Any {timer} may run out at any moment."
            if early
            else f"No {timer} runs out until the {night.words.road} is empty."
        )


def _traitor_details(faults: FaultsTable, night: Night) -> Iterator[str]:
    setup = night.setups[0]
    roles = dict.fromkeys(each.cast[name] for each in night.setups for name in each.faults.traitors)
    kinds = {role: setup.roles[role].lies for role in roles}
    written = (
        join_names(list(own), "or") + (f" as a {role}" if len(kinds) > 1 else "")
        for role, own in kinds.items()
        if own
    )
    traitor, letter, seal = night.words.traitor, night.words.letter, night.words.seal
    yield f"A {traitor} may stay silent, or write {join_names(list(written))}. His {letter}s arrive at once."
    if faults.on_time:
        rounds = [f"{kind} only in round {at}" for kind, at in faults.on_time.items()]
        yield f"He may send {join_names(rounds)}."
    fields = {name: code for own in kinds.values() for each in own.values() for name, code in each.items()}
    for name, code in fields.items():
        values = items_of(evaluate(code, setup.constants))
        texts = list(dict.fromkeys(map(text_of, values if isinstance(values, tuple) else (values,))))
        if len(texts) > _MAX_LISTED:
            yield f"For “{name}”, he tries {len(texts)} different values."
        elif any(texts):
            yield f"For “{name}”, he tries {join_names([each or 'nothing' for each in texts])}."
    if faults.replays:
        yield f"He can resend any {letter} that he has seen, and nobody can see who brought it."
    if setup.signed and any(SIGNATURES in each for each in setup.messages.values()):
        yield f"He cannot forge a loyal {seal}, {'but can pass one on' if faults.copies else 'or pass one on'}."
        if faults.anonymous:
            yield f"He need not add his own, and nobody can see who brought a {letter}."
        else:
            repeats = (
                f". Traitors may repeat their {seal}s, up to one for each round" if setup.rounds > 1 else ""
            )
            start = (
                f"He can leave a {letter} as it is, or add" if faults.unsealed else f"His {letter}s end with"
            )
            yield f"{start} his own {seal}{repeats}."
