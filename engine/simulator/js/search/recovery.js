/**
 * Checks that the work gets done once the faults stop (liveness), as in `recovery.py`.
 *
 * The enemy's last act may be to kill some processes. Messages that are under way then are lost, if the network
 * can lose them, and the rest of the run is calm. Asking for more would be asking for what FLP proves
 * impossible.
 * @module
 */

import { coverage, LOOKING_AHEAD, RUNNING } from "../language/coverage.js";
import { list } from "../language/values.js";
import { CalmRun, ENDLESS, FINISHES, VIOLATION } from "../model/calm.js";
import { bitsOf } from "../model/world.js";
import { Failure } from "./run.js";
import { RECOVERY } from "./tuning.js";

/** @import { Run } from "./run.js" */

/** Checks whether the runs of one world recover once the faults stop, and caches the states that do. */
export class Recovery {
  /** @type {Set<number>} */
  #finishing = new Set();
  /** The steps until work was done, and those for which it was watched afterwards. */
  steps = 0;
  #watched = 0;

  /**
   * Creates a checker. If it `alwaysWatches`, watching finished work is not limited to a share of the steps.
   */
  constructor(alwaysWatches = false) {
    this.alwaysWatches = alwaysWatches;
  }

  /**
   * How a run ends if the faults stop now. If that breaks a goal, its steps are taken in `run`, which throws.
   * @param {Run} run
   * @param {number} patience multiplies the time that it gets
   */
  outcome(run, patience = run.world.rules.patience) {
    const { rules, faults } = run.world;
    const key = keyOf(run);
    const earned = rules.timeoutsPerStep * run.length;
    if (key && this.#finishing.has(key)) return FINISHES;
    const mayWatch = this.alwaysWatches || this.#watched <= RECOVERY.watchedShare * run.budget.steps;
    const calm = new CalmRun(run.state, faults.asynchronous ? [] : run.network.inFlight);
    coverage.purpose = RUNNING;
    const outcome = calm.follow({
      timeouts: Math.floor(
        patience * Math.max(rules.maxTimeouts, earned) / (run.state.history ? rules.serviceHurry : 1),
      ),
      messages: patience * Math.max(rules.maxMessages, earned),
      steps: rules.patientSteps,
      watched: mayWatch ? rules.watchedSteps : 0,
    }, run.budget);
    coverage.purpose = LOOKING_AHEAD;
    const steps = calm.events.length;
    const watched = calm.doneAt < 0 ? 0 : steps - calm.doneAt;
    this.steps += steps - watched;
    this.#watched += watched;
    if (outcome === VIOLATION) {
      // A short fault has left work undone for so long that a log has filled up. The enemy has not filled it.
      if (calm.isOutOfRoom && run.length <= rules.longRun && rules.longRun < run.length + steps) return ENDLESS;
      for (const event of calm.events) run.do(event);
    }
    const isInconclusive = outcome === ENDLESS && steps > rules.patientSteps && earned > rules.maxTimeouts;
    if (outcome !== FINISHES && !isInconclusive) {
      run.budget.steps += steps;
      return outcome;
    }
    if (key && mayWatch) this.#finishing.add(key);
    run.budget.spend(steps);
    return FINISHES;
  }

  /**
   * Throws a `Failure` if a copy of the run does not recover without these processes.
   * @param {Run} run
   * @param {number[]} dead
   */
  check(run, dead = []) {
    const copy = run.fork();
    for (const process of dead) if (copy.mortals.includes(process)) copy.cause(process, "death");
    if (this.outcome(copy)) throw new Failure(copy);
  }
}

/**
 * A hash of all that a recovery depends on, unless that includes messages or a history, which are rarely the
 * same twice.
 */
function keyOf(/** @type {Run} */ { world, state: { locals, timers, down, history } }) {
  return world.faults.asynchronous && !history
    ? list([down, bitsOf(timers.map((each) => each.receiver)), ...locals]).hash
    : null;
}
