import type { Obeys } from '../../../model/commands/switches.ts';
import {
  type AlterRequest,
  type CreateRequest,
  keysTypes,
  type Report,
  type Task,
  type TaskResult,
  taskTypes,
} from '../wire/messages/agent.ts';
import { ok, type Status, statusCodes } from '../wire/messages/common.ts';
import { alter } from './alter.ts';
import { wait } from './clock.ts';
import { clone } from './clone.ts';
import { alterMetadata, rewrite } from './computeNodes/alter.ts';
import { notingMisses } from './computeNodes/misses.ts';
import type { Worker } from './computeNodes/worker.ts';
import type { Life } from './machine.ts';
import { changeMedium } from './migration.ts';
import { orderOf } from './orders.ts';
import { PrimaryTablet } from './primaryTablet.ts';
import { publish } from './publish.ts';
import { given, NotOffered, Refusal, refusalOf } from './refusal.ts';
import { dropRulesOf } from './releases.ts';
import { Tablet } from './tablet.ts';

/** What switches do to the answers of tasks. */
export type ObeyedByAnswers = Obeys<
  'publishAnswer' | 'cloneAnswer',
  { 'clone answers repeated': true; 'clone answers lost': true; 'publish answers lost': true }
>;

/** A task that has ended. */
export type Finished = TaskResult & Pick<Task, 'type' | 'signature'> & { readonly status: Status };

/** How often a backend tries to report a finished task, and the pause between tries (agent/finish_task.cpp). */
const reportRetries = { tries: 3, pauseMs: 1_000 };
/** The tasks whose answers carry the report version, also when they have failed. */
const versioned: readonly number[] = [taskTypes.create, taskTypes.publish, taskTypes.alter];
/**
 * How late the tasks or answers of a busy backend are, in turn. Each type of task has its own threads, so they overtake each other. No
 * delay reaches a timeout of the frontend (`tablet_create_timeout_second`).
 */
export const delaysMs = [3_000, 0, 4_500, 1_500, 0];
/** A task of a slow backend outlasts two rounds of a daemon with the default interval (Daemon.java). */
const SLOW_MS = 65_000;
/** A frontend has far fewer tasks open on one backend, and far fewer tablets. */
const MOST = 100_000;

/** Carries out the tasks of the frontend (agent/agent_server.cpp, agent/agent_task.cpp). A crash ends it, and they are forgotten. */
export class Agent {
  readonly #life: Life;
  readonly #sendReport: (finished: Finished) => Promise<unknown>;
  /** The signatures of the tasks that run, by their types. */
  readonly #running = new Map<number, Set<number>>();
  #reportVersion: number;
  #delays = 0;

  /** @param sendReport calls the leader, and rejects when it cannot be reached */
  constructor(life: Life, bootSeconds: number, sendReport: (finished: Finished) => Promise<unknown>) {
    this.#life = life;
    this.#sendReport = sendReport;
    this.#reportVersion = bootSeconds * 10_000;
  }

  /** Rises when a tablet is created on a disk or altered, so that the frontend knows an older report. Publications and clones leave it (agent/agent_task.cpp). */
  get reportVersion(): number {
    return this.#reportVersion;
  }

  /** The tasks that run. The frontend sends those again that it misses here. */
  report(): Report {
    return { tasks: new Map([...this.#running].map(([type, signatures]) => [type, [...signatures]])) };
  }

  /** Begins a task, unless one of that type and signature runs (agent/task_signatures_manager.cpp). */
  submit(task: Task): void {
    this.#life.context.onOrder?.(orderOf(task, this.#life.machine.id));
    const signatures = this.#running.get(task.type) ?? new Set();
    if (signatures.has(task.signature) || signatures.size >= MOST) return;
    this.#running.set(task.type, signatures.add(task.signature));
    void this.#finish(task).then(() => {
      signatures.delete(task.signature);
      if (signatures.size === 0) this.#running.delete(task.type);
    });
  }

  async #finish(task: Task): Promise<void> {
    const { type, signature } = task;
    const ended = await this.#carryOut(task).then(
      (result) => ({ status: ok, ...result }),
      (error: unknown) => ({ status: this.#failure(task, refusalOf(error)) }),
    );
    const finished = {
      type,
      signature,
      ...ended,
      ...(versioned.includes(type) && { reportVersion: this.#reportVersion }),
    };
    if (this.#life.machine.switches.has('answers late')) await this.#delay();
    await this.#reportWithRetries(finished);
    // As when the answer to the first call was lost.
    if (type !== taskTypes.clone || !this.#life.machine.switches.has('clone answers repeated', signature)) return;
    await wait(this.#life.context.clock, reportRetries.pauseMs);
    await this.#reportWithRetries(finished);
  }

  #delay(): Promise<void> {
    this.#delays += 1;
    return wait(this.#life.context.clock, delaysMs[(this.#delays - 1) % delaysMs.length] ?? 0);
  }

  async #reportWithRetries(finished: Finished): Promise<void> {
    const { machine, context } = this.#life;
    // A report names only the tablet, so that one which comes twice may rightly end the next task as well.
    if (finished.type === taskTypes.clone && finished.status === ok)
      context.witness.note(machine, finished.signature, { saw: 'cloned' });
    for (let tried = 0; tried < reportRetries.tries && !this.#life.signal.aborted; tried += 1) {
      try {
        return void (await this.#reportOnce(finished));
      } catch {
        await wait(context.clock, reportRetries.pauseMs);
      }
    }
  }

  #reportOnce(finished: Finished): Promise<unknown> {
    const { switches } = this.#life.machine;
    const isLost =
      (finished.type === taskTypes.publish && switches.has('publish answers lost')) ||
      (finished.type === taskTypes.clone && switches.has('clone answers lost'));
    return isLost ? Promise.reject(new Error('the call is lost')) : this.#sendReport(finished);
  }

  #failure({ type, signature }: Task, refusal: Refusal): Status {
    const { context, machine, signal } = this.#life;
    if (refusal instanceof NotOffered && !signal.aborted) context.onNotOffered(refusal.what);
    if (!signal.aborted) context.log(`${machine.host} task ${type}/${signature} failed: ${refusal.message}`);
    return { code: statusCodes.runtimeError, messages: [refusal.message] };
  }

  async #carryOut(task: Task): Promise<TaskResult> {
    const life = this.#life;
    if (life.machine.switches.has('tasks late')) await this.#delay().then(() => life.signal.throwIfAborted());
    if (life.machine.switches.has('tasks slow'))
      await wait(life.context.clock, SLOW_MS).then(() => life.signal.throwIfAborted());
    switch (task.type) {
      case taskTypes.alter:
        return this.#alter(given(task.alter, 'a tablet to alter'));
      case taskTypes.alterMetadata:
        if (life.machine.worker === undefined) throw new NotOffered(`a task of type ${task.type}`);
        await alterMetadata(life.machine.worker, given(task.alterMetadata, 'tablets to alter'));
        return {};
      case taskTypes.create: {
        const [request, { worker }] = [given(task.create, 'a tablet to create'), life.machine];
        if (worker === undefined) return this.#create(request);
        await (await worker.tablet(request.tabletId)).create(request.sharesFirstVersion === true);
        return {};
      }
      case taskTypes.publish:
        return publish(life, given(task.publish, 'versions to publish'));
      case taskTypes.clone:
        return clone(life, given(task.clone, 'a tablet to clone'));
      case taskTypes.migrate: {
        const { tabletId, medium } = given(task.migrate, 'a tablet to migrate');
        return changeMedium(life, tabletId, medium);
      }
      case taskTypes.drop:
        return this.#drop(given(task.drop, 'a tablet to drop'));
      case taskTypes.compact:
        for (const id of given(task.compact, 'tablets').tabletIds) life.machine.storage.tablets.get(id)?.merge();
        return {};
      // A simulated backend reserves no values, so it has none to forget.
      case taskTypes.forgetAutoIncrement:
        return {};
      case taskTypes.clearTransaction:
        return this.#clear(given(task.clearTransaction, 'a transaction to clear').transactionId);
      default:
        throw new NotOffered(`a task of type ${task.type}`);
    }
  }

  async #alter(request: AlterRequest): Promise<TaskResult> {
    const { worker } = this.#life.machine;
    if (worker !== undefined) return this.#alterInStore(worker, request);
    const result = await alter(this.#life, request);
    this.#reportVersion += 1;
    return result;
  }

  async #alterInStore(worker: Worker, request: AlterRequest): Promise<TaskResult> {
    const { machine, signal } = this.#life;
    await machine.switches.outwait('alters stall', [], signal);
    await notingMisses(worker, request.tabletId, () => rewrite(worker, request));
    await machine.switches.outwait('alter answers stall', [], signal);
    return {};
  }

  #create({ tabletId, partitionId, schema, version, medium, baseTabletId = 0 }: CreateRequest): TaskResult {
    const { storage } = this.#life.machine;
    if (storage.tablets.size >= MOST) throw new NotOffered(`more than ${MOST} tablets`);
    const identity = { tabletId, partitionId, schemaHash: schema.hash };
    // One that stands in for a lost tablet begins with its version (storage/tablet_manager.cpp, _create_inital_rowset_unlocked).
    const empty = { backendId: 0, version, rowsets: [{ first: 1, last: version, loads: [] }] };
    const [known, base] = [tabletId, baseTabletId].map((id) => storage.tablets.get(id));
    if (baseTabletId > 0 && (known ?? base) === undefined) throw new Refusal('base tablet not exist');
    if (known === undefined && storage.dropped.has(tabletId))
      throw new Refusal('tablet still resident in shutdown queue');
    const Kind = schema.keysType === keysTypes.primary ? PrimaryTablet : Tablet;
    const tablet = known ?? new Kind(identity, base?.disk ?? storage.diskFor(medium), empty);
    tablet.isReady = known?.isReady ?? base === undefined;
    storage.willChange(tablet.disk, tabletId, this.#life.context.clock.now());
    storage.tablets.set(tabletId, tablet);
    this.#life.context.witness.holds(this.#life.machine, tablet);
    this.#reportVersion += 1;
    return { tablets: [{ ...tablet.info(), version, rows: 0, bytes: 0 }] };
  }

  /** storage/tablet_manager.cpp, drop_tablet */
  #drop({ tabletId, isForced = false }: NonNullable<Task['drop']>): TaskResult {
    const { machine, context } = this.#life;
    const tablet = machine.storage.tablets.get(tabletId);
    machine.storage.ruins.delete(tabletId);
    if (tablet === undefined) return {};
    const rules = dropRulesOf(context.version);
    if (this.#running.get(taskTypes.clone)?.has(tabletId) === true && rules.isRefusedDuringClone) {
      if (rules.refusalDiscardsLoads) tablet.pending.clear();
      throw new Refusal('DROP tablet skipped because CLONE task is in progress');
    }
    machine.storage.willChange(tablet.disk, tabletId, context.clock.now());
    if (isForced && !rules.keepsMetadata) tablet.hasMetadata = false;
    machine.storage.drop(tablet, isForced);
    context.witness.note(machine, tabletId, { saw: 'dropped' });
    return {};
  }

  #clear(transactionId: number): TaskResult {
    for (const { pending } of this.#life.machine.storage.tablets.values()) pending.delete(transactionId);
    return {};
  }
}
