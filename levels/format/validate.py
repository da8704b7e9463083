"""Checks a parsed file against its tables, and reports all problems at once."""

import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from difflib import get_close_matches
from types import UnionType
from typing import Annotated, Any, Final, Union, get_args, get_origin

from pydantic import BaseModel, TypeAdapter, ValidationError

from levels.format.field_types import Table
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.format_version import NEEDS_UPGRADE, is_newer
from levels.format.io.problems import CROSS_CHECK, MAX_PROBLEMS, Problem
from levels.format.io.toml_positions import Path
from levels.format.io.toml_source import Source
from levels.format.parameter_values import (
    not_a_list_message,
    not_one_of,
    number_hint,
    short_value,
    unknown_key,
    value_name,
)


def canonical(source: Source) -> str:
    """The parsed content as canonical JSON. It does not depend on the file's layout and comments."""
    return _json(source.data)


def _json(data: Any) -> str:
    return json.dumps(data, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


def digest(source: Source) -> str:
    """The SHA-256 of the parsed content, in hexadecimal."""
    return hashlib.sha256(canonical(source).encode()).hexdigest()


def tables_of[T: Table](model: type[T], source: Source, newest: int = 1) -> T:
    """Validate a source against a model, or raise `LevelErrors`. `newest` is its highest `format`."""
    if not source.data and not source.syntax_problems:
        raise file_error(source.file, "this file is empty")
    if "format" in model.model_fields and is_newer(source.data) and source.data["format"] > newest:
        # Its other keys may be valid in that format.
        known = " or ".join(map(str, range(1, newest + 1)))
        message = f"“format” must be {known}, not {source.data['format']}; this file {NEEDS_UPGRADE}"
        raise LevelErrors(source.errors([Problem(("format",), message)]))
    problems = list(source.problems)
    broken = [*source.unreadable, *(problem.path for problem in problems)]
    data = _invalidated(source.data, broken)
    more = 0
    try:
        # In strict mode pydantic accepts a list for a tuple only if the input is JSON.
        tables = model.model_validate_json(_json(data))
    except ValidationError as error:
        more = max(0, error.error_count() - MAX_PROBLEMS)
        found = problems_of(error, model, data)
        found += [problem for problem in _contradictions(model, data) if problem not in found]
        problems += [problem for problem in found if not _within(problem.path, broken)]
    if problems or source.syntax_problems:
        raise LevelErrors(source.errors(problems, more))
    return tables


def _within(path: Path, broken: Iterable[Path]) -> bool:
    return any(path[: len(outer)] == outer for outer in broken)


def _invalidated(value: Any, broken: Sequence[Path]) -> Any:
    """Put an always-invalid value at each of these paths. None would be read as "absent"."""
    if () in broken:
        return {"": None}
    if not broken or not isinstance(value, dict | list):
        return value
    items = value.items() if isinstance(value, dict) else enumerate(value)
    inner = [(key, _invalidated(item, [path[1:] for path in broken if path[0] == key])) for key, item in items]
    return dict(inner) if isinstance(value, dict) else [item for _, item in inner]


def _contradictions(model: type[BaseModel], data: Any) -> Iterator[Problem]:
    """Cross-check the valid parts of an invalid table, and of its nested tables."""
    if not isinstance(data, dict):
        return
    has_checks = any("contradictions" in vars(kind) for kind in model.__mro__ if kind is not Table)
    valid: dict[str, Any] = {}
    for name, field in model.model_fields.items():
        key = field.alias or name
        if key not in data:
            if not field.is_required():
                valid[name] = field.get_default(call_default_factory=True)
        elif has_checks:
            with suppress(ValidationError):
                valid[name] = _adapter(model, name).validate_json(json.dumps(data[key]))
        else:
            for path, inner, value in _tables_in(field.annotation, data[key]):
                yield from (problem.below((key, *path)) for problem in _contradictions(inner, value))
    names = {field.alias or name: name for name, field in model.model_fields.items()}
    for key in data.keys() - names.keys():
        # A misspelt key must not be treated as absent.
        for intended in get_close_matches(key[:60], names, 1):
            valid.pop(names[intended], None)
    if has_checks and issubclass(model, Table):
        yield from model.contradictions(valid)


def _adapter(model: type[BaseModel], name: str) -> TypeAdapter[Any]:
    field = model.model_fields[name]
    checked: Any = Annotated[field.annotation, field]
    return TypeAdapter(checked)


def _tables_in(annotation: Any, value: Any) -> Iterator[tuple[Path, type[BaseModel], Any]]:
    """The tables in a value, or in a list of them: path, type and content."""
    for kind in members(annotation):
        if isinstance(kind, type) and issubclass(kind, BaseModel):
            yield (), kind, value
        elif get_origin(kind) is tuple and isinstance(value, list):
            for i, item in enumerate(value):
                for path, model, table in _tables_in(get_args(kind)[0], item):
                    yield (i, *path), model, table


# Turns pydantic's validation errors into messages for the author of a file.

_KINDS: Final[Mapping[str, str]] = {
    "string_type": "text",
    "int_type": "a whole number",
    "int_from_float": "a whole number",
    "float_type": "a number",
    "bool_type": "true or false",
    "tuple_type": "a list",
    "list_type": "a list",
    "dict_type": "a table",
    "model_type": "a table",
    "model_attributes_type": "a table",
}


def problems_of(error: ValidationError, model: type[BaseModel], data: Any) -> list[Problem]:
    """The first `MAX_PROBLEMS` errors of a validation as problems, with their paths in `data`."""
    details = error.errors(include_url=False)
    problems = []
    paths = [_path_in(data, detail["loc"]) for detail in details]
    for detail, path in zip(details[:MAX_PROBLEMS], paths, strict=False):
        # A union reports errors for all its members. The member that the author meant has the deepest ones.
        if len(path) < len(detail["loc"]) and any(_extends(other, path) for other in paths):
            continue
        # pydantic does not count invalid entries.
        if detail["type"] == "too_short" and len(detail["input"]) >= detail["ctx"]["min_length"]:
            continue
        for problem in _problems(detail, path, model, data):
            if problem not in problems:
                problems.append(problem)
    return [problem for problem in problems if not _is_misspelt(problem, problems)]


def _is_misspelt(problem: Problem, problems: Sequence[Problem]) -> bool:
    """Whether a key is missing only because of a typo that is already reported."""
    meant = {(*each.path[:-1], each.missing) for each in problems if each.path != problem.path}
    return problem.key and problem.path in meant


def _extends(longer: Path, shorter: Path) -> bool:
    return len(longer) > len(shorter) and longer[: len(shorter)] == shorter


def _path_in(data: Any, location: tuple[str | int, ...]) -> Path:
    """Convert pydantic's location to a path in the data, without the names of union members."""
    path: list[str | int] = []
    for i, part in enumerate(location):
        if part == "[key]":  # The mistake is in the name of the key before it.
            break
        if isinstance(data, dict) and (part in data or i == len(location) - 1):
            data = data.get(part)
        elif isinstance(data, list) and isinstance(part, int) and part < len(data):
            data = data[part]
        else:
            continue
        path.append(part)
    return tuple(path)


def _problems(detail: Any, path: Path, model: type[BaseModel], data: Any) -> Iterator[Problem]:
    kind, context = detail["type"], detail.get("ctx", {})
    name = _name(path)
    if kind == CROSS_CHECK:
        yield from (problem.below(path) for problem in context["faults"])
    elif kind == "missing":
        yield Problem(path, f"{name} is missing", key=True)
    elif kind == "extra_forbidden":
        yield _unknown(path, model, data)
    elif kind in ("union_tag_not_found", "union_tag_invalid"):
        tag = context["discriminator"].strip("'")
        if kind == "union_tag_not_found":
            yield Problem((*path, tag), f"“{tag}” is missing", key=True)
        else:
            yield _one_of((*path, tag), f"“{tag}”", context["expected_tags"], context["tag"])
    elif kind == "literal_error":
        yield _one_of(path, name, context["expected"], detail["input"])
    elif kind in ("tuple_type", "list_type") and isinstance(detail["input"], dict) and len(path) == 1:
        yield Problem(path, f"{name} is a list of tables: write [[{path[0]}]], with double brackets")
    elif kind.startswith("model") and isinstance(detail["input"], list) and len(path) == 1:
        yield Problem(path, f"{name} is a single table: write [{path[0]}], with single brackets")
    elif kind in ("tuple_type", "list_type"):
        yield Problem(path, not_a_list_message(path, detail["input"]) if path else f"{name} must be a list")
    else:
        yield Problem(path, f"{name} {_requirement(kind, context, detail)}")


def _name(path: Path) -> str:
    return value_name(path) if path else "the file"


def _requirement(kind: str, context: Mapping[str, Any], detail: Any) -> str:
    value = short_value(detail["input"])
    if kind in _KINDS:
        return (
            f"must be {_KINDS[kind]}, not {value}{number_hint(detail['input']) if kind == 'int_type' else ''}"
        )
    match kind:
        case "greater_than_equal":
            return f"must be at least {context['ge']}, not {value}"
        case "less_than_equal":
            return f"must be at most {context['le']}, not {value}"
        case "too_short":
            return f"has {_count(context['actual_length'])}: at least {context['min_length']} are needed"
        case "too_long":
            return f"has too many entries: at most {context['max_length']} are allowed"
        case "string_too_long":
            return f"is too long: at most {context['max_length']} characters are allowed"
        case "string_pattern_mismatch":
            return f"must be lower-case words joined by hyphens, as in three-tents, not {value}"
        case "value_error":
            return str(context["error"])
        case _:
            message = str(detail["msg"])
            return f"is invalid: {message[:1].lower()}{message[1:]}"


def _count(number: int) -> str:
    return "1 entry" if number == 1 else f"{number} entries"


def _one_of(path: Path, name: str, expected: str, value: Any) -> Problem:
    options = [option.strip().strip("'") for option in expected.replace(" or ", ", ").split(",")]
    return not_one_of(path, options, value, name)


def _unknown(path: Path, model: type[BaseModel], data: Any) -> Problem:
    key = str(path[-1])
    known = sorted(_keys(model, path[:-1]))
    if len(path) == 1 and isinstance(data, dict) and "stage" in data and key in _STAGE_KEYS:
        return Problem(path, f"this level has [[stage]] tables, so “{key}” must be in one of them", key=True)
    if len(path) > 1 and (place := _misplaced_key(key, path, model)):
        return Problem(path, place, key=True)
    return unknown_key(path, known)


def _misplaced_key(key: str, path: Path, model: type[BaseModel]) -> str:
    """The message for a top-level key that is inside a table; "" for any other key.

    All keys after a [table] belong to it, including those that an author adds at the end of the file.
    """
    field = next((field for name, field in model.model_fields.items() if (field.alias or name) == key), None)
    if field is None:
        return ""
    kinds = members(field.annotation)
    if any(isinstance(kind, type) and issubclass(kind, BaseModel) for kind in kinds):
        return f"“{key}” is a separate table: write [{key}]"
    if any(get_origin(kind) is tuple for kind in kinds):
        return f"“{key}” is a separate table: write [[{key}]]"
    return f"“{key}” belongs at the top of the file, before the first [table]"


_STAGE_KEYS: Final = frozenset(("scenario", "player", "goal", "cast", "task", "claim", "reference", "undo"))


def _keys(model: type[BaseModel], path: Path) -> set[str]:
    """The keys that the table at this path may have."""
    kinds: list[Any] = [model]
    for part in path:
        kinds = [inner for kind in kinds for inner in _child_types(kind, part)]
    return {
        field.alias or name
        for kind in kinds
        for member in members(kind)
        if isinstance(member, type) and issubclass(member, BaseModel)
        for name, field in member.model_fields.items()
    }


def members(kind: Any) -> list[Any]:
    """The members of a union, or the kind itself."""
    origin = get_origin(kind)
    if origin is Annotated:
        return members(get_args(kind)[0])
    if origin in (Union, UnionType):
        return [member for argument in get_args(kind) for member in members(argument)]
    return [kind]


def _child_types(kind: Any, part: str | int) -> Iterator[Any]:
    for member in members(kind):
        origin = get_origin(member)
        if origin is tuple and isinstance(part, int):
            yield get_args(member)[0]
        elif origin is dict and isinstance(part, str):
            yield get_args(member)[1]
        elif isinstance(member, type) and issubclass(member, BaseModel):
            for name, field in member.model_fields.items():
                if (field.alias or name) == part:
                    yield field.annotation
