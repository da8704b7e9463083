// Shows what the simulator does, step by step, for the tests that compare it with Python.
// It reads a list of messages as JSON, and prints the list of replies.

import { linearization } from "../../../engine/simulator/js/model/linearizability.js";
import { ABANDONED } from "../../../engine/simulator/js/model/goals.js";
import { Program } from "../../../engine/simulator/js/model/program.js";
import { State } from "../../../engine/simulator/js/model/state.js";
import { encoded } from "../../../engine/simulator/js/model/wire.js";
import { World } from "../../../engine/simulator/js/model/world.js";
import { Budget, OUT_OF_STEPS } from "../../../engine/simulator/js/search/budget.js";
import { Random } from "../../../engine/simulator/js/search/random.js";
import { Recovery } from "../../../engine/simulator/js/search/recovery.js";
import { Failure, Run } from "../../../engine/simulator/js/search/run.js";
import { Strategies } from "../../../engine/simulator/js/search/strategies.js";
import { planData, planOf } from "../../../engine/simulator/js/shrinking/plans.js";

let program;

const tasks = {
  async load(message) {
    program = await Program.load(message);
    return {};
  },

  /** The runs whose recovery a strategy checks, the last first, and any that fails. */
  runs({ setup, strategy, steps, seed, count }) {
    const world = new World(program, setup);
    const runs = [];
    const { check } = Recovery.prototype;
    Recovery.prototype.check = function (run, dead) {
      runs.push(run.fork());
      return check.call(this, run, dead);
    };
    try {
      new Strategies(world, new Budget(world.machine, steps), new Random(seed), () => true)[strategy]();
    } catch (error) {
      if (error instanceof Failure) runs.push(error.run);
      else if (error !== OUT_OF_STEPS && error !== ABANDONED) throw error;
    } finally {
      Recovery.prototype.check = check;
    }
    return runs.filter((run) => run.length < 300).reverse().slice(0, count).map(described);
  },

  /** The result of each of these handlers of the first process, one after another. */
  async handlers({ greeting, setup, kinds }) {
    const { machine, events, firstLocals } = new World(await Program.load(greeting), setup);
    let local = firstLocals[0];
    return kinds.map((kind) => {
      const work = machine.work;
      const { after, error, lines } = machine.react(local, events.own(0, kind), 0, true);
      local = after;
      return { error: error?.description ?? null, work: machine.work - work, lines: lines.map(variablesOf) };
    });
  },

  /** Whether each history of a register is linearizable. A request is a value to write, or null to read. */
  histories({ histories }) {
    const apply = (state, { request, answered, reply }) => request ?? (answered < 0 || reply === state ? state : undefined);
    return histories.map((operations) => linearization(operations, { state: 0, done: 0 }, apply) !== null);
  },
};

const variablesOf = ({ variables }) => variables.map(encoded);
const envelopeOf = ({ sender, receiver, payload }) => [sender, receiver, encoded(payload.whole)];

function described(run) {
  const { world } = run;
  const plan = planOf(run);
  const state = new State(world);
  const steps = plan.map(({ event, crash }) => {
    const sent = [];
    state.apply(event, crash, sent);
    if (state.isBroken) return { isBroken: true };
    return {
      isBroken: false,
      isUnmet: state.judgement.isUnmet,
      variables: state.locals.map((each) => each.items.map(encoded)),
      sent: sent.map(envelopeOf),
      timers: state.timers.map(envelopeOf),
    };
  });
  return { plan: planData(plan), steps, fails: state.isBroken || failsToRecover(run) };
}

function failsToRecover(run) {
  try {
    return new Recovery(true).outcome(new Run(run.world, new Budget(run.world.machine, Infinity, Infinity), run)) > 0;
  } catch (error) {
    if (error instanceof Failure || error === ABANDONED) return error !== ABANDONED;
    throw error;
  }
}

const input = JSON.parse(await new Response(Deno.stdin.readable).text());
const replies = [];
for (const message of input) replies.push(await tasks[message.task](message));
console.log(JSON.stringify(replies));
