/**
 * A twin runs the player's own code under a traitor's name, with inputs that favour one candidate (Bano et al. 2020).
 * It hears as little as it can of the other candidates, so its certificates are valid, and yet one-sided.
 * @module
 */

import { CANCEL, MESSAGE, TIMER } from "../../model/events.js";
import { decoded } from "../../model/wire.js";
import { TWINS } from "./tuning.js";

/** @import { Value } from "../../language/values.js" */
/** @import { Event } from "../../model/events.js" */
/** @import { Position } from "./position.js" */

export class Twin {
  /**
   * Creates a twin that has not started yet, or a copy of another.
   * @param {Position} position
   * @param {number} process
   * @param {number} candidate
   * @param {Twin} [other]
   */
  constructor(position, process, candidate, other) {
    this.position = position;
    this.process = process;
    this.candidate = candidate;
    /** @type {Value | null} */
    this.variables = other ? other.variables : null;
    /** @type {Event | null} */
    this.timer = other ? other.timer : null;
    /** @type {number} How many of the messages to traitors it has looked at. */
    this.seen = other ? other.seen : 0;
    /** @type {Event[]} The messages that it has put aside, since they are about other candidates. */
    this.unread = other ? other.unread : [];
  }

  /** Reads what has arrived and suits it. Returns whether it has written anything new. */
  catchUp() {
    const { heard, topics } = this.position;
    let hasWritten = !this.variables && this.#start();
    for (const end = heard.length; this.seen < end; this.seen++) {
      const message = heard[this.seen];
      const { candidates } = topics.of(message.payload);
      if (message.receiver !== this.process) continue;
      if (candidates && !(candidates >> this.candidate & 1)) this.unread = [...this.unread, message];
      else hasWritten = this.#handle(message) || hasWritten;
    }
    return hasWritten;
  }

  /** Reads the latest messages that it has put aside, until it writes. It may need them to keep up. */
  hearOfRivals() {
    const messages = this.unread.slice(-TWINS.rivalMessages);
    const count = 1 + messages.toReversed().findIndex((each) => this.#handle(each));
    this.unread = this.unread.slice(0, -(count || TWINS.rivalMessages));
    return count > 0;
  }

  timeOut() {
    const { timer } = this;
    this.timer = null;
    return timer !== null && this.#handle(timer);
  }

  #start() {
    const { machine, setup, events, firstLocals } = this.position.run.world;
    const given = machine.given[this.process].slice();
    for (const [name, value] of setup.candidates[this.candidate].inputs) {
      if (machine.givenNames.includes(name)) given[machine.givenNames.indexOf(name)] = decoded(value);
    }
    const first = machine.firstValues(this.process, undefined, given);
    this.variables = typeof first === "symbol" ? firstLocals[this.process] : first;
    return this.#handle(events.own(this.process, "start"));
  }

  /**
   * Handles an event, and returns whether the twin has written anything new. Its messages to itself arrive at
   * once. An error in its code is nobody's failure.
   * @param {Event} first
   */
  #handle(first) {
    const { position, position: { run } } = this;
    const queue = [first];
    let hasWritten = false;
    for (let at = 0; at < queue.length && at < TWINS.ownMessages; at++) {
      run.budget.spend();
      const { after, outputs, error } = run.world.machine.react(
        /** @type {Value} */ (this.variables),
        queue[at],
        0,
      );
      if (error) continue;
      this.variables = after;
      position.topics.noteBroadcasts(outputs);
      for (const output of outputs) {
        if (output.type === TIMER || output.type === CANCEL) this.timer = output.type === TIMER ? output : null;
        else if (output.receiver === this.process) queue.push(output);
        else if (output.type === MESSAGE) {
          position.forger?.learn(output.payload);
          hasWritten = position.offer(this.process, output.payload, 1 << output.receiver) || hasWritten;
        }
      }
    }
    return hasWritten;
  }
}
