import { setTimeout as wait } from 'node:timers/promises';
import { turned } from '../../../model/replication/backendFaults.ts';
import { setFaults } from '../../../model/replication/backends.ts';
import type { Backend, BackendFaults } from '../../../model/replication/state.ts';
import type { Statement } from '../sql/index.ts';
import { greet } from './backendProcess.ts';
import { byChance, type Clock } from './clock.ts';
import { change, run } from './cluster.ts';
import type { Clusters, Processes } from './clusters.ts';
import { catchUp } from './realTime.ts';

/** How long it takes from one look at all processes to the next. */
const PAUSE_MS = 300;
/** A process that has not answered for so long does nothing else either; whether it is dead is said when its heartbeat is overdue. */
const PATIENCE_MS = 1_000;

/** Lets every backend crash and restart with the process at its address. */
export function followProcesses(clusters: Clusters, clock: Clock): Processes {
  const watch = new Watch(clusters, clock);
  void watch.keepLooking();
  return watch;
}

/**
 * Whether a statement needs living backends: a process that has just ended cannot store or read anything, although nobody has noticed
 * yet that it is gone.
 */
export function needsBackends(statement: Statement): boolean {
  if (statement.kind === 'select') return statement.from !== null;
  return statement.kind === 'insert' || statement.kind === 'commit';
}

/** What is known of one process. */
interface Seen {
  /** Greetings are numbered: an answer that was overtaken by a later one says nothing any more. */
  readonly greeting: number;
  readonly answer: string | undefined;
}

/** The faults of a backend that does nothing, and those that it had before. */
interface Stalled {
  readonly now: BackendFaults | undefined;
  readonly before: BackendFaults;
}

class Watch implements Processes {
  seenMs: number;
  readonly #clusters: Clusters;
  readonly #clock: Clock;
  readonly #seen = new Map<number, Seen>();
  readonly #stalled = new Map<number, Stalled>();
  #greetings = 0;
  #isClosed = false;

  constructor(clusters: Clusters, clock: Clock) {
    this.#clusters = clusters;
    this.#clock = clock;
    this.seenMs = clock();
  }

  async keepLooking(): Promise<void> {
    while (!this.#isClosed) {
      await this.#greetAll((backend) => this.#askPatiently(backend));
      await wait(PAUSE_MS, undefined, { ref: false });
    }
  }

  look(): Promise<void> {
    return this.#greetAll((backend) => this.#ask(backend));
  }

  close(): void {
    this.#isClosed = true;
  }

  async #greetAll(ask: (backend: Backend) => Promise<unknown>): Promise<void> {
    const startMs = this.#clock();
    await Promise.all(this.#clusters.main.state.backends.map(ask));
    this.seenMs = Math.max(this.seenMs, startMs);
    catchUp(this.#clusters);
  }

  /** One that is silent is not waited for, and not again while it stays so. */
  async #askPatiently(backend: Backend): Promise<void> {
    if (this.#stalled.has(backend.id)) return;
    const late = new AbortController();
    const answered = this.#ask(backend).then(() => late.abort());
    const silence = wait(PATIENCE_MS, undefined, { signal: late.signal }).then(
      // What came in while this process was held up is looked at first.
      () => new Promise<void>((resolve) => setImmediate(resolve)),
      () => {},
    );
    await Promise.race([answered, silence]);
    if (!late.signal.aborted) this.#stall(backend.id);
  }

  async #ask({ id, host, heartbeatPort }: Backend): Promise<void> {
    this.#greetings += 1;
    const greeting = this.#greetings;
    const { heartbeatIntervalMs } = this.#clusters.main.state.config;
    const answer = await greet(host, heartbeatPort, heartbeatIntervalMs);
    const before = this.#seen.get(id);
    if (this.#isClosed || (before !== undefined && before.greeting > greeting)) return;
    this.#seen.set(id, { greeting, answer: answer ?? before?.answer });
    this.#goOn(id);
    this.#follow(id, answer, before?.answer);
  }

  /** Another answer than before is another process: the one before has ended in between. */
  #follow(id: number, answer: string | undefined, before: string | undefined): void {
    const backend = this.#backend(id);
    if (backend === undefined) return;
    const take = (kind: 'crashBackend' | 'restartBackend'): void => {
      run(this.#clusters.main, { do: kind, backend: backend.name }, byChance);
    };
    if (backend.running && answer !== before) take('crashBackend');
    if (answer !== undefined && (!backend.running || answer !== before)) take('restartBackend');
  }

  #stall(id: number): void {
    const before = this.#backend(id)?.faults;
    if (before === undefined || this.#stalled.has(id)) return;
    this.#setFaults(id, turned(['failWrites', 'failClones', 'stallClones', 'stallPublish'], true));
    this.#stalled.set(id, { before, now: this.#backend(id)?.faults });
  }

  /** Faults that somebody has set or ended in between stay as they are. */
  #goOn(id: number): void {
    const stalled = this.#stalled.get(id);
    this.#stalled.delete(id);
    if (stalled !== undefined && this.#backend(id)?.faults === stalled.now) this.#setFaults(id, stalled.before);
  }

  #setFaults(id: number, faults: Partial<BackendFaults>): void {
    const name = this.#backend(id)?.name ?? '';
    change(this.#clusters.main, byChance, (draft) => setFaults(draft, name, faults));
  }

  #backend(id: number): Backend | undefined {
    return this.#clusters.main.state.backends.find((candidate) => candidate.id === id);
  }
}
