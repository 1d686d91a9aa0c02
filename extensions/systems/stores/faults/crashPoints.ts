/**
 * Defines the fault `crash-points`, which restarts a store on the states that a crash at a file operation could leave,
 * and makes single writes and syncs fail. This file has its step and its fixed scenarios, and `crashPoints/search.ts`
 * does the work.
 */

import * as fc from 'fast-check';
import { between, flag, oneOf, optional, text } from '../../../../model/util/schema.ts';
import { straceObstacle } from '../../../host/fileSystem/index.ts';
import { needsPowerLoss } from '../../../host/fileSystem/states.ts';
import type { FixedGoal } from '../../scenarios/check.ts';
import { fixedScenario } from '../../scenarios/fixedScenario.ts';
import { propertiesOfSearch, wasSearched } from '../crashPoints/check.ts';
import { isThorough, promisesPower, restartsUnaided } from '../crashPoints/design.ts';
import { failsCalls, isRequired, type Search, searches } from '../crashPoints/observations.ts';
import { expectService, searchCrashPoints } from '../crashPoints/search.ts';
import { appliesTo, titleOf } from '../crashPoints/searches.ts';
import { serviceOn } from '../crashPoints/service.ts';
import { type CrashPointsStep, LARGEST_PICK, FAULT as name, type SearchParameters } from '../crashPoints/step.ts';
import { asSharded } from '../driver/design.ts';
import { isLibrary } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';
import type { Action, Cluster, Fault, FaultStep } from './fault.ts';

/** So many states or calls are tried in a random scenario. */
const RANDOM_SAMPLE = 8;
const LARGEST_SAMPLE = 100_000;
const LONGEST_MS = 86_400_000;

/** What all faults together have time for: the first of each list that applies. A node gets its data in three ways. */
const brief: readonly (readonly Search[])[] = [
  ['writes'],
  ['failed-calls'],
  ['catch-up', 'compaction'],
  ['snapshot'],
  ['replacement'],
];
/** How a replica gets its data depends on what earlier faults have left in its files. */
const ofReplicas: readonly Search[] = ['catch-up', 'snapshot', 'replacement'];
/** A crash in the first start loses no data, and so comes last. */
const thorough: readonly Search[] = [
  'writes',
  'failed-calls',
  'compaction',
  'failed-compaction',
  'recovery',
  'catch-up',
  'replacement',
  'snapshot',
  'shutdown',
  'failed-recovery',
  'failed-rotation',
  'failed-shutdown',
  'first-start',
];

async function apply(step: FaultStep & SearchParameters, cluster: Cluster): Promise<void> {
  const { nodes } = cluster;
  const { driver, run } = nodes;
  // The recorder knows only the servers with which the system was opened.
  if (nodes.membership.hasChanged) return;
  // A user who has named the fault wants its samples however long they take.
  const share = step.sample === undefined || isThorough(driver) ? undefined : run.sampling;
  const leftMs = share?.leftMs ?? Number.POSITIVE_INFINITY;
  if (leftMs <= 0) return;
  const sampleEndMs = performance.now() + leftMs;
  using spending = new DisposableStack();
  if (share !== undefined) spending.defer(share.begin());
  // A library is often new, since it is replaced early. A short search is not worth the load that fills it.
  const isWhole = step.sample === undefined && step.during !== undefined && step.during !== 'first-start';
  if (isLibrary(driver) && isWhole) await cluster.warmUp();
  await cluster.quiesce();
  await searchCrashPoints(driver, run, () => nodes.stop(driver.nodes, name, 'stopped for crash points'), {
    search: step.during ?? 'writes',
    ms: step.ms ?? driver.crashPointsMs ?? 0,
    sample: step.sample,
    sampleEndMs,
    pick: step.pick ?? 0,
    form: step.form,
    isStrict: step.strictPosix ?? driver.strictPosix ?? false,
    // A stored finding is replayed on the states of its form, whatever the driver promises.
    isKillOnly: !promisesPower(driver) && !needsPowerLoss(step.form),
    isOptional: step.optional ?? false,
  });
  await nodes.start(driver.nodes);
  await expectService(driver, run);
}

const action: Action<SearchParameters> = {
  name,
  description:
    'Ends all faults and the load, records all nodes, and starts them on the states that a crash could leave. The nodes are then as if they had been killed.',
  weight: 1,
  hits: 'one',
  parameters: {
    schema: {
      during: optional(oneOf(searches)),
      ms: optional(between(0, LONGEST_MS)),
      sample: optional(between(1, LARGEST_SAMPLE)),
      pick: optional(between(0, LARGEST_PICK)),
      form: optional(text(2000)),
      strictPosix: optional(flag),
      optional: optional(flag),
    },
    arbitrary: fc.constant({}),
  },
  describe: (_, { during = 'writes' }) =>
    failsCalls(during)
      ? `fail the calls of ${titleOf(during)} in turn`
      : `crash at the file operations of ${titleOf(during)}`,
  apply,
};

const stepOf = (parameters: SearchParameters): CrashPointsStep => ({ do: name, nodes: ['node1'], ...parameters });

function goalOf(during: Search): FixedGoal<Store, CrashPointsStep> {
  const isOptional = !isRequired(during);
  const step = stepOf({ during, ...(isOptional && { optional: true }) });
  return {
    properties: propertiesOfSearch(during),
    situation: wasSearched(during),
    isOptional,
    scenarios: [fixedScenario(`crash-points-${during.replaceAll(' ', '-')}`, `crash points: ${during}`, [step])],
  };
}

function goals(driver: Store): readonly FixedGoal<Store, CrashPointsStep>[] {
  const possible = (search: Search): boolean => appliesTo(search, driver);
  return (isThorough(driver) ? thorough.filter(possible) : brief.flatMap((some) => some.find(possible) ?? [])).map(
    goalOf,
  );
}

/** A search restarts all nodes a dozen times. Where that is slow by design, it would use up the time of the other faults. */
function obstacle(driver: Store): string | undefined {
  const isQuick = !asSharded(driver) && restartsUnaided(driver);
  if (isQuick || isThorough(driver)) return undefined;
  return `each restart of such a cluster takes long; add ${name} to --nemesis`;
}

/** A sample of one of these searches; undefined if the store has none of them. */
function sampleOf(some: readonly Search[], driver: Store): fc.Arbitrary<CrashPointsStep> | undefined {
  const possible = some.filter((search) => appliesTo(search, driver));
  if (possible.length === 0) return undefined;
  return fc
    .noShrink(fc.record({ during: fc.constantFrom(...possible), pick: fc.nat(LARGEST_PICK) }))
    .map((drawn) => stepOf({ ...drawn, sample: RANDOM_SAMPLE, optional: true }));
}

/** A crash at each file operation, and a failure of each write and sync. `crashPoints/search.ts` tells how. */
export const crashPoints: Fault = {
  name,
  title: 'a crash at each file operation, and failed writes and syncs',
  state: 'stopped for the search of crash points',
  needs: ['crashPoints'],
  appliesTo: ({ isSimulated }) => isSimulated !== true,
  misplaced: 'a simulation aims its crashes and power losses between file operations anyway, and has disk-error',
  supply: {
    obstacle: straceObstacle,
    program: 'strace',
    whenNamed: { crashPointsMs: 1 },
    methods: (machine, { nodes }) => ({ crashPoints: serviceOn(machine, nodes) }),
  },
  actions: [action],
  obstacle,
  // Only a search that was asked for at length gets random scenarios of its own.
  aloneAtRandom: (driver) => (isThorough(driver) ? sampleOf(thorough, driver) : undefined),
  lastAtRandom: (driver) => sampleOf(ofReplicas, driver),
  goals,
};
