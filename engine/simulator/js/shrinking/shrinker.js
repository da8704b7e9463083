/**
 * Makes a failing plan short, by leaving out whatever the failure does not need (delta debugging).
 * @module
 */

import { FINISHES, VIOLATION } from "../model/calm.js";
import { BELL, DUE, MESSAGE, REQUEST, TIMER } from "../model/events.js";
import { ABANDONED } from "../model/goals.js";
import { NO_CRASH } from "../model/state.js";
import { has } from "../model/world.js";
import { Budget, OUT_OF_STEPS } from "../search/budget.js";
import { Recovery } from "../search/recovery.js";
import { Failure, Run } from "../search/run.js";
import { changed, wordsOf } from "../search/stories.js";
import { addTo } from "../search/traitors.js";
import { Follower, planOf } from "./plans.js";

/** @import { Payload } from "../model/events.js" */
/** @import { World } from "../model/world.js" */
/** @import { Plan, PlannedStep } from "./plans.js" */

/** The most steps that are replayed for one failing run. */
const SHRINKING_STEPS = 400_000;
/** The most steps of a plan for which more combinations of them are left out. */
const SHORT_PLAN = 60;
/** How many of the protocol's own values are tried in place of an odd one in the lies. */
const PLAIN_WORDS = 6;

/**
 * How a plan ends, by `recover` unless it breaks a goal.
 * @param {Follower} follower
 * @param {Plan} plan
 * @param {(run: Run) => number} recover
 */
function outcomeOf(follower, plan, recover) {
  try {
    follower.follow(plan);
    return recover(follower.run);
  } catch (error) {
    if (error instanceof Failure) return VIOLATION;
    if (error === ABANDONED) return FINISHES;
    throw error;
  }
}

/**
 * The run of a plan, and how it ends. If its recovery breaks a goal, that is part of the run.
 * @param {World} world
 * @param {Plan} plan
 */
function replayed(world, plan) {
  const run = new Run(world, new Budget(world.machine, Infinity, Infinity));
  return { run, outcome: outcomeOf(new Follower(run), plan, (each) => new Recovery(true).outcome(each)) };
}

/**
 * A shorter plan, whose outcome is at least as clear. Null if it does not fail.
 * @param {World} world
 * @param {Plan} plan
 * @returns {Plan | null}
 */
export function shortened(world, plan) {
  const { run, outcome } = replayed(world, plan);
  if (outcome === FINISHES) {
    if (world.hasBursts || !world.setup.allowsBursts) return null;
    world.hasBursts = true; // Only a failure that needs many waiting clients gets them.
    return shortened(world, plan);
  }
  const shrinker = new Shrinker(run, outcome);
  const whole = shrinker.plan;
  try {
    shrinker.shrink();
  } catch (error) {
    if (error !== OUT_OF_STEPS) throw error;
  }
  if (shrinker.plan === whole) return whole;
  const short = replayed(world, shrinker.plan);
  // The shrinker's limits are short, so its plan was only slow.
  if (short.outcome === FINISHES) return planOf(run);
  return short.outcome > outcome ? shortened(world, planOf(short.run)) : planOf(short.run);
}

class Shrinker {
  #recovery = new Recovery(true);

  /**
   * @param {Run} run
   * @param {number} outcome
   */
  constructor(run, outcome) {
    this.world = run.world;
    this.outcome = outcome;
    this.budget = new Budget(run.world.machine, SHRINKING_STEPS);
    this.plan = planOf(run);
  }

  shrink() {
    const coarse = () => {
      this.#leaveOutKinds();
      this.#leaveOutSteps();
      this.#leaveOutCrashes();
      while (this.#tryWithoutAny(this.#groupsOfTimeouts()));
    };
    const stages = [
      coarse,
      () => this.#leaveOutPairs(),
      () => this.#leaveOutAfterRelinking(),
      () => this.#leaveOutRounds(),
    ];
    // A finer stage is tried only if the ones before it change nothing.
    for (let at = 0; at < stages.length;) {
      const before = this.plan;
      stages[at]();
      at = this.plan === before ? at + 1 : 0;
    }
    if (this.world.hasOpenLies) {
      this.#preferPlainWords();
      this.#preferPlainLies();
    }
  }

  /**
   * Keeps this plan if it still fails.
   * @param {Plan} plan
   */
  #try(plan) {
    const follower = new Follower(new Run(this.world, this.budget));
    const recover = (/** @type {Run} */ run) =>
      this.outcome === VIOLATION ? FINISHES : this.#recovery.outcome(run, 1);
    const fails = outcomeOf(follower, plan, recover) >= this.outcome;
    if (fails) this.plan = follower.taken;
    return fails;
  }

  /** @param {Iterable<PlannedStep>} steps */
  #tryWithout(steps) {
    const ids = new Set(Array.from(steps, (each) => each.id));
    const fewer = this.plan.filter(({ id, event }) => !ids.has(id) || event.type === BELL);
    return fewer.length < this.plan.length && this.#try(fewer);
  }

  /**
   * Leaves out the first group of steps that the failure does not need. Returns whether there is one.
   * @param {Iterable<Plan>} groups
   */
  #tryWithoutAny(groups) {
    for (const group of groups) if (this.#tryWithout(group)) return true;
    return false;
  }

  /**
   * The steps with each key.
   * @param {(step: PlannedStep) => unknown} keyOf undefined for those to skip
   */
  #groupsBy(keyOf) {
    /** @type {Map<unknown, Plan>} */
    const groups = new Map();
    for (const step of this.plan) if (keyOf(step) !== undefined) addTo(groups, keyOf(step), step);
    return [...groups.values()];
  }

  /**
   * Tries to remove all steps in which one process reads one kind of message. That clears most of an outage.
   */
  #leaveOutKinds() {
    const keyOf = (/** @type {PlannedStep} */ { event: { type, receiver, payload } }) =>
      type === MESSAGE || type === REQUEST || type === TIMER ? `${receiver} ${payload.kind}` : undefined;
    for (const group of this.#groupsBy(keyOf)) this.#tryWithout(group);
  }

  /**
   * Tries to remove stretches of steps: large ones first, and from the end, since few steps depend on those.
   */
  #leaveOutSteps() {
    for (let size = this.plan.length >> 1 || 1; size; size >>= 1) {
      const steps = this.plan;
      const stride = size > 8 || steps.length > SHORT_PLAN ? size : 1;
      for (let start = Math.floor((steps.length - 1) / stride) * stride; start >= 0; start -= stride) {
        this.#tryWithout(steps.slice(start, start + size));
      }
    }
  }

  #leaveOutCrashes() {
    for (const crashing of this.plan.filter((each) => each.crash !== NO_CRASH).reverse()) {
      if (this.plan.includes(crashing)) {
        this.#try(this.plan.map((each) => each === crashing ? { ...each, crash: NO_CRASH } : each));
      }
    }
  }

  /** Sets of timeouts to remove, largest first. A pair of sets keeps two rivals' attempts in order. */
  *#groupsOfTimeouts() {
    const timeouts = this.#groupsBy(({ event }) => event.type === TIMER ? event.receiver : undefined);
    for (let size = Math.max(0, ...timeouts.map((own) => own.length)); size; size >>= 1) {
      const pieces = timeouts.map((own) =>
        Array.from({ length: Math.ceil(own.length / size) }, (_, at) => own.slice(at * size, (at + 1) * size))
      );
      yield* pieces.flat();
      for (const [these, those] of pairsOf(pieces)) {
        for (const one of these) for (const other of those) yield one.concat(other);
      }
    }
  }

  /**
   * Tries to remove pairs of steps. Two steps may only be needed because of each other, such as two requests
   * that keep two logs level. Whatever follows from a step goes with it, so only the steps that read no message
   * are tried.
   */
  #leaveOutPairs() {
    if (this.plan.length <= SHORT_PLAN) {
      this.#tryWithoutAny(pairsOf(this.plan.filter((each) => !each.origin && each.event.type !== DUE)));
    }
  }

  /**
   * Links each step to the message that it really reads, and tries to remove single steps. After many cuts, a
   * step may read another message than its plan says, which hides needless steps.
   */
  #leaveOutAfterRelinking() {
    const before = this.plan;
    const whole = this.plan = this.#asItRuns(before);
    for (const step of whole.toReversed()) this.#tryWithout([step]);
    if (this.#asItRuns(this.plan).length >= whole.length) this.plan = before;
  }

  /**
   * Removes a lease, ballot or term that times out unused. The next one begins with that timeout, and a plain
   * cut would lose it too. So its steps adapt, and read the messages of the round that was cut short.
   */
  #leaveOutRounds() {
    if (this.plan.length > SHORT_PLAN) return;
    const whole = this.#asItRuns(this.plan);
    for (const fewer of cutsUpToTimeouts(whole)) {
      const adapted = this.#asItRuns(fewer, true);
      if (adapted.length < whole.length && this.#try(adapted)) return;
    }
  }

  /** @param {Plan} plan */
  #asItRuns(plan, adapts = false) {
    const follower = new Follower(new Run(this.world, this.budget), adapts);
    outcomeOf(follower, plan, () => FINISHES);
    return planOf(follower.run);
  }

  /** @param {PlannedStep} step */
  #isLie = ({ event }) => event.type === MESSAGE && has(this.world.traitors, event.sender);

  /** @param {(step: PlannedStep) => Payload} payloadOf the new one for each lie */
  #tryLies(payloadOf) {
    const lieFor = (/** @type {PlannedStep} */ step) =>
      this.world.events.between(step.event.sender, step.event.receiver, payloadOf(step));
    return this.#try(this.plan.map((step) => this.#isLie(step) ? { ...step, event: lieFor(step) } : step));
  }

  /**
   * Tries ordinary values in place of the odd ones in lies. An odd value would look like the cause of the
   * failure, even where any other would do.
   */
  #preferPlainWords() {
    const { world } = this;
    const plain = [...new Set(world.forged.flatMap((each) => wordsOf(each, world)))];
    const told = this.plan.filter(this.#isLie).flatMap(({ event }) => wordsOf(event.payload, world));
    for (const odd of new Set(told)) {
      before(plain, odd).slice(0, PLAIN_WORDS).some((word) =>
        this.#tryLies(({ event }) => changed(event.payload, [[odd, word]], world))
      );
    }
  }

  /**
   * Tries an earlier forged message in place of each lie. The forged messages begin with the shortest of those
   * that a loyal process could send.
   */
  #preferPlainLies() {
    for (const { id, event: { payload } } of this.plan.filter(this.#isLie)) {
      const plainer = before(this.world.forged, payload).filter((each) => each.kind === payload.kind);
      plainer.some((other) => this.#tryLies((step) => step.id === id ? other : step.event.payload));
    }
  }
}

/**
 * A plan without each stretch of steps that ends with a timeout. Late and long stretches come first.
 * @param {Plan} plan
 * @returns {Generator<Plan>}
 */
function* cutsUpToTimeouts(plan) {
  for (let end = plan.length; end > 0; end--) {
    if (plan[end - 1].event.type !== TIMER) continue;
    for (let start = 0; start < end; start++) {
      if (plan[start].event.type !== DUE) yield plan.toSpliced(start, end - start);
    }
  }
}

/**
 * The items before one, or all if it is not there.
 * @template T
 * @param {T[]} items
 * @param {T} item
 */
const before = (items, item) => items.includes(item) ? items.slice(0, items.indexOf(item)) : items;

/**
 * @template T
 * @param {T[]} items
 * @returns {Generator<[T, T]>}
 */
function* pairsOf(items) {
  for (const [at, one] of items.entries()) for (const other of items.slice(at + 1)) yield [one, other];
}
