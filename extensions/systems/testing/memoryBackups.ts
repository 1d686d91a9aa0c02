import { Denials } from '../backups/denials.ts';
import type { Backups, ComparedSnapshot, Interceptor, JobRequest, SourceFault } from '../backups/driver.ts';

/** What makes the job a mutant. */
export type BackupFlaw =
  | 'deletes first'
  | 'deletes before the manifest'
  | 'never deletes'
  | 'deletes the newer'
  | 'runs once'
  | 'dies with a failed job'
  | 'forgets a failed deletion'
  | 'leaves partial uploads'
  | 'ignores a failed upload'
  | 'ignores a failed deletion'
  | 'hides failures'
  | 'cleans up after a failure'
  | 'takes a failed listing for an empty one'
  | 'reads one page'
  | 'rolls back blindly'
  | 'sorts as text'
  | 'has no mutex'
  | 'leaves its mutex'
  | 'refuses restores after a kill'
  | 'refuses only the newest after a kill'
  | 'lists what a kill has left'
  | 'saves a failed dump'
  | 'deletes by prefix'
  | 'moves its source'
  | 'expires too early';

/** What a conforming job may do. One that is `controlled` has all that a job file gives. */
export type BackupFreedom =
  | 'scheduled'
  | 'controlled'
  | 'keeps three'
  | 'keeps a week'
  | 'one object'
  | 'starts at ten'
  | 'many objects'
  | 'retries'
  | 'retries once'
  | 'sweeps late'
  | 'expires before it uploads'
  | 'locks for a restore'
  | 'takes a lock'
  | 'waits for its mutex'
  | 'can be unlocked'
  | 'lists a copy'
  | 'racy listing';

export type Trait = BackupFlaw | BackupFreedom;

const INTERVAL_MS = 2000;
const FOREIGN = 'neighbour/data';
const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** A snapshot is its data, and a manifest that is uploaded last and deleted first. */
class MemoryJob {
  private readonly has: (trait: Trait) => boolean;
  readonly denials = new Denials();
  readonly keep: number;
  readonly #parts: readonly string[];
  readonly #store = new Map<number, Set<string>>();
  readonly #sources = new Map<number, { readonly day: number; readonly fault?: SourceFault | undefined }>();
  readonly #forgotten = new Set<number>();
  #source: { day: number; fault?: SourceFault | undefined } = { day: 0 };
  #interceptor: Interceptor | undefined;
  #runs: number;
  #listings = 0;
  #is = { dead: false, killed: false, running: false, beside: false, paged: false, unrepaired: false };

  constructor(has: (trait: Trait) => boolean) {
    this.has = has;
    this.keep = has('keeps three') ? 3 : 1;
    this.#runs = has('starts at ten') ? 9 : 0;
    const length = has('one object') ? 0 : has('many objects') ? 21 : 1;
    this.#parts = [...Array.from({ length }, (_, nth) => `data${nth}`), 'manifest'];
  }

  get controls(): Partial<Backups> {
    return {
      overlaps: true,
      ...(this.has('keeps a week') && { keepDays: 7 }),
      ...(this.has('can be unlocked') && {
        unlock: async () => Object.assign(this.#is, { running: false, unrepaired: false }),
      }),
      intercept: (interceptor) => {
        this.#interceptor = interceptor;
      },
      renewSource: async (days, fault) => Object.assign(this.#source, { day: this.#source.day + days, fault }).day,
      sourceDamage: () => (this.has('moves its source') ? 'the file is missing' : undefined),
      neighbour: async (beside) => (Object.assign(this.#is, { beside }).beside ? [FOREIGN] : []),
      killRun: async () => Object.assign(this.#is, { killed: true }),
    };
  }

  async run(): Promise<void> {
    if (this.#is.dead) return;
    while (this.#is.running && this.has('waits for its mutex')) await pause(100);
    if (this.#is.running && !this.has('has no mutex')) throw new Error('locked');
    if (this.#source.fault && !this.has('saves a failed dump')) throw new Error('no dump');
    Object.assign(this.#is, {
      running: true,
      killed: false,
      unrepaired: false,
      dead: this.has('dies with a failed job'),
    });
    try {
      await this.#rotate(++this.#runs);
      this.#is.dead = this.has('runs once');
    } catch (error) {
      if (this.has('cleans up after a failure')) await this.#cleanUp(this.keep);
      throw error;
    } finally {
      this.#is.unrepaired = this.#is.killed;
      this.#is.running = this.#is.killed && this.has('leaves its mutex');
    }
  }

  list(): ComparedSnapshot[] {
    this.#listings += 1;
    const isTorn = this.has('racy listing') && this.#listings % 5 === 0;
    const isLockedOut = this.has('locks for a restore') && this.denials.refuses('put', ['lock']);
    const needsRepair = (id: number): boolean =>
      this.#is.unrepaired &&
      (this.has('refuses restores after a kill') ||
        (this.has('refuses only the newest after a kill') && id === this.#runs));
    const all = [...this.#store].map(([id, parts]) => ({
      id: `s${id}`,
      restorable:
        parts.size === this.#parts.length &&
        !isTorn &&
        !isLockedOut &&
        !needsRepair(id) &&
        !this.#sources.get(id)?.fault,
      partial: !parts.has('manifest') && !this.has('lists what a kill has left'),
      version: this.#sources.get(id)?.day ?? 0,
    }));
    const newest = all.findLast(({ partial }) => !partial);
    return newest && this.has('lists a copy') ? [...all, { ...newest, id: 'latest' }] : all;
  }

  async #rotate(id: number): Promise<void> {
    this.#sources.set(id, { ...this.#source });
    if (this.has('takes a lock')) await this.#request('put', 'lock');
    if (this.has('deletes first')) await this.#cleanUp(this.keep - 1);
    if (this.has('expires before it uploads')) await this.#cleanUp(this.keep);
    await this.#upload(id).catch(async (error: unknown) => {
      if (this.has('rolls back blindly')) await this.#delete(id, 'data0');
      throw error;
    });
    const isPutOff = this.has('expires before it uploads') || (this.has('sweeps late') && id % 2);
    if (!this.has('never deletes') && !isPutOff) await this.#cleanUp(this.keep);
  }

  async #upload(id: number): Promise<void> {
    if (this.has('leaves partial uploads')) this.#forgotten.add(id);
    for (const part of this.#parts) {
      if (part === 'manifest' && this.has('deletes before the manifest')) await this.#cleanUp(0, id);
      await this.#request('put', `${id}/${part}`, () => this.#store.set(id, new Set(this.#store.get(id)).add(part)));
    }
    this.#forgotten.delete(id);
  }

  async #staying(keep: number): Promise<readonly number[]> {
    if (!(await this.#request('list', 'manifests'))) return [];
    const all = [...this.#store].filter(([, parts]) => parts.has('manifest')).map(([id]) => id);
    const seen = this.#is.paged && this.has('reads one page') ? all.slice(0, 1) : all;
    const newestFirst = (this.has('sorts as text') ? seen.sort() : seen).reverse();
    if (this.has('deletes the newer') && newestFirst.length > keep) newestFirst.splice(1, 1);
    if (!this.has('keeps a week')) return newestFirst.slice(0, keep);
    const oldest = this.#source.day - (this.has('expires too early') ? 5 : 7);
    return newestFirst.filter((id) => (this.#sources.get(id)?.day ?? 0) >= oldest);
  }

  async #cleanUp(keep: number, own?: number): Promise<void> {
    const staying = await this.#staying(keep);
    if (this.#is.beside && this.has('deletes by prefix')) await this.#request('delete', FOREIGN);
    for (const [id, parts] of [...this.#store]) {
      if (staying.includes(id) || this.#forgotten.has(id) || id === own) continue;
      if (this.has('forgets a failed deletion')) this.#forgotten.add(id);
      for (const part of [...parts].reverse()) await this.#delete(id, part);
    }
  }

  #delete(id: number, part: string): Promise<boolean> {
    return this.#request('delete', `${id}/${part}`, () => {
      this.#store.get(id)?.delete(part);
      if (this.#store.get(id)?.size === 0) this.#store.delete(id);
    });
  }

  async #request(kind: 'put' | 'delete' | 'list', key: string, effect?: () => void): Promise<boolean> {
    const ignoring = {
      put: 'ignores a failed upload',
      delete: 'ignores a failed deletion',
      list: 'takes a failed listing for an empty one',
    } as const;
    for (let tries = 1; !(await this.#send(kind, key, effect)); tries += 1) {
      if (this.#is.killed) throw new Error('killed');
      if (this.has('retries') || (this.has('retries once') && tries === 1)) await pause(500);
      else if (this.has(ignoring[kind])) return false;
      else throw new Error('access denied');
    }
    return true;
  }

  async #send(kind: 'put' | 'delete' | 'list', key: string, effect?: () => void): Promise<boolean> {
    let isDone = false;
    const serve: JobRequest['serve'] = async (how) => {
      isDone = how !== 'refuse' && (kind === 'list' || !this.denials.refuses(kind, [key]));
      this.#is.paged = kind === 'list' && how === 'shorten';
      if (isDone) effect?.();
      return {
        status: isDone ? 200 : 403,
        changed: isDone && kind !== 'list' ? [key] : [],
        isTruncated: this.#is.paged,
      };
    };
    await pause(10);
    return (
      (await (this.#interceptor?.({ text: `${kind.toUpperCase()} ${key}`, kind, serve }) ?? serve('pass'))) && isDone
    );
  }
}

/** A backup job in memory, for fake timers. */
export function memoryBackups(...traits: readonly Trait[]): Backups {
  const job = new MemoryJob((trait) => traits.includes(trait));
  const closed = new AbortController();
  const quietly = () => job.run().catch(() => undefined);
  const driver = {
    keep: job.keep,
    ...(traits.includes('expires before it uploads') && { keepAtMost: job.keep + 1 }),
    settleMs: 4000,
    ...job.denials.faults,
    ...(traits.includes('controlled') && job.controls),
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
