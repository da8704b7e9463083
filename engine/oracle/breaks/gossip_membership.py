"""A counterexample for SWIM: message loss makes a member declare a live one dead, for any ping targets.

`patience` periods before the last one, the network captures the ping of one member and its k requests to
proxies. That member now suspects its target. From then on all its messages are captured, so the target never
hears of the suspicion and cannot refute it. Nobody else suspects the target, since their pings to it arrive.

In a period the member sends one ping and k requests, and answers at most n - 1 pings and k proxies for each of
them. So (k + 1)(1 + n * patience) captures are always enough.
"""

from engine.model.agents import agent_for
from engine.model.configuration import Configuration, Phase
from engine.model.network_faults import PERFECT
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.protocols.middleware.gossip_membership import GossipMembership


def answer(question: Question, patience: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """Play a strategy that violates accuracy whatever the random choices, using those of the cast."""
    model = question.model
    machine, faults = model.machine, model.faults
    if not isinstance(machine, GossipMembership) or question.about != "accuracy" or question.wanted:
        raise Unanswerable("only breaking accuracy of gossip membership is answered here")
    if question.measure not in (None, "none") or not question.owns("network"):
        raise Unanswerable("the strategy needs the network, and need not be the cheapest")
    if "nature" not in question.cast:
        # Plan assessments have no cast. They assume that any synchronous witness is the cheapest, so they must
        # search.
        raise Unanswerable("nobody draws the ping targets")
    if machine.has_churn:
        raise Unanswerable("the strategy is for a fixed group")
    others_crash = faults.crashes and not question.owns("scheduler")
    if model.held or faults.max_traitors or others_crash or faults.roads != PERFECT:
        raise Unanswerable("other faults could interfere")
    enough = (machine.proxies + 1) * (1 + machine.processes * machine.patience)
    period = machine.rounds // machine.beats - machine.patience
    if period < 1 or (faults.captures is not None and faults.captures < enough):
        raise Unanswerable("there are too few periods or captures")
    for member in range(machine.processes):
        line = _silence(question, machine, member, period)
        if line is not None and question.reached(line.now):
            name = model.name(member)
            text = (
                f"Capture the ping and requests of {name} in period {period}, then all its messages. Whoever is"
                f" pinged, {name} declares a living member dead after at most {enough} captures."
            )
            return Answer("winnable", Explanation("unheard suspicion", text), None, line)
    raise Unanswerable("the run has left the strategy")


def _silence(
    question: Question, machine: GossipMembership, member: int, period: int
) -> Run[Configuration] | None:
    """The run in which the strategy silences this member; None if the run so far does not follow it."""
    run, past = Run(question.model), iter(question.start.picks)
    while (pending := run.pending) is not None:
        now, pick, played = run.now, pending.honest, next(past, None)
        if pending.owner == "nature":
            pick = agent_for(question.cast, "nature").pick(run, pending) if played is None else played
        elif now.phase is Phase.NETWORK and pending.subject.process == member:
            current = 1 + (now.round - 1) // machine.beats
            message = now.agenda[len(now.picked)].messages[0].payload
            if current > period or (current == period and message.asker == member):
                pick = len(pending.options) - 1
        if played not in (None, pick):
            return None
        run.extend(pick)
    return run
