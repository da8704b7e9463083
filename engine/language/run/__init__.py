"""The compiler's back end and runtime: turns checked trees into Python functions, and runs one handler.

A handler takes a process's variables and an event, and gives its new variables, messages and outputs.
`typed_machine` runs those of a typed protocol, and `machine` those made of cards. Both call `interpreter`,
which runs the functions that `compiler` generates. Their `call_frame` counts every operation, so untrusted code
ends within the same limits everywhere. `recording` runs a handler again, for explanations.
"""
