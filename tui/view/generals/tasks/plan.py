"""The view of the task "plan": the knobs, the result, and the plans submitted so far."""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any, Final

from engine.model.run import Run
from engine.util.grammar import amount, upper
from levels.format.build_model import build
from levels.format.plan_tables import TICK, Knob
from levels.generals.judges import Outcome
from levels.generals.tasks.plan import Plan, PlanState
from levels.key_text import KeyText
from levels.phrases import shown
from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Board, Panel
from tui.view.board.scene import Scene, scene_of
from tui.view.draw.body import Body, Prose
from tui.view.draw.field import Roads
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import Line, Tone
from tui.view.draw.rows import Rows
from tui.view.generals.judges import judge_view, known_facts
from tui.view.generals.panels import log, timeline, votes
from tui.view.generals.plans import army, post, roads
from tui.view.generals.plans import bands as plan_bands
from tui.view.generals.plans.draft import Draft
from tui.view.generals.plans.road_loads import loads_of
from tui.view.stage import goal
from tui.view.stage import messages as messages_panel
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.optional import growth_charts as growth
from tui.view.stage.task_view import TaskView
from tui.view.stage.visibility import full_visibility

HELP = KeyText("The settings of your plan. {Cycle} changes the one under the cursor; {act} submits the plan.")
RESULT_HELP = "The result of your current plan."
UNSEEN = "Submit the plan to see its result."
MISSED = "This plan misses the goal."
NO_RUN = "A run appears once a plan has been tested."
ROADS_HELP = "The camps around the city, and the roads between them in your current plan."
TRIED_HELP = "The plans you submitted and their results, latest first."

TRIED_SPACE = (38, 4)

MAX_VOTES_HEIGHT = 8
"""The maximum height of the Votes panel beside a plan whose result is still hidden."""

EVENING_SPACE = {"votes": (40, 8), "chronicle": (60, 5)}
"""The columns and lines to reserve for the panels of a sample run, by id."""

_TRIES_BEFORE_DOUBT: Final = 3


def board(snapshot: Snapshot, task: Plan) -> Board:
    now: PlanState = snapshot.run.now
    current = task.picks_of(snapshot.drafts if snapshot.batch else {}, now)
    submitted = bool(now.handed) and current == now.handed[-1]
    live = task.previews(snapshot.forecast)
    outcome = task.outcome(current) if live or submitted else None
    run = None if outcome is None else task.example(current)
    result, roads = _outcome_panel(task, outcome, submitted), _roads(task, current)
    if snapshot.claimed:
        result = replace(result, title="Outcome", body=Prose((Line("No plan reaches this goal.", "loyal"),)))
    knobs = _knobs(snapshot, task, current)
    if outcome is not None and outcome.holds and not snapshot.over:
        snapshot = replace(snapshot, why=f"{task.judge_.verdicts[True]}, so submit it")
    # Where a wrong plan costs a star, the last run stays in view as evidence.
    recalled = outcome is None and task.terms.strict
    if recalled and now.handed:
        run = task.example(now.handed[-1])
    blank = run is None and not (recalled and not now.handed)
    sample = {panel.id: panel for panel in _sample_run_panels(snapshot, task, run, blank)}
    tried = _attempts_panel(task, now, current) if task.judge_.listed else None
    vote_panel = sample.pop("votes", None) if _shows_votes(task) and roads is None else None
    if vote_panel is not None and recalled:
        title = "Votes after the last plan" if now.handed else "Votes without your plan"
        vote_panel = replace(vote_panel, title=title, slot="low", plans=_space(task))
    elif vote_panel is not None:
        # The votes explain a live result, and are then more useful than the empty list of failed plans.
        vote_panel = replace(vote_panel, slot="low", plans=_space(task))
        tried = tried and (tried if task.terms.strict else as_tab(tried))
    cost, snapshot = _cost(snapshot, task), replace(snapshot, spent={})
    panels = [
        knobs,
        roads,
        result if roads is None else replace(result, slot="low"),
        vote_panel,
        tried,
        _growth(task, current),
        as_tab(goal.panel(snapshot, None, [("cost", cost)] if cost else ())),
        *sample.values(),
    ]
    status = _status(task, outcome, snapshot.over, snapshot.terms, live)
    return assemble_board(snapshot, None, panels, status, told=cost and f"uses {cost}")


def build_scene(snapshot: Snapshot, task: Plan) -> Scene:
    """The judge's own picture if the knobs fit it, or else one that suits the protocol."""
    draft = Draft(snapshot)
    own = judge_view(task.judge_).build(draft)
    view = own or roads.build(draft) or army.build(draft) or post.build(draft)
    scene = scene_of(view, headline=view.headline, cause=view.cause, story=view.story, covers=view.covers)
    nudge = task.stage.text and task.stage.text.lost
    if task.stage.goal.expect == "impossible" and len(set(snapshot.run.now.handed)) >= _TRIES_BEFORE_DOUBT:
        nudge = nudge or "Can any plan work?"
    return (
        scene.narrated(cause=f"{scene.narration.cause} {nudge}")
        if nudge and scene.narration.cause and draft.judged
        else scene
    )


def _knobs(snapshot: Snapshot, task: Plan, current: tuple[int, ...]) -> Panel:
    open_ = bool(snapshot.batch)
    labels = tuple(knob.labels[pick] for knob, pick in zip(task.knobs, current, strict=True))
    drawn = judge_view(task.judge_).knobs(task.judge_, labels, open_)
    if drawn is not None:
        return Panel("plan", "Plan", drawn, "main", HELP, first=True)
    rows = []
    for place, (knob, label) in enumerate(zip(task.knobs, labels, strict=True)):
        text = ("[x]" if label == TICK[1] else "[ ]") if knob.tick else shown(label)
        why = f"{upper(knob.title)}: {shown(label)}."
        rows.append(choice_row((knob.title, text, _price(task, knob)), place, label, knob.labels, why, open_))
    facts = list(known_facts(task.judge_))
    if loads := loads_of(task.setting(current)):
        facts += loads.summary
    body = Rows((), tuple(rows), above=tuple(map(Line, facts)))
    # Reserve room for the longest label, because truncated options can look the same.
    longest = tuple(
        row
        if knob.tick
        else replace(row, cells=(row.cells[0], shown(max(knob.labels, key=len)), *row.cells[2:]))
        for row, knob in zip(rows, task.knobs, strict=True)
    )
    space = (Rows((), longest).natural_width(UNICODE), len(rows))
    return Panel("plan", "Plan", body, "main", HELP, first=True, plans=space)


def _price(task: Plan, knob: Knob) -> str:
    """The price of a checkbox knob; "" for any other."""
    cost = task.price(knob)
    return amount(cost, task.terms.unit) if knob.tick and cost else ""


def _roads(task: Plan, current: tuple[int, ...]) -> Panel | None:
    """The map of the plan's roads; None if the network is fully connected."""
    edges = task.setting(current).scenario.get("edges")
    if not edges:
        return None
    names = build(task.stage.scenario).machine.names
    body = Roads(tuple(names), tuple((a, b) for a, b in edges))
    return Panel("roads", "The roads", body, "side", ROADS_HELP)


def _growth(task: Plan, current: tuple[int, ...]) -> Panel | None:
    """A chart of messages by generals and by rounds; None unless the plan pays per message."""
    scenario = task.setting(current).scenario
    sets = {knob.sets for knob in task.knobs}
    if task.terms.price.keys() != {"values"} or sets != {"generals", "depth"}:
        return None
    army = task.stage.scenario.protocol, scenario["generals"], scenario["depth"]
    return (
        growth.panel((growth.by_generals(*army), growth.by_rounds(*army))) if army[0] in growth.NAMES else None
    )


def _cost(snapshot: Snapshot, task: Plan) -> str:
    """The plan's cost and budget, as in "85 of 300 gold"; "" if the cost is hidden or there is none."""
    if not snapshot.spent:
        return ""
    cost, purse = sum(snapshot.spent.values()), task.terms.purse
    unit = task.terms.unit
    return f"{cost:,} of {amount(purse, unit)}" if isinstance(purse, int) else amount(cost, unit)


def _shows_votes(task: Plan) -> bool:
    """Whether to show the votes beside the plan. A long table would crowd out more important panels."""
    return task.terms.live or (task.terms.strict and _space(task)[1] <= MAX_VOTES_HEIGHT)


def _space(task: Plan) -> tuple[int, int]:
    """The columns and lines for the votes of the largest army that the plan can have."""
    sizes = [int(knob.labels[-1]) for knob in task.knobs if knob.sets == "generals"]
    sizes += [int(choice.set.get("generals", 0)) for knob in task.knobs for choice in knob.choices]
    most = max(sizes, default=task.stage.scenario.processes)
    # On a small screen more lines would push the votes off the screen.
    return (EVENING_SPACE["votes"][0], min(most + 2, 11))


def _outcome_panel(task: Plan, outcome: Outcome | None, submitted: bool) -> Panel:
    """The verdict. The reason why a submitted plan failed is left to the story."""
    title = "Outcome"
    body: Body = Prose((Line(UNSEEN, "muted"),))
    if outcome is not None:
        title = f"{title}: {outcome.verdict or task.judge_.verdicts[outcome.holds]}"
        tone: Tone = "loyal" if outcome.holds else "lie"
        line = Line(MISSED if submitted and not outcome.holds else outcome.why, tone)
        own = None if outcome.details is None else judge_view(task.judge_).result(outcome.details, outcome)
        body = own or Prose((line,))
    return Panel("comes", title, body, "side", RESULT_HELP, plans=judge_view(task.judge_).space(task.judge_))


def _attempts_panel(task: Plan, now: PlanState, current: tuple[int, ...]) -> Panel:
    lines: list[Line] = []
    for picks in dict.fromkeys(reversed(now.handed)):
        cost = f" ({amount(task.cost(picks), task.terms.unit)})" if task.terms.price else ""
        lines.append(Line(f"{task.judge_.named(task.setting(picks))}{cost}:"))
        outcome = task.outcome(picks)
        # The story already gives the reason for the plan on the board.
        told = picks == current == now.handed[-1]
        why = outcome.verdict or task.judge_.verdicts[outcome.holds] if told else outcome.why
        lines.append(Line(f"  {why}", "muted"))
    drawn = judge_view(task.judge_).history(task.judge_, [task.setting(picks) for picks in now.handed])
    body = drawn or Prose(tuple(lines) or (Line("You have not submitted a plan yet.", "muted"),))
    return Panel("tried", "Tried", body, "low", TRIED_HELP, plans=TRIED_SPACE)


def _sample_run_panels(snapshot: Snapshot, task: Plan, run: Run[Any] | None, blank: bool) -> Iterable[Panel]:
    """The panels for a run, by default that of the initial plan. If `blank`, they only keep their places."""
    try:
        run = run or task.judge_.baseline_run(task.setting(task.start))
    except ValueError:
        return ()
    if run is None:
        return ()
    panels = _run_panels(snapshot, task, run)
    if blank:
        panels = [replace(panel, body=Prose((Line(NO_RUN, "muted"),))) for panel in panels]
    # Not all protocols have votes, and changing a knob must not add or remove a panel.
    fixed = not any("protocol" in choice.set for knob in task.knobs for choice in knob.choices)
    return [panel for panel in panels if fixed or panel.id != "votes"]


def _run_panels(snapshot: Snapshot, task: Plan, run: Run[Any]) -> list[Panel]:
    sight = replace(full_visibility(snapshot, run), wording=judge_view(task.judge_).wording(run))
    panels = [votes.panel(sight), timeline.map_panel(sight), timeline.timeline_panel(sight), log.panel(sight)]
    # Against random losses there is no attack to replay, while the picture may show a bad evening.
    which = "if none is caught" if "loss" in task.setting(task.start).enemy else "in a sample run"
    messages = replace(messages_panel.panel(sight), title=f"Messages, {which}")
    # Runs differ in length, but the layout must not change.
    return [*(replace(p, slot="more", plans=EVENING_SPACE.get(p.id)) for p in panels if p), messages]


def _status(task: Plan, outcome: Outcome | None, over: bool, terms: str, live: bool) -> str:
    """The instructions for the status line. The Outcome panel explains the result."""
    if outcome is not None and over:
        return outcome.why
    if outcome is not None and outcome.holds:
        return KeyText(f"{upper(task.judge_.verdicts[True])}: {{act}} submits the plan.")
    lost = "A failed plan costs a star." if task.hands_in else "A failed plan costs nothing."
    if len(task.knobs) == 1 and task.knobs[0].choices:
        choose = "Choose an answer; {act} submits it."
        return KeyText(choose if live or terms else f"{choose} {lost}")
    if terms:
        lost = "{Act} submits it."
    numbers = any(labels[0].isdecimal() for labels in task.labels)
    change = "{Left-right} change the value" if numbers else "{Cycle} changes your choice"
    return KeyText(f"{change}; you see the result at once." if live else f"{change}. {lost}")


VIEW = TaskView(board, build_scene=build_scene, build_bands=plan_bands.build)
