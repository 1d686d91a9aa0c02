import { isDeepStrictEqual } from 'node:util';
import { UnreliableError } from '../../../../adapters/adapter.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { computeNodesOf } from '../../../../adapters/starrocks/live/sharedData/computeNodes.ts';
import { createBucketReader } from '../../../../adapters/starrocks/sharedData/bucket.ts';
import { type CatalogLook, lookAtCatalog } from '../../../../adapters/starrocks/sharedData/catalog.ts';
import { type SharedLook, SharedReader } from '../../../../adapters/starrocks/sharedData/look.ts';
import type { Command } from '../../../../model/scenario.ts';
import type { JobState } from '../../../../model/snapshot/state.ts';
import { EPOCH_MS } from '../../../../model/views/columns.ts';
import type { SharedDataView } from '../../../../model/views/sharedData.ts';
import { withoutGrammarObjects } from '../../stepping/statements.ts';
import type { SteppedLeader } from './leader.ts';
import type { Outside } from './outside.ts';
import { Shortcut } from './shortcut.ts';
import { locations } from './store.ts';

/** After a shorter wait only the jobs, the snapshots and the store are read again. */
const CATALOG_SECONDS = 60;

/** Reads the views of a stepped frontend, and its store. */
export class Observer {
  readonly #leader: SteppedLeader;
  readonly #outside: Outside;
  readonly #reader: SharedReader;
  readonly #readsBySql: boolean;
  #shortcut: Shortcut | undefined;
  #catalog: CatalogLook | undefined;
  #last: SharedDataView | undefined;
  #hasJobs = false;

  constructor(leader: SteppedLeader, outside: Outside, readsBySql: boolean) {
    this.#leader = leader;
    this.#outside = outside;
    this.#readsBySql = readsBySql;
    this.#reader = new SharedReader(locations, createBucketReader(outside.objects, locations), {
      nowMs: async () => leader.nowMs,
      clockMs: async () => leader.jvm.simulation.clock.nowMs - EPOCH_MS,
      restoreState: async () => leader.restoreState,
      catalog: async (wire) => {
        this.#catalog ??= await lookAtCatalog(withoutGrammarObjects(wire), locations, true);
        return this.#catalog;
      },
      computeNodes: async (wire) => (await computeNodesOf(wire)).map(({ host }) => outside.nameOf(host)),
    });
  }

  /** Learns of a command, and so of the tables that may have changed. */
  note(command: Command): void {
    this.#reader.note(command);
    this.#hasJobs ||= command.do === 'unmodelled';
    // A job changes a table by itself, and may do so without a new object in the store.
    if (this.#hasJobs) this.#shortcut?.forget();
    if (this.#readsBySql || this.#hasJobs || !this.#leader.isUp || !leavesCatalog(command)) this.#catalog = undefined;
    if ('table' in command) this.#shortcut?.forget(command.table);
    if ('object' in command && command.object.kind === 'table') this.#shortcut?.forget(command.object.name);
    if (!this.#leader.isUp) this.#shortcut?.forget();
  }

  /** All that a client sees now. */
  async look(): Promise<SharedLook> {
    if (!this.#leader.isUp) return this.#reader.lookWhileDown(this.#leader.nowMs);
    const look = await this.#reader.look(
      this.#readsBySql ? this.#leader.jvm.observingWire : await this.#freshShortcut(),
    );
    this.#last = look.sharedData;
    return look;
  }

  /** The ids of the snapshot jobs that are in a state. That costs far less than a look. */
  async jobsIn(state: JobState): Promise<readonly string[]> {
    if (!this.#leader.isUp) return [];
    const answer = await this.#ownShortcut().ask('SELECT * FROM information_schema.cluster_snapshot_jobs');
    if (answer.kind !== 'rows') return [];
    const [id, shown] = [answer.columns.indexOf('JOB_ID'), answer.columns.indexOf('STATE')];
    return answer.rows.filter((row) => row[shown] === state).map((row) => String(row[id]));
  }

  /** @throws UnreliableError if SQL shows anything else than the last observation */
  async expectSameBySql(): Promise<void> {
    if (!this.#leader.isUp) return;
    this.#catalog = undefined;
    const bySql = new Map(Object.entries((await this.#reader.look(this.#leader.jvm.observingWire)).sharedData));
    const [field] =
      Object.entries(this.#last ?? {}).find(([key, value]) => !isDeepStrictEqual(value, bySql.get(key))) ?? [];
    if (field !== undefined) throw new UnreliableError(`'${field}' differs inside the JVM and over the MySQL port`);
  }

  #ownShortcut(): Shortcut {
    const { jvm } = this.#leader;
    if (this.#shortcut?.jvm !== jvm) this.#shortcut = new Shortcut(jvm, () => this.#outside.connect());
    return this.#shortcut;
  }

  async #freshShortcut(): Promise<Wire> {
    const shortcut = this.#ownShortcut();
    for (const table of await this.#changedInStore()) {
      shortcut.forget(table);
      this.#catalog = undefined;
    }
    if (this.#catalog === undefined) await shortcut.views.refresh();
    return shortcut;
  }

  async #changedInStore(): Promise<readonly string[]> {
    const was = [...(this.#last?.bucket.data.keys() ?? [])];
    const is = (await this.#outside.objects.list(locations.prefix)).flatMap(({ key }) => locations.placeOf(key) ?? []);
    const below = (path: string, keys: readonly string[]) => keys.filter((key) => key.startsWith(path)).join();
    return (this.#last?.catalog.tables ?? [])
      .filter(({ path }) => below(path, was) !== below(path, is))
      .map(({ name }) => name);
  }
}

function leavesCatalog(command: Command): boolean {
  return command.do === 'advance'
    ? command.seconds < CATALOG_SECONDS
    : ['failStore', 'breakStore', 'heal', 'monitor'].includes(command.do);
}
