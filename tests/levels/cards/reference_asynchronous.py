"""A second method for verdicts against an asynchronous enemy: it visits every state, without reductions."""

from collections import namedtuple

from tests.levels.cards.reference import Reference, TooLargeError

State = namedtuple("State", "people sent timers agenda down crashes")


class AsynchronousReference(Reference):
    def react(self, state, name, event, letter=None):
        """(state, letters sent) for the whole block, and then for a crash at each point."""
        variables, given = dict(state.people)[name], (("round", 0),)
        given += (*letter.fields, ("sender", letter.sender)) if letter else ()
        results = self.run(name, variables, event, given)
        results = results[:1] if letter and not self.reads(letter, variables) else results
        state = state._replace(timers=state.timers - {name}) if event == "timer" else state
        yield self.changed(state, name, *results[-1])
        if name in self.enemy.victims and state.crashes < self.enemy.crashes:
            state = state._replace(crashes=state.crashes + 1)
            if self.enemy.restarts:
                state = state._replace(agenda=self.due("restart", [name]) + state.agenda)
            else:
                state = state._replace(down=state.down | {name})
            for variables, sent, _ in results:
                pairs = zip(variables, self.fresh(name), strict=True)
                left = tuple(old if old[0] in self.role(name).kept else first for old, first in pairs)
                yield self.changed(state, name, left, sent, False)

    def changed(self, state, name, variables, sent, timer):
        timers = state.timers if timer is None else state.timers | {name} if timer else state.timers - {name}
        people = tuple({**dict(state.people), name: variables}.items())
        return state._replace(people=people, sent=state.sent.union(sent), timers=timers), sent

    def successors(self, state):
        if state.agenda:
            causes, state = state.agenda[:1], state._replace(agenda=state.agenda[1:])
        else:
            causes = [
                (each.receiver, each.kind, each) for each in state.sent if each.receiver not in state.down
            ]
            causes += [(name, "timer") for name in state.timers]
        return [after for cause in causes for after, _ in self.react(state, *cause)]

    def is_stuck(self, state):
        """Whether the calm run fails, in which the timers run out in turn."""
        names, turn, seen, passed = list(self.setup.cast), 0, [], []
        while (state := state._replace(sent=frozenset()), turn) not in seen and state.timers:
            seen.append((state, turn))
            name = next(each for each in names[turn:] + names if each in state.timers)
            queue, turn = [(name, "timer")], names.index(name) + 1
            for cause in queue:
                if len(queue) > 200 or len(seen) > 100:
                    raise TooLargeError
                if cause[0] not in state.down:
                    state, sent = next(self.react(state, *cause))
                    passed.append((len(seen), state))
                    queue += [(each.receiver, each.kind, each) for each in sent]
        ends = [each for at, each in passed if at > seen.index((state, turn))] if state.timers else [state]
        return any(self.fails("at-the-end", each.people, each.down, each.crashes) for each in ends)

    def outcome(self, limit=20_000):
        """ "unsafe", "stuck" or "holds". Raises `TooLargeError`."""
        people, nothing = tuple((name, self.fresh(name)) for name in self.setup.cast), frozenset()
        states = [State(people, nothing, nothing, self.due("start", self.setup.cast), nothing, 0)]
        seen = set(states)
        for state in states:
            if self.fails("never", state.people, state.down, state.crashes):
                return "unsafe"
            if len(states) > limit:
                raise TooLargeError
            states += (new := set(self.successors(state)) - seen)
            seen |= new
        stops = {each._replace(sent=nothing) for each in states if not each.agenda}
        return "stuck" if any(map(self.is_stuck, stops)) else "holds"
