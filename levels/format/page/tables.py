"""The tables of a blank page's file. `reader` checks their code, and their cross-references."""

from typing import Annotated, Any, ClassVar, Final, Literal, Self

from pydantic import Field, model_validator

from levels.format.field_types import Id, Label, Prose, Sentence, Table, Title
from levels.format.io.problems import Problem, report
from levels.format.level import Head, Hint, LevelText, Outline
from levels.format.orders.tables import Amount, Assignments, Budget, GoalTable, Name, Names, Words
from levels.format.page.attack import AttackTable

Measure = Literal["letters", "hours", "writes", "size", "failover"]
Quotas = Annotated[dict[Name, Annotated[int, Field(ge=1, le=8)]], Field(max_length=8)]

_WORDING: Final = {
    "label",
    "means",
    "says",
    "title",
    "when_scored",
    "story",
    "votes",
    "lesson",
    "task",
    "goal",
    "starter",
    "cards",
}
"""The keys that do not affect play."""


# The `[[edge_case]]` table of a blank page. It is not part of the play digest.


class EdgeCaseTable(Table):
    """`[[edge_case]]`: inputs or requests with ties, repeats, zeros or empty values."""

    means: Label = Field(description="What the player is told about it, as in “equal bids”.")
    inputs: Assignments = Field(default_factory=dict, description="A value for any input. Default: its first.")
    operations: Assignments = Field(default_factory=dict, description="Replace operations of the service.")
    script: str | None = Field(None, description="Replaces the script of the service.")
    ticket_zero: Annotated[int, Field(ge=1, le=16)] | None = Field(
        None, description="Which client of the service has the ticket 0, counted from 1."
    )
    clients: Annotated[int, Field(ge=17, le=400)] | None = Field(
        None,
        description="The most clients in a run. They repeat the requests of the usual 16, with new tickets.",
    )


class KnownTable(Table):
    """An item of a role's `knows`: a name that the player's code can read."""

    value: str = Field(description="Code that reads `me`, constants, inputs, and the process's own `crashes`.")
    means: Sentence = Field(description="What the player is told about it.")


class DeedTable(Table):
    """An item of a role's `deeds`: a call that acts on the world."""

    fields: Names = Field((), description="Its arguments.")
    counted: bool = Field(False, description="Whether goals can see how often it was done.")
    means: Sentence = Field(description="What the player is told about it.")


class PageRoleTable(Table):
    """`[roles.NAME]`: what a kind of process knows and can do. The player adds everything else."""

    knows: Annotated[dict[Name, KnownTable], Field(max_length=8)] = Field(
        default_factory=dict, description="Names that it can read."
    )
    deeds: Annotated[dict[Name, DeedTable], Field(max_length=8)] = Field(
        default_factory=dict,
        description="Its outputs. A goal reads `it.NAME` as a tuple of each call's arguments.",
    )
    disk: bool = Field(True, description="Whether it has a disk.")
    writes_to: str | None = Field(
        None,
        description="Code that reads `me` and constants: the processes that it can write to. Default: all.",
    )
    seal: bool = Field(False, description="Whether it can call `seal(value)` and `sealer(seal, value)`.")


class PageWords(Words):
    """`[words]`: the story's vocabulary."""

    letter: ClassVar[str] = "message"
    road: ClassVar[str] = "network"
    seal: ClassVar[str] = "signature"


class WeatherTable(Table):
    """`[[weather]]`: a fault model. Without any faults, it is calm."""

    title: Title = Field(description="Its name.")
    asynchronous: bool = Field(False, description="Whether any message may be lost, late or repeated.")
    links: Literal["fifo", "reliable"] | None = Field(
        None,
        description="Instead of `asynchronous`: each message arrives once, but may be late. With `fifo`, "
        "those from one process to another keep their order.",
    )
    crashes: Amount = Field(
        0, description="If `asynchronous`: how many crashes there may be, each with a restart."
    )
    victims: Names = Field((), description="The processes that can crash. Default: all.")
    deaths: Quotas = Field(
        default_factory=dict,
        description="With `asynchronous`, `links` or `clients`: how many of a role may stop for good.",
    )
    traitors: Annotated[int, Field(ge=0, le=4)] = Field(
        0, description="With rounds, `links` or no `lies`: the number of traitors."
    )
    lies: Literal["none", "twins", "any", "endless"] = Field(
        "any",
        description="Without rounds, what [traitors](#traitors) send: nothing, what two copies of the "
        "player's code write, anything, or anything even after the faults stop.",
    )
    clients: bool = Field(
        False, description="Whether a service's clients ask at any time, anywhere, and again."
    )
    partitions: Annotated[int, Field(ge=0, le=4)] = Field(
        0, description="With `clients`: how many processes may be cut off from the others for a while."
    )
    available: bool = Field(
        False, description="With `partitions`: whether a server must answer its clients while it is cut off."
    )
    bounds: Quotas = Field(default_factory=dict, description="As in a night's `faults`.")

    @model_validator(mode="after")
    def _fits_together(self) -> Self:
        if self.links and (self.asynchronous or self.partitions or self.bounds):
            raise ValueError(
                "“links” lose no messages: remove that, or “asynchronous”, “partitions” and “bounds”"
            )
        if self.available and not self.partitions:
            raise ValueError("“available” needs “partitions”: write partitions = 1, or remove it")
        if self.partitions and not (self.available if self.asynchronous else self.clients):
            raise ValueError("“partitions” needs clients = true, and adds nothing to asynchronous = true")
        if (self.crashes or (self.deaths and not (self.clients or self.links))) and not self.asynchronous:
            raise ValueError("“crashes” and “deaths” need asynchronous = true: add that, or remove them")
        if self.lies != "any" and not self.traitors:
            raise ValueError("“lies” needs “traitors”: write traitors = 1, or remove it")
        if self.lies == "none" and self.links:
            raise ValueError(
                "a silent traitor with “links” is a death: write “deaths” instead, or remove “links”"
            )
        if self.victims and not self.crashes:
            raise ValueError("“victims” needs “crashes”: add that, or remove it")
        return self


class SituationTable(Table):
    constants: Assignments = Field(default_factory=dict, description="Replace constants, or fix inputs.")
    away: Names = Field((), description="The processes that take no part.")


class MeasureTable(Table):
    """An item of `[records.measures]`: a score that the level defines. Lower is better."""

    value: str = Field(
        description="A whole number, such as `len(letters) * hours`, from the names of a `when`. With "
        "traitors and `links`, `silent_hours` is the longest that the work takes if one process is silent."
    )
    means: Sentence = Field(description="What the player is told about it.")


class RecordsTable(SituationTable):
    """`[records]`: the best known costs of a calm run. Other inputs have their first values."""

    when_scored: Label = Field(description="The situation that is scored, as in “when all are willing”.")
    best: dict[Name, Annotated[int, Field(ge=0)]] = Field(
        default_factory=dict,
        description="The record for any of `letters`, `hours` and `writes`, and for a service, `size` and "
        "`failover`, or for one of the `measures`. A `[[protocol]]` must hold each.",
    )
    measures: Annotated[dict[Name, MeasureTable], Field(max_length=2)] = Field(
        default_factory=dict, description="Further scores."
    )
    par: dict[Name, Annotated[int, Field(ge=0)]] = Field(
        default_factory=dict,
        description="A textbook solution's score in some measures of `best`. Reaching any of them earns the "
        "second star, as a record does. Packs before format 6 ignore it.",
    )


class NameTable(Table):
    """`[[name]]`: the real name of a winning protocol. The first match is shown."""

    when: str = Field(
        description="A condition on the scored run: its `hours`, its `letters` (each with `sender`, `receiver` "
        "and `hour`), and its `writers`, with a name for each write, and the `rounds` up to the last output. "
        "A service adds `size`, `growth`, `failover`, and `all_messages` for the whole script."
    )
    title: Title = Field(description="The name.")
    says: Prose = Field(description="What the protocol does. It must follow from the condition.")


class FinaleTable(SituationTable):
    """`[finale]`: what no protocol survives: an attack by traitors, or else a process that the player stops."""

    story: Sentence = Field(description="The text that introduces the finale.")
    lesson: Prose = Field(description="Shown once the winning protocol has failed.")


class PageHint(Hint):
    """`[[hint]]` on a blank page."""

    outline: Outline = False
    until: Title | None = Field(
        None, description="A fault model. The hint is skipped once a protocol survives it."
    )
    goal: Id | None = Field(None, description="The hint is skipped if the last run broke a different goal.")


class ProtocolTable(Table):
    """`[[protocol]]`: a protocol that `check` verifies. Students' copies have none."""

    text: str = Field(description="The protocol.")
    fails: Title | None = Field(None, description="The first fault model that refutes it. Default: it wins.")


class ServiceTable(Table):
    """`[service]`: processes that answer clients, with `on request(ticket, …)` and `reply(ticket, …)`."""

    role: Name = Field(description="The role of the servers.")
    request: Names = Field((), description="The values of a request, after its ticket.")
    reply: Names = Field((), description="The values of a reply, after its ticket.")
    means: Sentence = Field(description="What the player is told about a request and its reply.")
    operations: Annotated[dict[Name, str], Field(min_length=1, max_length=6)] = Field(
        description="What a client can ask: a tuple of values, from the client's `number`. One named `read` "
        "is used to check on the others."
    )
    script: str = Field(description="The requests of a calm run: a tuple of such tuples.")
    model: str | None = Field(None, description="The service on one machine, as a protocol.")
    asks: Literal["anywhere", "one server", "once"] = Field(
        "anywhere", description="Whether a client may ask again anywhere, only at its first server, or never."
    )
    at: Names = Field((), description="Unless clients ask anywhere: where those of the script ask, in turn.")
    holds: bool = Field(
        False,
        description="Whether `on done(ticket)` runs some time after a reply, as for a lock. Until then, "
        "no other client comes to that server.",
    )


class SimulationTable(Table):
    """`[simulation]`: what the simulator knows about this task. It does not affect saved games."""

    plays: Annotated[tuple[str, ...], Field(max_length=200)] = Field((), description="Known attacks.")
    inputs: Assignments = Field(
        default_factory=dict, description="For any input: code that makes another value from `dice`."
    )


class PuzzleTable(Table):
    """`[[night]]` on a blank page: a wrong protocol, which the player attacks instead of writing one."""

    story: Prose = Field(description="Where the protocol comes from.")
    protocol: str = Field(description="The protocol to break.")
    weather: Title = Field(description="The fault model whose powers the player has.")
    situation: Annotated[int, Field(ge=1)] = Field(
        description="Which of that fault model's combinations of inputs and traitors is played, from 1."
    )
    par: Annotated[int, Field(ge=0, le=1000)] = Field(description="The fewest tricks known.")
    proven: bool = Field(False, description="Whether no attack has fewer tricks than `par`.")


class PageTable(Table):
    """`[page]`: the task."""

    goal: Sentence = Field(description="The goal in one line.")
    task: Prose = Field(description="What a protocol must do, in full.")
    cast: Annotated[dict[Name, Name], Field(min_length=1, max_length=12)] = Field(
        description="Each process with its role."
    )
    rounds: Budget = Field(
        0, description="The number of rounds; 0 for none. With rounds, the only faults are traitors."
    )
    constants: Assignments = Field(default_factory=dict, description="Names that all code can read.")
    inputs: Assignments = Field(
        default_factory=dict,
        description="Names that only `knows` and goals can read, each with a tuple of values. All are tried.",
    )
    starter: str = Field(
        description="The code that the player starts with. It must pass only the first fault model."
    )
    cards: Id | None = Field(
        None, description="An earlier level, of cards or a blank page, whose solution the player can import."
    )
    drops_bad_lies: bool = Field(
        False, description="Whether a traitor's message is thrown away whole if its handler raises an error."
    )
    votes: Names = Field((), description="The variables that hold votes. A small board shows them first.")


class PageFile(Head):
    """A level file with a `[page]` table."""

    format: Literal[2] = Field(description="2.")  # type: ignore[assignment]  # As for standing orders.
    text: LevelText
    hint: Annotated[tuple[PageHint, ...], Field(max_length=12)] = ()
    words: PageWords = PageWords()
    page: PageTable
    roles: Annotated[dict[Name, PageRoleTable], Field(min_length=1, max_length=8)] = Field(
        description="Each kind of process."
    )
    goals: Annotated[dict[Id, GoalTable], Field(min_length=1, max_length=16)]
    weather: Annotated[tuple[WeatherTable, ...], Field(min_length=2, max_length=6)] = Field(
        description="The fault models. The starter must pass only the first."
    )
    service: ServiceTable | None = None
    attack: AttackTable | None = None
    simulation: SimulationTable = SimulationTable()
    edge_case: Annotated[tuple[EdgeCaseTable, ...], Field(max_length=8)] = ()
    records: RecordsTable = RecordsTable(when_scored="with the first inputs")
    name: Annotated[tuple[NameTable, ...], Field(max_length=12)] = ()
    finale: FinaleTable | None = None
    protocol: Annotated[tuple[ProtocolTable, ...], Field(max_length=32)] = ()
    solutions_from: str = Field(
        "", description="A level or file whose solutions `check` uses while this page has none of its own."
    )
    night: Annotated[tuple[PuzzleTable, ...], Field(max_length=1)] = ()

    @model_validator(mode="after")
    def _head(self) -> Self:
        unused = (key for key in ("bet", "predict", "score", "board") if key in self.model_fields_set)
        weathers = {None, *(each.title for each in self.weather)}
        unknown = (at for at, each in enumerate(self.hint) if each.until not in weathers)
        no_goal = (at for at, each in enumerate(self.hint) if each.goal not in (None, *self.goals))
        report(
            (
                *(Problem(("hint", at, "goal"), "there is no such goal: copy its name") for at in no_goal),
                *(Problem(("hint", at, "until"), "no fault model has this title: copy one") for at in unknown),
                *self._head_problems(1),
                *(
                    Problem(("night",), "a service has no puzzle: remove it")
                    for _ in self.night
                    if self.service
                ),
                *(
                    Problem((key,), "a page with an [attack] has no such table", True)
                    for key in ("night", "records")
                    if self.attack and key in self.model_fields_set
                ),
                *(Problem((key,), "a blank page has no such table", True) for key in unused),
            )
        )
        return self

    def gameplay(self) -> dict[str, Any]:
        """What affects play, for the play digest."""
        played = {key: _played(getattr(self, key)) for key in ("page", "roles", "goals", "weather", "records")}
        del played["records"]["par"]  # It only adds a star, so saved games stay valid.
        if not self.records.measures:  # Released pages have no such key.
            del played["records"]["measures"]
        if self.service:
            played["service"] = _played(self.service)
        if self.attack:
            chosen = [each.title == self.attack.weather for each in self.weather]
            played["attack"] = self.attack.gameplay(), self.page.starter, chosen
        for puzzle in self.night:
            chosen = [each.title == puzzle.weather for each in self.weather]
            played["night"] = puzzle.protocol, puzzle.situation, chosen
        return played


def _played(value: Any) -> Any:
    if isinstance(value, Table):
        given = (key for key, field in type(value).model_fields.items() if getattr(value, key) != field.default)
        return {key: _played(getattr(value, key)) for key in given if key not in _WORDING}
    if isinstance(value, dict):
        return {key: _played(each) for key, each in value.items()}
    return list(map(_played, value)) if isinstance(value, tuple) else value
