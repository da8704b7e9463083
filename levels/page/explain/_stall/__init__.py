"""Explains work that is never done, from the missing fact: who needs it, who has it, and where it stopped.

`missing` says what a process waits for. `trail` asks why that never happens, and follows the answer back from
process to process. It reads the code through `conditions`, looks for lost messages through `retries`, and tries
what could have happened through `probes`. `sentences` has the words.
"""
