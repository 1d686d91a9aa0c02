/** Records the requests of one run, and applies its fault. */
import type { Run } from '../run.ts';
import type { Interceptor, JobRequest } from './driver.ts';
import { observed } from './observations.ts';
import type { Disturbance, RequestFault } from './steps.ts';

/** What the faults do to the job itself. */
export interface JobHandle {
  kill(): Promise<unknown>;
  /** Starts a second run, and resolves when that has ended or seems to wait for the first. */
  overlap(): Promise<unknown>;
}

/** A request without what differs from run to run: numbers, dates and hashes. */
export function formOf(text: string): string {
  return text
    .replace(/[a-z\d]+/gi, (word) => (/\d|^[a-f]{2}$|^[a-f]{4,}$/.test(word) ? '*' : word))
    .replace(/\*([-_:.]\*)+/g, '*');
}

/** One for each run. */
export class Interception {
  /** How many requests have arrived. */
  count = 0;
  #alike = 0;
  #hit: { readonly text: string; readonly fault: RequestFault } | undefined;
  #isLifted = false;
  readonly #serving: Promise<unknown>[] = [];

  constructor(
    private readonly run: Run,
    private readonly job: JobHandle,
    private readonly disturbance: Disturbance | undefined,
  ) {}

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

  async #serve({ text, kind, serve }: JobRequest): Promise<boolean> {
    // The `backup` of a driver may go on to its next command.
    if (this.#hit?.fault === 'kill') return this.job.kill().then(() => false);
    const [number, fault] = [++this.count, this.#faultAt(text)];
    if (fault === 'overlap') await this.job.overlap();
    const usual = this.disturbance?.do === 'shortPages' ? 'shorten' : 'pass';
    const served = await serve(fault?.startsWith('refuse') ? 'refuse' : usual);
    if (fault === 'kill') await this.job.kill();
    observed.request.record(this.run, { number, text, kind, ...served, ...(fault && { fault }) });
    return fault !== 'kill' && fault !== 'lose-answer';
  }

  #faultAt(text: string): RequestFault | undefined {
    if (this.disturbance?.do !== 'interrupt' || this.#isLifted) return undefined;
    const { fault, at, like } = this.disturbance;
    if (this.#hit)
      return fault === 'refuse-rest' || (fault === 'refuse-retries' && text === this.#hit.text) ? fault : undefined;
    if ((like !== undefined && like !== formOf(text)) || ++this.#alike < at) return undefined;
    this.#hit = { text, fault };
    this.#mark('begins', fault, `${fault} at ${text}`);
    return fault;
  }

  #mark(edge: 'begins' | 'ends', fault: RequestFault, text: string): void {
    this.run.record({ type: 'fault', fault, edge, nodes: ['job'], text: this.run.redact(text) });
  }
}
