"""Runs a handler again, and records every statement and value. A search never uses this.

`sites` describes the code, `executions` one run of it, and `recorder` makes both with the ordinary compiler.
`executions.guards` finds the conditions that let a statement run, or that kept it from running.
"""
