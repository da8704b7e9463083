"""Double spending against the longest-chain rule (Nakamoto 2008; Rosenfeld 2014).

The chain with the most work wins, so a payment is never final; a reversal just becomes less likely.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from math import comb, exp, lgamma, log
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.events import Answer, Ask, Command, Decide, Event, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import SEED, InvalidParameters, Parameter, Protocol
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import quantity

ATTACKER: Final = 0
MERCHANT: Final = 1

PAYMENT_FINAL: Final = "stands"
REPLACED: Final = "replaced"

PUBLISH: Final = "publish"
KEEP_MINING: Final = "go on"
GIVE_UP: Final = "give up"

MAX_BLOCKS: Final = 1000
DEFAULT_BLOCKS: Final = 100
_FINDERS: Final = ("the miners", "the attacker")


@dataclass(frozen=True, slots=True, order=True)
class Branch:
    """A message: the attacker publishes a branch of `secret` blocks, which replaces `public` blocks."""

    secret: int
    public: int


@dataclass(frozen=True, slots=True)
class Race:
    """The state of the attacker.

    Attributes:
        public: the number of honest blocks. The first one contains the payment.
        secret: the number of the attacker's blocks, which omit the payment. It starts at one.
        found: the number of blocks found by both since the start.
        over: whether the attacker has published or given up.
    """

    public: int = 0
    secret: int = 1
    found: int = 0
    over: bool = False


class LongestChain(Machine):
    """Each block is found at random. After each one, the attacker continues, gives up, or publishes.

    The merchant delivers the goods when the payment has z confirmations. From then on, the attacker can publish
    the secret branch once it is longer than the public one. Everyone follows the longest chain, so the payment
    is reversed. A tie is not enough, but the attacker starts with one block, as in both `FORMULAS`.

    Raises:
        InvalidParameters: `blocks` is below `confirmations`.
    """

    id = "longest-chain"
    timing = Timing.ROUNDS
    verdicts = (PAYMENT_FINAL, REPLACED)
    reported_names = ("finality",)

    def __init__(
        self, share: int, confirmations: int = 6, blocks: int = DEFAULT_BLOCKS, finders: Sequence[int] = ()
    ) -> None:
        if blocks < confirmations:
            raise InvalidParameters(
                ("blocks",), f"{confirmations} confirmations need at least {confirmations} blocks, not {blocks}"
            )
        self.processes = 2
        # The race is a sequence of questions before round 1. The round only delivers the final message.
        self.rounds = 1
        self.names = ("Attacker", "Merchant")
        self.share = share
        self.confirmations = confirmations
        self.blocks = blocks
        self.finders = tuple(finders)

    def begin(self, process: int) -> Race | None:
        return Race() if process == ATTACKER else None

    def step(self, process: int, state: Any, event: Event) -> tuple[Race | None, tuple[Command, ...]]:
        if process == MERCHANT:
            if type(event) is not RoundEnd:
                return state, ()
            return state, (Decide(REPLACED if event.inbox else PAYMENT_FINAL),)
        if type(event) is Start:
            return self._ask_attacker(state) if self.longer(state) else self._mine(state)
        if type(event) is not Answer:
            return state, ()
        if event.value == KEEP_MINING:
            return self._mine(state)
        if event.value in (PUBLISH, GIVE_UP):
            return self._end(state, event.value == PUBLISH)
        return self._add_block(state, event.value == _FINDERS[1])

    def longer(self, race: Race) -> bool:
        """Whether the merchant has delivered and the secret branch is longer than the public one."""
        return race.public >= self.confirmations and race.secret > race.public

    def _mine(self, race: Race) -> tuple[Race, tuple[Command, ...]]:
        """Mine the next block. Unless `finders` says who finds it, ask nature."""
        if race.found < len(self.finders):
            return self._add_block(race, self.finders[race.found] == ATTACKER)
        weights = (100 - self.share, self.share)
        return race, (Ask(f"who finds block {race.found + 1}?", _FINDERS, "nature", weights),)

    def _add_block(self, race: Race, by_attacker: bool) -> tuple[Race, tuple[Command, ...]]:
        public, secret = race.public + (not by_attacker), race.secret + by_attacker
        return self._ask_attacker(replace(race, public=public, secret=secret, found=race.found + 1))

    def _ask_attacker(self, race: Race) -> tuple[Race, tuple[Command, ...]]:
        """Ask the attacker what to do. The first option is the best, unless the attacker wants to give up."""
        options = [PUBLISH] if self.longer(race) else []
        options += [KEEP_MINING] if race.found < self.blocks else []
        if not options:
            return self._end(race, published=False)
        key = f"{race.public} public, {race.secret} in secret"
        return race, (Ask(key, (*options, GIVE_UP), f"traitor:{ATTACKER}"),)

    def _end(self, race: Race, published: bool) -> tuple[Race, tuple[Command, ...]]:
        over = replace(race, over=True)
        if not published:
            return over, (Decide(PAYMENT_FINAL),)
        return over, (Send(MERCHANT, Branch(race.secret, race.public)), Decide(REPLACED))

    def forgeries(self, process: int, payload: Any, receiver: int) -> tuple[Any, ...]:
        """Proof of work cannot be forged, and the attacker has already chosen whether to publish."""
        return (payload,)

    # Display and properties.

    def words(self, payload: Any) -> str:
        return f"my {quantity(payload.secret, 'block')} replace {quantity(payload.public, 'block')}"

    def decision_text(self, value: Any, plural: bool = False) -> str:
        end = "taken back" if value == REPLACED else "stand"
        return f"see{'' if plural else 's'} the payment {end}"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        if process == MERCHANT:
            return ()
        goods = "delivered" if state.public >= self.confirmations else "kept"
        return (
            ("public", quantity(state.public, "block")),
            ("secret", quantity(state.secret, "block")),
            ("goods", goods),
        )

    def properties(self) -> tuple[Property, ...]:
        return (
            Property(
                "finality",
                "always",
                self._finality,
                "a confirmed payment is never reversed",
                "a confirmed payment is reversed",
            ),
        )

    def _finality(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        race = configuration.states[ATTACKER]
        if configuration.decisions[MERCHANT] == REPLACED:
            why = f"{quantity(race.secret, 'block')} found in secret replace {race.public} public ones"
            return PropertyVerdict(False, why)
        asked = f"{race.public} of {self.confirmations} confirmations"
        if race.public >= self.confirmations:
            asked = f"the goods were delivered, {quantity(race.public, 'block')} are public"
        return PropertyVerdict(True, f"{asked}, and the attacker has {race.secret} in secret")

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        """Report each side's `blocks`, and each formula's `double_spend` probability and label.

        The formulas assume that the attacker never gives up, and that the race has no end.
        """
        race = configuration.states[ATTACKER]
        share = percent(self.share)
        return {
            "blocks": {"public": race.public, "secret": race.secret},
            "double_spend": {
                name: {"chance": float(formula(share, self.confirmations)), "formula": label}
                for name, (label, formula) in FORMULAS.items()
            },
        }


LONGEST_CHAIN = Protocol(
    "longest-chain",
    "A payment in a blockchain, and an attacker who mines in secret to reverse it.",
    LongestChain,
    (
        Parameter.number(
            "share", "the attacker's share of the computing power (q), in percent", 1, 99, required=True
        ),
        Parameter.number(
            "confirmations",
            "how many public blocks the merchant waits for before delivering (z)",
            0,
            100,
            absent=6,
        ),
        Parameter.number(
            "blocks",
            "how many blocks the race lasts, counting both sides",
            1,
            MAX_BLOCKS,
            absent=DEFAULT_BLOCKS,
        ),
        Parameter(
            "finders",
            "who finds the first blocks: 0 the attacker, 1 the others; the rest are random",
            "numbers",
            ATTACKER,
            MERCHANT,
            absent=(),
        ),
        Parameter(
            "traitors",
            "the attacker, who is process 0, if a player controls it",
            "processes",
            0,
            0,
            built=False,
        ),
        SEED,
    ),
    "none",
    ("traitor", "nature"),
    "Nakamoto 2008, section 11; Rosenfeld 2014",
    ("finality",),
)


# The probability that a blockchain payment is reversed (a double spend), by two formulas that differ.
#
# Each block is found by the attacker with probability q, and by the honest miners with probability p = 1-q. The
# merchant delivers the goods once the honest miners have published z blocks. The attacker keeps mining,
# possibly forever, until the private branch is longer.
#
# Nakamoto (2008, section 11) approximates the number of the attacker's blocks until then by a Poisson
# distribution. In fact it is negative binomial: Rosenfeld 2014, "Analysis of hashrate-based double spending",
# section 4. Both formulas give the attacker a head start of one block. Always state which formula a number
# comes from.
#
# In the functions, `share` is q, from 0 to 1, and `confirmations` is z.

_NEGLIGIBLE: Final = 1e-15
"""Races less probable than this are left out of the sums."""
_MAX_BEHIND: Final = 12
"""The largest deficit to consider. Continuing beyond it never pays for a minority attacker."""


def catch_up(share: Fraction, behind: int) -> Fraction:
    """The probability that an attacker who is `behind` blocks behind ever catches up (gambler's ruin)."""
    if behind <= 0 or share * 2 >= 1:
        return Fraction(1)
    return (share / (1 - share)) ** behind


def nakamoto(share: Fraction, confirmations: int) -> float:
    """The probability of a double spend by Nakamoto's formula, a Poisson approximation.

    1 - sum over k = 0..z of Poisson(k; z q/p) * (1 - (q/p)^(z-k)). The code computes it without the
    subtraction, which would lose all digits of a small result.
    """
    if share * 2 >= 1 or confirmations == 0:
        return 1.0
    if not share:
        return 0.0
    ratio = float(share / (1 - share))
    expected = confirmations * ratio
    found, k = 0.0, 0
    while True:
        part = exp(k * log(expected) - expected - lgamma(k + 1))
        found += part * ratio ** max(confirmations - k, 0)
        if k > confirmations and part <= found * 1e-17:
            return found
        k += 1


def exact(share: Fraction, confirmations: int) -> Fraction:
    """The exact probability of a double spend, by Rosenfeld's formula.

    1 - sum over k = 0..z of C(k+z-1, k) * (p^z q^k - p^k q^z).
    """
    q, p, z = share, 1 - share, confirmations
    if q >= p or z == 0:
        return Fraction(1)
    kept = sum((comb(k + z - 1, k) * (p**z * q**k - p**k * q**z) for k in range(z + 1)), Fraction(0))
    return 1 - kept


Formula = Callable[[Fraction, int], Fraction | float]

FORMULAS: Final[Mapping[str, tuple[str, Formula]]] = {
    "nakamoto": ("Nakamoto 2008, Poisson approximation", nakamoto),
    "exact": ("Rosenfeld 2014, exact: negative binomial", exact),
}
"""Name -> (label, formula). The label is shown with every number that the formula gives."""


@dataclass(frozen=True, slots=True)
class Theft:
    """The expected result of one double-spend attempt.

    Attributes:
        behind: the deficit, in blocks, at which the attacker gives up.
        works: the probability of success.
        gain: the expected gain over honest mining, in block rewards.
    """

    behind: int
    works: float
    gain: float


def theft(share: float, confirmations: int, price: float, behind: int) -> Theft:
    """The expected result for an attacker who gives up on falling `behind` blocks behind.

    The attacker starts with one unpublished block, as in both formulas above. Success earns the goods and the
    block rewards. Every block mined costs the reward that honest mining would have earned.

    Args:
        share: q, strictly between 0 and 1.
        price: the value of the goods, in block rewards.
        behind: at least 1.
    """
    gain, works = -1.0, 0.0
    races = {(1, 0): 1.0}
    while races:
        later: dict[tuple[int, int], float] = {}
        for (secret, public), chance in races.items():
            if public >= confirmations and secret > public:
                gain += chance * (price + secret)
                works += chance
            elif public - secret < behind and chance > _NEGLIGIBLE:
                gain -= chance * share
                for race, part in (((secret + 1, public), share), ((secret, public + 1), 1 - share)):
                    later[race] = later.get(race, 0.0) + chance * part
        races = later
    return Theft(behind, works, gain)


def best_theft(share: float, confirmations: int, price: float) -> Theft:
    """The attempt with the highest gain, over all thresholds for giving up."""
    return max(
        (theft(share, confirmations, price, behind) for behind in range(1, _MAX_BEHIND + 1)),
        key=lambda found: found.gain,
    )


def percent(share: int) -> Fraction:
    return Fraction(share, 100)
