"""The account of any other protocol: the facts that its machine reports."""

from levels.phrases import shown, upper
from tui.view.accounts.base import Account
from tui.view.verdicts.captions import Caption


class Facts(Account):
    def evidence(self, process: int) -> tuple[Caption, ...]:
        """There is room for one fact, preferably a count."""
        facts = sorted(self._facts(process), key=lambda fact: not any(map(str.isdigit, fact[1])))
        return tuple((f"{key} {value}", value) for key, value in facts[:1])

    def detail(self, process: int) -> str:
        facts = self._facts(process)
        return upper("; ".join(map(" ".join, facts))) if facts[1:] else ""

    def _facts(self, process: int) -> list[tuple[str, str]]:
        facts = self.machine.facts(process, self.now.states[process])
        return [(key, shown(value)) for key, value in facts if value]
