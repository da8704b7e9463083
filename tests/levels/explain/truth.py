"""Checks the sentences of an answer against a `Story`. It shares no code with what writes them."""

import ast
import re
from collections import Counter
from contextlib import suppress

from engine.language.readable import readable
from engine.language.setup import ERROR

_SHORTHANDS = {
    "STEPS": r"(steps? \d+(?:, \d+)*(?: and \d+)?)(?: \(the last \d+ of \d+\))?",
    "LINE": r"^Line (\d+)(?:, `[^`]*`,)?",
}
_EVENTS = {"begins": "start", "times out": "timer", "restarts": "restart", "finishes the last round": "dawn"}
_CHECKS = []


def claim(pattern):
    """Registers a check, which gets the groups of each match."""

    def register(check):
        _CHECKS.append((re.compile(re.sub("STEPS|LINE", lambda found: _SHORTHANDS[found[0]], pattern)), check))
        return check

    return register


def lines_of(step):
    return [each.line for each in step.lines if ERROR not in each.assigned]


def is_idle(step):
    return step.before == step.after and not step.sent and not step.crashed


def _places(name, value):
    """A place and its items, each with its value."""
    yield name, value
    items = value.items() if isinstance(value, dict) else enumerate(value) if type(value) is tuple else ()
    for key, item in items if name.count("[") < 2 else ():
        yield from _places(f"{name}[{readable(key)}]", item)


def _plain(text):
    """Most protocols cannot tell True from 1, and quotes are only added where they are needed."""
    return text.replace("True", "1").replace("False", "0").replace('"', "")


class Checker:
    """`counts` says how often each kind of claim was checked."""

    def __init__(self, story):
        self.story, self.counts = story, Counter()
        self._source = ["", *(re.sub(r"\s*#.*", "", each) for each in story.program.text.split("\n")), ""]

    def check(self, answer):
        assert 0 <= answer.step <= len(self.story.steps)
        for self.finding in answer.findings:
            self.step = self.story.steps[self.finding.step - 1] if self.finding.step else None
            assert not re.search(r"Absent| at 0x|temporary \.|Member\(|steps [.,:]", self.finding.text), (
                self.finding.text
            )
            for pattern, check in _CHECKS:
                for found in pattern.finditer(self.finding.text):
                    if (is_true := check(self, *found.groups())) is not None:
                        self.counts[check.__name__] += 1
                        assert is_true, f"{check.__name__}: {answer.title} {self.finding.text}"

    def steps(self, text):
        return [self.story.steps[int(each) - 1] for each in re.findall(r"\d+", text)]

    def name(self, process):
        return self.story.names[process]

    def is_logged(self, line):
        """Whether a line is one statement, which has an entry in a step's lines whenever it runs."""
        code = self._source[int(line)].strip()
        has_two = re.match(r"(if|elif|else|case|for|while|def|\w+, on)\b.*: \S", code) or re.search(
            r";|\) if |\.extend\(.* for ", code
        )
        return code not in ("break", "continue") and not has_two

    def is_complete(self, step):
        """Whether a step has its lines. A discarded letter and an endless loop leave none."""
        is_discarded = step.letter and not (step.letter.scene or step.lines)
        return not is_discarded and not re.search("does not end|too much work", str(step.lines[-1:]))

    def _texts_of(self, step, place, moments):
        """The texts of a place after each number of lines. None stands for the end of the step."""
        name = place.partition("[")[0]
        states = {step.after if each is None else self.story.during(step, each) for each in moments}
        variables = (self.story.variables(step.process, each) for each in states)
        values = {each[name] for each in variables if name in each}
        return {_plain(readable(item)) for each in values for at, item in _places(name, each) if at == place}

    def holds(self, step, place, text, moments=None):
        """Whether a place has a value at one of these moments of a step; None if that cannot be checked."""
        moments = moments or [0, *(at for at, each in enumerate(step.lines, 1) if each.assigned), None]
        is_unknown = re.search(r"…|\.\.\.|<| more", text) or place.partition("[")[0] in self.story.fields(step)
        if is_unknown or not self.is_complete(step) or not (held := self._texts_of(step, place, moments)):
            return None
        return _plain(text) in held or (None if self._may_write_twice(step, place.partition("[")[0]) else False)

    def _may_write_twice(self, step, name):
        """Whether a statement may give a variable a value that is gone again when the statement ends."""
        lines = [each.line for each in step.lines] + [each.line for each in [step.skipped] if each]
        twice = (
            rf"{name}\.setdefault|{name}\b.*, \*?{name}\b.* = |\.(append|pop)\(.* for |(bump|grow|push|close)\("
        )
        if re.search(rf"\b{name} = defaultdict", self.story.program.text):  # Indexing it is a setdefault.
            twice += rf"|\b{name}\["
        return any(re.search(twice, self._source[each]) for each in lines)

    # Steps and letters.

    @claim(r"^In STEPS, (\w+) (begins|times out|restarts|finishes the last round)")
    def event(self, steps, who, verb):
        return all((self.name(e.process), e.event) == (who, _EVENTS[verb]) for e in self.steps(steps))

    @claim(r"^In STEPS, (\w+) reads (the traitor )?(\w+)'s (\w+)")
    def letter_read(self, steps, who, traitor, sender, kind):
        [step] = self.steps(steps)
        if not step.letter:
            return False
        origin = step.letter.envelope.sender
        real = self.name(step.process), origin in self.story.trace.world.traitors, self.name(origin), step.event
        return real == (who, bool(traitor), sender, kind)

    @claim(r"^In STEPS, .*, and sends ([A-Z_]+)(?:\(.*\))? to (\w+)")
    def letter_sent(self, steps, kind, receiver):
        envelopes = (each.envelope for each in self.steps(steps)[0].sent)
        return (kind, receiver) in {(each.payload.kind, self.name(each.receiver)) for each in envelopes}

    @claim(r"^(\w+) (crashes|times out|stops for good) in STEPS")
    def fault(self, who, verb, steps):
        events = {"times out": "timer", "stops for good": "death"}
        return all(
            self.name(each.process) == who and (each.event == events[verb] if verb in events else each.crashed)
            for each in self.steps(steps)
        )

    @claim(r"^(?:\w+'s )?([A-Z_]+)\b.*, sent in STEPS, (is lost|never arrives|is not read|is stopped by)")
    def letter_lost(self, kind, steps, _):
        return all(
            any(e.envelope.payload.kind == kind and not self.story.is_read(e) for e in each.sent)
            for each in self.steps(steps)
        )

    @claim(r"^([A-Z_]+)\b.*, sent in STEPS, (is|changes nothing when) read in STEPS")
    def letter_arrives(self, kind, sent, verb, steps):
        letters = [each.envelope for each in self.steps(sent)[-1].sent if each.envelope.payload.kind == kind]
        return all(e.letter.envelope in letters and (verb == "is" or is_idle(e)) for e in self.steps(steps))

    @claim(r"^(\w+) sends no (?:other )?([A-Z_]+) to (\w+)")
    def nothing_sent(self, who, kind, receiver):
        numbers = next(each.question.steps for each in self.finding.parts if each.question)
        sent = (e.envelope for each in self.story.steps if each.number in numbers for e in each.sent)
        return (who, kind, receiver) not in {
            (self.name(e.sender), e.payload.kind, self.name(e.receiver)) for e in sent
        }

    @claim(r"([A-Z_]{2,}), and (\w+) gets none(?: after step (\d+))?(?: up to step (\d+))?")
    def nothing_read(self, kind, who, after, until):
        steps = self.story.steps[int(after or 0) : until and int(until)]
        return (who, kind) not in {(self.name(each.process), each.event) for each in steps}

    @claim(r"^(\w+) reads (\w+) in STEPS, and nothing changes: in line")
    def letters_ignored(self, who, kind, steps):
        return all((self.name(e.process), e.event) == (who, kind) and is_idle(e) for e in self.steps(steps))

    @claim(r"^In STEPS, .*, and discards it: in line")
    def letter_discarded(self, steps):
        [step] = self.steps(steps)
        same = (
            each for each in self.story.steps if each.letter and each.letter.envelope == step.letter.envelope
        )
        return is_idle(step) and all(is_idle(each) for each in same)

    @claim(r"^(\w+) last changed in STEPS")
    def last_change(self, name, steps):
        [step], until = self.steps(steps), self.finding.parts[0].question.step
        later = [each for each in self.story.steps[step.number : until - 1] if each.process == step.process]
        changes = [any(name in line.assigned for line in each.lines) for each in (step, *later)]
        return changes == [True] + [False] * len(later) or (
            None if self._may_write_twice(step, name) else False
        )

    @claim(r"^(\w+) has (\w+) = (\w+) when it \w+ in STEPS, but restarts with \w+ = (\w+)\.$")
    def restart(self, who, name, old, steps, new):
        [step] = self.steps(steps)
        after = self.story.trace.world.variables(self.story.trace.states[step.at + 2])[step.process]
        is_new = _plain(readable(self.story.variables(step.process, after)[name])) == _plain(new)
        is_old = self.holds(step, name, old, [len(step.lines)])
        return self.name(step.process) == who and step.crashed and is_old and is_new

    # Lines.

    @claim(r"[Ll]ine (\d+)[:,] `([^`]*)`")
    def quote(self, line, code):
        lines = ["".join(each.removesuffix("\\").split()) for each in self._source[int(line) :][:12]]
        return "".join(code.removesuffix(" ...").split()) in "".join(lines)

    @claim(r"comes from (\w+)'s STEPS, line (\d+)")
    def value_made(self, who, steps, line):
        [step] = self.steps(steps)
        return self.name(step.process) == who and (int(line) in lines_of(step) or not self.is_logged(line))

    @claim(r"LINE runs in STEPS")
    def line_runs(self, line, steps):
        if self.is_logged(line):
            return all(int(line) in lines_of(each) for each in self.steps(steps) if self.is_complete(each))
        return None

    @claim(r"LINE is skipped in STEPS")
    def line_skipped(self, line, steps):
        uncut = (e for e in self.steps(steps) if not (e.skipped and e.skipped.line == int(line)))
        return all(int(line) not in lines_of(each) for each in uncut) if self.is_logged(line) else None

    @claim(r"^Line (\d+): `[^`]*`(?:[.,]| is true| is false)")
    def line_shown(self, line):
        return (
            int(line) in lines_of(self.step) if self.is_logged(line) and self.is_complete(self.step) else None
        )

    @claim(r"[Ll]ine (\d+)[:,] `[^`]*` raises an error")
    def error(self, line):
        return self.step.lines[-1].assigned[ERROR][0] == int(line) if self.step.lines else None

    @claim(r"^Line (\d+): `[^`]*` is prevented by the crash|the crash comes before line (\d+)")
    def line_cut(self, line, other):
        return bool(self.step.skipped) and self.step.skipped.line == int(line or other)

    @claim(r"[Ll]ine (\d+)[:,] `[^`]*` is (true|false)")
    def branch(self, line, result):
        """A true condition is followed by the first line of its block, and a false one is not."""
        line, step = int(line), self.step
        has_block = re.fullmatch(r" +(if|elif|while) .*:", self._source[line]) and self._source[line + 1]
        if not (has_block and self.is_logged(line + 1) and step.lines) or step.crashed:
            return None
        lines = lines_of(step)
        if result == "true":
            return line + 1 in lines or step is self.story.steps[-1]
        return any(one == line and other != line + 1 for one, other in zip(lines, [*lines[1:], 0], strict=True))

    @claim(r"^Line \d+: `([^`]*)` is (true|false), with")
    def condition(self, code, result):
        """Python computes a condition from the values that are shown, if they are all that it needs."""
        pairs = (each.text.partition(" = ") for each in self.finding.parts if not each.is_code)
        with suppress(ValueError, SyntaxError, NameError, TypeError):
            values = {name: ast.literal_eval(text) for name, _, text in pairs if text and name.isidentifier()}
            if not re.search(r'[("]', code.replace("len(", "")) and {} not in values.values():
                return bool(eval(code, {"__builtins__": {"len": len}}, values)) == (result == "true")
        return None

    # Values.

    @claim(r" = ")
    def values(self):
        found = []
        for part in (each for each in self.finding.parts if hasattr(each.question, "path")):
            step, (place, _, text) = self.story.steps[part.question.step - 1], part.text.partition(" = ")
            if text and step.process == part.question.process and place.startswith(part.question.name):
                found.append(self.holds(step, place, text, [None] * self.finding.text.startswith("Afterwards")))
        return False not in found if set(found) - {None} else None

    @claim(r"^In STEPS, .* changes (\S+) from ([-\w]+) to ([-\w]+)\.$")
    def change(self, steps, place, old, new):
        [step] = self.steps(steps)
        return self.holds(step, place, old) and self.holds(step, place, new)

    @claim(r"^No line sets (\w+) (on .*)")
    def no_change(self, name, handlers):
        steps = (step for each in re.findall(_SHORTHANDS["STEPS"], handlers) for step in self.steps(each))
        return all(name not in self.story.changes(each) for each in steps)
