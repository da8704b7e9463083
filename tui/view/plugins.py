"""The table of views: who draws each task, judge, argument and protocol. Each is imported on first use.

Other modules reach this table through `tui.view.stage.registry`, because it imports them.
"""

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from tui.view.generals.arguments import CaseView
    from tui.view.generals.judges import JudgeView
    from tui.view.hall.task_view import HallView
    from tui.view.stage.presenter import Presenter
    from tui.view.stage.task_view import TaskView
    from tui.view.war_room.details import Details


def task_view(kind: str) -> "TaskView":
    found: TaskView
    match kind:
        case "accuse":
            from tui.view.generals.tasks.accuse import VIEW as found
        case "ballots":
            from tui.view.generals.tasks.ballots import VIEW as found
        case "blame":
            from tui.view.generals.tasks.blame import VIEW as found
        case "cases":
            from tui.view.generals.tasks.cases import VIEW as found
        case "cluster":
            from tui.view.protocols.raft_task import VIEW as found
        case "dawn":
            from tui.view.generals.tasks.dawn import VIEW as found
        case "day":
            from tui.view.generals.tasks.day import VIEW as found
        case "exam" | "today":
            from tui.view.generals.tasks.exam import VIEW as found
        case "handover":
            from tui.view.generals.tasks.handover import VIEW as found
        case "inbox":
            from tui.view.generals.tasks.inbox import VIEW as found
        case "law":
            from tui.view.generals.tasks.law import VIEW as found
        case "orders":
            from tui.view.cards.task import VIEW as found
        case "page":
            from tui.view.typed.task import VIEW as found
        case "plan":
            from tui.view.generals.tasks.plan import VIEW as found
        case "prove":
            from tui.view.generals.tasks.prove import VIEW as found
        case "race":
            from tui.view.generals.tasks.race import VIEW as found
        case "receipts":
            from tui.view.generals.tasks.receipts import VIEW as found
        case "rows":
            from tui.view.generals.tasks.rows import VIEW as found
        case "table":
            from tui.view.generals.tasks.table import VIEW as found
        case _:
            raise KeyError(kind)
    return found


def hall_view(kind: str) -> "HallView | None":
    """The slides of a task, if it needs its own."""
    found: HallView | None
    match kind:
        case "cases":
            from tui.view.hall.tasks.cases import VIEW as found
        case "day":
            from tui.view.hall.tasks.day import VIEW as found
        case "plan":
            from tui.view.hall.tasks.plan import VIEW as found
        case "rows":
            from tui.view.hall.tasks.rows import VIEW as found
        case _:
            return None
    return found


def judge_view(name: str) -> "JudgeView | None":
    found: JudgeView | None
    match name:
        case "changeover":
            from tui.view.generals.judges.changeover import VIEW as found
        case "gates":
            from tui.view.generals.judges.gates import VIEW as found
        case "letters":
            from tui.view.generals.judges.letters import VIEW as found
        case "lookalike":
            from tui.view.generals.judges.lookalike import VIEW as found
        case "lookups":
            from tui.view.generals.judges.lookups import VIEW as found
        case "offices":
            from tui.view.generals.judges.offices import VIEW as found
        case "play":
            from tui.view.generals.judges.play import VIEW as found
        case "silence":
            from tui.view.generals.judges.silence import VIEW as found
        case "slots":
            from tui.view.generals.judges.slots import VIEW as found
        case "tents":
            from tui.view.generals.judges.tents import VIEW as found
        case "theft":
            from tui.view.generals.judges.theft import VIEW as found
        case "tolls":
            from tui.view.generals.judges.tolls import VIEW as found
        case "watch":
            from tui.view.generals.judges.watch import VIEW as found
        case "ways":
            from tui.view.generals.judges.ways import VIEW as found
        case "worlds":
            from tui.view.generals.judges.worlds import VIEW as found
        case _:
            return None
    return found


def case_view(argument: str) -> "type[CaseView[Any]]":
    found: type[CaseView[Any]]
    match argument:
        case "bottlenecks":
            from tui.view.generals.arguments.bottlenecks import ValleyView as found
        case "chains":
            from tui.view.generals.arguments.chains import ChainView as found
        case "defaults":
            from tui.view.generals.arguments.defaults import NightOfBribes as found
        case "delays":
            from tui.view.generals.arguments.delays import NoticeView as found
        case "diagnosis":
            from tui.view.generals.arguments.diagnosis import ShipView as found
        case "evenings":
            from tui.view.generals.arguments.evenings import RepairView as found
        case "forgeries":
            from tui.view.generals.arguments.forgeries import ForgeryView as found
        case "idempotency":
            from tui.view.generals.arguments.idempotency import CallsView as found
        case "mixtures":
            from tui.view.generals.arguments.mixtures import ArmiesView as found
        case "nights":
            from tui.view.generals.arguments.nights import NightView as found
        case "quorums":
            from tui.view.generals.arguments.quorums import QuorumView as found
        case "rounds":
            from tui.view.generals.arguments.rounds import RoundsView as found
        case "seals":
            from tui.view.generals.arguments.seals import LastLetterView as found
        case "sharding":
            from tui.view.generals.arguments.sharding import MusterView as found
        case "splicing":
            from tui.view.generals.arguments.splicing import LettersView as found
        case "stamps":
            from tui.view.generals.arguments.stamps import DiaryView as found
        case "timeouts":
            from tui.view.generals.arguments.timeouts import TowerView as found
        case "votes":
            from tui.view.generals.arguments.votes import PlannedVotes as found
        case _:
            raise KeyError(argument)
    return found


def presenter(machine_id: str) -> "type[Presenter] | None":
    found: type[Presenter] | None
    match machine_id:
        case "ben-or":
            from tui.view.protocols.ben_or import BenOrPresenter as found
        case "flood-set" | "early-deciding":
            from tui.view.protocols.flood_set import FloodSetPresenter as found
        case "gossip-membership":
            from tui.view.protocols.gossip_membership import GossipPresenter as found
        case "group-communication":
            from tui.view.protocols.group_communication import GroupPresenter as found
        case "heartbeats":
            from tui.view.protocols.heartbeats import HeartbeatPresenter as found
        case "interactive-consistency":
            from tui.view.protocols.interactive_consistency import InteractiveConsistencyPresenter as found
        case "lamport-mutex":
            from tui.view.protocols.lamport_mutex import MutexPresenter as found
        case "landing-slots":
            from tui.view.protocols.landing_slots import SlotPresenter as found
        case "lock-service":
            from tui.view.protocols.lock_service import LockPresenter as found
        case "majority-vote":
            from tui.view.protocols.majority_vote import MajorityVotePresenter as found
        case "messengers":
            from tui.view.protocols.messengers import MessengersPresenter as found
        case "oral-messages-on-graph":
            from tui.view.protocols.oral_messages_on_graph import GraphPresenter as found
        case "paxos":
            from tui.view.protocols.paxos import PaxosPresenter as found
        case "pbft":
            from tui.view.protocols.pbft import PbftPresenter as found
        case "phase-king":
            from tui.view.protocols.phase_king import PhaseKingPresenter as found
        case "publish-subscribe":
            from tui.view.protocols.publish_subscribe import PubSubPresenter as found
        case "raft":
            from tui.view.protocols.raft import RaftPresenter as found
        case "reliable-broadcast":
            from tui.view.protocols.reliable_broadcast import BroadcastPresenter as found
        case "remote-call":
            from tui.view.protocols.remote_call import RemoteCallPresenter as found
        case "ricart-agrawala":
            from tui.view.protocols.ricart_agrawala import RicartAgrawalaPresenter as found
        case "signed-messages":
            from tui.view.protocols.signed_messages import SignedPresenter as found
        case _:
            return None
    return found


def cluster_details(machine_id: str) -> "type[Details] | None":
    found: type[Details] | None
    match machine_id:
        case "paxos":
            from tui.view.protocols.paxos import PaxosDetails as found
        case "pbft":
            from tui.view.protocols.pbft import PbftDetails as found
        case "raft":
            from tui.view.protocols.raft import RaftDetails as found
        case "reliable-broadcast":
            from tui.view.protocols.reliable_broadcast import BroadcastDetails as found
        case "standing-orders":
            from tui.view.protocols.standing_orders import OrdersDetails as found
        case "typed-protocol":
            from tui.view.protocols.typed_protocol import ProtocolDetails as found
        case _:
            return None
    return found
