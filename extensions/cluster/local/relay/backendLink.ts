/**
 * Injects faults into the messages between a real frontend and one real backend, by holding, dropping or repeating them.
 *
 * A switch is a fault that a scenario has turned on for this backend, such as `publish stalls`. It lasts until it is turned off.
 */

import { setMaxListeners } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { delaysMs } from '../../../simulation/backends/agent.ts';
import { Switches } from '../../../simulation/backends/switches.ts';
import { LATE_REPORT_MS } from '../../../simulation/backends/tabletReports.ts';
import { needed } from '../../../simulation/wire/fields.ts';
import {
  finishTask,
  getTabletsInfo,
  report,
  type Task,
  taskType,
  taskTypes,
} from '../../../simulation/wire/messages/agent.ts';
import { decode, encode, list, opaque, struct } from '../../../simulation/wire/thrift.ts';

/** Makes a call of the relay's own, whose answer nobody waits for. */
export type Send = (method: string, body: Buffer) => void;

const SUBMIT = 'submit_tasks';
/** The argument of that call. Tasks stay as they are, also with fields that the kit does not know. */
const batch = struct({ tasks: needed(1, list(opaque)) });
/** A backend repeats an answer after this time (agent/finish_task.cpp). */
const REPEAT_MS = 1_000;
/** Clones that nothing holds up end within this time. */
const LATE_DROP_MS = 4_000;

/** What the switches of one backend do to its messages. The simulated backends obey the same switches. */
export class BackendLink {
  readonly switches = new Switches();
  readonly #tabletsByPartition: Map<number, number>;
  readonly #alterMs: number;
  /** Type and signature of each task that is held. The frontend sends it again, since the backend does not report it. */
  readonly #held = new Set<string>();
  /** Aborts all delays of held messages when the backend is killed. */
  #untilKilled = newAbortController();
  #delays = 0;

  /**
   * @param tabletsByPartition one tablet of each partition, shared by all links: a publication names only partitions
   * @param alterMs the least time that an alter task takes. That of a few rows would otherwise end before the next command
   */
  constructor(tabletsByPartition: Map<number, number>, alterMs = 0) {
    this.#alterMs = alterMs;
    this.#tabletsByPartition = tabletsByPartition;
  }

  /** Fires when the backend is killed. */
  get killed(): AbortSignal {
    return this.#untilKilled.signal;
  }

  /** Drops what is held, as a backend that is killed forgets its tasks. */
  forget(): void {
    this.#untilKilled.abort();
    this.#untilKilled = newAbortController();
  }

  /** A call of the backend. Tasks that must wait are taken out, and sent when their time has come. */
  async toBackend(method: string, body: Buffer, send: Send): Promise<Buffer> {
    if (method !== SUBMIT) return body;
    const tasks = decode(batch, body).tasks.filter(
      (bytes) => !this.#holds(decode(taskType, bytes), () => send(SUBMIT, encode(batch, { tasks: [bytes] }))),
    );
    return encode(batch, { tasks });
  }

  /** A call or an answer that the backend sends. Rejects if it is lost. */
  async fromBackend(method: string, body: Buffer, send: Send): Promise<Buffer> {
    if (method === finishTask.name) await this.#finish(body, send);
    else if (this.switches.has('reports late') && isTabletReport(method, body)) await wait(LATE_REPORT_MS);
    return body;
  }

  #holds(task: Task, deliver: () => void): boolean {
    if (task.create !== undefined) this.#tabletsByPartition.set(task.create.partitionId, task.create.tabletId);
    const key = `${task.type} ${task.signature}`;
    if (this.#held.has(key)) return true;
    const due = this.#paced(task, this.#whenDue(task));
    if (due === undefined) return false;
    this.#held.add(key);
    void due.then(deliver, () => {}).finally(() => this.#held.delete(key));
    return true;
  }

  #paced({ alter }: Task, due: Promise<void> | undefined): Promise<void> | undefined {
    if (alter === undefined || this.#alterMs === 0) return due;
    const signal = this.killed;
    return Promise.resolve(due).then(() => wait(this.#alterMs, undefined, { signal }));
  }

  /** Undefined for a task that goes on at once. */
  #whenDue({ type, signature, publish, alter }: Task): Promise<void> | undefined {
    const { switches, killed: signal } = this;
    const published = publish?.partitions.map(({ partitionId }) => this.#tabletsByPartition.get(partitionId) ?? 0);
    if (published !== undefined && switches.has('publish stalls', ...published))
      return switches.outwait('publish stalls', published, signal);
    if (alter !== undefined && switches.has('alters stall', alter.baseTabletId))
      return switches.outwait('alters stall', [alter.baseTabletId], signal);
    if (type === taskTypes.drop && switches.has('drops late', signature))
      return wait(LATE_DROP_MS, undefined, { signal });
    return switches.has('tasks late') ? this.#delay() : undefined;
  }

  async #finish(body: Buffer, send: Send): Promise<void> {
    const { switches } = this;
    const { type, signature } = decode(finishTask.arguments, body).argument;
    const isClone = type === taskTypes.clone;
    if (switches.has('answers late')) await this.#delay();
    if (
      isClone ? switches.has('clone answers lost') : type === taskTypes.publish && switches.has('publish answers lost')
    )
      throw new Error('the answer is lost');
    if (isClone && switches.has('clone answers repeated', signature))
      setTimeout(() => send(finishTask.name, body), REPEAT_MS);
  }

  #delay(): Promise<void> {
    this.#delays += 1;
    return wait(delaysMs[(this.#delays - 1) % delaysMs.length], undefined, { signal: this.killed });
  }
}

/** Any number of held messages may listen to it. */
function newAbortController(): AbortController {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  return controller;
}

/** Up to 3.4 a backend sends its reports. Later frontends ask for them. */
function isTabletReport(method: string, body: Buffer): boolean {
  if (method !== report.name) return method === getTabletsInfo.name;
  return decode(report.arguments, body).argument.tablets !== undefined;
}
