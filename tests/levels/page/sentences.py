"""Checks an explanation against its run, by a second method.

The step numbers, names and values are parsed out of the text, and looked up in the trace's own states and
reactions. From the explainer it takes only which move has which step number. A sentence of unknown form fails.
"""

import re
from collections import Counter

from engine.events import CancelTimer, RestartTimer, Send
from engine.standing_orders.parse.program import calls_in
from engine.standing_orders.setup import ERROR
from engine.standing_orders.values import brief

EVENTS = {"begins": "start", "times out": "timer", "restarts": "restart", "sees the dawn": "dawn"}
VERB = "(?:calls|sends|does|stops|changes|overwrites)"
REPLY = r"a reply to (.+) in step (\d+)"


def same(said, real):
    """A long text has lost its middle."""
    start, dots, end = said.partition("...")
    return said == real or (bool(dots) and real.startswith(start) and real.endswith(end))


def names_in(text):
    return re.split(", | and | or ", text)


def assignments(text):
    parts = re.split(r"(?:^|, | and )(\w+) = ", text)[1:]
    assert parts, text
    return list(zip(parts[::2], parts[1::2], strict=True))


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
        self.read = self.envelope and (machine.names[self.envelope.sender], machine.words(self.envelope.letter))
        self.held = [self.named(each) for each in (world.variables(state)[process], *(e[0] for e in lines))]
        self.after = self.named(world.variables(trace.states[at + 1])[process])
        self.commands = [each for line in lines for each in line.commands]
        sends = (each for each in self.commands if isinstance(each, Send))
        self.sent = [(machine.names[each.receiver], machine.words(each.payload)) for each in sends]
        old, new = (Counter(calls_in(self.role, each)) for each in (self.held[0], self.held[-1]))
        self.deeds = list((new - old).elements())

    def named(self, values):
        return dict(zip(self.role.variables, values, strict=True))

    def goes(self, name, old, new):
        return same(old, brief(self.held[0][name])) and same(new, brief(self.held[-1][name])) and old != new


class Run:
    def __init__(self, narrator):
        story, self.crashes = narrator.story, narrator.words.crashes
        self.trace, self.names = story.trace, story.names
        self.steps = {each.number: Step(self.trace, each.at, each.process) for each in story.steps}
        self.last = None
        """The step of the sentence before."""

    def check(self, sentence):
        for pattern, method in self.FORMS:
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
        sender, words, again = re.fullmatch(r"reads (\w+)'s (.+?)( again)?", text).groups()
        assert sender == step.read[0]
        assert same(words, step.read[1])
        assert bool(again) == any(each.read == step.read and each.at < step.at for each in self.of(step.who))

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
        elif found := re.fullmatch(r"stops at line (\d+)", text):
            assert step.held[-1][ERROR][0] == int(found[1])
        elif text == "calls cancel_timer()":
            assert CancelTimer in kinds
        elif text == "does not call start_timer()":
            assert RestartTimer not in kinds
            assert self.names.index(step.who) not in self.trace.states[-1].timers
        elif text in ("does nothing", "changes nothing"):
            assert step.held[0] == step.held[-1]
            assert text == "changes nothing" or not step.commands
        elif text in ("sends nothing", "does no deed"):
            assert not (step.sent if text == "sends nothing" else step.deeds)
        elif text.startswith("calls "):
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
            assert any(same(value, brief(each[name])) for each in step.held), name
        self.action(step, action)

    def counts(self, number, who, action, values):
        self.acts(number, who, "", values, action)

    def goes_back(self, number, who, trigger, name, old, new):
        step = self.step(number, who)
        self.trigger(step, trigger)
        assert step.goes(name, old, new)
        was, now = (each[name] for each in (step.held[0], step.held[-1]))
        while isinstance(was, tuple):
            was, now = was[0], now[0]
        assert now < was

    def crash(self, number, who, sent, line, writes, forgets):
        step = self.step(number, who)
        assert step.move.crash is not None
        assert bool(line) == bool(step.prevented)
        if sent:
            self.action(step, f"sends {sent}")
        for name, value in assignments(writes) if writes else ():
            assert name in step.role.kept
            assert brief(step.named(step.prevented[0].variables)[name]) == value != brief(step.after[name])
        if forgets == "everything in memory":
            assert step.after != step.held[-1]
        elif forgets:
            for name, value in assignments(forgets):
                assert brief(step.held[-1][name]) == value != brief(step.after[name])

    def records(self, who, one, first, other, second, name):
        assert one != other
        for request, number in ((one, first), (other, second)):
            step = self.step(number, who)
            assert step.held[0][name] != step.held[-1][name]
            replies = (e for e in self.of(step.read[0]) if e.at < step.at and (who, step.read[1]) in e.sent)
            assert any(each.read and same(request, each.read[1]) for each in replies)

    def is_lost(self, who, words, receivers, number):
        step = self.step(number, who)
        for receiver in names_in(receivers):
            letter = next(real for to, real in step.sent if to == receiver and same(words, real))
            assert all(each.read != (who, letter) for each in self.of(receiver))
            assert all((receiver, letter) not in each.sent for each in self.of(who) if each.at > step.at)
            on_road = map(self.trace.world.envelope, self.trace.states[-1].road)
            assert letter not in (self.trace.world.machine.words(each.letter) for each in on_road)

    def no_answer_since(self, number, who, kind, receivers):
        self.no_answer(who, kind, receivers, list(self.steps.values())[int(number) - 1 :])

    def no_answer(self, who, kind, receivers, steps=None):
        for receiver in names_in(receivers):
            reads = [
                e for e in steps or self.endless() if (e.who, e.event) == (receiver, kind) and e.read[0] == who
            ]
            assert reads
            assert not any(each.sent for each in reads)
            timeouts = (e for e in steps or self.endless() if (e.who, e.event) == (receiver, "timer"))
            assert all(to != who for each in timeouts for to, _ in each.sent)

    def to_the_dead(self, who, kind, dead):
        assert self.names.index(dead) in self.trace.states[-1].down
        sent = [(to, words.split()[0]) for each in self.endless() if each.who == who for to, words in each.sent]
        assert (dead, kind) in sent

    def keeps_sending(self, who):
        assert who == self.last.read[0]
        assert any(
            each.who == who and (self.last.who, self.last.read[1]) in each.sent for each in self.endless()
        )

    def is_last(self, who):
        assert self.of(who)[-1] is self.last

    def happens(self, times):
        alike = [each for each in self.of(self.last.who) if each.read and each.read[1] == self.last.read[1]]
        assert sum(len(each.sent) == len(self.last.sent) for each in alike) == int(times)

    def lies(self, who, text):
        assert self.names.index(who) in self.trace.world.traitors
        real = Counter((e.read[1], e.who, e.round) for e in self.steps.values() if e.read and e.read[0] == who)
        said = re.findall(r"(.+?) to (\w+) in round (\d+)(?: \((\d+) times\))?(?:, | and |$)", text or "")
        for (words, to, round_, times), (key, count) in zip(said, real.items(), strict=True):
            assert same(words, key[0])
            assert (to, int(round_), int(times or 1)) == (*key[1:], count)

    def faults(self, text):
        for fault in text.split("; "):
            if found := re.fullmatch(r"(\d+) letters? (?:is lost|are lost in all)", fault):
                assert int(found[1]) == self.lost_letters()
            elif found := re.fullmatch(r"(.+) overtakes (.+) in step (\d+)", fault):
                self.overtakes(*found.groups())
            else:
                what, where = fault.rsplit(" in ", 1)
                real = [number for number, each in self.steps.items() if self.suffers(each, what)]
                numbers = list(map(int, re.findall(r"\d+", where)))
                assert numbers[0] <= len(real) if "of the steps" in where else set(numbers) <= set(real)

    def lost_letters(self):
        """Those that the enemy has taken, and copies that it holds for ever, unless their receiver dies."""
        trace, world = self.trace, self.trace.world
        pairs = zip(trace.states, trace.moves, strict=False)
        taken = [state.road[move.subject] for state, move in pairs if move.kind == "capture"]
        letters = map(world.envelope, (*taken, *trace.states[-1].held))
        return sum(each.receiver not in trace.states[-1].down for each in letters)

    def suffers(self, step, what):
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

    FORMS = (
        (
            r"In step (\d+), (\w+) (?:sends (.+), then )?CRASHES(?: before line (\d+))?"
            r"(?: writes (.+) to disk)?(?:, and forgets (.+))?\.",
            crash,
        ),
        (r"In step (\d+), (\w+) (.+), and (\w+) goes back from (.+) to (.+)\.", goes_back),
        (rf"In step (\d+), (\w+) ({VERB} .+?) with (\w+ = .+)\.", counts),
        (rf"In step (\d+), (\w+) (.+?) and(?:, with (.+),)? ({VERB} .+)\.", acts),
        (rf"(\w+) records {REPLY} and {REPLY}, both in (\w+)\.", records),
        (r"(\w+)'s (.+) to (.+) \(step (\d+)\) is lost, and is not sent again\.", is_lost),
        (r"(\w+) keeps sending (\w+), and gets no answer from (.+)\.", no_answer),
        (r"From step (\d+) on, (\w+)'s (\w+) gets no answer from (.+)\.", no_answer_since),
        (r"(\w+) keeps sending (\w+) to (\w+), who has stopped\.", to_the_dead),
        (r"(\w+) keeps sending that letter\.", keeps_sending),
        (r"That is (\w+)'s last step\.", is_last),
        (r"That happens (\d+) times\.", happens),
        (r"The traitor (\w+) sends (?:nothing at all|only (.+))\.", lies),
        (r"(\w+ stops for good in step \d+)\.", faults),
        (r"(?:Other f|F)aults: (.+)\.", faults),
        (r"Steps? (\d+)(?: (?:and|to) (\d+))? repeats? forever\.", repeats),
        (r"No letter is on the road and no \w+ is running, so nothing more will happen\.", is_quiet),
        (r"(?:The letters keep coming|The run goes on).+\.", is_cut),
    )  # fmt: skip


def sentences_of(narrator):
    return re.split(r"(?<=[^.]\.) (?=[A-Z])", narrator.cause)


def assert_is_true(narrator, sentences=None):
    """Every sentence of the explanation, and every entry of its table, is true of the run."""
    run = Run(narrator)
    for sentence in sentences or sentences_of(narrator):
        try:
            run.check(sentence)
        except AssertionError as error:
            raise AssertionError(f"not true of the run: {sentence}") from error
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
        assert entry.values == {name: brief(new[name]) for name in entry.values}
