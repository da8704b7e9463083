/**
 * Steers the search toward lines that have not run, and toward the numbers that guard them.
 *
 * Short random runs never reach `if timeouts >= 50` or the end of `clock % 32`. So, like libFuzzer's value
 * profile, this watches how far apart the sides of each comparison are. It saves the runs that come closest,
 * and those that first reach a line, for other runs to go on from. An event that has brought a threshold closer
 * is repeated.
 * @module
 */

import { coverage } from "../language/coverage.js";
import { REQUEST, TIMER } from "../model/events.js";
import { rareRun } from "./archive.js";
import { ask, historyOf, newRequest } from "./clients.js";
import { SCHEDULES, STEERING } from "./tuning.js";

/** @import { Event } from "../model/events.js" */
/** @import { Entry } from "./archive.js" */
/** @import { Budget } from "./budget.js" */
/** @import { Random } from "./random.js" */
/** @import { Run } from "./run.js" */

/** A comparison whose sides began far apart. A distance of -1 means that they have crossed. */
class Threshold {
  /** @type {Map<number, Entry>} The cheapest run to each of the closest distances. */
  entries = new Map();

  /** @param {number} gap the first difference of its sides */
  constructor(gap) {
    this.sign = Math.sign(gap);
    this.first = this.closest = Math.abs(gap);
  }

  /**
   * Saves a run if it is among the closest to the threshold. Returns whether it is closer than any before.
   * @param {number} gap
   * @param {Run} run
   */
  note(gap, run) {
    const distance = Math.max(-1, gap * this.sign);
    const isCloser = distance < this.closest;
    if (distance >= this.first || distance >= this.closest + STEERING.distances) return false;
    const entry = this.entries.get(distance);
    if (!entry) this.entries.set(distance, { run: run.fork(), visits: 0 });
    else if (costOf(run) < costOf(entry.run)) entry.run = run.fork();
    if (!isCloser) return false;
    this.closest = distance;
    for (const each of this.entries.keys()) {
      if (each >= distance + STEERING.distances) this.entries.delete(each);
    }
    return true;
  }
}

/**
 * A run's length, plus a penalty for each client that it has used, since there are few of them.
 * @param {Run} run
 */
const costOf = (run) => run.length + STEERING.stepsPerClient * (run.state.history?.clients.length ?? 0);

export class Steering {
  /** @type {Map<number, Threshold>} */
  #thresholds = new Map();
  /** @type {Entry[]} */
  #newLines = [];
  /** The steps of the runs that went on from a saved one, and the budget's when the last of those began. */
  #steps = 0;
  #resumedAt = -1;

  /**
   * @param {Budget} budget
   * @param {Random} random
   */
  constructor(budget, random) {
    this.budget = budget;
    this.random = random;
  }

  /**
   * The next run, which is steered: a saved one if it is time for that, or else `usual()`.
   * @param {() => Run} usual
   */
  nextRun(usual) {
    const { budget } = this;
    if (this.#resumedAt >= 0) this.#steps += budget.steps - this.#resumedAt;
    const saved = this.#steps < STEERING.share * budget.steps ? this.#savedRun() : null;
    const run = saved ?? usual();
    this.#resumedAt = saved ? budget.steps : -1;
    run.isSteered = true;
    coverage.gaps.clear();
    return run;
  }

  #savedRun() {
    const { random } = this;
    const thresholds = [...this.#thresholds.values()].filter((each) => each.entries.size);
    if (thresholds.length && random.happens(STEERING.chanceOfThreshold)) {
      const entries = [...random.pick(thresholds).entries.values()];
      return random.pick(entries).run.fork();
    }
    // The lines that were reached last were the hardest to reach.
    const late = this.#newLines.slice(random.below(this.#newLines.length));
    return late.length ? rareRun(late, random) : null;
  }

  /**
   * Saves a run that has reached a new line or neared a threshold, and may repeat the event that got it closer.
   * Call this whenever a steered run could be resumed.
   * @param {Run} run
   */
  observe(run) {
    const event = run.lastStep?.event;
    if (this.#hasComeCloser(run) && event && !run.world.isTimely) this.#repeat(run, event);
  }

  /** @param {Run} run */
  #hasComeCloser(run) {
    let isCloser = false;
    if (coverage.hasNewBlock) this.#newLines.push({ run: run.fork(), visits: 0 });
    coverage.hasNewBlock = false;
    if (!coverage.gaps.size) return false;
    for (const [comparison, gap] of coverage.gaps) {
      const threshold = this.#thresholds.get(comparison);
      const distance = Math.abs(gap);
      if (threshold) isCloser = threshold.note(gap, run) || isCloser;
      else if (distance < STEERING.minGap || distance > STEERING.maxGap) coverage.isIgnored[comparison] = 1;
      else this.#thresholds.set(comparison, new Threshold(gap));
    }
    coverage.gaps.clear();
    return isCloser;
  }

  /**
   * @param {Run} run
   * @param {Event} event
   */
  #repeat(run, event) {
    const { network } = run;
    const mayStay = this.random.happens(STEERING.chanceOfDeliveriesInBetween) ? 0 : SCHEDULES.backlog - 2;
    for (let misses = 0; misses < STEERING.misses && this.#happenAgain(run, event);) {
      for (let left = SCHEDULES.backlog; left && network.inFlight.length > mayStay; left--) {
        run.deliver(/** @type {Event} */ (network.inFlight.shift()));
      }
      misses = this.#hasComeCloser(run) ? 0 : misses + 1;
    }
  }

  /**
   * Repeats an event: the same timer, or the same request by a new client. Returns whether that is possible.
   * @param {Run} run
   * @param {Event} event
   */
  #happenAgain(run, event) {
    if (run.network.inFlight.length >= SCHEDULES.backlog) return false;
    if (event.type === TIMER && run.state.timers.includes(event)) {
      run.handle(event);
      return true;
    }
    const row = event.type === REQUEST &&
      historyOf(run).service.requests.find((each) => each.includes(event.payload));
    const request = row ? newRequest(run, row.indexOf(event.payload)) : undefined;
    if (request) ask(run, event.receiver, request);
    return request !== undefined;
  }
}
