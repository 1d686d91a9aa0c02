import type { Command, Topology } from '../../../model/scenario.ts';
import { EPOCH_MS } from '../../../model/views/columns.ts';
import type { BackendRow } from '../../../model/views/replication.ts';
import { type AsyncSession, TargetError } from '../../adapter.ts';
import { zoneEastMs } from '../../observing/timeZone.ts';
import { mustDo } from '../connection/ask.ts';
import { lastingWire } from '../connection/lastingWire.ts';
import { closingOnError } from '../connection/pool.ts';
import type { Wire } from '../connection/wire.ts';
import { Names } from '../names.ts';
import { quoted } from '../statements/quoting.ts';
import { inOrderOfPaths } from '../views/diskOrder.ts';
import type { SqlLook } from '../views/look.ts';
import { Reader } from '../views/reader.ts';
import { blockedBackends } from './blocklist.ts';
import type { Company } from './company.ts';
import { LiveConnection } from './connection.ts';
import { awaitHealth } from './health.ts';
import type { Leftovers } from './leftovers.ts';
import { OwnPart } from './ownPart.ts';
import { eventually, patiently } from './patience.ts';
import { LiveSession, POLL_MS } from './session.ts';
import type { Site } from './site.ts';
import { strangersOf } from './strangers.ts';

/** Within so many rounds of the scheduler a changed setting shows. */
const SETTLING_ROUNDS = 3;

/** How long a frontend may block a backend that runs again. */
const UNBLOCKED_MS = 20_000;

/**
 * Begins a scenario in a database of its own, once the cluster is healthy.
 * @param topology the backends as the scenario names them; there may be more of them than it knows
 * @param commands those that will be applied, where they are known
 * @param company which it has joined
 * @throws TargetError when the cluster does not get healthy, or has fewer backends
 */
export async function openLiveSession(
  site: Site,
  topology: Topology,
  commands: readonly Command[] | undefined,
  company: Company,
): Promise<AsyncSession> {
  // Before any wait, so that databases are numbered like the runs of a recording even if several begin at once.
  const home = site.homes.next();
  const first = await patiently(() => site.pool.take());
  const connection = new LiveConnection(site, first, company.config);
  const wire = lastingWire(first, () => connection.open());
  return closingOnError(wire, async () => {
    await company.prepare(() => makeReady(site, wire, topology, commands, company));
    await mustDo(wire, `CREATE DATABASE ${quoted(home)}`);
    const startMs = site.clock();
    const reader = new Reader(home, async () => site.clock() - startMs, inOrderOfPaths, company.isCrowded);
    const look = await firstLook(() => reader.glance(site.shareViews(wire)), site);
    const names = new Names(completed(topology, look.backends.length), look, home, site.httpLoads && `${home}_`);
    const zoneMs = zoneOfMoments(look.backends, site.clock() - EPOCH_MS);
    // Where others have tablets, the configuration and the slots are theirs as well.
    const isInOrder = site.leftovers.noteLook({ ...look, slots: site.isAlone ? look.slots : [] }, site.clock());
    const ownPart = new OwnPart(startMs - EPOCH_MS + zoneMs, site.isAlone, isInOrder);
    return new LiveSession(site, connection, company, reader, names, ownPart);
  });
}

async function makeReady(
  site: Site,
  wire: Wire,
  topology: Topology,
  commands: readonly Command[] | undefined,
  { isCrowded }: Company,
): Promise<void> {
  // A batch takes a while to make its tables, and no promise that it is judged by is due within a round of the statistics.
  await (isCrowded ? site.owner?.enlist(wire, topology) : site.owner?.shape(wire, topology, commands));
  await awaitHealth(wire, site.profile);
  await awaitUnblocked(wire, site.leftovers);
  if (site.isAlone) await expectNobodyElse(site.shareViews(wire), site.homes.prefix);
  await site.homes.sign(wire, site.clock() / 1000);
}

/** The scenario before may have put the number of slots back a moment ago. Until that shows, every path would look left over. */
async function firstLook(glance: () => Promise<SqlLook>, { profile }: Site): Promise<SqlLook> {
  const settled = await eventually(
    SETTLING_ROUNDS * profile.schedulerIntervalMs,
    async () => {
      const look = await glance();
      const isSettled =
        look.slots.length === 0 || look.slots.some(({ TotalSlots }) => TotalSlots === profile.slotsPerPath);
      return isSettled ? look : undefined;
    },
    POLL_MS,
  );
  return settled ?? glance();
}

/** A frontend tries backends that it could not reach again and again; one that it still blocks after that is not waited for any more. */
async function awaitUnblocked(wire: Wire, leftovers: Leftovers): Promise<void> {
  const fresh = leftovers.noteBlocked(await blockedBackends(wire)).new;
  if (fresh.length === 0) return;
  await eventually(UNBLOCKED_MS, async () => {
    const blocked = await blockedBackends(wire);
    return fresh.some((id) => blocked.includes(id)) ? undefined : 'free';
  });
  leftovers.noteBlocked(await blockedBackends(wire));
}

/** The zone in which the frontend shows when tasks began and ended: that of the heartbeats, of which the latest came a moment ago. */
function zoneOfMoments(backends: readonly BackendRow[], nowMs: number): number {
  const heartbeats = backends.flatMap(({ LastHeartbeat }) => LastHeartbeat ?? []);
  return heartbeats.length === 0 ? 0 : zoneEastMs(Math.max(...heartbeats), nowMs);
}

/** What is judged where the kit is alone would take the doings of others for the system's. */
async function expectNobodyElse(wire: Wire, prefix: string): Promise<void> {
  const [stranger] = await strangersOf(wire, prefix);
  if (stranger === undefined) return;
  throw new TargetError(
    'unable',
    `somebody has made tables in ${stranger.database} since the run began, when the target was the kit's alone; run it again`,
  );
}

/** The topology with the backends that the scenario does not know. */
function completed(topology: Topology, count: number): Topology {
  const missing = count - topology.backends.length;
  if (missing < 0) {
    throw new TargetError('unable', `the scenario needs ${topology.backends.length} backends, the target has ${count}`);
  }
  const others = Array.from({ length: missing }, (_, nth) => `b${topology.backends.length + nth + 1}`);
  return { backends: [...topology.backends, ...others.map((name) => ({ name, disks: [] }))] };
}
