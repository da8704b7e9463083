/**
 * All that can happen in a run is an event with a sender, a receiver and a payload. Both are interned.
 * @module
 */

import { list, text } from "../language/values.js";

/** @import { Datum, Value } from "../language/values.js" */

/** The sender or receiver that stands for any client of a service. */
export const CLIENT = -1;

/** The types of events. An `OUTPUT` is a reply or a deed in a service, and `DUE` is a start, restart or dawn. */
export const MESSAGE = 0, TIMER = 1, CANCEL = 2, REQUEST = 3, OUTPUT = 4, DUE = 5;
/** Those in which no handler runs. A `BELL` ends a round. */
export const DEATH = 6, PARTITION = 7, HEAL = 8, BELL = 9;

/** @type {Record<string, number>} The kinds that a process has as its own events. A message's kind is in capitals. */
const TYPES = {
  timer: TIMER,
  cancel: CANCEL,
  start: DUE,
  restart: DUE,
  dawn: DUE,
  death: DEATH,
  partition: PARTITION,
  heal: HEAL,
  bell: BELL,
};

export class Payload {
  /** @param {Value} whole a list of its kind and its values */
  constructor(whole) {
    this.whole = whole;
    this.kind = /** @type {Value} */ (whole.items[0]).text;
    this.values = whole.items.slice(1);
    /** @type {Event[]} By sender and receiver. */
    this.events = [];
  }
}

export class Event {
  /** @param {number} sender @param {number} receiver @param {Payload} payload @param {number} id */
  constructor(sender, receiver, payload, id) {
    this.sender = sender;
    this.receiver = receiver;
    this.payload = payload;
    this.id = id;
    this.type = sender === CLIENT ? REQUEST : receiver === CLIENT ? OUTPUT : TYPES[payload.kind] ?? MESSAGE;
    /** @type {import("./program.js").Code | null | undefined} Its receiver's handler, once that is looked up. */
    this.handler = undefined;
  }
}

/** Makes the payloads and events of one machine. */
export class Events {
  /** @type {Map<Value, Payload>} */
  #payloads = new Map();
  #count = 0;

  /** @param {number} processes */
  constructor(processes) {
    this.processes = processes;
  }

  /** @param {Datum[]} kindAndValues */
  payload(kindAndValues) {
    const whole = list(kindAndValues);
    let payload = this.#payloads.get(whole);
    if (!payload) this.#payloads.set(whole, payload = new Payload(whole));
    return payload;
  }

  /** @param {number} sender @param {number} receiver @param {Payload} payload */
  between(sender, receiver, payload) {
    const at = (sender + 1) * (this.processes + 1) + receiver + 1;
    return payload.events[at] ??= new Event(sender, receiver, payload, this.#count++);
  }

  /** A process's own event, such as its "start" or its "death". @param {number} process @param {string} kind */
  own(process, kind, /** @type {Datum[]} */ values = []) {
    return this.between(process, process, this.payload([text(kind), ...values]));
  }
}
