"""The table of tasks, judges and arguments, by their names in level files. Each is imported on first use.

Other modules reach this table through `levels.registry`, because it imports them.
"""

from typing import TYPE_CHECKING, Any, Final

if TYPE_CHECKING:
    from levels.generals.arguments import Argument
    from levels.generals.judges import Judge
    from levels.stage.task import Task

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
            from levels.generals.tasks.accuse import Accuse as found
        case "ballots":
            from levels.generals.tasks.ballots import Ballots as found
        case "blame":
            from levels.generals.tasks.blame import Blame as found
        case "cases":
            from levels.generals.tasks.cases import Cases as found
        case "cluster":
            from levels.war_room.task import Cluster as found
        case "dawn":
            from levels.generals.tasks.dawn import Dawn as found
        case "day":
            from levels.generals.tasks.day import FaultInjectionTask as found
        case "exam":
            from levels.generals.tasks.exam import Exam as found
        case "handover":
            from levels.generals.tasks.handover import Handover as found
        case "inbox":
            from levels.generals.inbox import Inbox as found
        case "law":
            from levels.generals.tasks.law import LawDesign as found
        case "orders":
            from levels.cards.task import StandingOrders as found
        case "page":
            from levels.typed.task import BlankPage as found
        case "plan":
            from levels.generals.tasks.plan import Plan as found
        case "prove":
            from levels.generals.tasks.prove import Prove as found
        case "race":
            from levels.generals.tasks.race import MiningRace as found
        case "receipts":
            from levels.generals.tasks.receipts import Receipts as found
        case "rows":
            from levels.generals.tasks.rows import RowExchange as found
        case "table":
            from levels.generals.tasks.table import VoteTableTask as found
        case "today":
            from levels.generals.tasks.today import Today as found
        case _:
            raise KeyError(kind)
    return found


def judge(name: str) -> "type[Judge]":
    found: type[Judge]
    match name:
        case "bribes":
            from levels.generals.judges.bribes import Bribes as found
        case "changeover":
            from levels.generals.judges.changeover import Changeover as found
        case "gates":
            from levels.generals.judges.gates import Gates as found
        case "letters":
            from levels.generals.judges.letters import LettersJudge as found
        case "lookalike":
            from levels.generals.judges.lookalike import LookalikeJudge as found
        case "lookups":
            from levels.generals.judges.lookups import Lookups as found
        case "offices":
            from levels.generals.judges.offices import Offices as found
        case "oracle":
            from levels.generals.judges.oracle import Oracle as found
        case "play":
            from levels.generals.judges.play import Play as found
        case "silence":
            from levels.generals.judges.silence import SilenceJudge as found
        case "slots":
            from levels.generals.judges.slots import Slots as found
        case "stories":
            from levels.generals.judges.stories import StoryJudge as found
        case "tents":
            from levels.generals.judges.tents import TentJudge as found
        case "theft":
            from levels.generals.judges.theft import Thefts as found
        case "tolls":
            from levels.generals.judges.tolls import Tolls as found
        case "watch":
            from levels.generals.judges.watch import WatchJudge as found
        case "ways":
            from levels.generals.judges.ways import RoutesJudge as found
        case "worlds":
            from levels.generals.judges.worlds import WorldsJudge as found
        case _:
            raise KeyError(name)
    return found


def argument(name: str) -> "type[Argument]":
    found: type[Argument]
    match name:
        case "bottlenecks":
            from levels.generals.arguments.bottlenecks import Bottlenecks as found
        case "chains":
            from levels.generals.arguments.chains import Chains as found
        case "defaults":
            from levels.generals.arguments.defaults import Defaults as found
        case "delays":
            from levels.generals.arguments.delays import Delays as found
        case "diagnosis":
            from levels.generals.arguments.diagnosis import DiagnosisArgument as found
        case "evenings":
            from levels.generals.arguments.evenings import Evenings as found
        case "forgeries":
            from levels.generals.arguments.forgeries import Forgeries as found
        case "idempotency":
            from levels.generals.arguments.idempotency import Idempotency as found
        case "mixtures":
            from levels.generals.arguments.mixtures import Mixtures as found
        case "nights":
            from levels.generals.arguments.nights import Nights as found
        case "quorums":
            from levels.generals.arguments.quorums import Quorums as found
        case "rounds":
            from levels.generals.arguments.rounds import RoundsArgument as found
        case "seals":
            from levels.generals.arguments.seals import Seals as found
        case "sharding":
            from levels.generals.arguments.sharding import Sharding as found
        case "splicing":
            from levels.generals.arguments.splicing import Splicing as found
        case "stamps":
            from levels.generals.arguments.stamps import Stamps as found
        case "timeouts":
            from levels.generals.arguments.timeouts import Timeouts as found
        case "votes":
            from levels.generals.arguments.votes import Votes as found
        case _:
            raise KeyError(name)
    return found
