/**
 * Follows a run once the faults have stopped, to see whether its work gets done and stays done, as in
 * `engine/checker/liveness/typed_runs.py`.
 * @module
 */

import { areEqual, MESSAGE, REQUEST, TIMER } from "./events.js";
import { NO_CRASH, State } from "./state.js";
import { has } from "./world.js";

/** @import { Event } from "./events.js" */
/** @import { History } from "./history.js" */
/** @import { Service } from "./service.js" */

/** How a run ends, from the best to the clearest failure. An endless one neither ends nor repeats itself. */
export const FINISHES = 0, ENDLESS = 1, STUCK = 2, VIOLATION = 3;

/** The number of messages in flight above which a run is cut off, before they fill the memory. */
const FLOOD = 100_000;

/**
 * When a run is cut off: after this many `timeouts`, `messages` in a row, or `steps` in all. Once only timers
 * are left and the goals are met, it goes on for `watched` more steps.
 * @typedef {{ timeouts: number, messages: number, steps: number, watched: number }} Limits
 */

export class CalmRun {
  /** @type {Event[]} */
  events = [];
  /** The number of steps after which only timers were left, since a goal was last unmet; -1 if none. */
  doneAt = -1;
  /** Whether it has ended only because a value has outgrown a limit, with work left to do. */
  isOutOfRoom = false;
  /** The index of the next message in the queue. */
  #next = 0;
  /** The process that timed out last, so that they take turns. It stays -1 in a service. */
  #lastTimeout = -1;
  /** The number of steps at the last state with an unmet goal, and before the last that undid finished work. */
  #unmetAt = -1;
  #relapseAt = -1;

  /**
   * @param {State} start
   * @param {Event[]} inFlight
   */
  constructor(start, inFlight) {
    this.state = new State(start.world, start);
    this.queue = inFlight.slice();
  }

  /**
   * Takes its steps, and returns its outcome.
   * @param {Limits} limits
   * @param {{ isOutOfStrings: boolean }} [budget] finished work is no longer watched once this has run out
   */
  follow(limits, budget) {
    const { state, events } = this;
    let timeouts = 0;
    let messages = 0;
    let earlier = this.#snapshot();
    let wasUnmet = true;
    for (;; events.push(this.#take())) {
      if (state.isBroken) return this.#violation(wasUnmet);
      const isUnmet = state.judgement.isUnmet;
      const event = this.upcoming = this.#nextEvent();
      const steps = events.length;
      const isUndone = isUnmet && this.doneAt >= 0;
      const cause = events[steps - 1]?.type;
      if (isUnmet && !wasUnmet && (cause === MESSAGE || cause === TIMER)) this.#relapseAt = steps - 1;
      if ((wasUnmet = isUnmet)) [this.doneAt, this.#unmetAt] = [-1, steps];
      if (!event) return isUnmet ? STUCK : FINISHES;
      if (this.doneAt < 0 && event.type === TIMER && !isUnmet) this.doneAt = steps;
      if (this.doneAt >= 0 && (steps - this.doneAt >= limits.watched || budget?.isOutOfStrings)) {
        return FINISHES;
      }
      if (steps > earlier.steps && this.#isBackAt(earlier)) {
        return this.#unmetAt >= earlier.steps ? STUCK : FINISHES;
      }
      // Brent's method finds any loop with one snapshot.
      if (steps > 2 * earlier.steps) earlier = this.#snapshot();
      const waiting = this.queue.length - this.#next;
      const isLate = timeouts > limits.timeouts && this.doneAt < 0 && (isUndone || !waiting);
      messages = event.type === TIMER || event.type === REQUEST ? 0 : messages + 1;
      if (isLate || messages > limits.messages || steps > limits.steps || waiting > FLOOD) {
        return isUnmet || this.#relapseAt >= Math.max(steps >> 1, steps - limits.watched) ? ENDLESS : FINISHES;
      }
      if (event.type === TIMER || (event.type === REQUEST && !state.timers.length)) timeouts++;
    }
  }

  /** @type {Event | null} */
  upcoming = null;

  #take() {
    const event = /** @type {Event} */ (this.upcoming);
    if (event.type === MESSAGE) this.#next++;
    if (event.type === TIMER && !this.state.history) this.#lastTimeout = event.receiver;
    this.state.apply(event, NO_CRASH, this.queue);
    return event;
  }

  /**
   * The outcome of a run that has reached a broken state. Once the work is done, it is no failure to outgrow a
   * limit, as any log does if it is left to.
   * @param {boolean} wasUnmet
   */
  #violation(wasUnmet) {
    this.isOutOfRoom = this.state.isOutOfRoom && wasUnmet;
    return this.state.isOutOfRoom && this.doneAt >= 0 ? FINISHES : VIOLATION;
  }

  #snapshot() {
    const state = new State(this.state.world, this.state);
    return {
      state,
      steps: this.events.length,
      next: this.#next,
      end: this.queue.length,
      lastTimeout: this.#lastTimeout,
    };
  }

  /** @param {{ state: State, next: number, end: number, lastTimeout: number }} earlier */
  #isBackAt({ state, next, end, lastTimeout }) {
    const { queue } = this;
    if (end - next !== queue.length - this.#next || lastTimeout !== this.#lastTimeout) return false;
    return this.state.isLike(state) &&
      areEqual(queue.slice(next, end), queue.slice(this.#next));
  }

  /**
   * The next event without faults: the oldest message arrives, or else a timer runs out.
   * @returns {Event | null}
   */
  #nextEvent() {
    const { agenda, history, timers, round, world } = this.state;
    const message = this.queue[this.#next];
    if (agenda.length) return agenda[0];
    // Servers that poll for a lock never leave the network empty, so its holder must not wait for that.
    if (history && world.service) {
      return message ? this.#departure(history) ?? message : this.#serviceEvent(world.service, history);
    }
    if (message) return message;
    if (round > 0 && round <= world.setup.rounds) return world.events.own(0, "bell");
    const turnOf = (/** @type {Event} */ { receiver }) =>
      receiver + (receiver > this.#lastTimeout ? 0 : world.processes.length);
    return timers.length ? timers.reduce((first, each) => turnOf(each) < turnOf(first) ? each : first) : null;
  }

  /**
   * The event in which a client that has its reply says that it is done, if there is such a client.
   * @param {History} history
   */
  #departure({ holding, service }) {
    const client = holding.find(({ server }) => !has(this.state.down, server));
    return client && service.arrival(client.server, service.farewell(client));
  }

  /**
   * The next event of a service whose network is empty. Each waiting client asks each living server that it
   * can, beginning with the one that replied last. Then the oldest timer runs out, and they ask again.
   * @param {Service} service
   * @param {History} history
   */
  #serviceEvent(service, history) {
    const { cutOff, down, asked, timers, world } = this.state;
    const isStranded = world.faults.outlasts &&
      history.waiting.some(({ server }) => has(cutOff & ~down, server));
    if (cutOff && !isStranded) return world.events.own(0, "heal");
    const departure = this.#departure(history);
    if (departure) return departure;
    let first = null;
    for (const { request } of history.waiting) {
      const servers = service.serversFor(history, request);
      for (const server of servers.includes(history.replier) ? [history.replier, ...servers] : servers) {
        if (has(down, server)) continue;
        const arrival = service.arrival(server, request);
        if (!asked.includes(arrival)) return arrival;
        first ??= arrival;
      }
    }
    return timers[0] ?? first;
  }
}
