/**
 * Puts a service under load. In a short run from the start, no log is longer than a batch or a window.
 * @module
 */

import { WRITE } from "./clients.js";
import { LOAD } from "./tuning.js";

/** @import { Instruction } from "../model/wire.js" */
/** @import { Service } from "../model/service.js" */
/** @import { Random } from "./random.js" */

/**
 * Makes a play in which one server leads, and some writes succeed. A minority may miss them.
 * @param {Service} service
 * @param {Random} random
 * @returns {Instruction[]}
 */
export function warmUp({ servers, data }, random) {
  const size = random.happens(LOAD.chanceOfLaggards) ? (servers.length >> 1) + 1 : servers.length;
  const processes = random.sample(servers, size);
  const write = [data.operations[WRITE], "talk", "talk"];
  const verbs = ["lead", ...Array(random.pick(LOAD.earlierWrites)).fill(write).flat(), "delay"];
  return verbs.map((verb) => ({ verb, processes }));
}

/**
 * Turns one of a play's requests into a burst of them.
 * @param {Instruction[]} play
 * @param {Service} service
 * @param {Random} random
 */
export function withBurst(play, { data }, random) {
  const request = random.pick(play.filter((each) => data.operations.includes(each.verb)));
  return play.flatMap((each) => Array(each === request ? random.pick(LOAD.burst) : 1).fill(each));
}
