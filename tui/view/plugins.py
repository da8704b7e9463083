"""The table of views: who draws each task, judge, argument and protocol. Each is imported on first use.

Other modules reach this table through `tui.view.registry`, because it imports them.
"""

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from tui.view.cluster.details import Details
    from tui.view.pages.hall.tasks import HallView
    from tui.view.presenters.base import Presenter
    from tui.view.stages.tasks import TaskView
    from tui.view.stages.tasks.arguments import CaseView
    from tui.view.stages.tasks.judges import JudgeView


def task_view(kind: str) -> "TaskView":
    found: TaskView
    match kind:
        case "accuse":
            from tui.view.stages.tasks.accuse import VIEW as found
        case "ballots":
            from tui.view.stages.tasks.ballots import VIEW as found
        case "blame":
            from tui.view.stages.tasks.blame import VIEW as found
        case "cases":
            from tui.view.stages.tasks.cases import VIEW as found
        case "cluster":
            from tui.view.stages.tasks.cluster import VIEW as found
        case "dawn":
            from tui.view.stages.tasks.dawn import VIEW as found
        case "day":
            from tui.view.stages.tasks.day import VIEW as found
        case "exam" | "today":
            from tui.view.stages.tasks.exam import VIEW as found
        case "handover":
            from tui.view.stages.tasks.handover import VIEW as found
        case "inbox":
            from tui.view.stages.tasks.inbox import VIEW as found
        case "law":
            from tui.view.stages.tasks.law import VIEW as found
        case "orders":
            from tui.view.stages.tasks.orders import VIEW as found
        case "page":
            from tui.view.stages.tasks.page import VIEW as found
        case "plan":
            from tui.view.stages.tasks.plan import VIEW as found
        case "prove":
            from tui.view.stages.tasks.prove import VIEW as found
        case "race":
            from tui.view.stages.tasks.race import VIEW as found
        case "receipts":
            from tui.view.stages.tasks.receipts import VIEW as found
        case "rows":
            from tui.view.stages.tasks.rows import VIEW as found
        case "table":
            from tui.view.stages.tasks.table import VIEW as found
        case _:
            raise KeyError(kind)
    return found


def hall_view(kind: str) -> "HallView | None":
    """The slides of a task, if it needs its own."""
    found: HallView | None
    match kind:
        case "cases":
            from tui.view.pages.hall.tasks.cases import VIEW as found
        case "day":
            from tui.view.pages.hall.tasks.day import VIEW as found
        case "plan":
            from tui.view.pages.hall.tasks.plan import VIEW as found
        case "rows":
            from tui.view.pages.hall.tasks.rows import VIEW as found
        case _:
            return None
    return found


def judge_view(name: str) -> "JudgeView | None":
    found: JudgeView | None
    match name:
        case "changeover":
            from tui.view.stages.tasks.judges.changeover import VIEW as found
        case "gates":
            from tui.view.stages.tasks.judges.gates import VIEW as found
        case "letters":
            from tui.view.stages.tasks.judges.letters import VIEW as found
        case "lookalike":
            from tui.view.stages.tasks.judges.lookalike import VIEW as found
        case "lookups":
            from tui.view.stages.tasks.judges.lookups import VIEW as found
        case "offices":
            from tui.view.stages.tasks.judges.offices import VIEW as found
        case "play":
            from tui.view.stages.tasks.judges.play import VIEW as found
        case "silence":
            from tui.view.stages.tasks.judges.silence import VIEW as found
        case "slots":
            from tui.view.stages.tasks.judges.slots import VIEW as found
        case "tents":
            from tui.view.stages.tasks.judges.tents import VIEW as found
        case "theft":
            from tui.view.stages.tasks.judges.theft import VIEW as found
        case "tolls":
            from tui.view.stages.tasks.judges.tolls import VIEW as found
        case "watch":
            from tui.view.stages.tasks.judges.watch import VIEW as found
        case "ways":
            from tui.view.stages.tasks.judges.ways import VIEW as found
        case "worlds":
            from tui.view.stages.tasks.judges.worlds import VIEW as found
        case _:
            return None
    return found


def case_view(argument: str) -> "type[CaseView[Any]]":
    found: type[CaseView[Any]]
    match argument:
        case "bottlenecks":
            from tui.view.stages.tasks.arguments.bottlenecks import ValleyView as found
        case "chains":
            from tui.view.stages.tasks.arguments.chains import ChainView as found
        case "defaults":
            from tui.view.stages.tasks.arguments.defaults import NightOfBribes as found
        case "delays":
            from tui.view.stages.tasks.arguments.delays import NoticeView as found
        case "diagnosis":
            from tui.view.stages.tasks.arguments.diagnosis import ShipView as found
        case "evenings":
            from tui.view.stages.tasks.arguments.evenings import RepairView as found
        case "forgeries":
            from tui.view.stages.tasks.arguments.forgeries import ForgeryView as found
        case "idempotency":
            from tui.view.stages.tasks.arguments.idempotency import CallsView as found
        case "mixtures":
            from tui.view.stages.tasks.arguments.mixtures import ArmiesView as found
        case "nights":
            from tui.view.stages.tasks.arguments.nights import NightView as found
        case "quorums":
            from tui.view.stages.tasks.arguments.quorums import QuorumView as found
        case "rounds":
            from tui.view.stages.tasks.arguments.rounds import AttackView as found
        case "seals":
            from tui.view.stages.tasks.arguments.seals import LastLetterView as found
        case "sharding":
            from tui.view.stages.tasks.arguments.sharding import MusterView as found
        case "splicing":
            from tui.view.stages.tasks.arguments.splicing import LettersView as found
        case "stamps":
            from tui.view.stages.tasks.arguments.stamps import DiaryView as found
        case "timeouts":
            from tui.view.stages.tasks.arguments.timeouts import TowerView as found
        case "votes":
            from tui.view.stages.tasks.arguments.votes import PlannedVotes as found
        case _:
            raise KeyError(argument)
    return found


def presenter(machine_id: str) -> "type[Presenter] | None":
    found: type[Presenter] | None
    match machine_id:
        case "ben-or":
            from tui.view.presenters.ben_or import BenOrPresenter as found
        case "flood-set" | "early-deciding":
            from tui.view.presenters.flood_set import FloodSetPresenter as found
        case "gossip-membership":
            from tui.view.presenters.gossip_membership import GossipPresenter as found
        case "group-communication":
            from tui.view.presenters.group_communication import GroupPresenter as found
        case "heartbeats":
            from tui.view.presenters.heartbeats import HeartbeatPresenter as found
        case "interactive-consistency":
            from tui.view.presenters.interactive_consistency import InteractiveConsistencyPresenter as found
        case "lamport-mutex":
            from tui.view.presenters.lamport_mutex import MutexPresenter as found
        case "landing-slots":
            from tui.view.presenters.landing_slots import SlotPresenter as found
        case "lock-service":
            from tui.view.presenters.lock_service import LockPresenter as found
        case "majority-vote":
            from tui.view.presenters.majority_vote import MajorityVotePresenter as found
        case "messengers":
            from tui.view.presenters.messengers import MessengersPresenter as found
        case "oral-messages-on-graph":
            from tui.view.presenters.oral_messages_on_graph import GraphPresenter as found
        case "paxos":
            from tui.view.presenters.paxos import PaxosPresenter as found
        case "pbft":
            from tui.view.presenters.pbft import PbftPresenter as found
        case "phase-king":
            from tui.view.presenters.phase_king import PhaseKingPresenter as found
        case "publish-subscribe":
            from tui.view.presenters.publish_subscribe import PubSubPresenter as found
        case "raft":
            from tui.view.presenters.raft import RaftPresenter as found
        case "reliable-broadcast":
            from tui.view.presenters.reliable_broadcast import BroadcastPresenter as found
        case "remote-call":
            from tui.view.presenters.remote_call import RemoteCallPresenter as found
        case "ricart-agrawala":
            from tui.view.presenters.ricart_agrawala import RicartAgrawalaPresenter as found
        case "signed-messages":
            from tui.view.presenters.signed_messages import SignedPresenter as found
        case _:
            return None
    return found


def cluster_details(machine_id: str) -> "type[Details] | None":
    found: type[Details] | None
    match machine_id:
        case "paxos":
            from tui.view.presenters.paxos import PaxosDetails as found
        case "pbft":
            from tui.view.presenters.pbft import PbftDetails as found
        case "raft":
            from tui.view.presenters.raft import RaftDetails as found
        case "reliable-broadcast":
            from tui.view.presenters.reliable_broadcast import BroadcastDetails as found
        case "standing-orders":
            from tui.view.presenters.standing_orders import OrdersDetails as found
        case "typed-protocol":
            from tui.view.presenters.typed_protocol import ProtocolDetails as found
        case _:
            return None
    return found
