/**
 * The simulator attacks a protocol with seeded random runs. It can find a failure, but proves nothing.
 *
 * - `language/` is the runtime of the code that Python has translated.
 * - `model/` takes the steps of a run, and judges them, as Python's `World` does. That replays every failure.
 * - `search/` chooses the steps. Start with `strategies.js`.
 * - `shrinking/` makes a failing run short.
 *
 * This module answers Python's messages. The reply to a job depends only on the program and the job.
 * @module
 */

import { coverage } from "./language/coverage.js";
import { ABANDONED } from "./model/goals.js";
import { Program } from "./model/program.js";
import { World } from "./model/world.js";
import { Budget, OUT_OF_STEPS } from "./search/budget.js";
import { open } from "./search/opening.js";
import { Random } from "./search/random.js";
import { Failure } from "./search/run.js";
import { Strategies } from "./search/strategies.js";
import { BUDGET } from "./search/tuning.js";
import { planData, planFrom, planOf } from "./shrinking/plans.js";
import { shortened } from "./shrinking/shrinker.js";

/** @import { ProgramData, SetupData } from "./model/wire.js" */
/** @import { Opening } from "./search/opening.js" */
/** @import { Strategy } from "./search/strategies.js" */
/** @import { PlanData } from "./shrinking/plans.js" */

/**
 * @typedef {{ task: "attack", setup: SetupData, strategy: Strategy, steps: number, seed: number, part: number,
 *   parts: number, shorter_than: number, strings: number, opening?: Opening,
 *   stretches?: { plan: PlanData, size: number, small: number } }} Attack
 */
/** @typedef {{ task: "shorten", setup: SetupData, plan: PlanData, opening?: Opening }} Shortening */

/** @type {Program} */
let program;

/** @param {(ProgramData & { task: "load" }) | Attack | Shortening} message */
export async function handle(message) {
  if (message.task === "load") {
    program = await Program.load(message);
    return {};
  }
  const world = new World(program, message.setup);
  if (message.opening) open(world, message.opening);
  if (message.task === "attack") return attack(world, message);
  const plan = shortened(world, planFrom(message.plan, world));
  return { plan: plan && planData(plan) };
}

/**
 * Runs an attack job, and returns its reply. It ends with the first failure, unless it is to find one that is
 * shorter than another.
 * @param {World} world
 * @param {Attack} job
 */
function attack(world, { strategy, steps, seed, part, parts, shorter_than: shorterThan, strings, stretches }) {
  const budget = new Budget(world.machine, steps);
  if (strings) budget.maxStrings = strings;
  const strategies = new Strategies(world, budget, new Random(seed), (index) => index % parts === part);
  const small = stretches && { ...stretches, plan: planFrom(stretches.plan, world) };
  let plan = null;
  do {
    if (shorterThan) budget.longestRun = BUDGET.shorterRun * shorterThan;
    const failure = failureOf(() => strategies[strategy](small));
    if (failure) plan = planData(planOf(failure.run));
    shorterThan &&= failure?.run.length ?? 0;
  } while (shorterThan);
  const blocks = [...coverage.blocks.keys()].filter((block) => coverage.blocks[block]);
  return { plan, steps: budget.steps, reach: budget.reach, blocks, saturated: [...world.goals.saturated] };
}

/** @param {() => void} search */
function failureOf(search) {
  try {
    search();
  } catch (error) {
    if (error instanceof Failure) return error;
    if (error !== OUT_OF_STEPS && error !== ABANDONED) throw error;
  }
  return null;
}
