/**
 * Defines the fault `second-process`, which runs a second writer or reader of a library on the folder of the first, as
 * workers, cron jobs and file watchers do. `commands/encounter.ts` steers the two processes.
 */

import * as fc from 'fast-check';
import { between, flag, oneOf, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { allowanceFor, type Budget } from '../driver/budget.ts';
import { type Meeting, SECOND_PROCESS as name, secondRoles, sides } from '../driver/library.ts';
import { stepsOf, survives } from '../goals/goals.ts';
import { type StoreGoal, writers } from '../goals/shorthands.ts';
import type { Action, Cluster, Fault, FaultStep } from './fault.ts';

type Choices = Partial<Omit<Meeting, 'leastMs'>>;

function meetingOf({ second = 'writer', leaves = 'first', isKilled = false, phase = 0 }: Choices): Meeting {
  return { second, leaves, isKilled, phase };
}

/**
 * Two writers without a lock lose what one of them has written beside the other. A short meeting would keep that within
 * a budget, so one that ends without a kill outlasts it.
 */
function leastMsOf({ second, isKilled }: Meeting, budget: Budget | undefined): number {
  const { lostMs = 0 } = allowanceFor(budget, name);
  return lostMs > 0 && second === 'writer' && !isKilled ? durations.table.beyondMs(lostMs) : 0;
}

async function apply(step: FaultStep & Choices, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  const { driver, run } = nodes;
  await cluster.settle();
  if (!cluster.isLoaded) await cluster.startLoad();
  const meeting = meetingOf(step);
  nodes.begins({ fault: name, nodes: nodes.members, text: 'has a second process', effect: 'unreliable' });
  const request = { method: 'runSecondProcess', args: [meeting] };
  const leastMs = leastMsOf(meeting, driver.budget);
  const ms = durations.commands.encounterMs(run.settleMs) + leastMs;
  async function play(): Promise<void> {
    const proof = await run.call(request, () => driver.runSecondProcess?.({ ...meeting, leastMs }), ms);
    nodes.proves(name, nodes.members, proof);
  }
  await (leastMs > 0 ? cluster.load.paced(play) : play());
  nodes.ends(name, 'has one process again');
}

function describe(_: string, parameters: Choices): string {
  const { second, leaves, isKilled } = meetingOf(parameters);
  const ending = `${isKilled ? 'kill' : 'close'} the ${leaves}`;
  if (second === 'successor') return `${ending} process while another writer starts`;
  return `run a second process as a ${second}, and ${ending}`;
}

const action: Action<Choices> = {
  name,
  description:
    'Ends all faults, starts the load, runs two processes of a library at once, and ends one before the other.',
  weight: 2,
  hits: 'one',
  parameters: {
    schema: {
      second: optional('`writer` when absent. A `successor` is a writer that has not yet started.', oneOf(secondRoles)),
      leaves: optional('The process that ends before the other; `first` when absent.', oneOf(sides)),
      isKilled: optional('That process is killed, and not closed.', flag),
      phase: optional('It ends so much later, in percent of the time that a start takes.', between(0, 100)),
    },
    arbitrary: fc.record({
      second: fc.constantFrom(...secondRoles),
      leaves: fc.constantFrom(...sides),
      isKilled: fc.boolean(),
      phase: fc.nat(100),
    }),
  },
  describe,
  apply,
};

const meet = (parameters: Choices): FaultStep => stepsOf(name, parameters)('node1');

/** The scenarios without a kill come first, since they show a flaw by the mildest accident. */
function goals(): readonly StoreGoal[] {
  const handovers = [50, 90].map((phase) => meet({ second: 'successor', phase }));
  const kills = [
    meet({ isKilled: true }),
    meet({ isKilled: true, leaves: 'second' }),
    meet({ isKilled: true, leaves: 'second', second: 'reader', phase: 80 }),
  ];
  return [
    survives(name, 'second-process-closed', 'two processes share the folder', writers, meet({}), ...handovers),
    survives(name, 'second-process-killed', 'one of two processes is killed', writers, ...kills),
  ];
}

/** A library may refuse the second process or make it wait. What either has acknowledged must survive. */
export const secondProcess: Fault = {
  name,
  title: 'a second process on the same folder',
  state: 'open in two processes',
  incident: 'had a second process',
  needs: ['runSecondProcess'],
  appliesTo: (driver) => Reflect.get(driver, 'runSecondProcess') !== undefined,
  blame: {
    properties: ['DU-1', 'WQ-6', 'WQ-12'],
    circumstance: 'after two processes had the folder open',
    advice: `lock the folder, so that a second process is refused or waits; or, if the library documents that only one process may use it, declare \`notPromised: { ${name}: REASON }\``,
  },
  actions: [action],
  goals,
};
