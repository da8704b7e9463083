/**
 * Checks states against the level's goals, as in `goals.py`. States that look the same to them are checked once.
 * @module
 */

import { frame, limits, MISTAKE, mistake, OUT_OF_ROOM } from "../language/frame.js";
import { countOf } from "../language/methods.js";
import { truth } from "../language/operators.js";
import { DICT, isCollection, list, record, text } from "../language/values.js";

/** @import { Datum, Value } from "../language/values.js" */
/** @import { History } from "./history.js" */
/** @import { Machine } from "./machine.js" */
/** @import { Program } from "./program.js" */

/** Ends a run that has grown too large to go on, which is not the protocol's fault. */
export const ABANDONED = Symbol("abandoned");

/**
 * What the goals see of the processes: a record of each, the values of their names, and the result if there is
 * no history.
 * @typedef {{ names: Datum[], judgement: Judgement | null }} Scene
 */

/** The results of the goals in a state. An error in a goal breaks it: Python then finds that the level is to blame. */
export class Judgement {
  /** @type {boolean | null} */
  #isUnmet = null;

  /** @param {Goals} goals @param {Scene} scene @param {History | null} history @param {boolean} isBroken */
  constructor(goals, scene, history, isBroken) {
    this.goals = goals;
    this.scene = scene;
    this.history = history;
    /** Whether a "never" goal fails. */
    this.isBroken = isBroken;
  }

  /** Whether something would be wrong if the run ended here. */
  get isUnmet() {
    return this.#isUnmet ??= this.goals.anyFails("at-the-end", this.scene, this.history);
  }
}

export class Goals {
  /** @type {Map<Value, Scene>} */
  #scenes = new Map();
  /** @type {Map<Value, Value>} */
  #records = new Map();
  /** @type {Set<string>} The deeds whose count has reached its limit. A later call may be missed. */
  saturated = new Set();

  /** @param {Program} program @param {Machine} machine */
  constructor(program, machine) {
    const { goals, names, attributes } = program.data;
    this.program = program;
    this.machine = machine;
    this.goals = goals.map(({ when, fails, each }) => ({
      when,
      fails: program.functions[fails.function],
      each: each && program.functions[each.function],
      reads: [...fails.reads, ...each?.reads ?? []].map((name) => ({ name, at: names.indexOf(name) })),
    }));
    this.itAt = names.includes("it") ? names.indexOf("it") : names.length;
    /** For each process, the places of the variables that the goals depend on. */
    this.visible = machine.roles.map(({ variables, deedLog }) =>
      [...variables.keys()].filter((at) => {
        const { name, isLevels } = variables[at];
        return isLevels && (attributes.includes(name) || at === deedLog);
      })
    );
  }

  /** Whether the goals can tell two states of a process apart. @param {number} process @param {Value} one @param {Value} other */
  canTell(process, one, other) {
    return one !== other && this.visible[process].some((at) => one.items[at] !== other.items[at]);
  }

  /** @param {Value[]} locals @param {number} down the dead processes, as bits @param {History | null} history */
  judge(locals, down, history) {
    const scene = this.#sceneOf(locals.map((each) => each.items), down);
    if (history) return this.judgeHistory(scene, history);
    if (!scene.judgement) {
      const scenes = this.machine.setup.rounds ? [scene, ...this.#moments(locals, down)] : [scene];
      scene.judgement = new Judgement(
        this,
        scene,
        null,
        scenes.some((each) => this.anyFails("never", each, null)),
      );
      if (!scene.judgement.isBroken) locals.forEach((each, process) => this.#noteSaturation(process, each));
    }
    return scene.judgement;
  }

  /** @param {Scene} scene @param {History} history */
  judgeHistory(scene, history) {
    if (history.judgement?.scene === scene) return history.judgement;
    const isBroken = history.hasUnaskedReply || this.anyFails("never", scene, history);
    return history.judgement = new Judgement(this, scene, history, isBroken);
  }

  /** @param {Datum[][]} variables @param {number} down */
  #sceneOf(variables, down) {
    const parts = variables.map((own, process) =>
      list([process, down >> process & 1, ...this.visible[process].map((at) => own[at])])
    );
    const key = list(parts);
    let scene = this.#scenes.get(key);
    if (!scene) {
      this.#scenes.set(
        key,
        scene = { names: this.#namesFor(parts.map((each) => this.#recordOf(each))), judgement: null },
      );
    }
    return scene;
  }

  /** @param {Value} part a process, whether it is dead, and its visible variables */
  #recordOf(part) {
    let found = this.#records.get(part);
    if (!found) {
      const [number, isDead, ...values] = part.items,
        process = Number(number),
        name = this.machine.names[process];
      const names = this.visible[process].map((at) => this.machine.roles[process].variables[at].name);
      const fields = this.program.data.attributes.map((each) =>
        each === "name" ? name : each === "alive" ? !isDead : values[names.indexOf(each)] ?? null
      );
      this.#records.set(part, found = record(/** @type {Value} */ (name).text, fields));
    }
    return found;
  }

  /** The values of the level's names, in which each process is its record. @param {Value[]} people */
  #namesFor(people) {
    const { roles, constants, setup: { faults: { traitors } } } = this.machine,
      { names, protocol } = this.program.data;
    const valueOf = (/** @type {string} */ name) => {
      if (name === "traitors") return list(traitors.map((each) => text(people[each].text)));
      const role = protocol.roles.find(({ id }) => name === `${id}s`);
      if (role) return list(people.filter((_, at) => roles[at].id === role.id && !traitors.includes(at)));
      return people.find((each) => each.text === name) ?? constants.get(name) ?? null;
    };
    const values = new Array(names.length + 1).fill(null);
    for (const { reads } of this.goals) for (const { name, at } of reads) values[at] ??= valueOf(name);
    return values;
  }

  /** @param {string} when @param {Scene} scene @param {History | null} history */
  anyFails(when, { names }, history) {
    try {
      for (const goal of this.goals) {
        if (goal.when !== when) continue;
        if (history) {
          for (const { name, at } of goal.reads) names[at] = partOfHistory(history, name) ?? names[at];
        }
        frame.names = names;
        const items = goal.each ? evaluate(goal.each) : null;
        if (goal.each && (!isCollection(items) || items.kind === DICT)) mistake();
        for (const item of isCollection(items) ? items.items : [null]) {
          names[this.itAt] = item;
          if (truth(evaluate(goal.fails))) return true;
        }
      }
      return false;
    } catch (error) {
      if (error === MISTAKE) return true;
      throw error === OUT_OF_ROOM ? ABANDONED : error;
    }
  }

  /** @param {number} process @param {Value} local */
  #noteSaturation(process, local) {
    for (const { name, place, limit, counted } of Object.values(this.machine.roles[process].deeds)) {
      const calls = /** @type {Value} */ (local.items[place]).items;
      if (!counted || calls.length < limit || !this.visible[process].includes(place)) continue;
      if (calls.some((each) => countOf(calls, each) >= limit)) this.saturated.add(name);
    }
  }

  /** The scenes after each deed of a run in rounds, as in `moments.py`. @param {Value[]} locals @param {number} down */
  #moments(locals, down) {
    const { rounds } = this.machine.setup, moments = /** @type {Datum[][][]} */ ([]);
    for (let stage = 0; stage <= rounds + 1; stage++) {
      const stories = locals.map((local, process) => this.#deedsInStage(process, local.items, stage));
      let combined = [stories.map((story) => story[0])];
      for (const [process, story] of stories.entries()) {
        const isAtOnce = stage >= 1 && stage <= rounds, before = isAtOnce ? combined : combined.slice(-1);
        combined = combined.concat(
          story.slice(1).flatMap((own) => before.map((all) => all.with(process, own))),
        );
        if (combined.length > this.program.data.rules.maxMoments) throw ABANDONED;
      }
      moments.push(...combined.slice(1));
    }
    return moments.map((each) => this.#sceneOf(each, down));
  }

  /** A process's variables before a stage, and after each of its deeds in it. @param {number} process @param {Datum[]} last @param {number} stage */
  #deedsInStage(process, last, stage) {
    const { deeds, deedLog } = this.machine.roles[process], story = [];
    const log = /** @type {Value[]} */ (/** @type {Value} */ (last[deedLog]).items);
    const countBefore = (/** @type {number} */ limit) =>
      log.filter((each) => Number(each.items[0]) < limit).length;
    for (let length = countBefore(stage); length <= countBefore(stage + 1); length++) {
      const variables = last.slice(), done = log.slice(0, length).map((each) => each.items[1]);
      for (const { name, place } of Object.values(deeds)) {
        variables[place] = list(/** @type {Value} */ (last[place]).items.slice(0, countOf(done, text(name))));
      }
      story.push(variables);
    }
    return story;
  }
}

/** @param {() => Datum} code */
function evaluate(code) {
  frame.left = limits.work;
  const value = code();
  if (frame.left < 0) throw OUT_OF_ROOM;
  return value;
}

/** @param {History} history @param {string} name @returns {Datum | undefined} */
function partOfHistory(history, name) {
  switch (name) {
    case "history":
      return list(history.records);
    case "recent":
      return history.recent;
    case "requests":
      return history.requests;
    case "linearizable":
      return history.service.model?.explains(history) ?? true;
  }
}
