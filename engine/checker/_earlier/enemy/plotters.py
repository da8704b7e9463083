"""Traitors with a plan, for the pages where no exact search backs up the simulator.

Independent random lies rarely add up to a quorum, and random changes rarely leave a chain of seals valid. So
these traitors tell each process one story, change a letter in the same way throughout, and reuse the sealed
lies that have worked. A story is one word, such as an order, that all the lies to a process are about.
"""

from collections import defaultdict
from collections.abc import Sequence
from random import Random
from typing import Any, Final

from engine.checker._earlier.enemy.run import Run
from engine.checker._earlier.enemy.traitors import MAX_LIES_AT_ONCE, TRIES, Traitors, mutated
from engine.checker.seals import Seal, resealed, seals_in, substituted, words_in
from engine.checker.setup import Letter
from engine.checker.values import items_of
from engine.checker.world.state import Envelope
from engine.checker.world.transitions import World

INVENTION_STEPS: Final = 2
"""What it costs to make up a new lie, besides trying it."""
_OFF_STORY: Final = 0.01
_ANY_WORD: Final = object()


def traitors_of(world: World, rng: Random) -> Traitors:
    return Plotters(world, rng) if world.setup.has_open_lies else Traitors(world, rng)


class Plotters(Traitors):
    def __init__(self, world: World, rng: Random) -> None:
        super().__init__(world, rng)
        self._models = defaultdict[Any, dict[str, list[Letter]]](dict)
        """A word -> the letters that can be part of a story about it, by kind."""
        self._words: dict[Letter, tuple[Any, ...]] = {}
        """Each model -> its `words_of`."""
        self._worked = defaultdict[tuple[int, int, Any], list[int]](list)
        """A receiver, a round and a story -> the lies that have had an effect in any run so far."""
        self._vocabulary: list[Any] = []
        self._stories: list[Any] = []
        self._is_divided = False
        self._told_to_all: str | None = None
        self._max_length = 2 * max(map(_length, world.setup.forged), default=0)
        """Without it, a chain would grow from run to run, up to the limits of the language."""
        for letter in world.setup.forged:
            self._add_model(letter)

    def begin(self) -> None:
        """Each process is told about one word, unless the run has no stories. The usual words come first."""
        rng, stories = self._rng, [_ANY_WORD]
        self._mutates, self.told = rng.choice((0, 0, 0.3, 0.6)), 0
        if self._vocabulary and rng.random() < 0.6:
            words = self._some_words()
            stories = rng.sample(words, min(len(words), rng.choice((1, 2, 2))))
        self._stories = [rng.choice(stories) for _ in self._world.machine.names]
        self._is_divided = len(set(self._stories)) > 1 and not self._world.setup.rounds and rng.random() < 0.7
        self._told_to_all = rng.choice([*self._models[_ANY_WORD]]) if self._is_divided else None

    def interest(self, message: int) -> float:
        """In a divided run, a process hears what fits its own story long before anything else."""
        _, receiver, letter = self._world.envelope(message)
        words = self._words.get(letter, ())
        return _OFF_STORY if self._is_divided and words and self._stories[receiver] not in words else 1

    def lie_to(self, run: Run, receiver: int) -> None:
        """In a divided run, a lie of one kind comes with every story, for the receiver to pass them all on."""
        steps = len(run.acts)
        super().lie_to(run, receiver)
        lie = run.acts[steps].event if run.acts[steps:] else None
        if isinstance(lie, int) and self._world.envelope(lie).letter.kind == self._told_to_all:
            envelope, own = self._world.envelope(lie), self._stories[receiver]
            for story in dict.fromkeys(each for each in self._stories if each != own):
                letter = changed(envelope.letter, {own: story})
                if self._world.can_write(run.state, letter):
                    run.handle(receiver, self._world.envelope_number(envelope._replace(letter=letter)))

    def _some_words(self) -> list[Any]:
        return self._vocabulary[: self._rng.choice((2, 3, 5, None))]

    def _receivers_in_round(self, loyal: list[int]) -> list[int]:
        """The traitors keep silent, or lie to one process only, to some, or to all alike."""
        rng = self._rng
        receivers = rng.sample(loyal, rng.choice((0, 1, 1, rng.randint(0, len(loyal)), len(loyal), len(loyal))))
        return receivers * rng.choice((1, 1, 1, 2, 2, 3, MAX_LIES_AT_ONCE))

    def remember(self, messages: Sequence[int]) -> None:
        """What loyal processes make of a mutation is no model, or there would soon be little else."""
        for message in messages if not self._mutates else ():
            letter = self._world.envelope(message).letter
            if letter not in self._words and _length(letter) <= self._max_length:
                self._add_model(letter)

    def _add_model(self, letter: Letter) -> None:
        words = words_of(letter, self._world.machine.names)
        self._words[letter] = words
        self._vocabulary += [each for each in words if each not in self._models]
        for word in (_ANY_WORD, *words):
            self._models[word].setdefault(letter.kind, []).append(letter)

    def _lie(self, run: Run, receiver: int) -> int | None:
        world, rng, story = self._world, self._rng, self._stories[receiver]
        worked = self._worked[receiver, run.state.round, story]
        for _ in range(TRIES):
            if worked and rng.random() < 0.4:
                lie = rng.choice(worked)
                if not world.can_write(run.state, world.envelope(lie).letter):
                    continue
            else:
                letter = self._invented(run, story)
                lie = world.envelope_number(Envelope(rng.choice(world.traitors), receiver, letter))
            if run.has_effect(receiver, lie):
                if world.setup.has_seals and lie not in worked:
                    worked.append(lie)
                return lie
        return None

    def _invented(self, run: Run, story: Any) -> Letter:
        """Any model can be made to fit a story. Those that fit already may all have the wrong seals."""
        rng, kind = self._rng, self._rng.choice(list(self._models[_ANY_WORD]))
        if story is _ANY_WORD and self._vocabulary and rng.random() < 0.5:
            story = rng.choice(self._some_words())
        models = self._models[_ANY_WORD][kind]
        if rng.random() < (0.4 if self._world.setup.has_seals else 1):
            models = self._models[story].get(kind, models)
        letter = rng.choice(models[: rng.choice((4, 16, None, None))])
        if story is not _ANY_WORD and story not in self._words[letter] and self._words[letter]:
            letter = changed(letter, {rng.choice(self._words[letter]): story})
        if self._world.setup.has_seals:
            run.budget.spend(INVENTION_STEPS)
            if rng.random() < 0.5:
                letter = self._with_other_signers(letter)
        while letter.values and rng.random() < self._mutates:
            letter = self._varied(run, letter)
        return letter if self._world.can_write(run.state, letter) else self._resealed(run, letter)

    def _with_other_signers(self, letter: Letter) -> Letter:
        """This can repeat a signer, or leave out the one who should be first."""
        names, traitors, rng = self._world.machine.names, self._world.enemy.traitors, self._rng
        return changed(letter, {each: rng.choice(traitors) for each in names if rng.random() < 0.6})

    def _varied(self, run: Run, letter: Letter) -> Letter:
        """With another word throughout, with a seal from elsewhere, or with any mutation outside its seals."""
        rng, names = self._rng, self._world.machine.names
        words = words_of(letter, names)
        seals = items_of(frozenset(seals_in(letter.values)))
        change = rng.choice(("word", "seal", "shape"))
        if change == "word" and words:
            word = rng.choice(words)
            odd = self._stored(mutated(word, names, rng))
            return changed(letter, {word: rng.choice((odd, rng.choice(self._vocabulary or [odd])))})
        if change == "seal" and seals and run.state.seen:
            _, (_, other) = rng.choice(items_of(run.state.seen))
            return changed(letter, {rng.choice(seals): other})
        return self._mutated(letter)

    def _resealed(self, run: Run, letter: Letter) -> Letter:
        def is_available(seal: Seal) -> bool:
            return self._world.can_write(run.state, letter._replace(values=(seal,)))

        traitor = self._rng.choice(self._world.enemy.traitors)
        return letter._replace(values=resealed(letter.values, traitor, is_available))


def words_of(letter: Letter, names: Sequence[str]) -> tuple[Any, ...]:
    """The simple values in a letter, other than names, in an order that does not depend on hashing."""
    return tuple(items_of(frozenset(words_in(letter.values)).difference(names)))


def _length(letter: Letter) -> int:
    return sum(1 for _ in words_in(letter.values))


def changed(letter: Letter, changes: dict[Any, Any]) -> Letter:
    return letter._replace(values=substituted(letter.values, changes))
