"""The part of `sentences.Run` that checks the trail of a stall.

What would have happened is played in the `World`, and not by running a handler as the explainer does.
"""

import re
from dataclasses import replace

from engine.standing_orders._readable import readable
from engine.standing_orders.seals import words_in
from engine.standing_orders.world.state import Envelope, Move


def same(said, real):
    """A long text has lost its middle."""
    start, dots, end = said.partition("...")
    return said == real or (bool(dots) and real.startswith(start) and real.endswith(end))


def names_in(text):
    return re.split(", | and | or ", text)


class Stalls:
    def imagined(self, state, move, who):
        """The step that a move would be in some state."""
        trace = replace(self.trace, states=(state, self.trace.world.after(state, move)), moves=(move,))
        return type(self.last)(trace, 0, self.names.index(who))

    def is_group(self, text, names):
        if found := re.fullmatch(r"(\w+) and (\d+) others", text):
            return (found[1], int(found[2])) == (names[0], len(names) - 1)
        return names_in(text) == names

    def has_it(self, holders, call, others):
        world, last = self.trace.world, self.trace.states[-1]
        done = [name for name in self.names if any(same(call, e) for s in self.of(name) for e in s.deeds)]
        able = [
            name
            for at, name in enumerate(self.names)
            if at not in (*last.down, *world.traitors)
            and call.partition("(")[0] in world.setup.roles[world.setup.cast[name]].deeds
        ]
        assert self.is_group(holders, done)
        assert self.is_group(others, [each for each in able if each not in done])

    def none_comes(self, kinds, senders, receivers, number):
        later = list(self.steps.values())[int(number or 0) :]
        reads = [e for e in later if e.read and e.who in names_in(receivers) and e.event in names_in(kinds)]
        assert not [each for each in reads if not senders or each.read[0] in names_in(senders)]

    def is_stopped(self, who, words, receiver, number):
        step, pair = self.step(number, who), {self.names.index(who), self.names.index(receiver)}
        letter = next(real for to, real in step.sent if to == receiver and same(words, real))
        assert any(len(pair & each.cut_off) == 1 for each in self.trace.states[step.at :])
        assert all(each.read != (who, letter) for each in self.of(receiver) if each.at > step.at)
        self.letter = step, words, receiver

    def would_make(self, who, call):
        world, (step, words, receiver) = self.trace.world, self.letter
        assert who == receiver
        sends = (each for each in step.commands if getattr(each, "receiver", None) == self.names.index(who))
        send = next(each for each in sends if same(words, world.machine.words(each.payload)))
        number = world.envelope_number(Envelope(self.names.index(step.who), send.receiver, send.payload))
        state = self.trace.states[-1]._replace(road=(number,), cut_off=frozenset())
        assert any(same(call, each) for each in self.imagined(state, Move("deliver"), who).deeds)

    def no_retry(self, words, receiver):
        """A timeout would send it before the last step that was named, and after no later one."""
        world, who = self.trace.world, self.last.who

        def retries(state):
            own = [(at, e) for at, e in enumerate(state.timers) if self.names[world.owner_of(e)] == who]
            moves = (Move("timeout", at if world.setup.service else each) for at, each in own)
            return {
                real for each in moves for to, real in self.imagined(state, each, who).sent if to == receiver
            }

        later = [retries(self.trace.states[each.at + 1]) for each in self.of(who) if each.at >= self.last.at]
        assert any(same(words, each) for each in retries(self.trace.states[self.last.at]).difference(*later))
        after = self.trace.states[self.last.at + 1]
        if not world.setup.service and self.names.index(who) in after.timers:  # A quoted line is in this step.
            self.last = self.imagined(after, Move("timeout", self.names.index(who)), who)

    def no_retry_after(self, number, who, words, receiver):
        self.step(number, who)
        self.no_retry(words, receiver)

    def values_go(self, number, who, trigger, changes):
        step = self.step(number, who)
        self.trigger(step, trigger)
        for each in changes.split(", and "):
            assert step.goes(*re.fullmatch(r"(.+) goes from (.+) to (.+)", each).groups())

    def decides(self, number, code):
        line = self.code[int(number) - 1].strip()
        assert line.startswith(code.removesuffix("..."))
        assert line.startswith(("if", "elif", "for", "while"))
        world, step = self.trace.world, self.last
        given = world.machine.fields_of(step.envelope.sender, step.envelope.letter) if step.envelope else {}
        before = tuple(step.held[0].values())
        ran = world.machine.effects(self.names.index(step.who), before, step.event, given)[0]
        assert int(number) in [each.line for each in ran]

    def stays_stopped(self):
        timers = (each for state in self.trace.states[self.last.at + 1 :] for each in state.timers)
        assert self.names.index(self.last.who) not in map(self.trace.world.owner_of, timers)

    def no_handler(self, calls):
        assert not any(each[:-1] in line.partition("#")[0] for each in names_in(calls) for line in self.code)

    def omits(self, step, text):
        if found := re.fullmatch(r"does not call (.+)", text):
            assert not any(deed.startswith(each[:-1]) for each in names_in(found[1]) for deed in step.deeds)
        elif found := re.fullmatch(r"sends no (.+?)(?: to (.+))?", text):
            receivers = names_in(found[2]) if found[2] else self.names
            assert not any(
                to in receivers and words.split()[0] in names_in(found[1]) for to, words in step.sent
            )
        else:
            words, absent = re.fullmatch(r"sends (.+), without (.+)", text).groups()
            letters = (each.payload for each in step.commands if hasattr(each, "payload"))
            letter = next(each for each in letters if same(words, self.trace.world.machine.words(each)))
            assert set(names_in(absent)).isdisjoint(map(readable, words_in(letter.values)))

    STALLS = (
        (r"(.+?) calls? (\w+\(.*\)), but (.+) (?:never do(?:es)?|do(?:es)? not)\.", has_it),
        (r"No (.+?)(?: from (.+))? reaches (.+?)(?: after step (\d+))?\.", none_comes),
        (r"(\w+)'s (.+) to (\w+) \(step (\d+)\) is stopped by the partition\.", is_stopped),
        (r"It would make (\w+) call (.+)\.", would_make),
        (r"Its timer no longer sends (.+) to (\w+)\.", no_retry),
        (r"After step (\d+), (\w+)'s timer no longer sends (.+) to (\w+)\.", no_retry_after),
        (r"In step (\d+), (\w+) (.+?), and (\S+ goes from .+)\.", values_go),
        (r"That depends on line (\d+), “(.+)”\.", decides),
        (r"No later step starts that timer\.", stays_stopped),
        (r"No handler calls (.+)\.", no_handler),
    )
