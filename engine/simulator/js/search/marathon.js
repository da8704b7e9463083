/**
 * Plays one long run that uses every client and every crash that a fault model allows. Short runs reach a
 * counter that wraps at 256 only by luck.
 * @module
 */

import { CalmRun, FINISHES, VIOLATION } from "../model/calm.js";
import { MESSAGE } from "../model/events.js";
import { ask, historyOf, newRequest } from "./clients.js";
import { deliverInOrder } from "./outages.js";
import { MARATHON } from "./tuning.js";

/** @import { Random } from "./random.js" */
/** @import { Run } from "./run.js" */

/**
 * Serves the clients one after another, with the crashes spread among them. Yields a copy of the run at the
 * start, and after each of these stages. It ends early if a client is not served.
 * @param {Run} run
 * @param {Random} random
 * @param {boolean} hasFavourites whether one server gets every client, all ask the same, and one process crashes
 */
export function* marathon(run, random, hasFavourites) {
  const { service, faults: { crashes } } = run.world;
  const clients = service?.requests.length ?? 0;
  const stages = Math.max(clients, crashes);
  const favourite = random.next();
  const choose = (/** @type {number[]} */ items) =>
    hasFavourites ? items[favourite * items.length | 0] : random.pick(items);
  const writes = service?.data.operations.flatMap((name, at) => name === "read" ? [] : [at]) ?? [];
  run.catchUp();
  yield run.fork();
  for (let stage = 1, isServed = true; stage <= stages && isServed; stage++) {
    if (run.state.crashes < Math.floor(crashes * stage / stages)) crashOne(run, choose(run.victims));
    if (service && historyOf(run).clients.length < Math.floor(clients * stage / stages)) {
      ask(run, choose(service.servers), newRequest(run, choose(writes) ?? 0));
    }
    if (service) isServed = settle(run);
    else deliverInOrder(run, () => random.happens(MARATHON.chanceOfLoss), random.pick(MARATHON.deliveries));
    yield run.fork();
  }
}

/**
 * Crashes a process, or another if it has no event that a crash could interrupt.
 * @param {Run} run
 * @param {number} victim
 */
function crashOne(run, victim) {
  const before = run.state.crashes;
  for (const process of [victim, ...run.victims]) if (run.state.crashes === before) run.crash(process);
}

/**
 * Takes the steps that follow without faults, if they get the work done. Returns whether they do.
 * @param {Run} run
 */
function settle(run) {
  const { patience, maxTimeouts, maxMessages, patientSteps: steps } = run.world.rules;
  const calm = new CalmRun(run.state, run.network.inFlight);
  const outcome = calm.follow({
    timeouts: patience * maxTimeouts,
    messages: patience * maxMessages,
    steps,
    watched: 0,
  });
  if (outcome !== FINISHES && outcome !== VIOLATION) return false;
  for (const event of calm.events) {
    if (event.type === MESSAGE) run.network.inFlight.shift();
    run.do(event);
  }
  return true;
}
