/**
 * A traitor that goes on lying after the other faults have stopped, to put off the work for ever.
 *
 * Messages now arrive in order, and each lie reaches everybody. Time passes only when no message is in flight,
 * and then the oldest timer runs out, unless every timer has been restarted since time last passed.
 * `liveness/recovery.py` checks that. The traitor lies only where it must, and first tries whatever has worked
 * before. If nothing does, it backtracks to lie sooner.
 * @module
 */

import { TIMER } from "../../model/events.js";
import { bitsOf } from "../../model/world.js";
import { Failure } from "../run.js";
import { SUSTAINED_LIES } from "./tuning.js";

/** @import { Event, Payload } from "../../model/events.js" */
/** @import { Random } from "../random.js" */
/** @import { Forger } from "./forger.js" */
/** @import { Position } from "./position.js" */

/**
 * The lies of one period, each with the number of messages that arrive before it, and the `level` of the run
 * at its start.
 * @typedef {{ level: number, lies: { after: number, traitor: number, lie: Payload }[] }} Recipe
 */

/** The steps from one passing of time to the next. */
class Period {
  /** The processes whose timers have been started in it, as bits. */
  #restarted = 0;
  #delivered = 0;
  #wasDone = false;

  /**
   * @param {Position} start
   * @param {Period | null} before
   */
  constructor(start, before, beginsWithTimeout = before !== null && !before.postponesTimeouts) {
    /** @type {Position} */
    this.position = start.fork();
    this.before = before;
    /** @type {Recipe} */
    this.recipe = { level: start.level, lies: [] };
    /** @type {number} How many periods so far have needed lies. */
    this.rescues = before?.rescues ?? 0;
    /** @type {number} How often time has passed before it. An empty period does not count. */
    this.waits = before ? before.waits + +(before.position.length > before.startLength) : 0;
    /** @type {number} */
    this.startLength = start.length;
    if (beginsWithTimeout) this.#take(start.run.state.timers[0]);
  }

  /** Whether it has ended with work left to do. */
  get isWasted() {
    const { state, network } = this.position.run;
    return !this.#wasDone && state.judgement.isUnmet && !network.inFlight.length && state.timers.length > 0;
  }

  get postponesTimeouts() {
    return !(bitsOf(this.position.run.state.timers.map((each) => each.receiver)) & ~this.#restarted);
  }

  /** Delivers messages in order, until `count` have arrived in this period. */
  deliver(count = SUSTAINED_LIES.messages) {
    const { network, state } = this.position.run;
    for (; this.#delivered < count && network.inFlight.length && state.judgement.isUnmet; this.#delivered++) {
      this.#take(/** @type {Event} */ (network.inFlight.shift()));
    }
  }

  /**
   * Tells a lie to all its readers, if it is possible and has any effect. Returns whether it was told.
   * @param {number} traitor
   * @param {Payload} lie
   */
  tell(traitor, lie) {
    const { loyal, run, run: { state, world: { events, machine } } } = this.position;
    const readers = loyal.filter((each) => machine.roles[each].handlers.has(lie.whole.items[0]));
    const arrivals = readers.map((each) => events.between(traitor, each, lie));
    if (!state.canWrite(lie.whole) || !arrivals.some((each) => run.hasEffect(each))) return false;
    this.recipe.lies.push({ after: this.#delivered, traitor, lie });
    for (const each of arrivals) this.#take(each);
    return true;
  }

  /** @param {Event} event */
  #take(event) {
    const reaction = this.position.run.foresee(event);
    this.#wasDone ||= !this.position.run.state.judgement.isUnmet;
    if (reaction.outputs.some((each) => each.type === TIMER)) this.#restarted |= 1 << event.receiver;
    this.position.take(reaction);
  }
}

export class SustainedLies {
  /** @type {Recipe[]} The recipes that have worked in this run, newest first. */
  #recipes = [];
  /** @type {Period | null} The latest period. */
  #last = null;

  /**
   * @param {Position} start
   * @param {Forger} forger
   * @param {Random} random
   */
  constructor(start, forger, random) {
    this.start = start;
    this.forger = forger;
    this.random = random;
    this.triesToPostpone = random.happens(SUSTAINED_LIES.chanceOfPostponing);
  }

  /** Throws a `Failure` if the work is put off for long enough, and only by lies. */
  play() {
    const { world: { rules: { maxWaits } }, budget } = this.start.run;
    for (let mostRescues = 0, backtracks = 0;;) {
      const period = this.#nextPeriod() ?? (backtracks-- > 0 ? this.#otherPeriod() : null);
      if (!period || period.waits > SUSTAINED_LIES.patience * maxWaits) return;
      this.#last = period;
      if (period.rescues > mostRescues) {
        // Lies hardly ever get so far with a right protocol, so this costs a win next to nothing.
        if (mostRescues++ >= SUSTAINED_LIES.promisingRescues) budget.extend(SUSTAINED_LIES.stepsPerRescue);
        backtracks = SUSTAINED_LIES.backtracks[Math.min(mostRescues, SUSTAINED_LIES.backtracks.length) - 1];
      }
      if (period.waits >= maxWaits && period.rescues >= SUSTAINED_LIES.rescues) {
        throw new Failure(new Period(period.position, period, true).position.run);
      }
    }
  }

  #newPeriod() {
    return new Period(this.#last?.position ?? this.start, this.#last);
  }

  #nextPeriod() {
    const silent = this.#following({ level: 0, lies: [] });
    const postpones = (/** @type {Period} */ period) => period.isWasted && period.postponesTimeouts;
    if (silent.isWasted && (postpones(silent) || !this.triesToPostpone)) return silent;
    const rescue = silent.isWasted ? this.#search(postpones, SUSTAINED_LIES.triesToPostpone) : this.#search(
      (period) => period.isWasted,
      silent.rescues ? SUSTAINED_LIES.tries : SUSTAINED_LIES.firstTries,
    );
    if (rescue) rescue.rescues++;
    return rescue ?? (silent.isWasted ? silent : null);
  }

  /** Backtracks a few periods, and looks for another wasted one, with lies that are not needed yet. */
  #otherPeriod() {
    for (let left = this.random.pick(SUSTAINED_LIES.backtrackedPeriods); left; left--) {
      this.#last = this.#last?.before ?? null;
    }
    for (let tries = SUSTAINED_LIES.tries; tries; tries--) {
      const recipe = this.random.happens(SUSTAINED_LIES.chanceOfRecipe) && this.random.pick(this.#recipes);
      const period = recipe ? this.#following(recipe) : this.#improvised();
      if (period.isWasted && period.recipe.lies.length) return period;
    }
    return null;
  }

  /**
   * Looks for a period that `isGood`: from known recipes first, and then from new lies, without needless ones.
   * @param {(period: Period) => boolean} isGood
   * @param {number} tries
   */
  #search(isGood, tries) {
    for (const recipe of this.#recipes) {
      const period = this.#following(recipe);
      if (isGood(period)) return period;
    }
    for (; tries; tries--) {
      let period = this.#improvised();
      if (!isGood(period)) continue;
      for (let at = period.recipe.lies.length - 1; at >= 0; at--) {
        const fewer = this.#following({ ...period.recipe, lies: period.recipe.lies.toSpliced(at, 1) });
        if (isGood(fewer)) period = fewer;
      }
      this.#recipes = [period.recipe, ...this.#recipes].slice(0, SUSTAINED_LIES.recipes);
      return period;
    }
    return null;
  }

  /**
   * Plays a period with a recipe's lies, whose numbers are moved along with the run's.
   * @param {Recipe} recipe
   */
  #following({ level, lies }) {
    const period = this.#newPeriod();
    for (const { after, traitor, lie } of lies) {
      period.deliver(after);
      period.tell(
        traitor,
        this.forger.moved(lie, period.recipe.level - level, traitor, period.position.run.state),
      );
    }
    period.deliver();
    return period;
  }

  #improvised() {
    const { random, forger } = this;
    const period = this.#newPeriod();
    const { position, position: { offers, run: { world } } } = period;
    for (let left = random.pick(SUSTAINED_LIES.lies), after = 0; left; left--) {
      period.deliver(after += random.pick(SUSTAINED_LIES.gaps));
      const traitor = random.pick(world.faults.traitors);
      const candidate = random.below(2);
      for (const twin of position.twins) if (twin.candidate === candidate) twin.catchUp();
      for (let tries = SUSTAINED_LIES.inventions; tries; tries--) {
        const payload = offers.length && random.happens(SUSTAINED_LIES.chanceOfOffer)
          ? random.pick(offers.slice(-random.pick(SUSTAINED_LIES.recentOffers))).payload
          : forger.invent(position, traitor, candidate);
        if (payload && period.tell(traitor, payload)) break;
      }
    }
    period.deliver();
    return period;
  }
}
