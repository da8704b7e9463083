"""The account of oral messages: who voted for what in each tent, and which vote held."""

from engine.model.orders import ATTACK, RETREAT, Ballot
from engine.util.grammar import number_word, plural, upper
from levels.phrases import shown
from tui.view.draw.toned import CAMP_WIDTH, Caption, check_title, joined, wording_for
from tui.view.stage.account import Account, Cause, Vote, missing_reports, score, tally
from tui.view.stage.visibility import VisibleMessage


class VoteAccount(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        heard, ballot = self._heard(process), self._final(process)
        votes = _votes(process, ballot) if ballot else map(self.vote, heard)
        return self.by_sender(votes, {t.sender: self.mishap(t) for t in heard})

    def reason(self, process: int) -> Caption:
        ballot = self._final(process)
        if ballot is None:
            return ()
        count = tally(ballot.votes)
        return (
            f"{count}{' tie' if ballot.tie else ''}, so {self.sight.pronoun}",
            f"{count}{' tie' if ballot.tie else ''},",
            count.replace(" ", ""),
        )

    def cross_check(self, process: int) -> str:
        ballot = self._check(process)
        if ballot is None:
            return ""
        reports = self.by_sender(_votes(process, ballot), missing_reports(self, process, ballot.about))
        lines = (wording_for(each, CAMP_WIDTH - 1) for each in reports)
        title = check_title(self.label(process), self.label(ballot.about[1]), "note")
        result = f"{'tie' if ballot.tie else tally(ballot.votes)}, counts as {shown(ballot.result)}"
        return joined(title, *lines, result, between="\n")

    def story(self) -> str:
        sight = self.sight
        if not sight.seats:
            return (
                "Now the lieutenants send each other notes about what they heard." if sight.round == 2 else ""
            )
        writers = sorted({choice.subject.process for choice in sight.scene.batch})
        who = " and ".join(sight.name(p) for p in writers)
        if sight.round == 1:
            return f"You are {who}. Send each lieutenant an order."
        if sight.round == 2:
            return f"As {who}, send the others a note about {self.names(0)}'s order: the truth, or a lie."
        return f"Now the notes are checked. As {who}, report what the others' notes to you said, or lie."

    def cause(self) -> Cause | None:
        finals = {p: ballot for p in self.followers if (ballot := self._final(p))}
        if not finals:
            return None
        if not self.united:
            return self._uneven(finals)
        if cause := self._corrected():
            return cause
        touched = [p for p, ballot in finals.items() if self._lost_lie(p, ballot)]
        process = min(touched or finals, key=lambda p: finals[p].votes.count(finals[p].result))
        ballot = finals[process]
        differ = len({tuple(sorted(each.votes)) for each in finals.values()}) > 1
        obeyed = ballot.result == self.sight.decided[0] and len(set(ballot.votes)) > 1
        if touched or differ or (obeyed and not self.idle):
            return self._outvoted(process, ballot)
        start = f"{self.idle}, and" if self.idle else "They still agree:"
        count = "tied" if ballot.tie else f"{score(ballot.votes, ballot.result)} for {shown(ballot.result)}"
        tie = f", and a tie means {shown(ballot.result)}" if ballot.tie else ""
        return Cause(process, f"{start} in every loyal tent the vote is {count}{tie}.")

    def _lost_lie(self, process: int, ballot: Ballot) -> bool:
        """Whether a vote that the player lied about is on the losing side in this tent."""
        # A report is about the vote of the lieutenant who wrote the note.
        voters = {(*t.path, t.sender)[:2][-1] for t in self.lies if t.receiver == process}
        return any(voter in voters and vote != ballot.result for voter, vote in _votes(process, ballot))

    def _uneven(self, finals: dict[int, Ballot]) -> Cause | None:
        goal = self.sight.scene.goal
        if goal is None or goal.make != "split":
            return None
        sides = ([p for p in finals if finals[p].result == order] for order in (ATTACK, RETREAT))
        few, many = sorted(sides, key=len)
        if not few or len(many) - len(few) < 2:
            return None
        return Cause(
            many[0],
            f"The split is {number_word(len(many))} against {number_word(len(few))}: only {self.names(*few)} "
            f"counted enough votes for {shown(finals[few[0]].result)}.",
        )

    def _outvoted(self, process: int, ballot: Ballot) -> Cause | None:
        votes = _votes(process, ballot)
        won = sorted(p for p, vote in votes if vote == ballot.result)
        lost = sorted(p for p, vote in votes if vote != ballot.result)
        if not lost:
            return None
        how = "anyway" if 0 in self.sight.loyal else "like the others" if self.followers[2:] else "too"
        start = f"{self.names(process)} {self.does(process)} {how}"
        if ballot.tie:
            mine = [vote for p, vote in votes if p and p in self.sight.seats and p in lost]
            tied = f"your {shown(mine[0])} only ties the vote" if mine else "the vote is tied"
            return Cause(process, f"{start}: {tied}, and a tie means {shown(ballot.result)}.")
        mishaps = [t for t in self._heard(process) if t.sender in lost and self.mishap(t) in ("late", "lost")]
        losers = self.names(*lost)
        if len(mishaps) == len(lost):
            losers = f"the {self.mishap(mishaps[0])} {plural(len(lost), 'letter')}"
        elif not self.sight.seats and not self.sight.ahead.now.traitors:
            losers += ", who missed the order"
        elif any(t.receiver == process and t.path[1:] and t.path[1] in lost for t in self.lies):
            start = f"Your report turns a vote, but {start}"
        count = score(ballot.votes, ballot.result)
        if len(won) > 3:
            return Cause(process, f"{start}: the votes for {shown(ballot.result)} beat {losers}, {count}.")
        return Cause(process, f"{start}: {self.names(*won)} outvote {losers}, {count}.")

    def _corrected(self) -> Cause | None:
        """A lie that did not survive the second round of notes."""
        for lie in reversed(self.lies):
            ballot = self._check(lie.receiver)
            if ballot and self._overruled(lie, ballot):
                name, count = self.names(lie.receiver), score(ballot.votes, ballot.result)
                result = shown(ballot.result)
                verdict = f"a tie means {result}" if ballot.tie else f"{result} wins, {count}"
                if lie.path[1:]:
                    what = f"your report about {self.names(ballot.about[-1])} with the other reports"
                else:
                    what = "your note with what you told the others"
                return Cause(lie.receiver, upper(f"{name} compares {what}: {verdict}."))
        return None

    def _overruled(self, lie: VisibleMessage, ballot: Ballot) -> bool:
        return ballot.about == (*lie.path, lie.sender)[:2] and self.vote(lie)[1] != ballot.result

    def _heard(self, process: int) -> list[VisibleMessage]:
        """The order and the first notes, once they have arrived."""
        last = min(2, self.rounds) if self.sight.relays_orders else 0
        return [t for t in self.sight.messages_to.get(process, ()) if t.round <= last]

    def _final(self, process: int) -> Ballot | None:
        order = self.now.decisions[process]
        ballots = self.sight.ballots(process) if order and process in self.sight.loyal else ()
        return ballots[0] if ballots and ballots[0].result == order else None

    def _check(self, process: int) -> Ballot | None:
        """The disputed note that matters most: that of the player's last lie, or else the closest."""
        ballots = self.sight.ballots(process) if self._final(process) else ()
        disputed = [ballot for ballot in ballots if len(ballot.about) == 2 and len(set(ballot.votes)) > 1]
        lied = {(*t.path, t.sender)[:2]: t.round for t in self.lies if t.receiver == process}
        return min(disputed, key=lambda b: (-lied.get(b.about, 0), b.votes.count(b.result)), default=None)


def _votes(process: int, ballot: Ballot) -> list[Vote]:
    """A general's own vote is listed under the process that sent it to him."""
    sources = (ballot.about[-1] if p == process and ballot.about else p for p in ballot.voters)
    return list(zip(sources, ballot.votes, strict=True))
