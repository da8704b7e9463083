"""`[task]`: each kind of task defines its own tables and checks."""

import json
from collections.abc import Iterator, Mapping
from typing import Annotated, Any, ClassVar, Protocol

from pydantic import GetJsonSchemaHandler, PlainValidator, ValidationError
from pydantic_core import CoreSchema

from levels import registry
from levels.format.field_types import Table
from levels.format.io.problems import Problem, report
from levels.format.parameter_values import not_one_of
from levels.format.validate import problems_of


class TaskTables(Table):
    """The key that every `[task]` has. Each kind adds its own."""

    kind: str


class TaskForm(Protocol):
    """The part of `levels.stage.task.Task` that the level format uses. The members are explained there."""

    tables: ClassVar[type[TaskTables]]
    roles: ClassVar[tuple[str, ...]]
    results: ClassVar[tuple[str, ...]]
    reads: ClassVar[tuple[str, ...]]
    claims: ClassVar[tuple[str, ...]]
    seat_keys: ClassVar[tuple[str, ...] | None]
    promises: ClassVar[bool]
    repairs: ClassVar[bool]
    refuses: ClassVar[Mapping[Any, str]]

    @classmethod
    def table_problems(cls, stage: Any) -> Iterator[Problem]:
        """The contradictions between the stage's tables."""


def kinds() -> tuple[str, ...]:
    return tuple(registry.table.TASKS)


def task_form(kind: str) -> type[TaskForm]:
    """The task class of a kind. Raises `KeyError` if it is unknown."""
    return registry.table.task(kind)


def task_forms() -> dict[str, type[TaskForm]]:
    """Kind -> task class, for all kinds. This imports all of them."""
    return {kind: task_form(kind) for kind in kinds()}


def _tables(value: Any) -> TaskTables:
    """Validate a `[task]` table with the model of its kind, or raise `PydanticCustomError`."""
    if isinstance(value, TaskTables):
        return value
    if not isinstance(value, dict):
        raise ValueError("must be a table")
    kind: Any = value.get("kind")
    if kind is None:
        report([Problem(("kind",), "“kind” is missing", key=True)])
    if kind not in kinds():
        report([not_one_of(("kind",), list(kinds()), kind)])
    tables = task_form(kind).tables
    try:
        # In strict mode pydantic accepts a list for a tuple only if the input is JSON.
        return tables.model_validate_json(json.dumps(value))
    except ValidationError as error:
        report(problems_of(error, tables, value))
        raise


class _Schema:
    def __get_pydantic_json_schema__(self, schema: CoreSchema, handler: GetJsonSchemaHandler) -> dict[str, Any]:
        tables = [task.tables for task in task_forms().values()]
        return {"oneOf": [handler(table.__pydantic_core_schema__) for table in tables]}


TaskField = Annotated[TaskTables, PlainValidator(_tables), _Schema()]
