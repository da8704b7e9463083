"""The frame that levels share: a scene, Orders, Messages, Votes and Outcome, always in the same places.

`description` says what a frame holds, and `layout` draws it. `cards`, `generals` and `forecast` describe the
levels of each engine.
"""
