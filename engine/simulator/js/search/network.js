/**
 * The messages of a run. If the network may lose and duplicate, any that was ever sent can still arrive.
 * @module
 */

/** @import { Event } from "../model/events.js" */

/** How many of the latest sent messages are checked for a duplicate before another is listed. */
const RECENT = 24;

export class Network {
  /**
   * Creates an empty network, or a copy of another.
   * @param {Network} [other]
   */
  constructor(other) {
    /** @type {Event[]} The messages that are neither delivered nor delayed yet, oldest first. */
    this.inFlight = other ? other.inFlight.slice() : [];
    /** @type {Event[][]} Batches that were passed over, oldest first. */
    this.delayed = other ? other.delayed.slice() : [];
    /** @type {(Event[] | null)[]} For each process, its latest messages, if they were all delayed. */
    this.unheard = other ? other.unheard.slice() : [];
    /** @type {Event[]} The messages that a play has held back one by one. */
    this.stalled = other ? other.stalled : [];
    /** @type {Event[]} All messages sent so far. A copy shares the array until it adds one. */
    this.sent = other ? other.sent : [];
    this.ownsSent = !other;
    if (other) other.ownsSent = false;
  }

  /**
   * Notes the messages in flight from an index on.
   * @param {number} first
   */
  noteSent(first) {
    for (let at = first; at < this.inFlight.length; at++) {
      const message = this.inFlight[at];
      if (this.#isRecent(message)) continue;
      if (!this.ownsSent) [this.sent, this.ownsSent] = [this.sent.slice(), true];
      this.sent.push(message);
    }
  }

  /** @param {Event} message */
  #isRecent({ hash }) {
    const { sent } = this;
    for (let at = sent.length - 1; at >= 0 && at >= sent.length - RECENT; at--) {
      if (sent[at].hash === hash) return true;
    }
    return false;
  }

  /**
   * Removes the wanted messages from those in flight, or all, and returns them.
   * @param {(message: Event) => boolean} [isWanted]
   */
  take(isWanted) {
    const all = this.inFlight;
    this.inFlight = isWanted ? all.filter((each) => !isWanted(each)) : [];
    return isWanted ? all.filter(isWanted) : all;
  }

  /**
   * Removes the oldest wanted message from those in flight, and returns it.
   * @param {(message: Event) => boolean} isWanted
   */
  takeFirst(isWanted) {
    const at = this.inFlight.findIndex(isWanted);
    return at < 0 ? undefined : this.inFlight.splice(at, 1)[0];
  }

  /** @param {Event[]} messages */
  delay(messages) {
    if (messages.length) this.delayed.push(messages);
  }
}
