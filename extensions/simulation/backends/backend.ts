import { setMaxListeners } from 'node:events';
import type { Duplex } from 'node:stream';
import type { Obeys } from '../../../model/commands/switches.ts';
import { type BrpcHandler, serveBrpc } from '../wire/brpc.ts';
import * as Messages from '../wire/messages/agent.ts';
import { ok } from '../wire/messages/common.ts';
import type { Address } from '../wire/network.ts';
import { handler, serveThrift, type ThriftHandler, whenReady } from '../wire/thriftCalls.ts';
import { Agent } from './agent.ts';
import { every, wait } from './clock.ts';
import { LakeService } from './computeNodes/lakeService.ts';
import type { Worker } from './computeNodes/worker.ts';
import type { ById, Exchange } from './exchange.ts';
import { Fragments } from './fragments.ts';
import { type BackendContext, callOn, type Life, type Machine } from './machine.ts';
import type { Storage } from './storage.ts';
import { Switches } from './switches.ts';
import type { Tablet } from './tablet.ts';
import { type TabletReport, TabletReports } from './tabletReports.ts';

/** No switch does anything to heartbeats. */
export type ObeyedByHeartbeats = Obeys<'heartbeat', object>;

/** What a backend listens for, in the order in which it begins to. */
const services = ['agent', 'brpc', 'http', 'heartbeat'] as const;
type Service = (typeof services)[number];

/** What these backends call their release. */
export const BACKEND_VERSION = 'tabletproof';

const hardware = { version: BACKEND_VERSION, cores: 2, memoryBytes: 8 * 2 ** 30 };

/** `thrift_rpc_timeout_ms` of the frontend. */
const CALL_TIMEOUT_MS = 10_000;
/** `min_garbage_sweep_interval` */
const SWEEP_MS = 180_000;

interface Process {
  readonly life: Life;
  readonly agent: Agent;
  readonly end: AbortController;
}

/** The process of a backend: its ports, heartbeats and reports (service/service_be/starrocks_be.cpp). */
export class Backend implements Machine {
  readonly host: string;
  readonly switches = new Switches();
  readonly reports = new TabletReports();
  readonly worker: Worker | undefined;
  storage: Storage;
  id: number | undefined;
  /** Where the frontend that has sent the last heartbeat takes calls, also before a crash. */
  leader: Address | undefined;
  /** They are free ones at first, and stay the same from then on. */
  readonly ports: Record<Service, number> = { agent: 0, brpc: 0, http: 0, heartbeat: 0 };
  readonly #context: BackendContext;
  readonly #exchanges: ById<Exchange>;
  #process: Process | undefined;
  #leader: Messages.Leader | undefined;
  #bootSeconds = 0;
  #losesHeartbeat = false;
  #timesOut = false;
  #starletPort: number | undefined;

  /** @param worker makes it a compute node */
  constructor(host: string, storage: Storage, context: BackendContext, exchanges: ById<Exchange>, worker?: Worker) {
    this.worker = worker;
    this.host = host;
    this.storage = storage;
    this.#context = context;
    this.#exchanges = exchanges;
  }

  get isUp(): boolean {
    return this.#process !== undefined;
  }

  /** Starts the process, unless it runs. Rejects when a port cannot be had. */
  async start(): Promise<void> {
    if (this.isUp) return;
    const end = new AbortController();
    setMaxListeners(0, end.signal);
    const life = this.#lifeUntil(end.signal);
    const { clock, reportMs, inventoryMs = reportMs } = this.#context;
    // The frontend knows a restart by this number.
    this.#bootSeconds = Math.max(this.#bootSeconds + 1, Math.floor(clock.now() / 1000));
    const agent = new Agent(life, this.#bootSeconds, (task) =>
      life.call(Messages.finishTask, { backend: this.#identity, ...task }),
    );
    this.#process = { life, agent, end };
    this.storage.reload();
    every(clock, SWEEP_MS, end.signal, () => this.storage.sweep());
    every(clock, inventoryMs, end.signal, () => this.report(this.#leader?.pullsTablets !== true));
    if (inventoryMs !== reportMs) every(clock, reportMs, end.signal, () => this.#send(({ agent }) => [agent.report()]));
    const servers = this.#servers(life, agent, new Fragments(life, this.#exchanges));
    for (const service of services)
      this.ports[service] = await this.#listen(service, this.ports[service], servers[service], end.signal);
    const { worker } = this;
    if (worker === undefined) return;
    this.#starletPort = await this.#listen('starlet', this.#starletPort ?? 0, worker.server(), end.signal);
  }

  /** Ends the process at once, with its connections and tasks. */
  crash(): void {
    this.#process?.end.abort();
    this.#process = undefined;
    this.#leader = undefined;
  }

  /** Reports disks and tasks, and the tablets if it is told to, each in a call of its own. A compute node has none (agent/task_worker_pool.cpp). */
  report(withTablets: boolean): void {
    this.#send(({ life, agent }) => [
      { disks: new Map(this.storage.diskInfos().map((disk) => [disk.path, disk])) },
      agent.report(),
      ...(withTablets ? [this.#tablets(life, agent)] : []),
    ]);
  }

  #send(reportsOf: (process: Process) => readonly (Messages.Report | Promise<Messages.Report>)[]): void {
    if (this.#process === undefined || this.#leader === undefined || this.worker !== undefined) return;
    const { life } = this.#process;
    const send = async (report: Messages.Report | Promise<Messages.Report>) =>
      life.call(Messages.report, { backend: this.#identity, ...(report instanceof Promise ? await report : report) });
    // The next report makes up for one that is lost.
    for (const report of reportsOf(this.#process)) send(report).catch(() => undefined);
  }

  /** One of its tablets loses its newest version. */
  loseVersion(tablet: Tablet): void {
    tablet.loseVersion();
    const [{ tabletId }, { version }] = [tablet.identity, tablet.copy];
    const reported = this.reports.versionOf(tabletId);
    this.#context.witness.note(this, tabletId, { saw: 'lostVersion', version, reported });
  }

  /** The connection of the next heartbeat breaks. */
  loseHeartbeat(): void {
    this.#losesHeartbeat = true;
  }

  /** The next call that hands over tasks takes effect, but is not answered. */
  timeOutCall(): void {
    this.#timesOut = true;
  }

  get #identity() {
    return { host: this.host, agentPort: this.ports.agent, httpPort: this.ports.http };
  }

  #lifeUntil(signal: AbortSignal): Life {
    const { network, clock } = this.#context;
    return {
      machine: this,
      context: this.#context,
      signal,
      call: async (method, argument, frontend = this.#leader?.address) => {
        if (signal.aborted || frontend === undefined) throw new Error(`${method.name}: down, or without a leader`);
        return callOn(clock, network.connect(frontend, this.host), method, argument);
      },
    };
  }

  #listen(service: string, port: number, serve: (connection: Duplex) => void, signal: AbortSignal): Promise<number> {
    const logError = ({ message }: Error): void => this.#context.log(`${this.host} port ${service}: ${message}`);
    const at = { host: this.host, port };
    return this.#context.network.listen(at, (connection) => serve(connection.on('error', logError)), signal);
  }

  #servers(life: Life, agent: Agent, fragments: Fragments): Record<Service, (connection: Duplex) => void> {
    const thrift = (handlers: readonly ThriftHandler[]) => (connection: Duplex) =>
      serveThrift(connection, handlers, (name) => this.#context.onNotOffered(`the method ${name.slice(0, 64)}`));
    return {
      heartbeat: thrift([handler(Messages.heartbeat, ({ argument }) => this.#heartbeat(argument))]),
      agent: thrift(this.#agentHandlers(life, agent)),
      brpc: (connection) => serveBrpc(connection, this.#brpcHandler(fragments)),
      // A blocklisted backend is forgiven only when this port takes a connection, too (HostBlacklist.java).
      http: (connection) => void connection.resume().end(),
    };
  }

  #brpcHandler(fragments: Fragments): BrpcHandler {
    const lake = this.worker && new LakeService(this.worker, this.#context);
    return async (method, request) => {
      const body = lake && (await lake.answer(method, request.body));
      return body === undefined ? fragments.answer(method, request) : { body };
    };
  }

  /** service/service_be/backend_service.cpp */
  #agentHandlers(life: Life, agent: Agent): readonly ThriftHandler[] {
    return [
      handler(Messages.submitTasks, ({ argument: tasks }) => {
        for (const task of tasks) agent.submit(task);
        if (!this.#timesOut) return { status: ok };
        this.#timesOut = false;
        return wait(life.context.clock, CALL_TIMEOUT_MS).then(() => Promise.reject(new Error('no answer')));
      }),
      handler(Messages.getTabletsInfo, () =>
        whenReady(this.#tablets(life, agent), (report) => ({ status: ok, ...report })),
      ),
      handler(Messages.getTabletStat, () => ({
        sizes: new Map([...this.storage.tablets].map(([id, tablet]) => [id, tablet.info()])),
      })),
    ];
  }

  /** agent/heartbeat_server.cpp. A backend makes its first reports as soon as it knows to whom. */
  #heartbeat(leader: Messages.Leader) {
    if (this.#losesHeartbeat) {
      this.#losesHeartbeat = false;
      return Promise.reject(new Error('the heartbeat is lost'));
    }
    if (this.#leader === undefined) this.#context.clock.after(FIRST_REPORT_MS, () => this.report(true));
    this.#leader = leader;
    this.leader = leader.address;
    this.id = leader.backendId;
    const ports = { brpcPort: this.ports.brpc, starletPort: this.#starletPort, ...this.#identity };
    const machine = { hasStorage: this.worker === undefined, bootSeconds: this.#bootSeconds, ...ports, ...hardware };
    return { status: ok, machine };
  }

  #tablets(life: Life, agent: Agent): TabletReport | Promise<TabletReport> {
    return this.reports.send(life, () => ({
      reportVersion: agent.reportVersion,
      tablets: new Map(this.storage.tabletInfos().map((info) => [info.tabletId, { infos: [info] }])),
    }));
  }
}

/** The frontend knows the ports by which a backend reports only when it has read the answer to its heartbeat. */
const FIRST_REPORT_MS = 100;
