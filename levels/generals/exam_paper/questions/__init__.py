"""The question generators, one per module.

Each module has a dataclass with the facts of a question, from which the engine computes the answer.
`question(draw)` samples facts until they make a good question, and `build_question(facts)` writes its text.
"""
