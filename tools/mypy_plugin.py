"""A mypy plugin that rejects a string or a list that is multiplied by a truth value.

A hook for tuples would replace mypy's own. `tests/test_architecture.py` finds those by their syntax.
"""

from collections.abc import Callable

from mypy.plugin import MethodContext, Plugin
from mypy.types import Instance, LiteralType, Type, get_proper_type

_METHODS = {
    f"builtins.{kind}.{method}" for kind in ("str", "list") for method in ("__mul__", "__rmul__", "__imul__")
}


class SayIf(Plugin):
    def get_method_hook(self, fullname: str) -> Callable[[MethodContext], Type] | None:
        if fullname not in _METHODS:
            return None

        def check(call: MethodContext) -> Type:
            factor = get_proper_type(call.arg_types[0][0])
            factor = factor.fallback if isinstance(factor, LiteralType) else factor
            if isinstance(factor, Instance) and factor.type.fullname == "builtins.bool":
                call.api.fail(
                    f"Write a conditional expression in place of {fullname} with a bool", call.context
                )
            return call.default_return_type

        return check


def plugin(version: str) -> type[Plugin]:
    return SayIf
