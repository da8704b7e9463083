/**
 * Limits a job by work, so that its result is the same on every machine.
 * @module
 */

import { allocated } from "../language/values.js";
import { BUDGET } from "./tuning.js";

/** Thrown when a budget is used up. */
export const OUT_OF_STEPS = Symbol("out of steps");

export class Budget {
  steps = 0;
  /** The number of steps beyond which a run is abandoned. */
  longestRun = Infinity;
  /** The limit on new strings. Making one counts as one operation, but takes as long as dozens of others. */
  maxStrings = Infinity;
  /** The most that any one run has used, as in Python's `Reach`. */
  reach = { steps: 0, clients: 0, crashes: 0, deaths: 0 };

  /**
   * @param {import("../model/machine.js").Machine} machine
   * @param {number} limit
   */
  constructor(machine, limit, maxWords = BUDGET.maxWords) {
    this.machine = machine;
    this.limit = limit + machine.work / BUDGET.operationsPerStep;
    this.maxWords = maxWords;
  }

  /** @param {number} steps */
  extend(steps) {
    this.limit += steps;
    this.maxWords += steps * BUDGET.wordsPerExtraStep;
  }

  get isOutOfStrings() {
    return allocated.strings > this.maxStrings + BUDGET.freeStringsPerStep * this.steps;
  }

  spend(steps = 1) {
    this.steps += steps;
    const isSpent = this.steps + this.machine.work / BUDGET.operationsPerStep > this.limit;
    if (isSpent || allocated.words > this.maxWords || this.isOutOfStrings) throw OUT_OF_STEPS;
  }
}
