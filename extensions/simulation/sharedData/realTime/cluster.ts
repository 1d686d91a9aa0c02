import { randomBytes } from 'node:crypto';
import { TargetError } from '../../../../adapters/adapter.ts';
import { mustDo } from '../../../../adapters/starrocks/connection/ask.ts';
import { eventually } from '../../../../adapters/starrocks/live/patience.ts';
import { computeNodesOf } from '../../../../adapters/starrocks/live/sharedData/computeNodes.ts';
import { createLocations, type Locations } from '../../../../adapters/starrocks/sharedData/locations.ts';
import type { VolumeProperty } from '../../../../model/restore/file/file.ts';
import type { SharedDataSpec } from '../../../../model/snapshot/commands.ts';
import { PATIENT_PLANNER } from '../../launching/configuration.ts';
import type { Supervisor } from '../../launching/supervisor.ts';
import type { Address } from '../../wire/network.ts';
import { sharedDataSettings, volumeProperties, volumeStatement } from '../volumes.ts';
import type { Daemons } from './daemons.ts';
import type { Gate } from './gate.ts';
import type { RealTimeLeader } from './leader.ts';
import { type Store, withStore } from './store.ts';

/** Lists the snapshot jobs. It takes a compute node, as every query does. */
export const JOBS = 'SELECT SNAPSHOT_NAME, STATE FROM information_schema.cluster_snapshot_jobs';

/** What outlasts the clusters of a run. */
export interface Ground {
  readonly supervisor: Supervisor;
  readonly leader: RealTimeLeader;
  readonly daemons: Daemons;
  readonly gate: Gate;
  readonly store: Store;
  /** The address of the gate, as the frontend and the nodes reach it. */
  readonly endpoint: string;
}

/** Reads the views of a cluster that has no node of its own, which no scenario sees. */
const READER = '';
const NODES_MS = 60_000;

/** The cluster of one scenario: an empty frontend, compute nodes, and a folder of its own in the store. */
export class Cluster {
  readonly ground: Ground;
  readonly spec: SharedDataSpec;
  readonly locations: Locations;
  readonly #nodes = new Map<string, Address>();
  /** Lines for `fe.conf`, by the names of the items. */
  readonly #settings = new Map<string, string>();

  constructor(ground: Ground, spec: SharedDataSpec) {
    this.ground = ground;
    this.spec = spec;
    this.locations = createLocations(ground.store.access.bucket, `tabletproof-${randomBytes(6).toString('hex')}`);
  }

  /** How a volume reaches the store. */
  get properties(): readonly VolumeProperty[] {
    const { endpoint, gate, store } = this.ground;
    return volumeProperties({ region: store.access.region, endpoint, ...gate.keys });
  }

  /**
   * Starts it from nothing.
   * @throws TargetError when it does not come up
   */
  async create(): Promise<void> {
    const { leader, supervisor, gate } = this.ground;
    const [builtin, ...others] = this.spec.volumes;
    gate.faults.heal();
    await supervisor.order('shape', []);
    gate.restrictTo(this.locations.prefix);
    for (const setting of sharedDataSettings(this.locations.real(builtin?.location ?? ''), this.properties))
      this.set(...setting);
    const why = await leader.start({ configuration: [...this.#settings.values()], isFresh: true });
    if (why !== undefined) throw new TargetError('unable', why);
    const wire = await leader.wire();
    await mustDo(wire, PATIENT_PLANNER);
    for (const { name, location } of others) await mustDo(wire, this.volumeStatement(name, location));
    for (const name of this.spec.computeNodes) await this.#add(name);
    const hindrance = await this.#awaitNodes();
    if (hindrance !== undefined) throw new TargetError('timeout', hindrance);
  }

  /** Keeps an item of the configuration for the next start, as the other frontends of a cluster would. */
  set(name: string, value: string): void {
    this.#settings.set(name, `${name} = ${value}`);
  }

  /**
   * Starts the frontend again, from its journal or from a snapshot, and waits for its nodes.
   * @param isGivenUp ends the wait early
   * @returns why it is down instead. One that leads and answers no query is of no use, and is ended
   */
  async start(restoreFile?: string, isGivenUp?: () => boolean): Promise<string | undefined> {
    const how = { configuration: [...this.#settings.values()], ...(restoreFile === undefined ? {} : { restoreFile }) };
    const start = () => this.ground.leader.start(how, isGivenUp);
    const why = (await (restoreFile === undefined ? start() : this.#withoutNodes(start))) ?? (await this.#awaitNodes());
    if (why !== undefined && this.ground.leader.isUp) await this.ground.leader.kill();
    return why;
  }

  /** The statement that makes a volume. */
  volumeStatement(name: string, location: string): string {
    return volumeStatement(name, this.locations.real(location), this.properties);
  }

  /** Where the compute node of this name listens. It is started when it is first asked for. */
  async node(name: string): Promise<Address> {
    const address = this.#nodes.get(name) ?? (await this.ground.supervisor.order('startComputeNode', null));
    this.#nodes.set(name, address);
    return address;
  }

  /** The names of the compute nodes at these hosts. */
  namesOf(hosts: readonly string[]): readonly string[] {
    const names = new Map([...this.#nodes].map(([name, { host }]) => [host, name]));
    return hosts.map((host) => names.get(host) ?? host).filter((name) => name !== READER);
  }

  /** Ends the frontend, and removes all that the cluster has in the store. */
  async remove(): Promise<void> {
    const { leader, gate, store } = this.ground;
    await gate.hold();
    try {
      await leader.kill();
    } finally {
      gate.letGo();
      await withStore(store, async (objects) =>
        objects.delete((await objects.list(this.locations.prefix)).map(({ key }) => key)),
      );
    }
  }

  /** The page has the nodes started after the leader. One that runs during a restore can leave the cluster unusable (restore.md#nodes-and-volumes). */
  async #withoutNodes<T>(act: () => Promise<T>): Promise<T> {
    const { supervisor } = this.ground;
    for (const [backend, { host }] of this.#nodes)
      await supervisor.order('inject', { command: { do: 'crashBackend', backend }, host });
    return act().finally(() => supervisor.order('heal', null));
  }

  async #add(name: string): Promise<void> {
    const { host, port } = await this.node(name);
    await mustDo(await this.ground.leader.wire(), `ALTER SYSTEM ADD COMPUTE NODE "${host}:${port}"`);
  }

  /**
   * The frontend and its star manager each have heartbeats of their own, and a query needs both.
   * @returns why no query can be asked in the end
   */
  async #awaitNodes(): Promise<string | undefined> {
    const { leader, supervisor } = this.ground;
    const wire = await leader.wire();
    if ((await computeNodesOf(wire)).length === 0) await this.#add(READER);
    let hindrance = 'has not taken its compute nodes on';
    const answers = async (): Promise<true | undefined> => {
      const heard = await supervisor.order('heardSince', leader.startedMs);
      if (!(await computeNodesOf(wire)).every(({ host, isAlive }) => isAlive && heard.includes(host))) return undefined;
      const answer = await wire.ask(JOBS);
      if (answer.kind === 'error') hindrance = `refuses a query: ${answer.message}`;
      return answer.kind !== 'error' || undefined;
    };
    const isReady = await eventually(NODES_MS, answers, 100, 250);
    return isReady ? undefined : `${NODES_MS / 1000} s after its start the frontend ${hindrance}`;
  }
}
