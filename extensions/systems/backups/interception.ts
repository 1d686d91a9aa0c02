/**
 * Handles the requests that a backup job sends to its store during one run. Each request is recorded in the history,
 * and at the chosen one the run's fault is injected, such as a refusal, a lost answer or a kill of the job.
 */

import type { Run } from '../history/run.ts';
import type { Interceptor, JobRequest, RequestFault, Served } from './driver.ts';
import { observed } from './observations.ts';
import type { Disturbance } from './steps.ts';

/** What the faults do to the job itself. */
export interface JobHandle {
  kill(): Promise<unknown>;
  /** Starts a second run, and resolves when that has ended or seems to wait for the first. */
  overlap(): Promise<unknown>;
  /** Whether its requests are file operations. */
  readonly storesFiles: boolean;
}

/** Python draws eight letters, digits and underscores for a temporary name. One in twelve has only letters. */
const DRAWN_BY_PYTHON = /(?<=[.-])[a-z\d_]{8}(?=\.tmp\b)|(?<=\btmp)[a-z\d_]{8}\b/g;

/** A request without what differs from run to run: numbers, dates, hashes and Python's temporary names. */
export function formOf(text: string): string {
  return text
    .replace(DRAWN_BY_PYTHON, '0')
    .replace(/[a-z\d]+/gi, (word) => (/\d|^[a-f]{2}$|^[a-f]{4,}$/.test(word) ? '*' : word))
    .replace(/\*([-_:.]\*)+/g, '*');
}

/** Whether a fault ends the job. */
export const isFatal = (fault: RequestFault | undefined): boolean => fault === 'kill' || fault === 'power';

const unserved: Served = { status: 0, changed: [] };

/** One for each run. */
export class Interception {
  private readonly run: Run;
  private readonly job: JobHandle;
  private readonly disturbance: Disturbance | undefined;
  /** When the latest request has arrived, as `performance.now()` counts. */
  latestMs = 0;
  #count = 0;
  #alike = 0;
  #hit: { readonly text: string; readonly fault: RequestFault } | undefined;
  #isLifted = false;
  readonly #serving: Promise<unknown>[] = [];

  constructor(run: Run, job: JobHandle, disturbance: Disturbance | undefined) {
    this.run = run;
    this.job = job;
    this.disturbance = disturbance;
  }

  readonly take: Interceptor = (request) => {
    const serving = this.#serve(request);
    this.#serving.push(serving);
    return serving;
  };

  /** Refuses nothing more. */
  lift(): void {
    if (this.#hit && !this.#isLifted) this.#mark('ends', this.#hit.fault, 'the fault is over');
    this.#isLifted = true;
  }

  /** A request may still be on its way to the store when its job is dead. */
  async drain(): Promise<void> {
    await Promise.allSettled(this.#serving);
  }

  async #serve(request: JobRequest): Promise<boolean> {
    const { job } = this;
    // The `backup` of a driver may go on to its next command.
    if (isFatal(this.#hit?.fault)) return job.kill().then(() => false);
    const number = ++this.#count;
    this.latestMs = performance.now();
    const fault = this.#faultAt(request.text);
    if (fault === 'overlap') await job.overlap();
    // The kit cannot tell when a file operation has ended, so it kills the job before one.
    const served = isFatal(fault) && job.storesFiles ? unserved : await request.serve(this.#treatmentFor(fault));
    if (isFatal(fault)) await job.kill();
    const { text, kind, needsRoom } = request;
    observed.request.record(this.run, {
      number,
      text,
      kind,
      ...(needsRoom && { needsRoom }),
      ...served,
      ...(fault && { fault }),
    });
    return !isFatal(fault) && fault !== 'lose-answer';
  }

  #treatmentFor(fault: RequestFault | undefined): Parameters<JobRequest['serve']>[0] {
    if (fault?.startsWith('refuse')) return 'refuse';
    if (fault === 'full-disk') return 'fill';
    return this.disturbance?.do === 'shortPages' ? 'shorten' : 'pass';
  }

  #faultAt(text: string): RequestFault | undefined {
    if (this.disturbance?.do !== 'interrupt' || this.#isLifted) return undefined;
    const { fault, at, like } = this.disturbance;
    const lasts = fault === 'refuse-rest' || fault === 'full-disk';
    if (this.#hit) return lasts || (fault === 'refuse-retries' && text === this.#hit.text) ? fault : undefined;
    if ((like !== undefined && formOf(like) !== formOf(text)) || ++this.#alike < at) return undefined;
    this.#hit = { text, fault };
    this.#mark('begins', fault, `${fault} at ${text}`);
    return fault;
  }

  /** A power cut is marked once the disk has lost something. If its run cannot be recorded, it is only a kill. */
  #mark(edge: 'begins' | 'ends', fault: RequestFault, text: string): void {
    if (fault === 'power') return;
    this.run.record({ type: 'fault', fault, edge, nodes: ['job'], text });
  }
}
