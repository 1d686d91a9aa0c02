import type { Incident, Inspection } from '../../../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../../../model/scenario.ts';
import { Circumstances, type Owner } from './circumstances.ts';
import type { Stock } from './stock.ts';

/** Who has needed what was deleted. */
type Victim = 'a table' | 'a job' | 'the kept snapshot';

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
  #last: ReadonlyMap<string, Owner> | undefined;
  /** By snapshot, the keys that it needs, each with its tablet. */
  readonly #captured = new Map<string, Map<string, Owner>>();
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
    const needed = new Map(stock.tablets.flatMap((tablet) => tablet.keys.map((key) => [key, tablet] as const)));
    const newSnapshots = seen.snapshots.map((row) => row.SNAPSHOT_NAME).filter((name) => !this.#finished.has(name));
    this.#circumstances.noteStock(stock, newSnapshots);
    this.#capture(needed, seen);
    this.#last = needed;
    this.#judgeTablets(stock);
    for (const { table, state, message } of stock.jobs)
      if (state === 'CANCELLED' && GONE.test(message)) this.#report('a job', table, message);
    const kept = this.#makesSnapshots ? seen.snapshots.at(-1)?.SNAPSHOT_NAME : undefined;
    if (kept !== undefined) this.#judgeSnapshot(kept, stock);
  }

  /** What was found since the last call. */
  inspect(): Inspection {
    return { checked: this.isOn ? ['deletion'] : [], incidents: this.#news.splice(0) };
  }

  /** Nobody sees the moment of a capture. So a snapshot is held only to what the tables needed from before its job until it was listed. */
  #capture(needed: ReadonlyMap<string, Owner>, { jobs, snapshots }: Snapshots): void {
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

  /** Each loss is judged when it is first seen, since later commands are no part of its cause. */
  #judgeSnapshot(name: string, { stored }: Stock): void {
    const needed = this.#captured.get(name) ?? new Map<string, Owner>();
    for (const [key, owner] of needed) {
      if (stored.has(key)) continue;
      needed.delete(key);
      const facts = this.#circumstances.ofSnapshotLoss(name, key, owner);
      this.#report('the kept snapshot', owner.table, `${name} has lost ${key}`, facts);
    }
  }

  /** A table is reported once for each cause, so that a known loss does not hide the next one. */
  #report(victim: Victim, table: string, evidence: string, facts = this.#circumstances.ofNamedLoss(evidence)): void {
    const kind = `${victim} has lost what it needs`;
    const loss = JSON.stringify([kind, table, facts]);
    if (this.#reported.has(loss)) return;
    this.#reported.add(loss);
    this.#news.push({ check: 'deletion', kind, table, message: `${kind} of ${table}: ${evidence}`, facts });
  }
}
