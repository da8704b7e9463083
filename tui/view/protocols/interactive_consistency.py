"""Interactive consistency: each tent checks the reports on every vote, and then counts the votes."""

from engine.model.orders import Ballot
from levels.phrases import shown
from tui.view.draw.toned import CAMP_WIDTH, YOU, YOUR, Caption, check_title, joined, wording_for
from tui.view.stage.account import Account, Cause, missing_reports, score, tally
from tui.view.stage.presenter import Presenter


class VectorAccount(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        if self._passing_on and not self._vector(process):
            return self._your_vote(process)
        return self.by_sender(enumerate(self._vector(process)), missing_reports(self, process, ()))

    def story(self) -> str:
        if not self._passing_on:
            return ""
        return "The votes are in. Now tell each general how the other one voted: the truth, or a lie."

    @property
    def _passing_on(self) -> bool:
        """Whether the player is the traitor among three generals, who now pass on the votes."""
        alone = len(self.sight.seats) == 1 and len(self.followers) == 2 and len(self.sight.processes) == 3
        return alone and self.sight.seats[0] not in self.followers and self.rounds == 1 < self.machine.rounds

    def _your_vote(self, process: int) -> tuple[Caption, ...]:
        """The two reports of the player's vote that a tent will compare."""
        mine = [t for t in self.sight.visible_messages if t.round == 1 and t.sender in self.sight.seats]
        votes = {t.receiver: shown(self.vote(t)[1]) for t in mine}
        if set(votes) != set(self.followers):
            return ()
        (other,) = set(votes) - {process}
        name, silent = self.label(other), {t.receiver for t in mine if self.mishap(t)}
        here = "silence counts as" if process in silent else joined(YOUR, " vote here:")
        relayed = votes[other] if other in silent else joined(YOUR, f" {votes[other]}")
        return (
            (joined(here, f" {votes[process]}"), joined(YOU, f": {votes[process]}")),
            (
                joined(name, " passes on ", relayed),
                joined(name, " relays ", relayed),
                f"{name}: {votes[other]}",
            ),
        )

    def reason(self, process: int) -> Caption:
        if not (votes := self._vector(process)):
            return ()
        return (f"{tally(votes)}, so {self.sight.pronoun}", tally(votes).replace(" ", ""))

    def cross_check(self, process: int) -> str:
        ballot = self._tie(process)
        if ballot is None:
            return ""
        voter = ballot.about[0]
        reports = zip((voter if p == process else p for p in ballot.voters), ballot.votes, strict=True)
        captions = self.by_sender(reports, missing_reports(self, process, ballot.about))
        lines = (wording_for(each, CAMP_WIDTH - 1) for each in captions)
        title = check_title(self.label(process), self.label(voter), "vote")
        return joined(title, *lines, f"tie, counts as {shown(ballot.result)}", between="\n")

    def cause(self) -> Cause | None:
        if not self.united or not all(map(self._vector, self.followers)):
            return None
        process = min(self.followers, key=lambda p: self._tie(p) is None)
        start = f"The loyal generals {self.does(process, many=True)} together."
        if silent := [t for t in self.sight.visible_messages if t.payload is None]:
            start += f" Silence counts as {shown(self.sight.default(silent[0].receiver))}."
        if ballot := self._tie(process):
            whose = self._whose(self.names(ballot.about[0]))
            what = f"has conflicting reports on {whose} vote, so he counts it as {shown(ballot.result)}"
        else:
            order = self.now.decisions[process]
            what = f"counts {score(self._vector(process), order)} for {shown(order)}"
        return Cause(process, f"{start} {self.names(process)} {what}.")

    def _vector(self, process: int) -> tuple[str, ...]:
        """The vote that a tent counts for each general; empty until it has decided."""
        return self.machine.vector(process, self.now.states[process]) if self.now.decisions[process] else ()

    def _tie(self, process: int) -> Ballot | None:
        """A vote whose reports are tied; the player's if there are several."""
        ballots = self.sight.ballots(process) if self._vector(process) else ()
        tied = (ballot for ballot in ballots if ballot.tie and len(ballot.about) == 1)
        return min(tied, key=lambda ballot: ballot.about[0] not in self.sight.seats, default=None)

    @staticmethod
    def _whose(name: str) -> str:
        return "your" if name == "you" else f"{name}'s"


class InteractiveConsistencyPresenter(Presenter):
    account = VectorAccount
