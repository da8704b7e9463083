"""Checks an explanation against its run, by a second method.

The step numbers, names and values are parsed out of the text, and looked up in the trace's own states and
reactions. From the explainer it takes only which move has which step number. A sentence of unknown form fails.
"""

import re
from collections import Counter
from itertools import permutations

from engine.events import CancelTimer, RestartTimer, Send
from engine.standing_orders._readable import readable
from engine.standing_orders.parse.program import calls_in
from engine.standing_orders.setup import CLIENT, ERROR
from tests.levels.page.lie_sentences import Lies
from tests.levels.page.stall_sentences import Stalls, names_in, same

EVENTS = {"begins": "start", "times out": "timer", "restarts": "restart", "sees the dawn": "dawn"}
VERB = "(?:calls|sends|sets|does|stops|changes|overwrites)"
REPLY = r"a reply to (.+) in step (\d+)"


def assignments(text):
    parts = re.split(r"(?:^|, | and )(\w+(?:\[[^]]+\])*) = ", text)[1:]
    assert parts, text
    return list(zip(parts[::2], parts[1::2], strict=True))


def entries(name, value):
    """A variable and all the entries of its dictionaries, as they are written."""
    yield name, value
    for key, item in value.items() if isinstance(value, dict) else ():
        yield from entries(f"{name}[{readable(key, is_key=True)}]", item)


def call(letter):
    return f"{letter.kind}({listed(letter.values)})"


def listed(values):
    return ", ".join(map(readable, values))


def items_in(value):
    return list(value.items() if isinstance(value, dict) else value)


def replies_on_one_machine(model, operations, ticket=None):
    """By brute force: what a ticket gets in the orders that fit the other replies. None if no order does."""
    found = None
    needed = {e.request for e in operations if e.answered is not None or e.request.values[0] == ticket}
    for size in range(len(needed), len(operations) + 1):
        for order in permutations(operations, size):
            if not needed <= {each.request for each in order}:
                continue
            pairs = ((one, later) for at, one in enumerate(order) for later in order[at + 1 :])
            if any(later.answered is not None and later.answered < one.asked for one, later in pairs):
                continue
            state, replies = model.initial, {}
            for each in order:
                state, replies[each.request.values[0]] = model.apply(state, each.request)
            if all(each.answered is None or replies[each.request.values[0]] == each.reply for each in order):
                found = {*(found or ()), listed(replies.get(ticket, ()))}
    return found


class Step:
    """One move of the trace. `held` has the process's variables before it, and after each line that runs."""

    def __init__(self, trace, at, process):
        world, state, self.move = trace.world, trace.states[at], trace.moves[at]
        machine, self.at, self.round = world.machine, at, state.round
        self.who, self.role = machine.names[process], world.setup.roles[machine.role_ids[process]]
        whole = world.reaction(state, self.move)
        assert process == (whole.process if whole else self.move.subject)
        lines = whole.until(self.move.crash).lines if whole else ()
        self.prevented = whole.lines[len(lines) :] if whole else ()
        self.event, self.envelope = (whole.event, whole.envelope) if whole else (None, None)
        self.request = self.envelope.letter if self.move.kind == "request" else None
        self.read = None
        if self.envelope and self.move.kind not in ("request", "timeout"):
            self.read = machine.names[self.envelope.sender], machine.words(self.envelope.letter)
        self.held = [self.named(each) for each in (world.variables(state)[process], *(e[0] for e in lines))]
        self.after = self.named(world.variables(trace.states[at + 1])[process])
        self.commands = [each for line in lines for each in line.commands]
        sends = [each for each in self.commands if isinstance(each, Send)]
        self.sent = [
            (machine.names[e.receiver], machine.words(e.payload)) for e in sends if e.receiver != CLIENT
        ]
        outputs = [each.payload for each in sends if each.receiver == CLIENT]
        self.replies = [each.values for each in outputs if each.kind == "reply"]
        old, new = (Counter(calls_in(self.role, each)) for each in (self.held[0], self.held[-1]))
        self.deeds = [*(new - old).elements(), *map(call, outputs)]

    def named(self, values):
        return dict(zip(self.role.variables, values, strict=True))

    def ends(self, place):
        """A variable or an entry of it, before and after the step's code."""
        name = place.partition("[")[0]
        return [dict(entries(name, each[name])).get(place) for each in (self.held[0], self.held[-1])]

    def goes(self, place, old, new):
        was, now = self.ends(place)
        return same(old, readable(was)) and same(new, readable(now)) and was != now


class Run(Lies, Stalls):
    def __init__(self, narrator):
        story, self.crashes = narrator.story, narrator.words.crashes
        self.trace, self.names, self.code = story.trace, story.names, story.program.text.split("\n")
        self.steps = {each.number: Step(self.trace, each.at, each.process) for each in story.steps}
        self.last = None
        """The step of the sentence before."""
        self.replies = []
        """The ticket and the step of each reply that has been mentioned."""
        self.entry = None
        """The variable and the entry that "it" stands for."""

    def check(self, sentence):
        for pattern, method in (*self.LIES, *self.STALLS, *self.FORMS):
            if found := re.fullmatch(pattern.replace("CRASHES", self.crashes), sentence):
                method(self, *found.groups())
                return
        raise AssertionError("a sentence of unknown form")

    def step(self, number, who):
        self.last = self.steps[int(number)]
        assert self.last.who == who
        return self.last

    def of(self, who):
        return [each for each in self.steps.values() if each.who == who]

    def endless(self):
        """The steps of the loop."""
        assert self.trace.ending == "loop"
        start = self.trace.states.index(self.trace.states[-1])
        return [each for each in self.steps.values() if each.at >= start]

    # The parts of a sentence about one step.

    def trigger(self, step, text):
        if text in EVENTS:
            assert step.event == EVENTS[text]
            return
        if text.startswith("gets "):
            assert same(text[5:], call(step.request))
            return
        sender, words, again = re.fullmatch(r"reads (\w+)'s (.+?)( again)?", text).groups()
        assert sender == step.read[0]
        assert same(words, step.read[1])
        may_repeat = self.trace.world.enemy.asynchronous or sender in self.trace.world.enemy.traitors
        has_read = any(each.read == step.read and each.at < step.at for each in self.of(step.who))
        assert bool(again) == (may_repeat and has_read)

    def action(self, step, text):
        kinds = list(map(type, step.commands))
        if found := re.fullmatch(r"sends (\d+) letters \((.+)\)", text):
            assert len(step.sent) == int(found[1])
            assert {words.split()[0] for _, words in step.sent} == set(names_in(found[2]))
        elif found := re.fullmatch(r"(sends .+), but keeps (\w+) = (-?\d+)", text):
            self.action(step, found[1])
            assert {each[found[2]] for each in step.held} == {int(found[3])}
        elif found := re.fullmatch(r"overwrites (\w+) = (.+) with (.+)", text):
            assert step.goes(*found.groups())
        elif text.startswith("sets "):
            for name, value in assignments(text[5:]):
                assert step.goes(name, readable(step.held[0][name]), value)
        elif found := re.fullmatch(r"stops at line (\d+)", text):
            assert step.held[-1][ERROR][0] == int(found[1])
        elif text == "calls cancel_timer()":
            assert CancelTimer in kinds
        elif text == "does not call start_timer()":
            assert RestartTimer not in kinds
            assert self.names.index(step.who) not in map(
                self.trace.world.owner_of, self.trace.states[-1].timers
            )
        elif text in ("does nothing", "changes nothing", "changes no variable"):
            assert step.held[0] == step.held[-1]
            assert text != "does nothing" or not step.commands
            assert text != "changes nothing" or not step.sent
        elif text in ("sends nothing", "does no deed"):
            assert not (step.sent if text == "sends nothing" else step.deeds)
        elif re.match(r"does not call |sends no |sends .+, without ", text):
            self.omits(step, text)
        elif text.startswith("calls "):
            text = text.replace("calls only ", "calls ")
            assert sorted(re.split(r"(?<=\))(?:, | and )(?=\w+\()", text[6:])) == sorted(step.deeds)
        else:
            assert text.startswith("sends ")
            assert any(same(text[6:], words) for _, words in step.sent)

    # Whole sentences.

    def acts(self, number, who, trigger, values, action):
        step = self.step(number, who)
        if trigger:
            self.trigger(step, trigger)
        for name, value in assignments(values) if values else ():
            variable = name.partition("[")[0]
            real = (pair for each in step.held for pair in entries(variable, each[variable]))
            assert any(place == name and same(value, readable(item)) for place, item in real), name
        self.action(step, action)

    def counts(self, number, who, action, values):
        self.acts(number, who, "", values, action)

    def goes_back(self, number, who, trigger, name, old, new):
        step = self.step(number, who)
        self.trigger(step, trigger)
        assert step.goes(name, old, new)
        was, now = step.ends(name)
        while isinstance(was, tuple):
            was, now = was[0], now[0]
        assert now < was

    def crash(self, number, who, sent, line, writes, forgets):
        step = self.step(number, who)
        assert step.move.crash is not None
        is_untouched = step.held[0] == step.held[-1] and not (step.sent or step.deeds)
        only_forgets = self.trace.world.setup.service and forgets and is_untouched
        assert bool(line) == bool(step.prevented and not only_forgets)
        if sent:
            self.action(step, f"sends {sent}")
        for name, value in assignments(writes) if writes else ():
            assert name in step.role.kept
            assert (
                readable(step.named(step.prevented[0].variables)[name]) == value != readable(step.after[name])
            )
        if forgets == "everything in memory":
            assert step.after != step.held[-1]
        elif forgets:
            for name, value in assignments(forgets):
                assert readable(step.held[-1][name]) == value != readable(step.after[name])

    def changes(self, number, who, name, old, new, erased, first):
        step = self.step(number, who)
        assert not name or step.goes(name, old, new)
        if erased:
            assert step.move.crash is not None
            assert step.after[erased] != step.held[-1][erased]
            assert same(first, readable(step.after[erased]))

    def records(self, who, one, first, other, second, name):
        assert one != other
        for request, number in ((one, first), (other, second)):
            step = self.step(number, who)
            assert step.held[0][name] != step.held[-1][name]
            replies = (e for e in self.of(step.read[0]) if e.at < step.at and (who, step.read[1]) in e.sent)
            assert any(each.read and same(request, each.read[1]) for each in replies)

    def is_lost(self, who, words, receivers, number, fate):
        step = self.step(number, who)
        assert (fate == "never arrives") == (self.names.index(who) in self.trace.states[-1].down)
        self.letter = step, words, receivers
        for receiver in names_in(receivers):
            letter = next(real for to, real in step.sent if to == receiver and same(words, real))
            later = [each for each in self.of(receiver) if each.at > step.at]
            assert all(each.read != (who, letter) for each in later)
            assert all((receiver, letter) not in each.sent for each in self.of(who) if each.at > step.at)
            on_road = map(self.trace.world.envelope, self.trace.states[-1].road)
            assert letter not in (self.trace.world.machine.words(each.letter) for each in on_road)

    def to_the_dead(self, who, kind, dead):
        assert self.names.index(dead) in self.trace.states[-1].down
        sent = [(to, words.split()[0]) for each in self.endless() if each.who == who for to, words in each.sent]
        assert (dead, kind) in sent

    def is_last(self, who):
        assert self.of(who)[-1] is self.last

    def happens(self, times):
        alike = [each for each in self.of(self.last.who) if each.read and each.read[1] == self.last.read[1]]
        assert sum(len(each.sent) == len(self.last.sent) for each in alike) == int(times)

    def lies(self, who, text):
        assert self.names.index(who) in self.trace.world.traitors
        own = ((number, e) for number, e in self.steps.items() if e.read and e.read[0] == who)
        real = Counter((e.read[1], e.who, e.round or number) for number, e in own)
        said = re.findall(
            r"(.+?) to (\w+) in (?:round|step) (\d+)(?: \((\d+) times\))?(?:, | and |$)", text or ""
        )
        for (words, to, round_, times), (key, count) in zip(said, real.items(), strict=True):
            assert same(words, key[0])
            assert (to, int(round_), int(times or 1)) == (*key[1:], count)

    def faults(self, text):
        for fault in text.split("; "):
            if found := re.fullmatch(r"(\w+) is cut off from step (\d+) (?:on|to step (\d+))", fault):
                self.is_cut_off(*found.groups())
            elif found := re.fullmatch(r"(\w+) is cut off in step (\d+)", fault):
                self.is_cut_off(found[1], found[2], found[2])
            elif found := re.fullmatch(r"(\w+) is cut off for a moment before step (\d+)", fault):
                number, process = int(found[2]), self.names.index(found[1])
                start = self.steps[number - 1].at if number > 1 else 0
                assert any(process in each.cut_off for each in self.trace.states[start : self.steps[number].at])
            elif found := re.fullmatch(r"(.+) overtakes (.+) in step (\d+)", fault):
                self.overtakes(*found.groups())
            else:
                what, where = fault.rsplit(" in ", 1)
                real = [number for number, each in self.steps.items() if self.suffers(each, what)]
                numbers = list(map(int, re.findall(r"\d+", where)))
                assert numbers[0] <= len(real) if "of the steps" in where else set(numbers) <= set(real)

    def is_cut_off(self, who, first, last):
        for number in range(int(first), int(last or len(self.steps)) + 1):
            assert self.names.index(who) in self.trace.states[self.steps[number].at].cut_off

    def suffers(self, step, what):
        if what == "a client asks again":
            return step.request and any(
                e.request == step.request and e.at < step.at for e in self.steps.values()
            )
        if what == "a letter is repeated":
            return any(each.read == step.read and each.at < step.at for each in self.of(step.who) if each.read)
        if what == f"{step.who} stops for good":
            return step.move.kind == "kill"
        return what == f"{step.who} {self.crashes}" and step.move.crash is not None

    def overtakes(self, fast, slow, number):
        step = self.steps[int(number)]
        sent = [words for each in self.of(step.read[0]) for to, words in each.sent if to == step.who]
        early = next(at for at, words in enumerate(sent) if same(slow, words))
        assert same(fast, step.read[1])
        assert step.read[1] in sent[early + 1 :]
        assert all(each.read != (step.read[0], sent[early]) for each in self.of(step.who))

    def repeats(self, first, last):
        assert self.endless() == [self.steps[each] for each in range(int(first), int(last or first) + 1)]

    def is_quiet(self):
        assert not self.trace.states[-1].road
        assert not self.trace.states[-1].timers

    def is_cut(self):
        assert self.trace.ending in ("cut", "loop")

    def is_undone(self, number):
        at, unmet = self.steps[int(number)].at, self.trace.world.unmet
        assert self.trace.ending in ("cut", "loop")
        assert not unmet(self.trace.states[at])
        assert unmet(self.trace.states[at + 1])

    def fails_to_restart(self, number, who, values, line):
        step = self.step(number, who)
        assert step.move.crash is not None
        assert step.after[ERROR][0] == int(line)
        for name, value in assignments(values) if values != "nothing" else ():
            assert name in step.role.kept
            assert same(value, readable(step.after[name]))

    # The clients of a service.

    def arrivals(self, ticket):
        return [each for each in self.steps.values() if each.request and each.request.values[0] == ticket]

    def gets(self, ticket, asks, is_later, value, who, number):
        first = self.arrivals(int(ticket))[0]
        operation, *values = asks.split()
        assert values == [readable(each) for each in first.request.values[1:] if each not in (None, operation)]
        if is_later:
            assert first.at > self.replies[-1][1].at
        self.is_answered(int(ticket), value, who, number)

    def also_gets(self, is_retry, value, who, number):
        ticket, before = self.replies[-1]
        self.is_answered(ticket, value, who, number)
        assert not is_retry or any(before.at < each.at <= self.last.at for each in self.arrivals(ticket))

    def is_answered(self, ticket, value, who, number):
        step = self.step(number, who)
        assert any(each[0] == ticket and same(value, listed(each[1:]) or "a reply") for each in step.replies)
        self.replies.append((ticket, step))

    def has_one_reply(self):
        (ticket, _), (other, _) = self.replies
        assert ticket == other
        assert len(self.trace.states[-1].history.replies[ticket]) > 1

    def cannot_give(self, what, ticket, verb, options):
        """The replies that were mentioned fit no order, even if all others are forgotten."""
        assert len(self.replies) == ({"that reply": 1, "both replies": 2}.get(what) or int(what.split()[1]))
        model, operations = self.trace.world.service.model, self.trace.states[-1].history.operations
        named = [each for each, _ in self.replies]
        fewer = [
            each if each.request.values[0] in named else each._replace(answered=None) for each in operations
        ]
        assert replies_on_one_machine(model, fewer) is None
        if ticket:
            time = next(each.answered for each in operations if each.request.values[0] == int(ticket))
            assert int(ticket) in named
            before = [e._replace(answered=None) if (e.answered or 0) >= time else e for e in operations]
            real = replies_on_one_machine(model, before, int(ticket))
            said = options.split(" or ")
            assert all(any(same(each, other or "a reply") for other in real) for each in said)
            assert verb == "might" or len(said) == len(real)

    # Its servers.

    def holds_entry(self, who, number, entry, name, holders):
        step = self.step(number, who)
        assert step.replies
        entries = [each for each in items_in(step.held[-1][name]) if same(entry, readable(each))]
        assert entries
        self.entry = name, entries[0]
        logs = [step.named(each)[name] for each in self.trace.world.variables(self.trace.states[step.at])]
        logs[self.names.index(who)] = step.held[-1][name]
        assert names_in(holders) == [
            e for e, log in zip(self.names, logs, strict=True) if self.entry[1] in items_in(log)
        ]

    def was_made(self, name, old, number, who, same_name, new):
        made, (log, entry) = self.steps[int(number)], self.entry
        assert (self.last.who, same_name, readable(self.last.held[0][name])) == (who, name, new)
        assert old != new
        assert old in (readable(each[name]) for each in made.held)
        assert made is next(each for each in self.steps.values() if entry in items_in(each.held[-1][log]))

    def loses_entry(self, who, how, new, number):
        step, (name, entry) = self.step(number, who), self.entry
        before, last, after = (items_in(each[name]) for each in (step.held[0], step.held[-1], step.after))
        assert entry not in after
        if how == f"{self.crashes} and loses it":
            assert entry in last
            assert step.move.crash is not None
        else:
            assert entry in before
            assert entry not in last
            assert not new or any(same(new, readable(each)) for each in last if each not in before)

    def lacks_entry(self, who, number):
        step, (name, entry) = self.step(number, who), self.entry
        assert step.replies
        assert entry not in items_in(step.held[-1][name])

    FORMS = (
        (
            r"In step (\d+), (\w+) (?:changes (\w+) from (.+?) to (.+?))?"
            r"(?:(?:, and then )?CRASHES, which resets (\w+) to (.+))?\.",
            changes,
        ),
        (r"Ticket (\d+) \((.+?)\)( asks after that, and)? gets (.+) from (\w+) in step (\d+)\.", gets),
        (r"It (?:(asks again, and)|also) gets (.+) from (\w+) in step (\d+)\.", also_gets),
        (r"On one machine, a ticket takes effect once, and so has one reply\.", has_one_reply),
        (
            r"One machine cannot give (that reply|both replies|all \d+ replies)"
            r"(?:: ticket (\d+) (would|might) get (.+?)(?:, depending on the order of the requests)?)?\.",
            cannot_give,
        ),
        (r"When (\w+) replies in step (\d+), (.+) is in (\w+) at (.+)\.", holds_entry),
        (r"(\w+) (CRASHES and loses it|removes it|replaces it with (.+)) in step (\d+)\.", loses_entry),
        (r"It was made with (\w+) = (\S+) in step (\d+), but (\w+) has (\w+) = (.+) by then\.", was_made),
        (r"(\w+) does not have it when it replies in step (\d+)\.", lacks_entry),
        (
            r"After step (\d+), (\w+) restarts with (.+) on disk, and line (\d+) fails to give a first value\.",
            fails_to_restart,
        ),
        (
            r"In step (\d+), (\w+) (?:sends (.+), then )?CRASHES(?: before line (\d+))?"
            r"(?: writes (.+) to disk)?(?:, and forgets (.+))?\.",
            crash,
        ),
        (r"In step (\d+), (\w+) (.+), and (\w+(?:\[.+\])?) goes back from (.+) to (.+)\.", goes_back),
        (rf"In step (\d+), (\w+) ({VERB} .+?) with (\w+(?:\[.+\])? = .+)\.", counts),
        (rf"In step (\d+), (\w+) (.+?) and(?:, with (.+),)? ({VERB} .+)\.", acts),
        (rf"(\w+) records {REPLY} and {REPLY}, both in (\w+)\.", records),
        (r"(\w+)'s (.+) to (.+) \(step (\d+)\) (never arrives|is lost, and is not sent again)\.", is_lost),
        (r"(\w+) keeps sending (\w+) to (\w+), who has stopped\.", to_the_dead),
        (r"That is (\w+)'s last step\.", is_last),
        (r"That happens (\d+) times\.", happens),
        (r"The traitor (\w+) sends (?:nothing at all|only (.+))\.", lies),
        (r"(\w+ stops for good in step \d+)\.", faults),
        (r"(?:Other f|F)aults: (.+)\.", faults),
        (r"Steps? (\d+)(?: (?:and|to) (\d+))? repeats? forever\.", repeats),
        (r"No letter is on the road and no \w+ is running, so nothing more will happen\.", is_quiet),
        (r"The run goes on.+\.", is_cut),
        (r"All goals are met before step (\d+), but they do not stay met\.", is_undone),
    )  # fmt: skip


def sentences_of(narrator):
    return re.split(r"(?:(?<=[^.]\.)|(?<=\.{4})) (?=[A-Z])", narrator.cause)


def assert_steps_explain_every_change(narrator):
    """The variables that the chart and the table of servers show change only in their own process's steps."""
    story, world = narrator.story, narrator.story.trace.world
    expected = world.variables(story.trace.states[0])
    for step in story.steps:
        before, after = (
            world.variables(each)[step.process] for each in story.trace.states[step.at : step.at + 2]
        )
        assert before == expected[step.process]
        expected[step.process] = after
        assert story.states(story.scenes.index(step)) == expected
        for process in narrator.servers.processes if narrator.servers else ():
            assert narrator.servers.values(step.at + 1, process) == story.variables(process, expected[process])


def assert_is_focused(narrator):
    """A failure shows at most 40 steps, and each one that a sentence is about is among them."""
    hidden = {number for fold in narrator.folds for number in fold}
    named = re.findall(r"(?:(?<!cut off )[Ii]n |\(|of )step (\d+)", narrator.cause)
    assert hidden.isdisjoint((narrator.decisive.number, *map(int, named)))
    assert len(narrator.story.steps) - len(hidden) <= 40 or not narrator.story.trace.failure


def assert_is_true(narrator, sentences=None):
    """Every sentence of the explanation, and every entry of its table, is true of the run."""
    run = Run(narrator)
    for sentence in sentences or sentences_of(narrator):
        try:
            run.check(sentence)
        except AssertionError as error:
            raise AssertionError(f"not true of the run: {sentence}") from error
    assert_steps_explain_every_change(narrator)
    assert_is_focused(narrator)
    first = run.trace.world.variables(run.trace.states[0])
    for entry in narrator.holdings:
        if entry.step:
            step = run.step(entry.step, entry.process)
            old, new = (step.held[-1], step.after) if entry.fault else (step.held[0], step.held[-1])
            assert sorted(entry.deeds) == ([] if entry.fault else sorted(step.deeds))
            assert entry.changed == [name for name in entry.values if old[name] != new[name]]
        else:
            process = run.names.index(entry.process)
            new = dict(zip(narrator.story.role(process).variables, first[process], strict=True))
        assert entry.values == {name: readable(new[name]) for name in entry.values}
