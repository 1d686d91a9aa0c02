/** Gives the generator the operations of a store. Each restriction on where one may stand has its reason beside it. */

import * as fc from 'fast-check';
import { durations } from '../../../host/durations.ts';
import type { Background, Operation, Repertoire, ScheduledFault } from '../../scenarios/repertoire.ts';
import { operations as names } from '../checks/pairs.ts';
import { allowanceFor, mayLose } from '../driver/budget.ts';
import { asReplicated, asSharded, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { Fault } from '../faults/fault.ts';
import { absences } from '../faults/index.ts';
import { actionOf } from '../faults/steps.ts';
import { followersOf, restart, rolesOf, start, stop, wait, write, writers } from '../goals/shorthands.ts';
import { LONG_OUTAGE_WRITES, type StoreStep } from '../goals/step.ts';
import { isLazy, longOutageMs, toleratedOutages } from '../state/quorum.ts';
import { keys } from '../workloads/keys.ts';
import { transactions } from '../workloads/transactions.ts';
import { needsRest } from './faults.ts';

type StoreOperation = Operation<StoreStep>;

/** Stores begin a new file or merge old ones after some number of writes. A simulation can afford only dozens. */
const WRITES = { real: { least: 8, most: 512 }, simulated: { least: 8, most: 48 } };

/** Most long outages need only their time, and have so many writes. */
const FEWER_WRITES = 2000;

/** The role of one node that does not lead, in each design. */
const FOLLOWER = ['follower', 'follower1', 'node'];

const always =
  (...steps: readonly StoreStep[]) =>
  () =>
    fc.constant(steps);

/** Small numbers are as likely as large ones, since the kit does not know the cycles of the store. */
function spread(least: number, most: number): fc.Arbitrary<number> {
  return fc.nat(1000).map((step) => Math.round(least * (most / least) ** (step / 1000)));
}

/** A time at which a common timer is about to fire or has just fired, so that the next step races with it. */
function nearTimeout(mostMs: number): fc.Arbitrary<number> {
  const timeoutsMs = durations.outages.commonTimeoutsMs.map((ms) => Math.min(ms, mostMs));
  return fc
    .tuple(fc.constantFrom(...timeoutsMs), fc.integer({ min: 95, max: 110 }))
    .map(([ms, percent]) => (ms * percent) / 100);
}

/** The other faults first bring the cluster to rest, so nothing would still be under way when they strike. */
function strikesAtOnce({ lasts, name }: ScheduledFault<StoreStep>): boolean {
  return lasts || name === 'crash';
}

/** Waits and further writes move a fault through the cycles in which a store saves and merges. */
function timing(driver: Store, offered: readonly Fault[]): readonly StoreOperation[] {
  const { isSimulated, settleMs, budget } = driver;
  const waitMs = fc.nat((isSimulated ? durations.simulation : durations.outages).randomWaitMs(settleMs));
  const { least, most } = isSimulated ? WRITES.simulated : WRITES.real;
  const lostMs = Math.max(0, ...offered.map(({ name }) => allowanceFor(budget, name).lostMs ?? 0));
  const cycleMs = fc.nat(Math.ceil(durations.outages.savingCycleMs(lostMs)));
  return [
    { weight: 3, isSilent: true, steps: () => waitMs.map((ms) => [wait(ms)]) },
    {
      weight: driver.nodes.length > 1 ? 0.1 : 0,
      steps: () => nearTimeout(longOutageMs(driver) / 2).map((ms) => [wait(ms)]),
    },
    { weight: isSimulated ? 4 : 1, place: 'under', steps: () => waitMs.map((ms) => [wait(ms), write]) },
    { weight: 2, needsBackground: true, steps: () => spread(least, most).map((count) => [{ do: 'write', count }]) },
    {
      weight: lostMs > 0 ? 6 : 0,
      place: 'before',
      needsBackground: true,
      steps: () => cycleMs.map((ms) => [wait(ms)]),
    },
  ];
}

function starts(driver: Store): readonly StoreOperation[] {
  // To such a cluster, a restart is a second fault.
  if (needsRest(driver)) return [];
  const anyNode = fc.constantFrom(...rolesOf(driver));
  const isDown = ([step]: readonly StoreStep[]): boolean =>
    step !== undefined && 'nodes' in step && ['start', 'resume'].includes(actionOf(step).endedBy ?? '');
  // A restart would end a fault under which the node is down, so it then goes to any node.
  const hitBy = (begun: readonly StoreStep[]) =>
    isDown(begun)
      ? anyNode.map((node) => [node])
      : fc.constant(begun.flatMap((step) => ('nodes' in step ? step.nodes : [])));
  const name = names.start;
  return [
    {
      name,
      weight: 1,
      isSilent: true,
      place: 'before',
      meets: strikesAtOnce,
      steps: () => anyNode.map((node) => [restart(node)]),
    },
    {
      name,
      variant: 'under',
      isSilent: true,
      weight: 1,
      place: 'under',
      steps: (begun) => hitBy(begun).map((hit) => [restart(...hit)]),
    },
    ...catchingUp(driver),
  ];
}

/** A node returns after it has missed writes, and the fault comes while it fetches them or a full copy. */
function catchingUp(driver: Store): readonly StoreOperation[] {
  const [node] = followersOf(driver);
  if (node === undefined || !asReplicated(driver) || toleratedOutages(driver) === 0 || isLazy(driver)) return [];
  const missed: readonly StoreStep[] = driver.compact ? [write, { do: 'compact' }] : [write];
  const steps = () =>
    fc
      .constantFrom(...durations.outages.amidCopyMs)
      .map((ms): StoreStep[] => [stop(node), ...missed, start(node), { do: 'awaitCopy', node, ms }]);
  return [{ weight: 2, place: 'before', needsBackground: true, meets: strikesAtOnce, steps }];
}

function compactions(driver: Store): readonly StoreOperation[] {
  if (driver.compact === undefined) return [];
  const ms = spread(1, durations.outages.amidCompactionMs(driver.settleMs));
  const compaction = { name: names.compaction, meets: strikesAtOnce };
  const steps = ms.map((drawn): StoreStep => ({ do: 'compact', ms: drawn }));
  return [
    { ...compaction, weight: 1, isSilent: true, place: 'under', steps: () => fc.tuple(steps) },
    // A cluster that is still electing after the last fault would only refuse it.
    { ...compaction, weight: 1, place: 'before', steps: () => steps.map((step) => [write, step]) },
  ];
}

function ofWorkloads(driver: Store): readonly StoreOperation[] {
  // A lost write within a budget would pass for a lost update.
  const contend = driver.isolation !== undefined && !mayLose(driver.budget) ? fc.boolean() : fc.constant(false);
  const transacting: StoreOperation = {
    name: names.transaction,
    weight: 2,
    place: 'before',
    needsBackground: true,
    meets: strikesAtOnce,
    steps: () => contend.map((isShared) => [{ do: 'startTransactions', ...(isShared && { contend: true }) }]),
  };
  return [
    { weight: 0.3, place: 'before', needsBackground: true, steps: always({ do: 'writeOldKeys' }) },
    ...(transactions.needs.every((name) => driver[name]) ? [transacting] : []),
  ];
}

/** Only other nodes can give up on one that is away, or run out of room for what it has missed. */
function longOutages(driver: Store): readonly StoreOperation[] {
  if (driver.nodes.length === 1 || asSharded(driver)?.replicas === 1) return [];
  const writes = fc.constantFrom(FEWER_WRITES, FEWER_WRITES, LONG_OUTAGE_WRITES);
  const steps = () => writes.map((count): StoreStep[] => [{ do: 'outlast', writes: count }, write]);
  // Each costs its time. So steering leaves out a spare follower, which the table keeps away for long, a fixed leader and all nodes.
  const hasNoSpare = asReplicated(driver) !== undefined && toleratedOutages(driver) === 0;
  const steered = ['majority', ...(replicationOf(driver).leader ? ['leader'] : []), ...(hasNoSpare ? FOLLOWER : [])];
  const isSteered = ({ name, role }: ScheduledFault<StoreStep>) =>
    absences.has(name) && steered.includes(role?.name ?? '');
  const under = { place: 'under', needsBackground: true } as const;
  return [
    { ...under, name: names.longOutage, weight: 0, isForEachRole: true, meets: isSteered, steps },
    { ...under, weight: driver.isSimulated ? 0.3 : 0.03, steps },
    {
      ...under,
      name: 'many writes',
      isUncounted: true,
      weight: 0,
      isForEachRole: true,
      meets: ({ name, role }) => !absences.has(name) && FOLLOWER.includes(role?.name ?? ''),
      steps: always({ do: 'write', count: (driver.isSimulated ? WRITES.simulated : WRITES.real).most }),
    },
  ];
}

/** A write, which under a fault is followed by a read. */
export const writing: StoreOperation = { name: names.write, weight: 5, steps: always(write) };

/** A cluster gets some data first, and is then left idle. */
export function silenceOf(driver: Store): NonNullable<Repertoire<StoreStep>['silence']> {
  const ms = Math.min(durations.outages.idleMs, longOutageMs(driver));
  return { longest: [write, wait(ms)], drawn: nearTimeout(ms).map((drawn) => [write, wait(drawn)]) };
}

/** All that a schedule can do just before a fault or under it. */
export function operationsOf(driver: Store, offered: readonly Fault[]): readonly StoreOperation[] {
  return [
    writing,
    { weight: 1, isSilent: true, place: 'under', steps: always({ do: 'read' }) },
    ...timing(driver, offered),
    ...starts(driver),
    ...compactions(driver),
    ...ofWorkloads(driver),
    ...longOutages(driver),
  ];
}

/** The load, whose clients overlap each other and every step. */
export function loadOf(driver: Store): Background<StoreStep> {
  const hasKeys = keys.needs.every((name) => driver[name]);
  return { operations: [names.write, names.read, ...(hasKeys ? [names.overwrite] : [])], steps: [writers] };
}
