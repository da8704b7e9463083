/**
 * Steers the search toward rare situations, as in Go-Explore (Ecoffet et al. 2021).
 *
 * A situation is an abstract state, which keeps only how values compare: whose value is ahead, whose list is a
 * prefix of whose, which phase each is in. The archive keeps a short run to each, and resumes the least
 * visited.
 * @module
 */

import { equal, find, order } from "../language/order.js";
import { DICT, isValue, kindOf, LIST, mixed, SET, TEXT } from "../language/values.js";
import { ARCHIVE } from "./tuning.js";

/** @import { Datum, Value } from "../language/values.js" */
/** @import { World } from "../model/world.js" */
/** @import { Random } from "./random.js" */
/** @import { Run } from "./run.js" */

/** @typedef {{ run: Run, visits: number }} Entry */

/**
 * A copy of the run of an entry that is short and has had few visits.
 * @param {Entry[]} entries
 * @param {Random} random
 */
export function rareRun(entries, random) {
  const costOf = (/** @type {Entry} */ { visits, run }) => ARCHIVE.stepsPerVisit * visits + run.length;
  let best = random.pick(entries);
  for (let drawn = 1; drawn < ARCHIVE.candidates; drawn++) {
    const other = random.pick(entries);
    if (costOf(other) < costOf(best)) best = other;
  }
  best.visits++;
  return best.run.fork();
}

export class Archive {
  /** @type {Map<number, Entry>} */
  #bySituation = new Map();
  /** @type {Entry[]} */
  entries = [];

  /** @param {World} world */
  constructor({ processes, machine: { roles, names } }) {
    this.names = names;
    this.peers = processes.map((process) =>
      processes.filter((other) => other !== process && roles[other] === roles[process])
    );
    /**
     * For each process, the variables that are compared: those on disk if there are any, since they matter for
     * longest.
     */
    this.lasting = roles.map(({ variables }) => {
      const hasDisk = variables.some((each) => each.isKept && !each.isLevels);
      return [...variables.keys()].filter((at) => variables[at].isKept || !hasDisk);
    });
  }

  /**
   * Notes where a run is now.
   * @param {Run} run
   * @param {number} situation a hash
   */
  add(run, situation = this.#situationOf(run.state.locals)) {
    let entry = this.#bySituation.get(situation);
    if (!entry) {
      this.#bySituation.set(situation, entry = { run: run.fork(), visits: 0 });
      this.entries.push(entry);
    } else if (run.length < entry.run.length) entry.run = run.fork();
    entry.visits++;
  }

  /**
   * Hashes the abstract state of a run. It does not matter which of two peers is which, or how many are alike.
   * @param {Value[]} locals
   */
  #situationOf(locals) {
    return hashOfSet(locals.map(({ items: own }, process) => {
      let hash = 0;
      for (const value of own) hash = mixed(hash, this.#modeOf(value, process));
      const comparisons = this.peers[process].map((peer) => {
        let relations = 0;
        for (const at of this.lasting[process]) {
          relations = mixed(relations, relationOf(own[at], locals[peer].items[at]));
        }
        return relations;
      });
      return mixed(hash, hashOfSet(comparisons));
    }));
  }

  /**
   * Reduces a variable's value to a number for the abstract state. Strings and Booleans usually say which phase
   * a process is in. Other values only count as set or not.
   * @param {Datum} value
   * @param {number} process
   */
  #modeOf(value, process) {
    if (!isValue(value)) return value === null || value === true ? 1 : 0;
    if (value.kind === TEXT) {
      return value === this.names[process] ? 2 : this.names.includes(value) ? 3 : value.hash;
    }
    if (value.kind === SET) return 4 + Math.min(value.items.length, 2);
    const { items } = value;
    const isRecord = value.kind === LIST && items.length <= 3 &&
      items.some((each) => typeOf(each) !== typeOf(items[0]));
    let hash = isRecord ? 7 : 0;
    for (const item of isRecord ? items : []) {
      if (isValue(item) && item.kind === TEXT) hash = mixed(hash, item.hash);
    }
    return hash;
  }
}

/** @param {Datum} value */
const typeOf = (value) => isValue(value) ? value.kind : typeof value;

/** @param {number[]} hashes */
export function hashOfSet(hashes) {
  let sum = 0;
  for (let at = 0; at < hashes.length; at++) {
    if (hashes.indexOf(hashes[at]) === at) sum = sum + mixed(1, hashes[at]) | 0;
  }
  return sum >> 2;
}

const EQUAL = 0;
const DIFFERENT = 1;
const SMALLER = 2;
const PREFIX = 4;
const DIVERGED = 7;

/**
 * How two processes' values of one variable compare.
 * @param {Datum} mine
 * @param {Datum} theirs
 */
function relationOf(mine, theirs) {
  if (equal(mine, theirs)) return EQUAL;
  if (mine === null || theirs === null || kindOf(mine) !== kindOf(theirs)) return DIFFERENT;
  if (!isValue(mine) || !isValue(theirs)) return SMALLER + +(mine > theirs);
  if (mine.kind === SET) return SMALLER + +theirs.items.every((each) => find(mine, each) >= 0);
  if (mine.kind !== LIST && mine.kind !== DICT) return DIFFERENT;
  const own = mine.items;
  const other = theirs.items;
  const longer = 1 + Math.sign(own.length - other.length);
  let same = 0;
  const areEqualAt = (/** @type {number} */ at) =>
    equal(own[at], other[at]) && (mine.kind === LIST || equal(mine.values[at], theirs.values[at]));
  while (same < own.length && same < other.length && areEqualAt(same)) same++;
  if (same === own.length || same === other.length) return PREFIX + longer;
  const last = order(own[own.length - 1], other[other.length - 1]) ||
    order(mine.values.at(-1) ?? 0, theirs.values.at(-1) ?? 0);
  return DIVERGED + longer + 3 * +(last > 0);
}
