/**
 * The lies that traitors invent, and runs in rounds.
 *
 * Most lies are messages that a loyal process could have sent, since those get past its checks. The others are
 * the forged ones of the exact search, and mutations.
 * @module
 */

import { has } from "../model/world.js";
import { mutated } from "./mutations.js";
import { LIES } from "./tuning.js";

/** @import { Event, Payload } from "../model/events.js" */
/** @import { World } from "../model/world.js" */
/** @import { Random } from "./random.js" */
/** @import { Run } from "./run.js" */

/**
 * Adds an item to the list for a key.
 * @template Key, Item
 * @param {Map<Key, Item[]>} lists
 * @param {Key} key
 * @param {Item} item
 */
export function addTo(lists, key, item) {
  if (!lists.get(key)?.push(item)) lists.set(key, [item]);
}

export class Traitors {
  /** @type {[string, Payload[]][]} Each kind, with its forged messages. */
  #forged;
  /** @type {Map<string, Payload[]>} The messages that loyal processes have sent in any run so far. */
  #heard = new Map();
  /** @type {Set<Payload>} */
  #known = new Set();
  chanceOfMutation = 0;
  /** The number of lies in this run. */
  told = 0;

  /**
   * @param {World} world
   * @param {Random} random
   */
  constructor(world, random) {
    this.world = world;
    this.random = random;
    const byKind = new Map();
    for (const payload of world.forged) addTo(byKind, payload.kind, payload);
    this.#forged = [...byKind];
  }

  /** Draws the habits of a new run. */
  begin() {
    this.chanceOfMutation = this.random.pick(LIES.chanceOfMutation);
    this.told = 0;
  }

  /**
   * A factor on the speed of a message.
   * @param {Event} _message
   */
  interest(_message) {
    return 1;
  }

  /** @param {Run} run */
  loyal(run) {
    return this.world.processes.filter((process) => !has(this.world.traitors | run.state.down, process));
  }

  /**
   * Learns from the messages of loyal processes.
   * @param {Event[]} messages
   */
  remember(messages) {
    for (const { payload } of messages) {
      if (!this.#known.has(payload)) addTo(this.#heard, payload.kind, payload);
      this.#known.add(payload);
    }
  }

  /**
   * Tells a process a lie that it does not ignore, if one is found.
   * @param {Run} run
   * @param {number} receiver
   */
  lieTo(run, receiver) {
    for (let left = this.#forged.length ? LIES.tries : 0; left; left--) {
      const lie = this.candidate(run, receiver);
      if (lie && run.hasEffect(lie)) return this.tell(run, lie);
    }
  }

  /**
   * @param {Run} run
   * @param {Event} lie
   */
  tell(run, lie) {
    this.told++;
    run.handle(lie);
  }

  /**
   * @param {Run} _run
   * @param {number} receiver
   * @returns {Event | null}
   */
  candidate(_run, receiver) {
    const { random } = this;
    const [kind, forged] = random.pick(this.#forged);
    const heard = random.happens(LIES.chanceOfLoyalMessage) && this.#heard.get(kind);
    let payload = heard
      ? random.pick(heard)
      : forged[random.below(Math.min(forged.length, random.pick(LIES.forgedChoices)))];
    while (payload.values.length && random.happens(this.chanceOfMutation)) payload = this.mutated(payload);
    return this.lie(receiver, payload);
  }

  /**
   * A message from any traitor.
   * @param {number} receiver
   * @param {Payload} payload
   */
  lie(receiver, payload) {
    return this.world.events.between(this.random.pick(this.world.faults.traitors), receiver, payload);
  }

  /** @param {Payload} payload */
  mutated({ whole: { items } }) {
    const at = this.random.between(1, items.length - 1);
    return this.world.events.payload(items.with(at, mutated(items[at], this.world.machine.names, this.random)));
  }

  /**
   * A process for each lie of the next round.
   * @param {number[]} loyal
   */
  receiversInRound(loyal) {
    const most = this.world.traitors ? this.random.pick(LIES.perRound) : 0;
    const receivers = [];
    for (const process of loyal) {
      for (let left = this.random.between(0, most); left; left--) receivers.push(process);
    }
    return receivers;
  }

  /**
   * Plays a whole run in synchronous rounds.
   * @param {Run} run
   */
  playRounds(run) {
    const loyal = this.loyal(run);
    this.begin();
    run.catchUp();
    while (run.state.round <= this.world.setup.rounds) {
      const messages = run.network.take();
      this.remember(messages);
      for (const turn of this.random.sample([...messages, ...this.receiversInRound(loyal)])) {
        if (typeof turn === "number") this.lieTo(run, turn);
        else run.handle(turn);
      }
      run.cause(0, "bell");
      run.catchUp();
    }
  }
}
