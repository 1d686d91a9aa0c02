import { EventEmitter, once } from 'node:events';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { TargetError } from '../../../../../adapters/adapter.ts';
import { needed, optional, type ValueOf } from '../../../../simulation/wire/fields.ts';
import {
  finishTask,
  getTabletsInfo,
  media,
  type TabletInfo,
  tabletsType,
} from '../../../../simulation/wire/messages/agent.ts';
import { addressType, ok, outcomeType, statusType } from '../../../../simulation/wire/messages/common.ts';
import type { Address } from '../../../../simulation/wire/network.ts';
import { big, i32, i64, map, struct, text } from '../../../../simulation/wire/thrift.ts';
import {
  handler,
  method,
  plainMethod,
  serveThrift,
  type ThriftHandler,
  UnknownMethod,
} from '../../../../simulation/wire/thriftCalls.ts';
import { ports, ROUTER } from '../../../local/addresses.ts';
import type { Supervisor } from '../../../local/supervisor.ts';
import type { DiskKind } from '../../model/operations.ts';
import type { Answer } from '../../model/steps.ts';
import { answerOf, failure } from '../answers.ts';
import { type BrpcCall, brpcOn, thriftOn, within } from './calls.ts';
import { HttpPort } from './downloads.ts';
import { submitTasks, type WholeTask } from './tasks.ts';
import { Turns } from './turns.ts';

/** The leader's call, with all fields that a real backend needs. */
export const heartbeat = method(
  'heartbeat',
  struct({
    address: needed(1, addressType),
    clusterId: needed(2, i32),
    epoch: needed(3, i64),
    token: needed(4, text),
    host: needed(5, text),
    backendId: needed(8, i64),
    runMode: needed(10, i32),
  }),
  struct({ status: needed(1, statusType), machine: optional(2, struct({ version: optional(5, text) })) }),
);
const SHARED_NOTHING = 0;

/** The hash of a real path needs all of its 64 bits. */
const disksType = map(text, struct({ pathHash: needed(6, big), medium: needed(7, i32) }));
/** A backend's call, with the fields that the kit reads. */
export const report = method(
  'report',
  struct({ reportVersion: optional(2, i64), tablets: optional(4, tabletsType), disks: optional(5, disksType) }),
  outcomeType,
);
const pullTablets = { ...getTabletsInfo, arguments: struct({ argument: needed(1, struct({})) }) };
const ignoredMethods = ['reportExecStatus', 'reportAuditStatistics', 'updateResourceUsage'];

/** A backend that takes longer for a few rows hangs. */
export const PATIENCE_MS = 30_000;
/** On 3.4 the first heartbeat brings two reports of the tablets: the first of its thread, and the one for a new leader. */
const SECOND_REPORT_MS = 2_000;
/** A report of all tablets costs more than most tasks, so it waits for more sessions to ask for it. */
const GATHER_MS = 80;

interface TabletReport {
  readonly tablets: readonly TabletInfo[];
  readonly reportVersion: number;
}

type Router = Pick<Supervisor, 'dial' | 'listen'>;

/** The kit's line to one real backend, whose leader it plays. */
export class BackendNode {
  readonly id: number;
  readonly host: string;
  readonly http: HttpPort;
  /** Where other backends clone from it, through the kit. */
  readonly asSource: { readonly host: string; readonly agentPort: number; readonly httpPort: number };
  readonly pathHashes = new Map<DiskKind | undefined, bigint>();
  version = '';
  readonly #supervisor: Router;
  readonly #leaderPort: number;
  readonly #tasks = new Map<number, (answer: Answer) => void>();
  readonly #heard = new EventEmitter();
  #lines: Awaited<ReturnType<typeof linesTo>> | undefined;
  #lastReport: TabletReport = { tablets: [], reportVersion: 0 };
  readonly #publications = new Turns<boolean>();
  #reporting: Promise<unknown> = Promise.resolve();
  #nextReport: Promise<TabletReport> | undefined;
  #canPull = true;
  #heartbeats = 0;
  #signatures = 0;

  constructor(supervisor: Router, id: number, host: string) {
    this.id = id;
    this.host = host;
    this.#supervisor = supervisor;
    this.#leaderPort = 7000 + 10 * id;
    this.asSource = { host: ROUTER, agentPort: this.#leaderPort + 2, httpPort: this.#leaderPort + 3 };
    this.http = new HttpPort(() => supervisor.dial(host, ports.backendHttp));
  }

  /** A backend of 3.4 reports at once to a leader with a new address, so the kit has two and changes between them. */
  get leader(): Address {
    return { host: ROUTER, port: this.#leaderPort + (this.#heartbeats % 2) };
  }

  /** Takes the calls of this backend, and those of others that clone from it. */
  async listen(further: readonly ThriftHandler[] = []): Promise<void> {
    const supervisor = this.#supervisor;
    for (const port of [this.#leaderPort, this.#leaderPort + 1])
      await supervisor.listen(port, (each) => this.#serve(each, further));
    await supervisor.listen(this.asSource.httpPort, (each) => this.http.serve(each));
    await supervisor.listen(this.asSource.agentPort, (near) => {
      const end = (): void => void near.destroy();
      supervisor.dial(this.host, ports.agent).then((far) => near.pipe(far.on('error', end)).pipe(near), end);
    });
  }

  /** Connects to a backend that has just started, and waits for its first reports. */
  async greet(): Promise<void> {
    this.#lines = await linesTo(this.#supervisor, this.host);
    await this.#provokeReport();
    this.#canPull = await this.#pullReport().then(
      () => true,
      (error: unknown) => (error instanceof UnknownMethod ? false : Promise.reject(error)),
    );
    if (!this.#canPull) await within(SECOND_REPORT_MS, once(this.#heard, 'tablets'), []);
    if (this.pathHashes.size === 0) await this.#hear('disks');
  }

  /** The backend was killed, so its tasks get no answer. */
  forgetTasks(): void {
    for (const settle of this.#tasks.values()) settle({ status: 'killed' });
    this.#tasks.clear();
  }

  readonly call: BrpcCall = (name, request) => this.#connected.call(name, request);

  /** Has a task carried out. Each gets a new signature, since a backend frees one only after it has answered. */
  carryOut(task: WholeTask): Promise<Answer> {
    const signature = ++this.#signatures;
    const answer = new Promise<Answer>((resolve) => this.#tasks.set(signature, resolve));
    const submit = (): Promise<Answer> => Promise.race([answer, this.#submit(signature, task).then(() => answer)]);
    // A backend answers all publications in its queue by the mode of the last, since a frontend has only one mode.
    const ended = task.publish ? this.#publications.take(task.publish.isSynchronous, submit) : submit();
    return ended.finally(() => this.#tasks.delete(signature));
  }

  async #submit(signature: number, task: WholeTask): Promise<void> {
    if (!this.#tasks.has(signature)) return;
    const { status } = await this.#connected.submit([{ protocol: 0, signature, ...task }]);
    if (status.code !== ok.code) this.#tasks.get(signature)?.(failure(`the task is refused: ${status.messages}`));
  }

  /** A report that is made after this call. Those who ask meanwhile share it. */
  report(): Promise<TabletReport> {
    this.#nextReport ??= this.#reporting.then(async () => {
      await sleep(GATHER_MS);
      this.#nextReport = undefined;
      return this.#canPull ? this.#pullReport() : this.#provokeReport();
    });
    this.#reporting = this.#nextReport;
    return this.#nextReport;
  }

  /** Changes settings of the running backend, in their order. */
  async configure(settings: Readonly<Record<string, number>>): Promise<void> {
    for (const [name, value] of Object.entries(settings)) {
      const { body } = await this.http.ask('POST', `/api/update_config?${name}=${value}`);
      if (!body.includes('"OK"')) throw new TargetError('unable', `b${this.id} does not take the setting ${name}`);
    }
  }

  get #connected() {
    if (this.#lines === undefined) throw new Error(`b${this.id} is not connected`);
    return this.#lines;
  }

  /** From 3.5 on, a leader pulls reports, and a new address provokes none but the first. */
  async #pullReport(): Promise<TabletReport> {
    const { status, tablets, reportVersion } = await this.#inTime('tablets', this.#connected.pull({}));
    if (status.code !== ok.code) throw new TargetError('unable', `b${this.id} refuses to report: ${status.messages}`);
    return reportOf(tablets, reportVersion);
  }

  async #provokeReport(): Promise<TabletReport> {
    this.#heartbeats += 1;
    await Promise.all([this.#hear('tablets'), this.#beat()]);
    return this.#lastReport;
  }

  async #beat(): Promise<void> {
    const cluster = { clusterId: 1, epoch: 1, token: 'tabletproof', runMode: SHARED_NOTHING };
    const { status, machine } = await this.#connected.beat({
      ...cluster,
      address: this.leader,
      host: this.host,
      backendId: this.id,
    });
    if (status.code !== ok.code) throw new TargetError('unable', `b${this.id} refuses heartbeats: ${status.messages}`);
    this.version = machine?.version ?? '';
  }

  async #hear(what: 'tablets' | 'disks'): Promise<void> {
    await this.#inTime(what, once(this.#heard, what));
  }

  async #inTime<Report>(what: 'tablets' | 'disks', coming: Promise<Report>): Promise<Report> {
    const arrived = await within(PATIENCE_MS, coming, undefined);
    if (arrived !== undefined) return arrived;
    throw new TargetError('unable', `b${this.id} has not reported its ${what} for ${PATIENCE_MS / 1000} s`);
  }

  #serve(connection: Socket, further: readonly ThriftHandler[]): void {
    const handlers = [
      handler(finishTask, ({ argument }) => {
        this.#tasks.get(argument.signature)?.(answerOf(this.id, argument));
        return { status: ok };
      }),
      handler(report, ({ argument: { tablets, disks, reportVersion = 0 } }) => {
        for (const { medium, pathHash } of disks?.values() ?? []) this.pathHashes.set(media[medium], pathHash);
        if (tablets) this.#lastReport = reportOf(tablets, reportVersion);
        if (tablets ?? disks) this.#heard.emit(tablets ? 'tablets' : 'disks');
        return { status: ok };
      }),
      ...further,
      ...ignoredMethods.map((name) => handler(plainMethod(name, outcomeType), () => ({ status: ok }))),
    ];
    serveThrift(connection, handlers, () => {});
  }
}

function reportOf(tablets: ValueOf<typeof tabletsType>, reportVersion: number): TabletReport {
  return { reportVersion, tablets: [...tablets.values()].flatMap(({ infos }) => infos) };
}

async function linesTo(supervisor: Router, host: string) {
  // The supervisor tells why a connection has broken.
  const dial = async (port: number) => (await supervisor.dial(host, port)).on('error', () => {});
  return {
    beat: thriftOn(await dial(ports.heartbeat), heartbeat),
    submit: thriftOn(await dial(ports.agent), submitTasks),
    pull: thriftOn(await dial(ports.agent), pullTablets),
    call: brpcOn(await dial(ports.brpc)),
  };
}
