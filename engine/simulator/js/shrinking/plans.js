/**
 * A plan is a run that can be edited, and replayed with other faults, as in `world/path.py`.
 *
 * Each step names its message by the step that sent it, as in DEMi (Scott et al. 2016). So the plan survives
 * when an early attempt is cut out, and the number of every later attempt changes.
 * @module
 */

import { BELL, DEATH, DUE, HEAL, MESSAGE, PARTITION, REQUEST, TIMER } from "../model/events.js";
import { NO_CRASH, State } from "../model/state.js";
import { decoded, encoded } from "../model/wire.js";
import { has } from "../model/world.js";
import { historyOf, newRequest } from "../search/clients.js";
import { deliverInOrder } from "../search/outages.js";
import { Run } from "../search/run.js";

/** @import { Datum, Value } from "../language/values.js" */
/** @import { Event, Payload } from "../model/events.js" */
/** @import { Encoded } from "../model/wire.js" */
/** @import { World } from "../model/world.js" */

/**
 * A step of a plan. `id` stays the same when the plan is edited. `origin` is the id of the step that sent its
 * message, and the message's place among those of the same kind that this step sent to the same process.
 * @typedef {{ id: number, event: Event, crash: number, origin: [number, number] | null }} PlannedStep
 */
/** @typedef {PlannedStep[]} Plan */
/** @typedef {[number, number, number, Encoded, number | null, [number, number] | null][]} PlanData */

/**
 * @param {Plan} plan
 * @returns {PlanData}
 */
export function planData(plan) {
  return plan.map((
    { id, event, crash, origin },
  ) => [id, event.sender, event.receiver, encoded(event.payload.whole), crash < 0 ? null : crash, origin]);
}

/**
 * @param {PlanData} data
 * @param {World} world
 * @returns {Plan}
 */
export function planFrom(data, { events }) {
  events.includesMessages = true;
  return data.map(([id, sender, receiver, whole, crash, origin]) => {
    const payload = events.payload(/** @type {Value} */ (decoded(whole)).items);
    return { id, event: events.between(sender, receiver, payload), crash: crash ?? NO_CRASH, origin };
  });
}

/**
 * @param {Event[]} messages
 * @param {Event} wanted
 */
const alike = (messages, wanted) =>
  messages.filter((each) => each.receiver === wanted.receiver && each.payload.kind === wanted.payload.kind);

/**
 * The first place of each message among those `alike`. It takes one pass, since a loop may have sent thousands.
 * @param {Event[]} messages
 */
function placesOf(messages) {
  /** @type {Map<Event, number>} */
  const places = new Map();
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const message of messages) {
    const key = `${message.receiver} ${message.payload.kind}`;
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    if (!places.has(message)) places.set(message, count);
  }
  return places;
}

/**
 * The steps of a run after its opening.
 * @param {Run} run
 * @returns {Plan}
 */
export function planOf(run) {
  /** @type {Map<Event, [number, number]>} */
  const origins = new Map();
  const state = new State(run.world);
  const { events } = run.world;
  events.includesMessages = true;
  return run.steps.map(({ event: taken, crash }, id) => {
    const event = events.interned(taken);
    const origin = origins.get(event) ?? null;
    const sent = /** @type {Event[]} */ ([]);
    state.apply(event, crash, sent);
    for (const [message, place] of placesOf(sent)) origins.set(message, [id, place]);
    return { id, event, crash, origin };
  }).slice(Run.openings.get(run.world)?.length);
}

/** Follows a plan in a run. It takes each step that is possible when its turn comes. */
export class Follower {
  /** @type {Plan} The steps that it has taken. */
  taken = [];
  /** @type {Map<number, Event[]>} What each has sent. */
  #sent = new Map();
  /** @type {Map<Datum, Payload>} The request that each of the plan's tickets stands for in this run. */
  #tickets = new Map();

  /**
   * @param {Run} run
   * @param {boolean} adapts whether a step whose message is missing reads a similar one instead
   */
  constructor(run, adapts = false) {
    this.run = run;
    this.adapts = adapts;
  }

  /** A follower that goes on from here in a copy of the run. */
  fork() {
    const other = new Follower(this.run.fork(), this.adapts);
    other.#sent = new Map(this.#sent);
    other.#tickets = new Map(this.#tickets);
    return other;
  }

  /** @param {Plan} plan */
  follow(plan) {
    const { run, run: { state, network } } = this;
    for (const step of plan) {
      while (state.agenda.length && state.agenda[0] !== step.event) run.do(state.agenda[0]);
      const event = this.#eventFor(step);
      if (!event) continue;
      let crash = run.mayCrash(event.receiver) ? step.crash : NO_CRASH;
      // Without the steps before it, the handler may stop sooner.
      if (crash > 0) crash = Math.min(crash, state.reactionTo(event, true).lines.length);
      this.taken.push(step);
      const count = run.do(event, crash);
      this.#sent.set(step.id, network.inFlight.slice(network.inFlight.length - count));
    }
    run.catchUp();
  }

  /**
   * What a step stands for in this run, if anything. Messages that must arrive before it are delivered.
   * @param {PlannedStep} step
   */
  #eventFor(step) {
    const { run, run: { state, world, network } } = this;
    const { event } = step;
    const process = event.receiver;
    if (event.type === BELL || (event.type === TIMER && world.isTimely && !has(state.down, process))) {
      deliverInOrder(run, () => false, world.rules.maxMessages);
    }
    switch (event.type) {
      case BELL:
        return state.round <= world.setup.rounds && event;
      case DEATH:
        return run.mortals.includes(process) && event;
      case PARTITION:
        return run.isolable.includes(process) && event;
      case HEAL:
        return state.cutOff !== 0 && event;
      case DUE:
        return state.agenda[0] === event && event;
    }
    if (has(state.down, process)) return false;
    if (event.type === REQUEST) return this.#arrivalFor(event);
    if (world.isTimely) {
      return event.type === MESSAGE ? network.inFlight.shift() : !network.inFlight.length && state.timers[0];
    }
    if (event.type === TIMER) return state.timers.includes(event) && event;
    return has(world.traitors, event.sender)
      ? state.canWrite(event.payload.whole) && event
      : this.#messageFor(step) || (this.adapts && this.#similarTo(step));
  }

  /**
   * The newest message in flight that has the sender, receiver and kind of a step's own.
   * @param {PlannedStep} step
   */
  #similarTo(step) {
    const event = alike(this.run.network.inFlight, step.event).findLast((each) =>
      each.sender === step.event.sender
    );
    return event && this.#messageFor({ ...step, event, origin: null });
  }

  /**
   * The event for a planned request: the same operation, asked by the next client if it is new. Earlier clients
   * may have been left out.
   * @param {Event} event
   */
  #arrivalFor({ receiver, payload }) {
    const history = historyOf(this.run);
    const { service } = history;
    const ticket = payload.values[0];
    let request = this.#tickets.get(ticket);
    if (payload.kind === "done") {
      const client = request && history.clientOf(request);
      request = client && service.farewell(client);
    } else {request ??= newRequest(
        this.run,
        service.requests.find((row) => row.includes(payload))?.indexOf(payload) ?? 0,
      );}
    if (!request || !service.serversFor(history, request).includes(receiver)) return false;
    if (!this.#tickets.has(ticket)) this.#tickets.set(ticket, request);
    return service.arrival(receiver, request);
  }

  /**
   * The message that a step delivers: the one that its origin has sent this time, or else an equal one.
   * @param {PlannedStep} step
   */
  #messageFor({ event, origin }) {
    const { world, state, network } = this.run;
    const others = origin ? alike(this.#sent.get(origin[0]) ?? [], event) : [];
    const message = origin && others.length && !others.includes(event)
      ? others[Math.min(origin[1], others.length - 1)]
      : event;
    if (world.faults.asynchronous) {
      return state.canArrive(message) && network.sent.lastIndexOf(message) >= 0 && message;
    }
    const canArrive = world.setup.rounds ? network.inFlight : world.deliverable(network.inFlight);
    return canArrive.includes(message) && network.takeFirst((each) => each === message);
  }
}
