/**
 * Faults that go on for long. They reach the limit of a counter, such as "give up after 40 tries".
 * @module
 */

import { areEqual } from "../model/events.js";
import { State } from "../model/state.js";
import { has } from "../model/world.js";
import { OUTAGES } from "./tuning.js";

/** @import { Event } from "../model/events.js" */
/** @import { World } from "../model/world.js" */
/** @import { Run } from "./run.js" */

/**
 * The messages that are lost, and the processes whose timers do not run out, as bits.
 * @typedef {{ loses: (message: Event) => boolean, slow: number }} Outage
 */

/** @type {Outage} */
export const BLACKOUT = { loses: () => true, slow: 0 };

/**
 * The outage in which some processes hear nothing and do nothing.
 * @param {number} cutOff
 * @returns {Outage}
 */
export const partition = (cutOff) => ({ loses: (message) => has(cutOff, message.receiver), slow: cutOff });

/**
 * Lists the outages that affect only part of a system. All messages of one kind are lost, or one process times
 * out alone and nobody hears it. On a map, a process depends on a few neighbours, so it may also hear nothing
 * while all the others go on.
 * @param {World} world
 * @returns {Outage[]}
 */
export function partialOutages({ processes, machine, setup }) {
  return [
    ...setup.links ? processes.map((process) => partition(1 << process)) : [],
    ...[...machine.arities.keys()].map((kind) => ({
      loses: (/** @type {Event} */ each) => each.payload.whole.items[0] === kind,
      slow: 0,
    })),
    ...processes.map((process) => ({ ...BLACKOUT, slow: ~(1 << process) })),
  ];
}

/**
 * Delivers up to `limit` messages in order, and loses the others on the way.
 * @param {Run} run
 * @param {Outage["loses"]} loses
 * @param {number} limit
 */
export function deliverInOrder(run, loses, limit) {
  for (let message; limit && (message = run.network.inFlight.shift());) {
    if (loses(message)) continue;
    run.deliver(message);
    limit--;
  }
  run.network.take(loses);
}

/**
 * Takes the steps of a run, and yields before each timeout. It ends if the run stops or loops.
 * @param {Run} run
 * @param {Outage} outage
 */
export function* during(run, { loses, slow }) {
  const { state, network } = run;
  /** @type {{ state: State, inFlight: Event[], last: number } | null} */
  let earlier = null;
  for (let timeouts = 0, last = -1;; timeouts++) {
    deliverInOrder(run, loses, OUTAGES.burst);
    yield timeouts;
    const timers = state.timers.filter((each) => !has(slow, each.receiver));
    const isLoop = earlier?.last === last && state.isLike(earlier.state) &&
      areEqual(network.inFlight, earlier.inFlight);
    if (isLoop || !(timers.length || network.inFlight.length)) return;
    const isPowerOfTwo = !(timeouts & (timeouts - 1));
    if (isPowerOfTwo) {
      earlier = { state: new State(run.world, state), inFlight: network.inFlight.slice(), last };
    }
    // The processes take turns.
    const turnOf = (/** @type {Event} */ { receiver }) =>
      receiver + (receiver > last ? 0 : run.world.processes.length);
    if (!timers.length) continue;
    const timer = timers.reduce((first, each) => turnOf(each) < turnOf(first) ? each : first);
    last = timer.receiver;
    run.handle(timer);
  }
}
