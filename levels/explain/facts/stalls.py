"""Finds the letters that are lost for good in a run whose work is never done."""

from collections.abc import Iterator

from engine.util.grammar import join_names
from levels.explain.counterfactuals import counterfactuals
from levels.explain.facts.steps import Fact, words
from levels.explain.story import Story


def final_losses(story: Story) -> Iterator[Fact]:
    """The lost letters that would have ended the stall, and after which none of their kind follows.

    They are left out if a receiver goes on writing to the sender, who could still make up for the loss.
    """
    asking = {(letter.envelope.receiver, step.process) for step in story.loop for letter in step.sent}
    lost = {each: each.scene for each in counterfactuals(story).never_resent if each.scene}
    if lost and asking.isdisjoint(each.envelope[:2] for each in lost):
        names = story.names
        what = [
            f"{names[step.process]}'s {words(story, e)} to {names[e.envelope.receiver]} (step {step.number})"
            for e, step in lost.items()
        ]
        verb, last = "are" if what[1:] else "is", max(lost.values(), key=lambda each: each.number)
        yield Fact(last, f"{join_names(what)} {verb} lost, and {verb} not sent again.", "loss")
