import { type Details, type Observation, TargetError } from '../../../../adapters/adapter.ts';
import { newMemory } from '../../../../adapters/observing/remember.ts';
import { Names } from '../../../../adapters/starrocks/names.ts';
import { carryOut } from '../../../../adapters/starrocks/outcomes/carryOut.ts';
import { bucketKeys } from '../../../../adapters/starrocks/statements/bucketKeys.ts';
import { proc } from '../../../../adapters/starrocks/views/reader.ts';
import { createRowReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import { plainDisk } from '../../../../model/plainCluster.ts';
import { rowBytesIn } from '../../../../model/replication/usage.ts';
import type { Command, CreateTable, Outcome, Topology } from '../../../../model/scenario.ts';
import { backendsView } from '../../../../model/views/replication.ts';
import { ROW_BYTES } from '../../backends/tablet.ts';
import { type Jvm, START_MS } from '../../stepping/jvm.ts';
import { inject } from '../disturbances.ts';
import { type Setting, type Setup, setUp, started } from '../setup.ts';
import { CensusTaker, type Member } from './census.ts';

/** Backends report once a minute here, as real ones do. A frontend that fetches the reports has this item, and others refuse it. */
const RARE_REPORTS = 'ADMIN SET FRONTEND CONFIG ("tablet_collect_interval_seconds" = "60")';

/** Knows tables from the commands that have created them, since no view of them is read. */
class PlannedNames extends Names {
  readonly tables = new Map<string, CreateTable>();

  override keys(table: string, loaded: readonly string[]): ReturnType<Names['keys']> {
    const { partitions = [], buckets = 0 } = this.tables.get(table) ?? {};
    return loaded.flatMap((name) => bucketKeys(buckets).map((k) => [partitions.indexOf(name), k] as const));
  }
}

/** A scenario with thousands of tablets on a stepped frontend. It fills tables, changes the backends and waits. */
export class LargeSession {
  readonly #jvm: Jvm;
  readonly #setup: Setup;
  readonly #names: PlannedNames;
  readonly #taker = new CensusTaker();
  readonly #readBackends = createRowReader(backendsView, ['BackendId', 'SystemDecommissioned', 'TabletNum']);

  /** Begins a scenario with these backends. */
  static async open(setting: Setting, topology: Topology): Promise<LargeSession> {
    const setup = await setUp({ ...setting, hasDefaultTimings: true }, topology);
    await setting.jvm.wire.ask(RARE_REPORTS);
    return new LargeSession(setting.jvm, setup, topology);
  }

  private constructor(jvm: Jvm, setup: Setup, topology: Topology) {
    this.#jvm = jvm;
    this.#setup = setup;
    this.#names = new PlannedNames(topology, setup.look);
  }

  /** @throws TargetError if the frontend refuses the command, since a cluster without its work would have the best outcome */
  async apply(command: Command): Promise<Outcome> {
    const outcome = await this.#act(command);
    this.#setup.orders.length = 0;
    if (outcome.kind !== 'refused' && outcome.kind !== 'indefinite') return outcome;
    throw new TargetError('unable', `${command.do} has failed in a large cluster: ${outcome.message}`);
  }

  /** Only the time. */
  async observe(): Promise<Observation> {
    const seconds = Math.floor((this.#jvm.simulation.clock.nowMs - START_MS) / 1000);
    return { ...newMemory().observation, nowMs: 1000 * seconds };
  }

  /** Only the census. */
  async details(): Promise<Details> {
    return { views: [], orders: [], census: this.#taker.take(await this.#members()) };
  }

  async #act(command: Command): Promise<Outcome> {
    const [{ simulation, wire }, { backends }, names] = [this.#jvm, this.#setup, this.#names];
    switch (command.do) {
      case 'advance':
        await simulation.advanceTo(simulation.clock.nowMs + 1000 * command.seconds);
        return { kind: 'done' };
      case 'createTable':
        return this.#create(command);
      case 'crashBackend':
        return inject(command, { names, backends });
      case 'addBackend':
        names.adding(command.backend, await started(backends, [plainDisk]));
        return carryOut(wire, command, names);
      default:
        return carryOut(wire, command, names);
    }
  }

  async #create({ rowBytes = ROW_BYTES, ...table }: CreateTable): Promise<Outcome> {
    const outcome = await carryOut(this.#jvm.wire, table, this.#names);
    this.#names.tables.set(table.table, table);
    for (const [nth, id] of this.#taker.adopt(await this.#members(), table.replicationNum).entries())
      this.#setup.backends.weigh([id], rowBytesIn(nth % table.buckets, rowBytes, table.isSkewed));
    return outcome;
  }

  async #members(): Promise<Member[]> {
    const rows = await proc(this.#jvm.readingWire, '/backends', this.#readBackends);
    return this.#setup.backends.machines.flatMap(({ id, isUp, storage }) => {
      const row = rows.find(({ BackendId }) => BackendId === String(id));
      return isUp && row !== undefined ? { storage, isLeaving: row.SystemDecommissioned, replicas: row.TabletNum } : [];
    });
  }
}
