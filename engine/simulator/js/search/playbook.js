/**
 * Varies a level's known attacks. A play is a list of instructions, so it fits code that it was not written
 * for.
 * @module
 */

import { PLAYS } from "./tuning.js";

/** @import { Instruction } from "../model/wire.js" */
/** @import { World } from "../model/world.js" */
/** @import { Random } from "./random.js" */

/**
 * The same play, with the processes of each role shuffled.
 * @param {Instruction[]} play
 * @param {World} world
 * @param {Random} random
 */
export function renamed(play, { processes, machine: { roles } }, random) {
  const others = processes.slice();
  for (const role of new Set(roles)) {
    const peers = processes.filter((process) => roles[process] === role);
    random.sample(peers).forEach((other, at) => others[peers[at]] = other);
  }
  return play.map(({ verb, processes }) => ({ verb, processes: processes.map((each) => others[each]) }));
}

/**
 * A play with a few instructions left out, repeated, replaced or added.
 * @param {Instruction[]} play
 * @param {World} world
 * @param {Random} random
 */
export function edited(play, world, random) {
  const instructions = renamed(play, world, random);
  for (let edits = random.pick(PLAYS.edits); edits; edits--) {
    const at = random.below(instructions.length);
    const edit = random.key(PLAYS.editWeights);
    if (edit === "remove" && instructions.length > 1) instructions.splice(at, 1);
    else instructions.splice(at, +(edit === "replace"), newInstruction(instructions[at], world, random));
  }
  return instructions;
}

/**
 * @param {Instruction} old
 * @param {World} world
 * @param {Random} random
 * @returns {Instruction}
 */
function newInstruction(old, world, random) {
  switch (random.key(PLAYS.newInstructionWeights)) {
    case "repeated":
      return old;
    case "borrowed":
      return renamed([random.pick(random.pick(world.setup.plays))], world, random)[0];
    case "fault":
      return { verb: random.pick(["timeout", "crash", "tear"]), processes: [random.pick(world.processes)] };
  }
}
