import type { BackendSpec, Command, Medium, Topology } from '../../../model/scenario.ts';
import { type BackendRow, backendsView, loadView } from '../../../model/views/replication.ts';
import { compareIds } from '../../observing/look.ts';
import { askRows, mustDo } from '../connection/ask.ts';
import { turns } from '../connection/inTurn.ts';
import type { Wire } from '../connection/wire.ts';
import { eventually } from '../live/patience.ts';
import { rowsIfAny } from '../views/capacityReader.ts';
import { createRowReader, createSpareReader } from '../views/rowCache.ts';

/** A release renews its statistics every 20 s. One that takes much longer is judged for that. */
const STATISTICS_MS = 25_000;
const POLL_MS = 100;
/** What tablets take of a disk is far less than this part of it. */
const TOLERANCE = 0.01;

type Member = Pick<BackendRow, 'BackendId' | 'IP' | 'HeartbeatPort' | 'SystemDecommissioned'>;

/** Whoever runs the backends of a cluster, simulated or real. */
export interface BackendSupply {
  /** Starts an empty one, and gives the address of its heartbeats. */
  start(disks: BackendSpec['disks']): Promise<{ readonly host: string; readonly port: number }>;
  /** Removes all others. Simulated ones also get these disks. */
  keepOnly(backends: readonly { readonly host: string; readonly disks: BackendSpec['disks'] }[]): Promise<unknown>;
}

/** Gives a frontend the backends that a scenario begins with. */
export class Shaper {
  readonly #supply: BackendSupply;
  readonly #endMs: number;
  readonly #inTurn = turns();
  /** The backends for whose statistics the frontend has had its time. */
  #awaitedInVain = '';

  /** @param endMs nothing is waited for after this moment of `performance.now()` */
  constructor(supply: BackendSupply, endMs = Number.POSITIVE_INFINITY) {
    this.#endMs = endMs;
    this.#supply = supply;
  }

  /** Adds, drops and equips backends. Scenarios that run side by side have the same topology, and ask in turn. */
  shape(wire: Wire, topology: Topology, commands: readonly Command[] | undefined): Promise<void> {
    return this.#inTurn(async () => {
      const disks = await this.enlist(wire, topology);
      // A frontend that has just started has none for 20 s, which the first scenarios can use.
      if (mayClone(commands) || (await capacitiesIn(wire, 'HDD')).size > 0) await this.#awaitStatistics(wire, disks);
    });
  }

  /**
   * The same, without waiting until the frontend knows their disks.
   * @returns the disks of each backend, by its id
   */
  async enlist(wire: Wire, { backends: wanted }: Topology): Promise<ReadonlyMap<string, BackendSpec['disks']>> {
    await dismiss(wire, await membersOf(wire), wanted.length);
    for (const { disks } of wanted.slice((await membersOf(wire)).length)) {
      const { host, port } = await this.#supply.start(disks);
      await mustDo(wire, `ALTER SYSTEM ADD BACKEND "${host}:${port}"`);
    }
    const members = (await membersOf(wire)).map(({ BackendId, IP }, nth) => ({
      BackendId,
      host: IP,
      disks: wanted[nth]?.disks ?? [],
    }));
    await this.#supply.keepOnly(members);
    return new Map(members.map(({ BackendId, disks }) => [BackendId, disks]));
  }

  /** A frontend chooses where a clone goes by its statistics, so a disk that these lack is not there for it. */
  async #awaitStatistics(wire: Wire, disks: ReadonlyMap<string, BackendSpec['disks']>): Promise<void> {
    const awaited = JSON.stringify([...disks]);
    if (awaited === this.#awaitedInVain) return;
    const limitMs = Math.min(STATISTICS_MS, this.#endMs - performance.now());
    const areKnown = async (): Promise<true | undefined> =>
      ((await isKnown(wire, 'HDD', disks)) && (await isKnown(wire, 'SSD', disks))) || undefined;
    if ((await eventually(limitMs, areKnown, POLL_MS, 2 * POLL_MS)) === undefined) this.#awaitedInVain = awaited;
  }
}

/** The backends of a frontend, in the order of their ids. */
export async function membersOf(wire: Wire): Promise<readonly Member[]> {
  const sql = "SHOW PROC '/backends'";
  const read = createRowReader(backendsView, ['BackendId', 'IP', 'HeartbeatPort', 'SystemDecommissioned']);
  return read(sql, await askRows(wire, sql)).toSorted((left, right) => compareIds(left.BackendId, right.BackendId));
}

/** Drops all but so many backends. One that is being decommissioned could leave at any moment, so it goes in any case. */
export async function dismiss(wire: Wire, members: readonly Member[], kept: number): Promise<void> {
  const staying = members.filter(({ SystemDecommissioned }) => !SystemDecommissioned).slice(0, kept);
  for (const { IP, HeartbeatPort } of members.filter((member) => !staying.includes(member)))
    await wire.ask(`ALTER SYSTEM DROP BACKEND "${IP}:${HeartbeatPort}" FORCE`);
}

async function isKnown(wire: Wire, medium: Medium, disks: ReadonlyMap<string, BackendSpec['disks']>): Promise<boolean> {
  const shown = await capacitiesIn(wire, medium);
  return [...new Set([...shown.keys(), ...disks.keys()])].every((id) => {
    const own = (disks.get(id) ?? []).filter((disk) => disk.medium === medium);
    const capacity = own.reduce((sum, { totalBytes, usedBytes = 0 }) => sum + totalBytes - usedBytes, 0);
    return Math.abs((shown.get(id) ?? 0) - capacity) <= TOLERANCE * own.reduce((sum, disk) => sum + disk.totalBytes, 0);
  });
}

/** What the statistics say of each backend, by its id. */
async function capacitiesIn(wire: Wire, medium: Medium): Promise<ReadonlyMap<string, number>> {
  const sql = `SHOW PROC '/cluster_balance/cluster_load_stat/${medium}'`;
  return new Map((await rowsIfAny(wire, sql, createSpareReader(loadView))).map((row) => [row.BeId, row.Capacity]));
}

/** Whether a scenario may wait for a clone under this leader. The next one makes statistics at once. */
function mayClone(commands: readonly Command[] | undefined): boolean {
  return (
    commands === undefined ||
    commands.find((each) => each.do === 'advance' || each.do === 'changeLeader')?.do === 'advance'
  );
}
