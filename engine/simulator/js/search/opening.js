/**
 * Lets every run of a job begin at a player's position, instead of at the start.
 * @module
 */

import { Follower, planFrom } from "../shrinking/plans.js";
import { Budget } from "./budget.js";
import { Run } from "./run.js";

/** @import { World } from "../model/world.js" */
/** @import { PlanData } from "../shrinking/plans.js" */

/**
 * The steps so far, and one for each message that is still in flight.
 * @typedef {{ steps: PlanData, inFlight: PlanData }} Opening
 */

/**
 * @param {World} world
 * @param {Opening} opening
 */
export function open(world, { steps, inFlight }) {
  const run = new Run(world, new Budget(world.machine, Infinity, Infinity));
  new Follower(run).follow(planFrom(steps, world));
  run.network.inFlight = planFrom(inFlight, world).map((each) => each.event);
  Run.openings.set(world, run);
}
