import { Denials } from '../backups/denials.ts';
import type { Backups, Snapshot, StoreRequest } from '../backups/driver.ts';

/** What makes the job a mutant. */
export type BackupFlaw =
  | 'deletes first'
  | 'never deletes'
  | 'deletes the newer'
  | 'runs once'
  | 'dies with a failed job'
  | 'forgets a failed deletion'
  | 'leaves partial uploads'
  | 'ignores a failed upload'
  | 'ignores a failed deletion';

/** What a conforming job may do. */
export type BackupFreedom =
  | 'scheduled'
  | 'keeps three'
  | 'one object'
  | 'retries'
  | 'hides failures'
  | 'sweeps late'
  | 'expires before it uploads'
  | 'locks for a restore'
  | 'takes a lock'
  | 'racy listing';

const INTERVAL_MS = 2000;
const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** A snapshot is its data, and a manifest that is uploaded last and deleted first. */
class MemoryJob {
  readonly denials = new Denials();
  readonly keep: number;
  readonly #parts: readonly string[];
  readonly #store = new Map<number, Set<string>>();
  readonly #forgotten = new Set<number>();
  #runs = 0;
  #listings = 0;
  #isDead = false;

  constructor(private readonly has: (trait: BackupFlaw | BackupFreedom) => boolean) {
    this.keep = has('keeps three') ? 3 : 1;
    this.#parts = has('one object') ? ['manifest'] : ['data', 'manifest'];
  }

  async run(): Promise<void> {
    if (this.#isDead) return;
    this.#runs += 1;
    this.#isDead = this.has('runs once') || this.has('dies with a failed job');
    if (this.has('takes a lock')) await this.#request('put', 'lock');
    if (this.has('deletes first')) await this.#cleanUp(this.keep - 1);
    if (this.has('expires before it uploads')) await this.#cleanUp(this.keep);
    await this.#upload(this.#runs);
    const isPutOff = this.has('expires before it uploads') || (this.has('sweeps late') && this.#runs % 2);
    if (!this.has('never deletes') && !isPutOff) await this.#cleanUp(this.keep);
    this.#isDead = this.has('runs once');
  }

  list(): Snapshot[] {
    this.#listings += 1;
    const isTorn = this.has('racy listing') && this.#listings % 5 === 0;
    const isLockedOut = this.has('locks for a restore') && this.denials.refuses('put', ['lock']);
    return [...this.#store].map(([id, parts]) => ({
      id: `s${id}`,
      restorable: parts.size === this.#parts.length && !isTorn && !isLockedOut,
      partial: !parts.has('manifest'),
    }));
  }

  async #upload(id: number): Promise<void> {
    if (this.has('leaves partial uploads')) this.#forgotten.add(id);
    for (const part of this.#parts)
      if (await this.#request('put', `${id}/${part}`)) this.#store.set(id, new Set(this.#store.get(id)).add(part));
    this.#forgotten.delete(id);
  }

  async #cleanUp(keep: number): Promise<void> {
    const newestFirst = [...this.#store]
      .filter(([, parts]) => parts.has('manifest'))
      .map(([id]) => id)
      .reverse();
    if (this.has('deletes the newer') && newestFirst.length > keep) newestFirst.splice(1, 1);
    for (const [id, parts] of this.#store) {
      if (newestFirst.slice(0, keep).includes(id) || this.#forgotten.has(id)) continue;
      if (this.has('forgets a failed deletion')) this.#forgotten.add(id);
      for (const part of [...parts].reverse()) if (await this.#request('delete', `${id}/${part}`)) parts.delete(part);
      if (parts.size === 0) this.#store.delete(id);
    }
  }

  async #request(request: StoreRequest, key: string): Promise<boolean> {
    for (await pause(10); this.denials.refuses(request, [key]); await pause(500)) {
      if (this.has(request === 'put' ? 'ignores a failed upload' : 'ignores a failed deletion')) return false;
      if (!this.has('retries')) throw new Error('access denied');
    }
    return true;
  }
}

/** A backup job in memory, for fake timers. */
export function memoryBackups(...traits: readonly (BackupFlaw | BackupFreedom)[]): Backups {
  const job = new MemoryJob((trait) => traits.includes(trait));
  const closed = new AbortController();
  const quietly = () => job.run().catch(() => undefined);
  const driver = {
    keep: job.keep,
    ...(traits.includes('expires before it uploads') && { keepAtMost: job.keep + 1 }),
    settleMs: 4000,
    ...job.denials.faults,
    list: async () => job.list(),
    close: async () => closed.abort(),
  };
  if (!traits.includes('scheduled'))
    return { ...driver, backup: traits.includes('hides failures') ? quietly : () => job.run() };
  void (async () => {
    for (; !closed.signal.aborted; await pause(INTERVAL_MS)) await quietly();
  })();
  return { ...driver, intervalMs: INTERVAL_MS };
}
