import type { Audit, Order, StartAudit } from '../../../adapters/adapter.ts';
import { mustDo } from '../../../adapters/starrocks/connection/ask.ts';
import { inOrderOfPaths } from '../../../adapters/starrocks/views/diskOrder.ts';
import type { SqlLook } from '../../../adapters/starrocks/views/look.ts';
import { Reader } from '../../../adapters/starrocks/views/reader.ts';
import { SCENARIO_DATABASE } from '../../../model/replication/names.ts';
import type { DiskSpec, Topology } from '../../../model/scenario.ts';
import { Backends } from '../backends/backends.ts';
import type { Listeners } from '../backends/machine.ts';
import { type Jvm, START_MS } from '../stepping/jvm.ts';
import { Views } from '../stepping/views.ts';

/** A clone outlasts two rounds of the scheduler, so that a scenario can act while it runs. */
const pace = { cloneMs: 3_000, reportMs: 10_000 };
/** A real backend reports its tasks as often, but its disks and tablets once a minute (common/config.h). */
const realPace = { ...pace, inventoryMs: 60_000 };
/** A frontend makes load statistics in its first round, which lack the disks, and again when more than 20 s have passed. */
const SETUP_MS = 22_000;

/** What a scenario is run with. */
export interface Setting {
  readonly jvm: Jvm;
  readonly startAudit: StartAudit;
  /** Of the frontend, whose release the backends follow. */
  readonly version?: string;
  /** Observations go over the MySQL port too. */
  readonly readsBySql: boolean;
  /** Receives what the backends print. */
  readonly log: (line: string) => void;
  /** Counts what they refuse because they do not know it. */
  readonly notOffered: Map<string, number>;
  readonly hasDefaultTimings?: boolean;
  /** With which each scenario begins. */
  readonly config: ReadonlyMap<string, string>;
}

/** The backends of a scenario, how the frontend is observed, and what that has shown first. */
export interface Setup {
  readonly backends: Backends;
  readonly views: Views | undefined;
  readonly reader: Reader;
  readonly look: SqlLook;
  /** It grows as the backends get them. */
  readonly orders: Order[];
  /** Listeners for what the backends do. */
  readonly audits: Audit[];
}

/** Resets the frontend, and gives it these backends. */
export async function setUp(setting: Setting, topology: Topology): Promise<Setup> {
  const { simulation, wire, readingWire } = setting.jvm;
  const { backends, ...heard } = backendsFor(setting);
  await simulation.order('reset', START_MS - SETUP_MS);
  const addresses = await Promise.all(topology.backends.map(({ disks }) => started(backends, disks)));
  await mustDo(wire, `ALTER SYSTEM ADD BACKEND "${addresses.join('", "')}"`);
  await mustDo(wire, `CREATE DATABASE ${SCENARIO_DATABASE}`);
  await simulation.advanceTo(START_MS);
  const views = setting.readsBySql ? undefined : new Views(simulation);
  const reader = new Reader(SCENARIO_DATABASE, async () => 0, inOrderOfPaths);
  const look = await reader.look(views ?? readingWire);
  return { backends, views, reader, look, ...heard };
}

function backendsFor(setting: Setting): Pick<Setup, 'backends' | 'orders' | 'audits'> {
  const { simulation } = setting.jvm;
  const { notOffered } = setting;
  const onNotOffered = (what: string): void => void notOffered.set(what, (notOffered.get(what) ?? 0) + 1);
  const { clock } = simulation;
  const orders: Order[] = [];
  const audits: Audit[] = [];
  const listeners: Listeners = {
    log: setting.log,
    onNotOffered,
    onOrder: (order) => {
      orders.push(order);
      for (const audit of audits) audit.noteOrder(order);
    },
    onWrite: (write) => {
      for (const audit of audits) audit.noteWrite(write);
    },
  };
  const timings = setting.hasDefaultTimings === true ? realPace : pace;
  const backends = new Backends({
    ...timings,
    ...listeners,
    network: simulation.newNetwork(),
    clock,
    version: setting.version,
  });
  return { backends, orders, audits };
}

/** Starts a backend, and gives its address. */
export async function started(backends: Backends, disks: readonly DiskSpec[]): Promise<string> {
  const { host, port } = await backends.start(disks);
  return `${host}:${port}`;
}
