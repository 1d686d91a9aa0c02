import type { DiskFault } from '../../../../model/commands/unmodelled.ts';
import type { TableKind } from '../model/operations.ts';
import type { Step } from '../model/steps.ts';
import type { Check, Flaw } from './check.ts';
import { noLeak, noOrphans, onlyMissing, reachedVersion, soundSource } from './clones.ts';
import { keptThrough, keptWrites, unless } from './diskFaults.ts';
import { keptVersions, newerReports, noRevival } from './durability.ts';
import { TabletHistory } from './history.ts';
import { claimedVersions, namedVersions, queriedRows, reportedRows } from './rows.ts';
import { answered, unhindered } from './tasks.ts';

/** A promise of backends. */
export interface BackendProperty {
  readonly id: string;
  readonly title: string;
  readonly checks: readonly Check[];
  /** It is checked only in a run with this fault. */
  readonly fault?: DiskFault;
}

/** What fails when a backend ends by itself. */
export const CRASH_PROPERTY = 'BE-7';

/** BE-8 and BE-9 say what must hold after those faults. A task may then fail, and a dropped replica may be back. */
const onSoundDisks = unless('power', 'disk-full');

/** The promises of backends. A flaw that two of them find belongs to that of a fault, or else to the first. */
export const backendProperties: readonly BackendProperty[] = [
  {
    id: 'BE-1',
    title: 'a replica that reports a version answers with exactly the rows of that version',
    checks: [reportedRows, queriedRows],
  },
  {
    id: 'BE-2',
    title: 'a task that is killed leaves the old state or the new one, and can be repeated',
    checks: [keptVersions, noRevival, claimedVersions, soundSource, unhindered].map(aroundKills).map(onSoundDisks),
  },
  {
    id: 'BE-3',
    title: 'a replica has what it has acknowledged, until it is dropped',
    checks: [keptVersions, noRevival, claimedVersions, namedVersions, newerReports].map(onSoundDisks),
  },
  { id: 'BE-4', title: 'an incremental clone copies only what is missing', checks: [onlyMissing] },
  {
    id: 'BE-5',
    title: 'a clone from a sound source reaches its version, by a full copy if the missing ones are compacted',
    checks: [soundSource, reachedVersion].map(onSoundDisks),
  },
  {
    id: 'BE-6',
    title: 'clones that fail again and again, and replicas that are gone, do not fill the disk',
    checks: [noLeak, noOrphans],
  },
  {
    id: CRASH_PROPERTY,
    title: 'a backend neither crashes nor hangs, and a task that nothing hinders succeeds',
    checks: [unless('disk-full')(answered), onSoundDisks(unhindered)],
  },
  {
    id: 'BE-8',
    title: 'what a replica has acknowledged outlasts a power loss',
    checks: [keptThrough('power'), keptWrites],
    fault: 'power',
  },
  {
    id: 'BE-9',
    title: 'a replica acknowledges nothing that a full disk has kept it from storing',
    checks: [keptThrough('disk-full')],
    fault: 'disk-full',
  },
];

/** The check for a task that is killed, and for its repetition. */
function aroundKills(check: Check): Check {
  return (step, history) => {
    const before = history.last?.operation;
    const isRepeated = before?.do === 'kill' && JSON.stringify(before.during) === JSON.stringify(step.operation);
    return isRepeated || (step.operation.do === 'kill' && step.exchanges.length > 0) ? check(step, history) : [];
  };
}

/** A broken promise. */
export interface BackendFailure extends Flaw {
  readonly property: string;
  /** Of the operation in its sequence. */
  readonly index: number;
}

/** These leave the replicas in a state that is known, so the steps after them can still be judged. */
const isHarmless = ({ operation }: Step, { property, kind }: BackendFailure): boolean =>
  operation.do === 'read' || property === 'BE-4' || property === 'BE-6' || kind.endsWith('taken back');

const inOrder = [...backendProperties.filter(({ fault }) => fault), ...backendProperties.filter(({ fault }) => !fault)];

/**
 * Judges the steps of one tablet, up to the first failure that may cause others.
 * @param exercised gets the number of cases that each property has judged
 */
export function failuresIn(
  table: TableKind,
  steps: readonly Step[],
  exercised = new Map<string, number>(),
): readonly BackendFailure[] {
  const history = new TabletHistory(table);
  const failures: BackendFailure[] = [];
  for (const step of steps) {
    history.begin(step);
    const found = inOrder.flatMap(({ id, checks }) => {
      const cases = checks.flatMap((check) => [...check(step, history)]);
      exercised.set(id, (exercised.get(id) ?? 0) + cases.length);
      return cases.flatMap((each) => (each === true ? [] : [{ property: id, ...each, index: step.index }]));
    });
    const [failure] = found;
    if (failure !== undefined) failures.push(failure);
    // What a power loss has taken back must not hide wrong rows in the same step.
    const further = failure?.kind.endsWith('taken back') ? found.find((each) => !isHarmless(step, each)) : undefined;
    if (further !== undefined) failures.push(further);
    if (further !== undefined || (failure !== undefined && !isHarmless(step, failure))) break;
    history.end(step);
  }
  return failures;
}
