/** Writes and reads through a driver. Every answer enters the history, also one that comes after the kit gave up. */
import { inspect } from 'node:util';
import type { Answer, Store } from './driver.ts';
import { DriverError, type Run } from './run.ts';
import { type Guarantees, History, someOf } from './writeHistory.ts';

const answers: readonly Answer[] = ['ok', 'failed', 'unknown'];
const WRITERS = 3;

/** @throws DriverError unless a method has returned a list of strings. */
export function expectIds(method: string, value: unknown): ReadonlySet<string> {
  if (Array.isArray(value) && value.every((id) => typeof id === 'string')) return new Set(value);
  throw wrongAnswer(method, value, 'an array of strings');
}

/** The error for an answer of the wrong type. */
export function wrongAnswer(method: string, value: unknown, expected: string): DriverError {
  const shown = inspect(value, { breakLength: Number.POSITIVE_INFINITY }).slice(0, 100);
  return new DriverError(method, `returned ${shown} instead of ${expected}`);
}

/** The clients of one open store. It checks DU-1 and WQ-6, and with a quorum also WQ-3 and WQ-13. */
export class Client {
  readonly history: History;
  readonly #sent = new Set<string>();
  #hasRead = false;
  #writers: AbortController | undefined;

  constructor(
    private readonly store: Store,
    private readonly run: Run,
    private readonly guarantees: Guarantees = {},
  ) {
    this.history = new History(guarantees);
  }

  get acknowledged(): readonly string[] {
    return this.history.acknowledged;
  }

  get hasWriters(): boolean {
    return this.#writers !== undefined;
  }

  /**
   * Writes a new id. Gives undefined if the driver throws or takes longer than `ms`.
   * @param onAnswer runs before the answer is checked, however late that comes.
   */
  write(ms?: number, onAnswer?: (id: string, answer: Answer) => unknown): Promise<Answer | undefined> {
    const send = async (): Promise<Answer> => {
      const id = `w${this.#sent.size + 1}`;
      this.#sent.add(id);
      this.history.sent(id);
      try {
        const answer = await this.store.write(id);
        if (!answers.includes(answer)) throw wrongAnswer('write', answer, "'ok', 'failed' or 'unknown'");
        await onAnswer?.(id, answer);
        return this.#record(id, answer);
      } catch (error) {
        this.#record(id, 'unknown');
        throw error;
      }
    };
    return this.run.attempt('write', send, ms);
  }

  /** Reads as the application does. Gives undefined if the driver throws or takes longer than `ms`. */
  read(ms?: number): Promise<ReadonlySet<string> | undefined> {
    const ask = async (): Promise<ReadonlySet<string>> => {
      const due = this.acknowledged.length;
      const ids = expectIds('read', await this.store.read());
      if (!this.#hasRead) this.expectOwn('read', ids);
      this.#hasRead ||= ids.size > 0;
      if (due > 0) this.run.checked('DU-1');
      this.run.checked('WQ-6');
      this.run.fail(...this.history.read(ids, due));
      return ids;
    };
    return this.run.attempt('read', ask, ms);
  }

  /** @throws DriverError for old data or mangled ids in a new system, which would later pass for its failures. */
  expectOwn(method: string, ids: ReadonlySet<string>): void {
    const foreign = [...ids].filter((id) => !this.#sent.has(id));
    if (foreign.length > 0)
      throw new DriverError(method, `returned ${someOf(foreign)}, which the kit has not written to this system`);
  }

  /** Starts concurrent writers and a reader. Each waits up to `ms` for an answer, so that calls do not pile up. */
  startWriters(ms: number): void {
    if (this.hasWriters) return;
    this.#writers = new AbortController();
    const { signal } = this.#writers;
    const repeat = async (work: () => Promise<boolean>): Promise<void> => {
      while (!signal.aborted) await this.run.sleep(Math.min(this.run.settleMs / 50, (await work()) ? 20 : 150));
    };
    const writers = Array.from({ length: WRITERS }, () => repeat(async () => (await this.write(ms)) === 'ok'));
    const reader = repeat(() => this.read(ms).then(() => false));
    Promise.all([...writers, reader]).catch((error: unknown) => this.run.stop(error));
  }

  stopWriters(): void {
    this.#writers?.abort();
    this.#writers = undefined;
  }

  #record(id: string, answer: Answer): Answer {
    if (answer === 'ok' && this.guarantees.replication) for (const each of ['WQ-3', 'WQ-13']) this.run.checked(each);
    this.run.fail(...this.history.answered(id, answer));
    return answer;
  }
}
