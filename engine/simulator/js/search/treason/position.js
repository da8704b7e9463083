/**
 * A run, with all that its traitors know and have ready.
 * @module
 */

import { mixed } from "../../language/values.js";
import { DEATH, MESSAGE } from "../../model/events.js";
import { NO_CRASH } from "../../model/state.js";
import { bitsOf, has } from "../../model/world.js";
import { Twin } from "./twin.js";

/** @import { Event, Payload } from "../../model/events.js" */
/** @import { Reaction } from "../../model/reaction.js" */
/** @import { Run } from "../run.js" */
/** @import { Forger } from "./forger.js" */
/** @import { Topics } from "./topics.js" */

export class Position {
  /**
   * Creates the position of a run that has taken no step yet, or a copy of another.
   * @param {Run} run
   * @param {Topics} topics
   * @param {Forger | null} forger null if the traitors have only twins
   * @param {Position} [other]
   */
  constructor(run, topics, forger, other) {
    const { processes, traitors, faults } = run.world;
    this.run = run;
    this.topics = topics;
    this.forger = forger;
    /** @type {number[]} */
    this.loyal = other ? other.loyal : processes.filter((each) => !has(traitors | run.state.down, each));
    /** @type {Twin[]} */
    this.twins = other
      ? other.twins.map((each) => new Twin(this, each.process, each.candidate, each))
      : faults.traitors.flatMap((process) =>
        topics.words.map((_, candidate) => new Twin(this, process, candidate))
      );
    /** @type {Event[]} The messages to traitors. */
    this.heard = other ? other.heard.slice() : [];
    /** @type {Event[]} The lies that are ready, each as a message from a traitor to itself. */
    this.offers = other ? other.offers.slice() : [];
    /** @type {number[]} For each of those, the processes that it is meant for, and those that have had it. */
    this.meantFor = other ? other.meantFor.slice() : [];
    /** @type {number[]} */
    this.toldTo = other ? other.toldTo.slice() : [];
    /** @type {number[]} For each process, a hash of all that it has said for any candidate. */
    this.stances = other ? other.stances.slice() : processes.map(() => 0);
    /** @type {number[]} The gists of all that. The array is replaced, and never changed. */
    this.said = other ? other.said : [];
    /** @type {number} The highest number that a loyal process has sent. */
    this.level = other ? other.level : 0;
    /** @type {number} The candidates that the last handler to back any has backed. */
    this.lastBacked = other ? other.lastBacked : 0;
    while (!other && run.state.agenda.length) this.take(run.foresee(run.state.agenda[0]));
  }

  fork() {
    return new Position(this.run.fork(), this.topics, this.forger, this);
  }

  get length() {
    return this.run.length;
  }

  /** The one of the two rivals that was backed last. */
  get favourite() {
    return this.lastBacked & 1 ? 0 : 1;
  }

  /** A hash of what each process has said about the candidates. Equal hashes mean much the same future. */
  get situation() {
    return this.stances.reduce(mixed, 0);
  }

  /**
   * Takes a step of the opening, so that the traitors learn from it.
   * @param {Event} event
   */
  repeat(event) {
    const { run } = this;
    run.network.takeFirst((each) => each === event);
    if (event.type !== DEATH) return this.take(run.foresee(event));
    run.do(event);
    this.loyal = this.loyal.filter((each) => each !== event.receiver);
  }

  /**
   * Takes the step that has been foreseen.
   * @param {Reaction} reaction
   */
  take(reaction) {
    const { run, topics, forger } = this;
    const { event, outputs } = reaction;
    run.do(event, NO_CRASH, reaction);
    topics.noteBroadcasts(outputs);
    this.lastBacked = topics.backedBy(reaction) || this.lastBacked;
    for (let at = 0; at < outputs.length; at++) {
      const { type, sender, receiver, payload } = outputs[at];
      if (type !== MESSAGE) continue;
      if (has(run.world.traitors, receiver)) this.heard.push(outputs[at]);
      if (at && payload === outputs[at - 1].payload) continue;
      const { candidates, numbers, gist } = topics.of(payload);
      if (candidates) this.stances[sender] = mixed(this.stances[sender], gist);
      if (candidates && !this.said.includes(gist)) this.said = [...this.said, gist];
      this.level = Math.max(this.level, numbers.at(-1) ?? 0);
      if (forger) this.#echo(forger, outputs[at], outputs[at + 1]?.payload === payload);
    }
  }

  /**
   * Gets each traitor ready to say what a loyal process has said, so that a quorum needs fewer loyal ones.
   * @param {Forger} forger
   * @param {Event} message
   * @param {boolean} isBroadcast
   */
  #echo(forger, message, isBroadcast) {
    const { world, state } = this.run;
    for (const traitor of world.faults.traitors) {
      const payload = forger.echo(message, traitor, state);
      this.offer(traitor, payload, isBroadcast ? bitsOf(world.processes) : 1 << message.receiver);
    }
  }

  /**
   * Gets a lie ready, and returns whether that is new. Twins get theirs at once.
   * @param {number} traitor
   * @param {Payload} payload
   * @param {number} receivers
   */
  offer(traitor, payload, receivers) {
    const { events, faults } = this.run.world;
    const lie = events.between(traitor, traitor, payload);
    let at = this.offers.lastIndexOf(lie);
    if (at < 0) {
      at = this.offers.push(lie) - 1;
      this.meantFor.push(0);
      this.toldTo.push(0);
    }
    const added = receivers & ~this.meantFor[at];
    this.meantFor[at] |= receivers;
    for (const each of faults.traitors) {
      if (has(added, each)) this.heard.push(events.between(traitor, each, payload));
    }
    return added !== 0;
  }
}
