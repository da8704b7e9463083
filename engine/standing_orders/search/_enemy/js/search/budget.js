/**
 * Limits a job by work, so that its result is the same on every machine.
 * @module
 */

import { itemsInMemory } from "../language/values.js";
import { BUDGET } from "./tuning.js";

/** Ends whatever is using a budget. */
export const OUT_OF_STEPS = Symbol("out of steps");

export class Budget {
  steps = 0;

  /** @param {import("../model/machine.js").Machine} machine @param {number} limit */
  constructor(machine, limit, maxItems = BUDGET.maxItemsInMemory) {
    this.machine = machine;
    this.limit = limit + machine.work / BUDGET.operationsPerStep;
    this.maxItems = maxItems;
  }

  spend(steps = 1) {
    this.steps += steps;
    const isSpent = this.steps + this.machine.work / BUDGET.operationsPerStep > this.limit;
    if (isSpent || itemsInMemory() > this.maxItems) throw OUT_OF_STEPS;
  }
}
