import type { Incident, Inspection } from '../../../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../../../model/scenario.ts';
import { Circumstances, type Victim } from './circumstances.ts';
import type { Stock } from './stock.ts';

/** How the nodes and the star manager say that an object or a shard is not there. */
const GONE = /Not found: |shard\b.*\bnot exist/i;
const ended = ['FINISHED', 'CANCELLED'];
/** The names in the two views of snapshots. */
type Snapshots = Readonly<Record<'snapshots' | 'jobs', readonly { readonly SNAPSHOT_NAME: string }[]>>;

/**
 * The check `deletion`: whoever deletes, and why, nothing may go that a table, a running job or the kept snapshot needs. It takes over
 * where the model ends, with the first command `unmodelled`.
 */
export class DeletionCheck {
  /** Whether stock is to be taken after each command. */
  isOn = false;
  #makesSnapshots = false;
  readonly #circumstances = new Circumstances();
  /** What the tables needed after the last command; undefined if that is not known. */
  #last: ReadonlyMap<string, string> | undefined;
  /** By snapshot, the keys that it needs, each with its table. */
  readonly #captured = new Map<string, ReadonlyMap<string, string>>();
  readonly #finished = new Set<string>();
  readonly #reported = new Set<string>();
  readonly #news: Incident[] = [];

  /** Learns of a command. */
  note(command: Command, { kind }: Outcome): void {
    this.isOn ||= command.do === 'unmodelled';
    if (kind !== 'done') return;
    if (command.do === 'enableSnapshots') this.#makesSnapshots = true;
    if (command.do === 'disableSnapshots') this.#makesSnapshots = false;
    this.#circumstances.noteCommand(command);
    if (command.do === 'restore') this.#last = undefined;
    if (command.do === 'restore' || command.do === 'disableSnapshots') this.#captured.clear();
  }

  /** Judges the stock after a command. */
  judge(stock: Stock, seen: Snapshots): void {
    const needed = new Map(stock.tablets.flatMap(({ table, keys }) => keys.map((key) => [key, table] as const)));
    this.#circumstances.noteJobs(
      stock.jobs,
      seen.snapshots.some(({ SNAPSHOT_NAME: name }) => !this.#finished.has(name)),
    );
    this.#capture(needed, seen);
    this.#last = needed;
    this.#judgeTablets(stock);
    for (const { table, state, message } of stock.jobs)
      if (state === 'CANCELLED' && GONE.test(message)) this.#report('a job', table, message);
    const kept = this.#makesSnapshots ? seen.snapshots.at(-1)?.SNAPSHOT_NAME : undefined;
    for (const [key, table] of this.#captured.get(kept ?? '') ?? [])
      if (!stock.stored.has(key)) this.#report('the kept snapshot', table, `${kept} has lost ${key}`);
  }

  /** What was found since the last call. */
  inspect(): Inspection {
    return { checked: this.isOn ? ['deletion'] : [], incidents: this.#news.splice(0) };
  }

  /** Nobody sees the moment of a capture. So a snapshot is held only to what the tables needed from before its job until it was listed. */
  #capture(needed: ReadonlyMap<string, string>, { jobs, snapshots }: Snapshots): void {
    for (const { SNAPSHOT_NAME: name } of jobs.filter((job) => !this.#finished.has(job.SNAPSHOT_NAME))) {
      const before = this.#captured.get(name) ?? this.#last ?? [];
      this.#captured.set(name, new Map([...before].filter(([key]) => needed.has(key))));
    }
    for (const { SNAPSHOT_NAME: name } of snapshots) this.#finished.add(name);
  }

  #judgeTablets({ tablets, jobs }: Stock): void {
    for (const { table, isShadow, lack = '', miss } of tablets) {
      const hasJob = jobs.some((job) => job.table === table && !ended.includes(job.state));
      if (GONE.test(lack) && (hasJob || !isShadow)) this.#report(isShadow ? 'a job' : 'a table', table, lack);
      if (miss !== undefined && hasJob) this.#report('a job', table, `a node cannot do its work: ${miss}`);
    }
  }

  #report(victim: Victim, table: string, evidence: string): void {
    const kind = `${victim} has lost what it needs`;
    if (this.#reported.has(`${kind} ${table}`)) return;
    this.#reported.add(`${kind} ${table}`);
    const message = `${victim} has lost what it needs of ${table}: ${evidence}`;
    this.#news.push({
      check: 'deletion',
      kind,
      table,
      message,
      facts: this.#circumstances.factsOf(victim, table, evidence),
    });
  }
}
