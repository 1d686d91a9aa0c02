import type { CommandKind } from '../../../../model/scenario.ts';
import { withWire } from '../../connection/pool.ts';
import type { FaultInjector } from '../faultInjector.ts';
import type { Owner } from '../owner.ts';
import type { Site } from '../site.ts';
import type { Journal } from '../undo/journal.ts';
import { faultyBackends } from './backends.ts';
import { ConfirmedFaults } from './confirmedFaults.ts';
import { type Probe, unaffectedBy, withProbe } from './probe.ts';
import { type SqlFault, SqlFaults, sqlFaultKinds } from './sqlFaults.ts';
import { tryBySql, whyOutOfReach } from './sqlTrials.ts';

type Place = Pick<Site, 'pool' | 'homes' | 'profile' | 'tell'>;

/** By what means faults may come over a cluster. */
export interface Means {
  /** The user's. */
  readonly programs: FaultInjector | undefined;
  /** Present where faults may be made by SQL. */
  readonly settings: Journal | undefined;
  /** Commands that the user wants left out. */
  readonly without: readonly CommandKind[];
  /** What another cluster of the same build can do. Faults by SQL are not tried again then. */
  readonly proven?: ReadonlySet<string> | undefined;
  readonly drop?: Owner['dropTablet'];
}

/** The faults of a run on a cluster with backends: tried where that can be done in advance, and confirmed whenever they are made. */
export async function readyFaults(
  { programs, settings, without, proven, drop }: Means,
  place: Place,
): Promise<FaultInjector | undefined> {
  const confirmed = programs === undefined ? undefined : await confirming(programs, without, place);
  const wanted = sqlFaultKinds.filter((kind) => programs?.commands.has(kind) !== true && !without.includes(kind));
  if (settings === undefined || wanted.length === 0) return confirmed;
  const kinds = proven ? wanted.filter((kind) => proven.has(kind)) : await biting(wanted, settings, place);
  if (kinds.length === 0) return confirmed;
  const faults = new SqlFaults(kinds, confirmed, place.pool, settings, drop);
  await withWire(place.pool, async (wire) => faults.begin(wire, await faultyBackends(wire)));
  place.tell(`these faults are made by SQL, and were seen to bite: ${kinds.join(', ')}`);
  return faults;
}

async function confirming(programs: FaultInjector, without: Means['without'], place: Place): Promise<FaultInjector> {
  const isTried = programs.commands.has('failWrites') && !without.includes('failWrites');
  const trial = (probe: Probe) =>
    unaffectedBy(probe, (backend, on) => programs.inject({ do: 'failWrites', backend: backend.name, on }, backend));
  const unaffected = isTried ? await withProbe(place, trial) : undefined;
  return new ConfirmedFaults(programs, place.pool, place.profile, unaffected ?? new Set());
}

/** Those of the faults that work by SQL here; the user is told why the others do not. */
async function biting(wanted: readonly SqlFault[], settings: Journal, place: Place): Promise<readonly SqlFault[]> {
  const outOfReach = await withWire(place.pool, whyOutOfReach);
  const unusable =
    outOfReach === undefined ? await withProbe(place, (probe) => tryBySql(probe, wanted, settings)) : undefined;
  if (unusable === undefined) {
    place.tell(`no ${wanted.join(', ')} by SQL: ${outOfReach ?? 'a table to try them on could not be written'}`);
    return [];
  }
  for (const [kind, why] of unusable) place.tell(`no ${kind} by SQL: ${why}`);
  return wanted.filter((kind) => !unusable.has(kind));
}
