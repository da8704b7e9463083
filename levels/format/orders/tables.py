"""The tables of a file of standing orders. `reader` checks their code, and what they say about each other."""

from typing import Annotated, Any, ClassVar, Final, Literal, Self

from pydantic import Field, StringConstraints, model_validator

from engine.util.grammar import plural
from levels.format.art import SpriteName
from levels.format.field_types import Id, Label, Prose, Sentence, Table, Title
from levels.format.io.problems import report
from levels.format.level import Head, Hint, LevelText, Outline
from levels.format.upgrade.formats import LevelFormat

Name = Annotated[str, StringConstraints(pattern=r"^[A-Za-z][A-Za-z0-9_]*$", max_length=24)]
"""A name that code can use."""
Names = Annotated[tuple[Name, ...], Field(max_length=16)]
Ids = Annotated[tuple[Id, ...], Field(max_length=64)]
Assignments = Annotated[dict[Name, str], Field(max_length=32)]
"""Name -> an expression."""
Cast = Annotated[dict[Name, Name], Field(min_length=1, max_length=8)]
Budget = Annotated[int, Field(ge=0, le=8)]
OrdersTable = dict[Label, tuple[Label, ...]]
"""A block, such as "clerk.PAY" -> its lines, each "card" or "card: setting"."""

_NOT_PLAYED: Final = (
    "title",
    "story",
    "lesson",
    "lessons",
    "goal",
    "rule",
    "attack",
    "shows",
    "table",
    "removed",
    "solution",
    "best_lines",
    "par",
    "proven",
    "wrong",
    "fold",
    "hide",
    "shows_code",
)

_NEEDS: Final = {
    "lost_only": "lost", "late_only": "late", "max_delay": "timer", "timer": "max_delay", "victims": "crashes",
    "suspects": "traitors", "lies": "traitors", "copies": "traitors", "on_time": "traitors",
    "anonymous": "traitors", "unsealed": "traitors", "replays": "anonymous", "alone": "latecomers",
}  # fmt: skip
"""A key of `FaultsTable` -> one without which it means nothing."""


class RoleTable(Table):
    """`[roles.NAME]`: the events that a kind of process reacts to, and its variables."""

    blocks: dict[Name, Title] = Field(
        description="A heading for each event: `start`, `timer`, `restart`, `dawn` or a kind of letter."
    )
    memory: Assignments = Field(
        default_factory=dict,
        description="Variables that a crash erases, each with an expression for its initial value.",
    )
    kept: Assignments = Field(default_factory=dict, description="Variables that survive a crash.")
    lies: dict[Name, Assignments] = Field(
        default_factory=dict,
        description="For each kind of letter and field, code for the values that a traitor can give it.",
    )
    ignores: Assignments = Field(
        default_factory=dict,
        description="For a kind of letter, when it is dropped unread. This keeps the search small.",
    )


class CardTable(Table):
    """`[cards.ID]`: a line that the player can put in a block."""

    role: Name = Field(description="The role that can use it.")
    text: Sentence = Field(description="The line as the player reads it.")
    code: str = Field(description="What the line does.")
    settings: Annotated[tuple[tuple[Label, str], ...], Field(max_length=8)] = Field(
        (),
        description="Pairs of a label, for the … in `text`, and code, for that in `code`, `does` and `test`.",
    )
    only: Names = Field((), description="The events that it fits. Default: all that have the fields it reads.")
    does: Sentence = Field(
        "",
        description="Its label in Messages if it changes a variable. It reads the values from before the line.",
    )
    also_does: Label = Field("", description="Its label in Messages if no other line has one.")
    term: Label = Field("", description="Its standard name, for the win and the code view.")
    test: str | None = Field(
        None,
        description="The condition that its text asks about, which the board marks yes or no. It reads the "
        'values from before the line, and "" is none. Default: that of `code`, if it is a single `if`.',
    )


class GoalTable(Table):
    """`[goals.ID]`: a way for orders to fail."""

    says: Sentence = Field(description="The consequence of the failure.")
    label: Label | None = Field(
        None,
        description="Names the failure in an `impossible` night, as in “a split army”. Default: its ID. "
        "For the only goal of a night with `attack_wins`, it is the headline of the win.",
    )
    never: str | None = Field(None, description="A condition that is a failure whenever it holds.")
    at_the_end: str | None = Field(
        None, description="A condition that is a failure if it holds at the end of a run."
    )
    each: str | None = Field(None, description="Code for the values of `it`.")
    repeats: bool = Field(
        False, description="Whether a run that fails it ends as it began. Messages then draws an arrow back."
    )

    @model_validator(mode="after")
    def _one_condition(self) -> Self:
        if (self.never is None) == (self.at_the_end is None):
            raise ValueError("needs exactly one of “never” and “at_the_end”")
        return self


class DiagnosisTable(Table):
    """`[[diagnosis]]`: the cause of a failure. The first one that fits is shown."""

    goal: Ids = Field(
        description="The goals that it explains, or `jam` or `idle`. With `near-miss`, it comments on a "
        "player's attack that has not worked yet."
    )
    when: str = Field(description="A condition that holds for the decisive `step`.")
    says: Sentence = Field(description="The cause.")
    assumption: Sentence = Field("", description="The first hint: the fact that the orders overlook.")
    line: Id | None = Field(
        None, description="The card to mark. Default: the line that stopped the block, if any."
    )
    block: Label | None = Field(
        None,
        description="The block to mark. Default: that of the step, or the one that sent its captured letter.",
    )


class FigureTable(Table):
    """`[[figure]]`: the people in the picture."""

    name: Label | None = Field(None, description="The name of a bystander, who is not a process.")
    role: Name | None = Field(None, description="Draw each process `it` of this role.")
    each: str | None = Field(None, description="Code for the values of `it`, with a bystander for each.")
    happy: str | None = Field(None, description="When the figure looks happy.")
    notes: Annotated[tuple[tuple[str, Label], ...], Field(max_length=12)] = Field(
        (),
        description="Pairs of a condition and a text to show with the figure. One that a run changes is its "
        "outcome.",
    )
    holds: Annotated[tuple[tuple[str, Label], ...], Field(max_length=12)] | None = Field(
        None,
        description="The same for what it knows or owns, such as a term, which the board shows at each step. "
        "Default, if no figure has any: its variables, by name.",
    )
    between: bool = Field(
        False, description="Whether a bystander stands between two correspondents. Default: at their right."
    )
    sprites: Annotated[tuple[tuple[str, SpriteName], ...], Field(max_length=12)] = Field(
        (),
        description="Pairs of a condition and a sprite. The first that holds is drawn. Default: the sprite "
        "that is named after the role, or else a person.",
    )

    @model_validator(mode="after")
    def _is_named(self) -> Self:
        if (self.name is None) == (self.role is None):
            raise ValueError("needs exactly one of “name” and “role”")
        return self


class OutcomeRowTable(Table):
    """`[[night.table.row]]`: a cell for each `column`."""

    label: Label = Field(description="The text at its left.")
    section: Literal["Messages", "Votes", "Outcome"] | None = Field(
        None, description="The section that begins with this row."
    )
    each: str | None = Field(None, description="Code for the values of `row`, with a row for each.")
    steps: str | None = Field(None, description="A condition on `step`. A cell lists the steps that meet it.")
    mark: Sentence = Field("{step.sender}", description="The text for such a step.")
    says: Sentence | None = Field(None, description="The text after those steps.")
    offer: Sentence | None = Field(
        None, description="Gives each possible lie that meets `steps` a box, and describes that `step`."
    )


class OutcomeTable(Table):
    """`[night.table]`: sums up a run."""

    columns: str = Field(description="Code for the values of `column`. If there are none, it is left out.")
    legend: Sentence | None = Field(None, description="For earlier releases. The board does not show it.")
    note: Label = Field("", description="Follows the title of Votes, as in “a missing one is RETREAT”.")
    row: Annotated[tuple[OutcomeRowTable, ...], Field(min_length=1, max_length=8)] = Field(
        description="The rows, from the top."
    )

    @model_validator(mode="after")
    def _has_all_sections(self) -> Self:
        titles = [each.section for each in self.row if each.section]
        if titles and not (self.row[0].section and titles == ["Messages", "Votes", "Outcome"]):
            raise ValueError("needs the sections Messages, Votes and Outcome, in that order from its first row")
        return self


class Words(Table):
    """`[words]`: the story's vocabulary."""

    letter: ClassVar[str] = "letter"
    road: ClassVar[str] = "road"
    seal: ClassVar[str] = "seal"
    """What generated texts call a message, the network and a signature."""

    enemy: Label = Field("the enemy", description="What the enemy is called.")
    traitor: Label = Field("traitor", description="What a traitor is called.")
    timer: Label = Field("timer", description="What a timer is called.")
    time: Label = Field("minutes", description="The unit of time, if a night has a clock.")
    crash: Label = Field("crash", description="The verb for a crash.")
    crashes: Label = Field("crashes", description="The same verb after a name.")
    crash_noun: Label = Field("", description="The noun for a crash, such as “death”. Default: the verb.")
    warlike: Label = Field("", description="The value, such as WAR, that gets the colour of ATTACK.")
    names: Annotated[dict[Name, Label], Field(max_length=16)] = Field(
        default_factory=dict,
        description="Display names of processes. Expressions in texts print the capitalised ones.",
    )
    terms: Annotated[tuple[tuple[Label, Label], ...], Field(max_length=16)] = Field(
        (),
        description="Pairs of a word of the story and its standard term, for the help and handouts.",
    )

    def crash_name(self, number: int) -> str:
        """The noun for this many crashes."""
        if self.crash_noun:
            return plural(number, self.crash_noun)
        return self.crash if number == 1 else self.crashes


class EnemyTable(Table):
    """An item of a night's `enemies`: what may go wrong in a run."""

    captures: Budget | Literal["any"] = Field(0, description="How many letters it may capture.")
    captures_only: str | None = Field(
        None, description="Which letters: a condition on `sender`, `receiver` and `kind`."
    )
    delays: Budget = Field(0, description="How many timers may run out while letters are on the road.")
    holds: Annotated[int, Field(ge=0, le=16)] = Field(
        0, description="How many letters it may keep, and deliver at some time when the road is empty."
    )
    holds_only: str | None = Field(None, description="Which letters, as in `captures_only`.")
    reorders: bool = Field(False, description="Whether letters may overtake each other.")
    crashes: Budget = Field(0, description="How many crashes it may cause.")
    victims: Names = Field((), description="The processes that can crash.")
    restarts: bool = Field(True, description="Whether a crashed process restarts.")
    traitors: Names = Field((), description="The processes that it controls.")
    lies: Budget = Field(0, description="How many letters the traitors may send.")
    lies_only: str | None = Field(
        None, description="Which lies, as in `captures_only`. It can also read `round` and `seals`."
    )
    repeats: bool = Field(True, description="Whether a process may get more than one lie.")
    latecomers: Names = Field(
        (), description="Processes that start one after the other, each when the road is empty."
    )
    cast: Cast | None = Field(
        None, description="Replaces the night's cast, to try the orders in another situation."
    )
    constants: Assignments = Field(default_factory=dict, description="Replace the night's constants.")


Amount = Budget | Literal["any"]
Scope = Annotated[tuple[Label, ...], Field(max_length=8)]


class FaultsTable(Table):
    """A night's `faults`: its fault model. All of it applies at once, and the night's rule is made from it."""

    order: Literal["sent", "channel", "any"] = Field(
        "channel",
        description="`sent`: all letters keep their order. `channel`: those with the same sender and receiver "
        "do. `any`: none do, as always within a round.",
    )
    lost: Amount = Field(0, description="How many letters may be lost.")
    lost_only: Scope = Field(
        (), description="Which ones: `Anna` (to or from her), `from Anna`, a kind, or `not` and a kind."
    )
    late: Annotated[int, Field(ge=0, le=16)] | Literal["any"] = Field(
        0,
        description="How many letters may be held back, to arrive at some time when the road is empty. With "
        "`any`, there is no limit on delays, and a timer may run out at any moment.",
    )
    late_only: Scope = Field((), description="Which ones, as in `lost_only`. It needs a number in `late`.")
    asynchronous: bool = Field(
        False, description="In place of the keys above: any letter may be lost, late, overtaken or repeated."
    )
    max_delay: Annotated[int, Field(ge=1, le=1000)] | None = Field(
        None, description="In place of `late`: the most time that a letter takes. Goals can then read `now`."
    )
    timer: Name | None = Field(None, description="With `max_delay`: the variable that has a timer's length.")
    crashes: Budget = Field(0, description="How many crashes there may be.")
    victims: Names = Field((), description="The processes that can crash. Default: all.")
    restarts: bool = Field(True, description="Whether a crashed process restarts.")
    traitors: Annotated[int, Field(ge=0, le=4)] = Field(0, description="How many traitors there are.")
    suspects: Names = Field((), description="Who they can be. Every choice is tried. Default: all.")
    lies: Amount | Literal["one each", "no duplicates"] = Field(
        "any",
        description="How many letters they may send: in all, one to each process, or every different one once.",
    )
    copies: bool = Field(True, description="Whether they may pass on a seal that they have seen.")
    anonymous: bool = Field(
        False,
        description="Whether they need not add their own seal. A player's code cannot read `sender` then.",
    )
    unsealed: bool = Field(False, description="Whether they need not add it, although `sender` is known.")
    replays: bool = Field(
        False, description="Whether they can resend an exact copy of any letter that they have received."
    )
    on_time: Annotated[dict[Name, Budget], Field(max_length=16)] = Field(
        default_factory=dict, description="For a kind of letter, the only round in which they may send it."
    )
    latecomers: Names = Field(
        (), description="Processes that start one after the other. Unless `late` is `any`, on an empty road."
    )
    alone: Names = Field(
        (), description="The latecomers who wait until no letter is under way, not even a late one."
    )
    bounds: Annotated[dict[Name, Annotated[int, Field(ge=1, le=8)]], Field(max_length=8)] = Field(
        default_factory=dict,
        description="The limits of the exhaustive search: `lies`; early `timeouts`; or if `asynchronous`, "
        "for a role, the different letters of each kind that one of its processes sends.",
    )
    first: Annotated[tuple[EnemyTable, ...], Field(max_length=8)] = Field(
        (), description="Narrow enemies that are tried first. They have no power that the fault model lacks."
    )

    @model_validator(mode="after")
    def _fits_together(self) -> Self:
        given = self.model_fields_set
        if self.asynchronous and (keys := given - {"asynchronous", "crashes", "victims", "restarts", "bounds"}):
            raise ValueError(f"“asynchronous” cannot be combined with “{min(keys)}”: remove one of them")
        for key, needed in _NEEDS.items():
            if key in given and not getattr(self, needed):
                raise ValueError(f"“{key}” needs “{needed}”: add that, or remove it")
        if self.late and self.max_delay:
            raise ValueError("“max_delay” says how late letters can be: remove “late”")
        if self.late_only and self.late == "any":
            raise ValueError("“late_only” needs a number in “late”: write one, or remove it")
        return self


class CaseTable(Table):
    """An item of a night's `cases`: a situation in which the orders must hold."""

    cast: Cast | None = Field(None, description="Replaces the night's cast.")
    constants: Assignments = Field(default_factory=dict, description="Replace the night's constants.")
    loyal: bool = Field(False, description="Whether there are no traitors in this case.")
    rule: Sentence | None = Field(
        None, description="Added to the rule, if `faults` does not describe this case."
    )


class LessonTable(Table):
    """`[[night.lessons]]`: a lesson that is true of only some winning orders."""

    has: OrdersTable = Field(
        default_factory=dict,
        description="Lines that each block must have, first used in this order. A card without a setting "
        "matches all of its settings.",
    )
    lacks: OrdersTable = Field(default_factory=dict, description="Lines of which each block must have none.")
    says: Prose = Field(
        description="Shown instead of the night's `lesson`, or of `text.won` in the last night."
    )

    @model_validator(mode="after")
    def _has_condition(self) -> Self:
        if not any((*self.has.values(), *self.lacks.values())):
            raise ValueError("needs a line in “has” or “lacks”: add one, or move this text to “lesson”")
        return self


class WorldTable(Table):
    """`[night.world]`: the run that the player's attack has to imitate."""

    victim: Name = Field(description="The process that must see the same in both worlds.")
    faults: FaultsTable = Field(description="The fault model of the fixed world.")
    goal: Id = Field(description="The fixed world is the simplest run in which this goal fails.")
    title: tuple[Label, Label] = Field(
        ("the fixed world", "your world"), description="A few words each, for this world and the player's."
    )


class NightTable(Table):
    """`[[night]]`: one stage. A key whose default is None keeps its value from the night before."""

    title: Title = Field(description="The night's name.")
    story: Prose = Field(description="What has changed since last night.")
    lesson: Prose = Field(
        description="Shown after a win, so it must be true of all winning orders. The last night needs one "
        "too, but shows `text.won`."
    )
    lessons: Annotated[tuple[LessonTable, ...], Field(max_length=8)] = Field(
        (), description="Lessons with a condition. The first that fits the orders is shown. It needs format 2."
    )
    goal: Sentence | None = Field(None, description="The goal as the player reads it.")
    rule: Sentence | None = Field(None, description="What the enemy may do, as the player reads it.")
    attack: Sentence | None = Field(
        None,
        description="Invites the player to attack first, and is the header's goal meanwhile if it has at most "
        "70 characters. If their orders already hold, they win at once.",
    )
    attack_wins: bool = Field(False, description="Whether that attack ends the night, with nothing to repair.")
    par: int | None = Field(
        None,
        ge=0,
        le=1000,
        description="With `attack_wins` in every night: the fewest tricks known, which earn the second star.",
    )
    proven: bool = Field(False, description="Whether no attack has fewer tricks than `par`.")
    impossible: Ids = Field(
        (),
        description="For a night that no orders survive: the goals that the player must see fail. A run "
        "counts for the first that it breaks, and each needs a design in `wrong`. The player then "
        "gets back the orders that they came with.",
    )
    claim: bool = Field(
        False,
        description="With `impossible`: whether the player ends the night by [claiming](#impossible-nights) "
        "that no orders can hold, instead of with a run after each of those goals has failed. "
        "With `attack_wins` instead: the orders hold, and the player claims that no attack works.",
    )
    shows: Annotated[Ids, Field(max_length=3)] = Field(
        (),
        description="Goals that winning orders may still fail. The win shows such a run, or the ends of all.",
    )
    world: WorldTable | None = Field(
        None, description="With `attack_wins`: [a fixed world](#two-worlds), which the attack must imitate."
    )
    table: OutcomeTable | None = Field(None, description="A [table](#tables) that sums up tonight's runs.")
    same_table: bool = Field(
        False, description="Whether a night with no `table` uses that of the night before."
    )
    cast: Cast | None = Field(
        None, description="Each process with its role. Processes are used in alphabetical order."
    )
    seals: bool | None = Field(None, description="Whether letters carry seals yet.")
    rounds: Budget | None = Field(None, description="The number of rounds; 0 for none.")
    road: Annotated[int, Field(ge=1, le=120)] | None = Field(
        None, description="How many letters the road holds; at first 8."
    )
    goals: Annotated[Ids, Field(min_length=1)] | None = Field(None, description="The goals that apply.")
    enemies: Annotated[tuple[EnemyTable, ...], Field(min_length=1, max_length=8)] | None = Field(
        None, description="The orders must survive each of these."
    )
    faults: FaultsTable | None = Field(
        None, description="The fault model, in place of `enemies` and `rule`. It needs format 2."
    )
    inputs: Assignments | None = Field(
        None, description="With `faults`: constants, each with code for a tuple of values. All are tried."
    )
    cases: Annotated[tuple[CaseTable, ...], Field(max_length=8)] | None = Field(
        None, description="With `faults`: several situations, each of which is tried with all `inputs`."
    )
    patient: bool | None = Field(
        None, description="Whether orders may wait for a timer although nothing has gone wrong."
    )
    open: Annotated[tuple[Label, ...], Field(min_length=1)] | None = Field(
        None,
        description="The blocks that the player may change, as `role.event`. One that a later night closes "
        "must be `given`.",
    )
    fold: tuple[Label, ...] | None = Field(
        None, description="Blocks that are the first to show only their headings when room is short."
    )
    hide: tuple[Label, ...] | None = Field(
        None, description="Blocks that are left out, unless they are being edited or to blame."
    )
    shows_code: bool = Field(
        False, description="Whether the win also shows the player's open blocks beside their code."
    )
    constants: Assignments = Field(
        default_factory=dict,
        description="Names for the code, each with code for its value. They last until a later night changes "
        "them.",
    )
    new: Ids = Field((), description="The cards to deal.")
    retire: Ids = Field((), description="The cards to withdraw.")
    removed: Sentence = Field(
        "Some of your lines are no longer available, and have been removed.",
        description="Added to the story if the player loses lines tonight. Those lines follow it.",
    )
    cards: dict[Id, CardTable] = Field(
        default_factory=dict, description="Cards to redefine. A line keeps the position of its setting."
    )
    given: OrdersTable = Field(
        default_factory=dict,
        description="Blocks that replace the player's. A line is `card` or `card: setting`.",
    )
    keep: bool = Field(
        False,
        description="Whether closed blocks keep the player's lines, if any, instead of the `given` ones. "
        "Any lines that won the night before must then allow a win.",
    )
    solution: OrdersTable = Field(
        default_factory=dict, description="The blocks that differ from last night's solution."
    )
    best_lines: int | None = Field(
        None,
        ge=0,
        le=1000,
        description="Written by `pack` and `assign`: the length of the solution, for copies that lack it.",
    )
    wrong: Annotated[dict[Title, OrdersTable], Field(max_length=32)] = Field(
        default_factory=dict, description="Named designs that must fail, as changes to tonight's solution."
    )


class NightHint(Hint):
    """`[[hint]]` in a level of cards: shown after the oracle's first hint, and before its last."""

    outline: Outline = False
    attack: bool = Field(
        False,
        description="Whether it is shown while the player attacks, instead of while they write. "
        "In a night with `attack_wins`, every hint is.",
    )


class OrdersFile(Head):
    """A level file with `[[night]]` tables."""

    format: Literal[1, 2] = Field(  # type: ignore[assignment]  # Other levels have only format 1.
        description="2 for new levels. Format 1 drops a letter to oneself, and `check` is more lenient."
    )
    to_self: bool = Field(
        True, description="Whether `send` delivers to the sender too, if named. In format 1 it never does."
    )
    absent: Annotated[tuple[Name, ...], Field(max_length=32)] = Field(
        (), description="Processes that the code may name, although they are in no night's cast."
    )
    text: LevelText
    words: Words = Words()
    letters: Annotated[dict[Name, Names], Field(max_length=16)] = Field(
        description="Each kind of letter, with its fields. A field named `seals` holds signatures that a "
        "traitor cannot forge."
    )
    roles: Annotated[dict[Name, RoleTable], Field(max_length=8)]
    cards: Annotated[dict[Id, CardTable], Field(max_length=64)]
    goals: Annotated[dict[Id, GoalTable], Field(max_length=16)]
    diagnosis: Annotated[tuple[DiagnosisTable, ...], Field(max_length=64)] = ()
    figure: Annotated[tuple[FigureTable, ...], Field(max_length=8)] = ()
    hint: Annotated[tuple[NightHint, ...], Field(max_length=60)] = ()
    night: Annotated[tuple[NightTable, ...], Field(min_length=1, max_length=12)]

    @model_validator(mode="after")
    def _head(self) -> Self:
        report(self._head_problems(len(self.night)))
        return self

    def gameplay(self) -> dict[str, Any]:
        """What affects play, for the play digest: no texts, pictures, diagnoses or solutions."""
        card = {"role": True, "code": True, "only": True, "settings": True}
        night: dict[str, Any] = dict.fromkeys(NightTable.model_fields.keys() - _NOT_PLAYED, True)
        case = CaseTable.model_fields.keys() - _NOT_PLAYED
        night |= {"world": WorldTable.model_fields.keys() - _NOT_PLAYED | {"goal"}}
        include: Any = {
            "letters": True,
            "to_self": True,
            "roles": {"__all__": {"memory", "kept", "lies", "ignores"}},
            "cards": {"__all__": card},
            "goals": {"__all__": {"never", "at_the_end", "each"}},
            "night": {"__all__": {**night, "cards": {"__all__": card}, "cases": {"__all__": case}}},
        }
        played = self.model_dump(mode="json", include=include, exclude_defaults=True)
        played |= {"format": self.format} if LevelFormat(self.format).is_in_digest else {}
        return {**played, "attacks": [each.attack is not None for each in self.night]}
