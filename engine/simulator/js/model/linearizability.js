/**
 * Decides whether the replies of a service could have come from one machine, as in `linearizability.py`.
 * @module
 */

import { mistake } from "../language/frame.js";
import { equal } from "../language/order.js";
import { ValueMap } from "../language/value_map.js";
import { CLIENT, OUTPUT } from "./events.js";

/** @import { Value } from "../language/values.js" */
/** @import { Payload } from "./events.js" */
/** @import { History } from "./history.js" */
/** @import { Machine } from "./machine.js" */

/**
 * A request with a reply. Without one, `answered` is -1, and it may take effect at any later time, or never.
 * @template Request, Reply
 * @typedef {{ request: Request, asked: number, answered: number, reply: Reply }} AnyOperation
 */
/** @typedef {AnyOperation<Payload, Payload>} Operation */

/**
 * The end of an order that explains all replies: the machine's state, and the operations in it, as bits.
 * @template State
 * @typedef {{ state: State, done: number }} AnyWitness
 */
/** @typedef {AnyWitness<Value>} Witness */

/** The most operations in a search, which needs one bit of an integer for each. */
const MAX_OPERATIONS = 31;

/**
 * Looks for an order that begins with `start`. This is the search of Wing and Gong (1993), with the cache of
 * Lowe (2017). Orders that need few of the unanswered operations are tried first, since those fit anywhere.
 *
 * @template State, Request, Reply
 * @param {AnyOperation<Request, Reply>[]} operations at most `MAX_OPERATIONS`
 * @param {AnyWitness<State>} start
 * @param {(state: State, operation: AnyOperation<Request, Reply>) => State | undefined} apply the next state,
 *   unless the operation has another reply than the machine would give
 */
export function linearization(operations, start, apply) {
  /** @type {Map<number, State[]>} */
  const seen = new Map();
  for (let likely = [start], unlikely = /** @type {AnyWitness<State>[]} */ ([]), next = 0;;) {
    const node = likely.pop() ?? unlikely[next++];
    if (!node) return null;
    let deadline = Infinity;
    for (let at = 0; at < operations.length; at++) {
      const { answered } = operations[at];
      if (!(node.done >> at & 1) && answered >= 0 && answered < deadline) deadline = answered;
    }
    if (deadline === Infinity) return node;
    for (let at = 0; at < operations.length; at++) {
      const operation = operations[at];
      const done = node.done | 1 << at;
      const state = done === node.done || operation.asked > deadline ? undefined : apply(node.state, operation);
      if (state === undefined || (operation.answered < 0 && state === node.state)) continue;
      const states = seen.get(done) ?? [];
      if (states.includes(state)) continue;
      states.push(state);
      seen.set(done, states);
      (operation.answered < 0 ? unlikely : likely).push({ state, done });
    }
  }
}

/** The sequential specification of a service: the same service on one machine. */
export class Model {
  /** @type {ValueMap<Value>} Its states, so that equal ones are the same object. */
  #states = new ValueMap();
  /** @type {Map<Value, Map<Payload, { state: Value, reply: Value }>>} */
  #results = new Map();

  /**
   * @param {Machine} machine
   * @param {number} process
   */
  constructor(machine, process) {
    this.machine = machine;
    this.process = process;
    this.start = { state: this.#interned(/** @type {Value} */ (machine.firstValues(process))), done: 0 };
  }

  /** @param {Value} state */
  #interned(state) {
    return this.#states.get(state) ?? this.#states.add(state, state);
  }

  /**
   * @param {Value} state
   * @param {Payload} request
   */
  #result(state, request) {
    const results = this.#results.get(state) ?? new Map();
    if (!results.has(request)) {
      const { events } = this.machine;
      const event = events.between(CLIENT, this.process, events.payload(request.whole.items));
      const { after, outputs, error } = this.machine.react(state, event, 0);
      if (error || outputs.length !== 1 || outputs[0].type !== OUTPUT) mistake();
      this.#results.set(
        state,
        results.set(request, { state: this.#interned(after), reply: outputs[0].payload.whole }),
      );
    }
    return results.get(request);
  }

  /**
   * @param {Value} state
   * @param {Operation} operation
   * @returns {Value | undefined}
   */
  #apply = (state, { request, answered, reply }) => {
    const result = this.#result(state, request);
    return answered < 0 || equal(result.reply, reply.whole) ? result.state : undefined;
  };

  /**
   * Whether a history is linearizable. Extending the order for the history before it is usually enough.
   * @param {History} history
   */
  explains(history) {
    if (history.witness === undefined) history.witness = this.#witnessOf(history);
    return history.witness !== null;
  }

  /** @param {History} history */
  #witnessOf(history) {
    const earlier = history.earlier ? history.earlier.witness : this.start;
    if (earlier !== undefined && history.entry?.payload.kind !== "reply") return earlier;
    /** @type {Operation[]} */
    const operations = history.clients.map(({ request, asked, answered, replies }) => ({
      request,
      asked,
      answered,
      reply: replies[0],
    }));
    // The oldest further replies to reads may have to be left out, which can only hide a failure.
    operations.push(...history.rereads.slice(operations.length - MAX_OPERATIONS));
    // An operation that was in that order without a reply may have had another one there.
    const latest = operations.findIndex((each) => each.answered === history.length - 1);
    const canGoOn = earlier && !history.rereads.length && !(earlier.done >> latest & 1);
    return (canGoOn && linearization(operations, earlier, this.#apply)) ||
      linearization(operations, this.start, this.#apply);
  }
}
