/**
 * Decides whether the replies of a service could have come from one machine, as in `linearizability.py`.
 * @module
 */

import { mistake } from "../language/frame.js";
import { equal } from "../language/order.js";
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
 * @typedef {{ state: State, done: bigint }} AnyWitness
 */
/** @typedef {AnyWitness<Value>} Witness */

/**
 * Looks for an order that begins with `start`. This is the search of Wing and Gong (1993), with the cache of
 * Lowe (2017). Orders that need few of the unanswered operations are tried first, since those fit anywhere.
 *
 * @template State, Request, Reply
 * @param {(AnyOperation<Request, Reply> | undefined)[]} operations by their bits
 * @param {AnyWitness<State>} start
 * @param {(state: State, operation: AnyOperation<Request, Reply>) => State | undefined} apply the next state,
 *   unless the operation has another reply than the machine would give
 */
export function linearization(operations, start, apply) {
  const present = operations.flatMap((each, at) => each ? [{ operation: each, bit: 1n << BigInt(at) }] : []);
  /** @type {Map<State, Set<bigint>>} */
  const seen = new Map();
  for (let likely = [start], unlikely = /** @type {AnyWitness<State>[]} */ ([]), next = 0;;) {
    const node = likely.pop() ?? unlikely[next++];
    if (!node) return null;
    const left = present.filter(({ bit }) => !(node.done & bit));
    const deadline = Math.min(
      ...left.map(({ operation }) => operation.answered < 0 ? Infinity : operation.answered),
    );
    if (deadline === Infinity) return node;
    for (const { operation, bit } of left) {
      const state = operation.asked > deadline ? undefined : apply(node.state, operation),
        done = node.done | bit;
      if (state === undefined || (operation.answered < 0 && state === node.state)) continue;
      const known = seen.get(state) ?? new Set();
      if (known.has(done)) continue;
      seen.set(state, known.add(done));
      (operation.answered < 0 ? unlikely : likely).push({ state, done });
    }
  }
}

/** A service on one machine. */
export class Model {
  /** @type {Map<Value, Map<Payload, { state: Value, reply: Value }>>} */
  #results = new Map();

  /** @param {Machine} machine @param {number} process */
  constructor(machine, process) {
    this.machine = machine;
    this.process = process;
    this.start = { state: /** @type {Value} */ (machine.firstValues(process)), done: 0n };
  }

  /** @param {Value} state @param {Payload} request */
  #result(state, request) {
    const results = this.#results.get(state) ?? new Map();
    if (!results.has(request)) {
      const { events } = this.machine,
        event = events.between(CLIENT, this.process, events.payload(request.whole.items));
      const { after, outputs, error } = this.machine.react(state, event, 0);
      if (error || outputs.length !== 1 || outputs[0].type !== OUTPUT) mistake();
      this.#results.set(state, results.set(request, { state: after, reply: outputs[0].payload.whole }));
    }
    return results.get(request);
  }

  /** @param {Value} state @param {Operation} operation @returns {Value | undefined} */
  #apply = (state, { request, answered, reply }) => {
    const result = this.#result(state, request);
    return answered < 0 || equal(result.reply, reply.whole) ? result.state : undefined;
  };

  /** Whether a history is linearizable. It mostly is by adding to the order of the one before. @param {History} history */
  explains(history) {
    if (history.witness === undefined) history.witness = this.#witnessOf(history);
    return history.witness !== null;
  }

  /** @param {History} history */
  #witnessOf(history) {
    const earlier = history.earlier ? history.earlier.witness : this.start;
    if (earlier !== undefined && history.entry?.payload.kind !== "reply") return earlier;
    /** @type {(Operation | undefined)[]} */
    const operations = history.clients.map(({ request, asked, answered, replies }) => ({
      request,
      asked,
      answered,
      reply: replies[0],
    }));
    history.rereads.forEach((each, at) => operations[history.service.requests.length + at] = each);
    // An operation that was in that order without a reply may have had another one there.
    const latest = operations.findIndex((each) => each?.answered === history.length - 1);
    const canGoOn = earlier && !(latest >= 0 && earlier.done >> BigInt(latest) & 1n);
    return (canGoOn && linearization(operations, earlier, this.#apply)) ||
      linearization(operations, this.start, this.#apply);
  }
}
