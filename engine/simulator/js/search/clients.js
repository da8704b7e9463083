/**
 * Chooses what the clients of a service ask, and where.
 * @module
 */

import { has } from "../model/world.js";
import { CLIENTS } from "./tuning.js";

/** @import { Payload } from "../model/events.js" */
/** @import { History } from "../model/history.js" */
/** @import { Random } from "./random.js" */
/** @import { Run } from "./run.js" */

export const WRITE = 0, READ = -1;

/**
 * The history of a run, which must be that of a service.
 * @param {Run} run
 */
export const historyOf = (run) => /** @type {History} */ (run.state.history);

/**
 * The next client's request for the operation with this index, if there is room for another client.
 * @param {Run} run
 * @param {number} operation
 */
export function newRequest(run, operation) {
  const { service, clients, waiting } = historyOf(run);
  const hasRoom = run.world.hasBursts || waiting.length < CLIENTS.maxWaiting;
  return hasRoom ? service.requests[clients.length]?.at(operation) : undefined;
}

/**
 * Draws what a client says next: mostly a new request that is not a read. Otherwise a client is done, or asks
 * again, perhaps although it was answered.
 * @param {Run} run
 * @param {Random} random
 */
export function randomRequest(run, random) {
  const { service, clients, waiting, holding } = historyOf(run);
  const count = service.data.operations.length;
  if (holding.length && random.happens(CLIENTS.chanceOfDone)) return service.farewell(random.pick(holding));
  const request = newRequest(
    run,
    random.below(random.happens(CLIENTS.chanceOfAnyOperation) ? count : Math.max(1, count - 1)),
  );
  if (request && (service.data.asks === "once" || random.happens(CLIENTS.chanceOfNewRequest))) return request;
  const earlier = waiting.length && random.happens(CLIENTS.chanceOfRetryByWaiting) ? waiting : clients;
  return earlier.length ? random.pick(earlier).request : request;
}

/**
 * Delivers a client's request to this server, or if the client cannot go there, to another.
 * @param {Run} run
 * @param {number} server
 * @param {Payload} [request]
 */
export function ask(run, server, request) {
  const history = historyOf(run);
  const allowed = request ? history.service.serversFor(history, request) : [];
  const chosen = allowed.includes(server) ? server : allowed[0];
  if (request && allowed.length && !has(run.state.down, chosen)) {
    run.handle(history.service.arrival(chosen, request));
  }
}
