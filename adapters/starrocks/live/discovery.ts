import type { Profile, ProfileName } from '../../../model/profile.ts';
import type { BackendSpec, Topology } from '../../../model/scenario.ts';
import { disksView } from '../../../model/views/catalog.ts';
import { backendsView, configView } from '../../../model/views/replication.ts';
import { TargetError } from '../../adapter.ts';
import { compareIds } from '../../observing/look.ts';
import { askRows } from '../connection/ask.ts';
import type { Wire } from '../connection/wire.ts';
import { inOrderOfPaths } from '../views/diskOrder.ts';
import { neededOfDisks } from '../views/needed.ts';
import { createRowReader } from '../views/rowCache.ts';
import { mediumNamed } from '../views/tableProperties.ts';
import { frontendsOf, versionOf } from './frontends.ts';
import {
  asPatched,
  type ConfigInForce,
  expectKnownRelease,
  profileInForce,
  profileOfRelease,
} from './profileInForce.ts';
import { sharedStrangersOf, sharedTopologyOf } from './sharedData/discovery.ts';
import { type Stranger, strangersOf } from './strangers.ts';

/** What a running system says of itself before anything is done to it. */
export interface Discovery {
  readonly version: string;
  /** Its backends as b1, b2, ... in order of their ids. */
  readonly topology: Topology;
  /** What it promises, with the numbers that its configuration has in force. */
  readonly profile: Profile;
  /** What its release does, with the same numbers. */
  readonly behaviour: Profile;
  /** Databases with tables that are not the kit's, with their numbers of tablets. */
  readonly strangers: readonly Stranger[];
  /** Some frontends only observe. */
  readonly hasObservers: boolean;
}

/**
 * Finds out what the connection leads to, which must be the leader.
 * @param given the profile that the user wants it to be judged by; the nearest of the known ones when absent
 * @param named the release that the user says it is based on
 * @throws TargetError `unable` when such a system cannot be judged, with what to do
 */
export async function discover(wire: Wire, given: Profile | undefined, named?: ProfileName): Promise<Discovery> {
  const config = await configOf(wire);
  const frontends = await frontendsOf(wire);
  const isShared = config.get('run_mode') === 'shared_data';
  const version = versionOf(frontends);
  expectKnownRelease(version);
  const release = profileOfRelease(version, named);
  return {
    version,
    topology: isShared ? await sharedTopologyOf(wire, frontends) : { backends: await backendsOf(wire) },
    profile: profileInForce(given === undefined ? release : asPatched(given, version, release), config),
    behaviour: profileInForce(release, config),
    strangers: isShared ? await sharedStrangersOf(wire) : await strangersOf(wire),
    hasObservers: frontends.some(({ isObserver }) => isObserver),
  };
}

/** Whether nobody else has tables there. */
export async function isAloneOn(wire: Wire): Promise<boolean> {
  return (await ((await isSharedOn(wire)) ? sharedStrangersOf(wire) : strangersOf(wire))).length === 0;
}

/** Whether it keeps its data in an object store. */
export async function isSharedOn(wire: Wire): Promise<boolean> {
  return (await configOf(wire)).get('run_mode') === 'shared_data';
}

/** The configuration in force, by the names of the items. */
export async function configOf(wire: Wire): Promise<ConfigInForce> {
  const sql = 'ADMIN SHOW FRONTEND CONFIG';
  const rows = createRowReader(configView)(sql, await askRows(wire, sql));
  return new Map(rows.map(({ Key, Value }) => [Key, Value]));
}

async function backendsOf(wire: Wire): Promise<readonly BackendSpec[]> {
  const sql = "SHOW PROC '/backends'";
  const rows = [...createRowReader(backendsView)(sql, await askRows(wire, sql))];
  const resting = rows.find(({ Alive, SystemDecommissioned }) => !Alive || SystemDecommissioned);
  if (resting !== undefined) {
    const { BackendId, IP, HeartbeatPort, Alive } = resting;
    const state = Alive ? 'is being decommissioned' : 'is not alive';
    throw new TargetError(
      'unable',
      `backend ${BackendId} (${IP}:${HeartbeatPort}) ${state}; a cluster must be healthy at the start`,
    );
  }
  if (rows.length === 0) throw new TargetError('unable', 'the target has no backends that could keep tablets');
  rows.sort((left, right) => compareIds(left.BackendId, right.BackendId));
  const specs: BackendSpec[] = [];
  for (const { BackendId } of rows) specs.push({ name: `b${specs.length + 1}`, disks: await disksOf(wire, BackendId) });
  return specs;
}

async function disksOf(wire: Wire, backendId: string): Promise<BackendSpec['disks']> {
  const sql = `SHOW PROC '/backends/${backendId}'`;
  const rows = createRowReader(disksView, neededOfDisks)(sql, inOrderOfPaths(await askRows(wire, sql)));
  return rows.map(({ StorageMedium, TotalCapacity: totalBytes, AvailCapacity }) => ({
    medium: mediumNamed(StorageMedium) ?? 'HDD',
    totalBytes,
    usedBytes: Math.max(0, totalBytes - AvailCapacity),
  }));
}
