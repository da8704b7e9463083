"""The table of tasks, judges and arguments, by their names in level files. Each is imported on first use.

Other modules reach this table through `levels.registry`, because it imports them.
"""

from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from levels.stage.task import Task
    from levels.tasks.arguments import Argument
    from levels.tasks.judges import Judge

TASKS: Final = (
    "accuse", "ballots", "blame", "cases", "cluster", "dawn", "day", "exam", "handover", "inbox", "law",
    "orders", "page", "plan", "prove", "race", "receipts", "rows", "table", "today",
)  # fmt: skip
JUDGES: Final = (
    "bribes", "changeover", "gates", "letters", "lookalike", "lookups", "offices", "oracle", "play", "silence",
    "slots", "stories", "tents", "theft", "tolls", "watch", "ways", "worlds",
)  # fmt: skip
ARGUMENTS: Final = (
    "bottlenecks", "chains", "defaults", "delays", "diagnosis", "evenings", "forgeries", "idempotency",
    "mixtures", "nights", "quorums", "rounds", "seals", "sharding", "splicing", "stamps", "timeouts", "votes",
)  # fmt: skip


def task(kind: str) -> "type[Task[Any]]":
    found: type[Task[Any]]
    match kind:
        case "accuse":
            from levels.tasks.accuse import Accuse as found
        case "ballots":
            from levels.tasks.ballots import Ballots as found
        case "blame":
            from levels.tasks.blame import Blame as found
        case "cases":
            from levels.tasks.cases import Cases as found
        case "cluster":
            from levels.tasks.cluster import Cluster as found
        case "dawn":
            from levels.tasks.dawn import Dawn as found
        case "day":
            from levels.tasks.day import FaultInjectionTask as found
        case "exam":
            from levels.tasks.exam import Exam as found
        case "handover":
            from levels.tasks.handover import Handover as found
        case "inbox":
            from levels.tasks.inbox import Inbox as found
        case "law":
            from levels.tasks.law import LawDesign as found
        case "orders":
            from levels.tasks.orders import StandingOrders as found
        case "page":
            from levels.tasks.page import BlankPage as found
        case "plan":
            from levels.tasks.plan import Plan as found
        case "prove":
            from levels.tasks.prove import Prove as found
        case "race":
            from levels.tasks.race import MiningRace as found
        case "receipts":
            from levels.tasks.receipts import Receipts as found
        case "rows":
            from levels.tasks.rows import RowExchange as found
        case "table":
            from levels.tasks.table import Table as found
        case "today":
            from levels.tasks.today import Today as found
        case _:
            raise KeyError(kind)
    return found


def judge(name: str) -> "type[Judge]":
    found: type[Judge]
    match name:
        case "bribes":
            from levels.tasks.judges.bribes import Bribes as found
        case "changeover":
            from levels.tasks.judges.changeover import Changeover as found
        case "gates":
            from levels.tasks.judges.gates import Gates as found
        case "letters":
            from levels.tasks.judges.letters import Letters as found
        case "lookalike":
            from levels.tasks.judges.lookalike import LookalikeJudge as found
        case "lookups":
            from levels.tasks.judges.lookups import Lookups as found
        case "offices":
            from levels.tasks.judges.offices import Offices as found
        case "oracle":
            from levels.tasks.judges.oracle import Oracle as found
        case "play":
            from levels.tasks.judges.play import Play as found
        case "silence":
            from levels.tasks.judges.silence import SilenceJudge as found
        case "slots":
            from levels.tasks.judges.slots import Slots as found
        case "stories":
            from levels.tasks.judges.stories import StoryJudge as found
        case "tents":
            from levels.tasks.judges.tents import TentJudge as found
        case "theft":
            from levels.tasks.judges.theft import Thefts as found
        case "tolls":
            from levels.tasks.judges.tolls import Tolls as found
        case "watch":
            from levels.tasks.judges.watch import Watch as found
        case "ways":
            from levels.tasks.judges.ways import RoutesJudge as found
        case "worlds":
            from levels.tasks.judges.worlds import WorldsJudge as found
        case _:
            raise KeyError(name)
    return found


def argument(name: str) -> "type[Argument]":
    found: type[Argument]
    match name:
        case "bottlenecks":
            from levels.tasks.arguments.bottlenecks import Bottlenecks as found
        case "chains":
            from levels.tasks.arguments.chains import Chains as found
        case "defaults":
            from levels.tasks.arguments.defaults import Defaults as found
        case "delays":
            from levels.tasks.arguments.delays import Delays as found
        case "diagnosis":
            from levels.tasks.arguments.diagnosis import Diagnosis as found
        case "evenings":
            from levels.tasks.arguments.evenings import Evenings as found
        case "forgeries":
            from levels.tasks.arguments.forgeries import Forgeries as found
        case "idempotency":
            from levels.tasks.arguments.idempotency import Idempotency as found
        case "mixtures":
            from levels.tasks.arguments.mixtures import Mixtures as found
        case "nights":
            from levels.tasks.arguments.nights import Nights as found
        case "quorums":
            from levels.tasks.arguments.quorums import Quorums as found
        case "rounds":
            from levels.tasks.arguments.rounds import RoundsArgument as found
        case "seals":
            from levels.tasks.arguments.seals import Seals as found
        case "sharding":
            from levels.tasks.arguments.sharding import Sharding as found
        case "splicing":
            from levels.tasks.arguments.splicing import Splicing as found
        case "stamps":
            from levels.tasks.arguments.stamps import Stamps as found
        case "timeouts":
            from levels.tasks.arguments.timeouts import Timeouts as found
        case "votes":
            from levels.tasks.arguments.votes import Votes as found
        case _:
            raise KeyError(name)
    return found
