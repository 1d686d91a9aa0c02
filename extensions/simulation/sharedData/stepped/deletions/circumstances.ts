/** What has happened in a scenario that tells the causes of a loss apart, so that a known bug excuses no other. */

import type { Incident } from '../../../../../adapters/adapter.ts';
import { fullVacuumOn } from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import type { Stock, StockedTablet } from './stock.ts';

type Facts = NonNullable<Incident['facts']>;

/** The tablet that needs an object. Of the tablets that share a bundle, one stands for all. */
export type Owner = Pick<StockedTablet, 'id' | 'table'>;

const objectKinds = [
  [/_0+1\.meta/, 'a first version'],
  [/\.meta/, 'a version'],
  [/\.v?log/, 'a log'],
  [/\.dat/, 'rows'],
] as const;

const UNKNOWN_CLEAN_UP = 'something else';

/** Follows one scenario. Its facts are about the object that was lost, and not about all that has happened to its table. */
export class Circumstances {
  #vacuumsFully = false;
  #unlistedJobs = 0;
  #cleanUps: Stock['cleanUps'] = new Map();
  /** The tables of which a rollup was dropped since the stock was last taken. */
  readonly #withDroppedRollup = new Set<string | undefined>();
  /** By snapshot, the tables with a job that waited for its publication while that snapshot was made. */
  readonly #withLatePublication = new Map<string, ReadonlySet<string>>();
  /** By table, the ids of all its jobs so far. */
  readonly #jobs = new Map<string, Set<string>>();
  /** The tablets that a table had when it was last listed, each with that table. */
  readonly #listed = new Map<number, string>();
  /** The tablets that were taken out of their tables, each with what took it. */
  readonly #departures = new Map<number, 'a dropped rollup' | 'a job'>();

  /** Learns of a command that was carried out. */
  noteCommand(command: Command): void {
    if (command.do === 'setConfig' && command.name === fullVacuumOn.name)
      this.#vacuumsFully ||= command.value === fullVacuumOn.value;
    if (command.do !== 'unmodelled') return;
    if (command.action === 'dropRollup') this.#withDroppedRollup.add(command.table);
    // No view lists a job that alters only metadata, so its command stands for it.
    if (command.action === 'switchFileBundling') this.#noteJob(command.table ?? '', `unlisted ${this.#unlistedJobs++}`);
  }

  /** Learns of the stock after a command, and of the snapshots that were made during it. */
  noteStock({ tablets, jobs, cleanUps }: Stock, newSnapshots: readonly string[]): void {
    this.#cleanUps = cleanUps;
    for (const { id, table } of jobs) this.#noteJob(table, id);
    const waiting = jobs.filter(({ state }) => state === 'FINISHED_REWRITING').map(({ table }) => table);
    for (const snapshot of newSnapshots) this.#withLatePublication.set(snapshot, new Set(waiting));
    this.#noteDepartures(tablets);
  }

  /**
   * The facts of a loss that a table or a job has suffered.
   * @param evidence names what is lost
   */
  ofNamedLoss(evidence: string): Facts {
    const [, cleanUp = UNKNOWN_CLEAN_UP] = [...this.#cleanUps].find(([key]) => evidence.includes(key)) ?? [];
    const lost = objectKinds.find(([pattern]) => pattern.test(evidence))?.[1] ?? 'a shard';
    return { fullVacuum: this.#vacuumsFully, deletedBy: cleanUp, lost };
  }

  /** The facts of an object that a snapshot has lost. */
  ofSnapshotLoss(snapshot: string, key: string, owner: Owner): Facts {
    const deletedBy = this.#cleanUps.get(key) ?? UNKNOWN_CLEAN_UP;
    // Only a vacuum goes by the time of a version, which a late publication gets wrong.
    const isLate = deletedBy === 'a vacuum' && this.#withLatePublication.get(snapshot)?.has(owner.table) === true;
    return { fullVacuum: this.#vacuumsFully, deletedBy, after: isLate ? 'a late publication' : this.#pastOf(owner) };
  }

  #noteJob(table: string, id: string): void {
    this.#jobs.set(table, (this.#jobs.get(table) ?? new Set()).add(id));
  }

  /** A table in the recycle bin is not listed, and has given up none of its tablets. */
  #noteDepartures(tablets: readonly Owner[]): void {
    for (const [id, table] of this.#listed) {
      const own = tablets.filter((tablet) => tablet.table === table);
      if (own.length === 0 || own.some((tablet) => tablet.id === id)) continue;
      this.#departures.set(id, this.#withDroppedRollup.has(table) ? 'a dropped rollup' : 'a job');
      this.#listed.delete(id);
    }
    for (const { id, table } of tablets) this.#listed.set(id, table);
    this.#withDroppedRollup.clear();
  }

  #pastOf({ id, table }: Owner): string {
    const departure = this.#departures.get(id) ?? 'no change of the tablet';
    if (departure !== 'a job') return departure;
    return (this.#jobs.get(table)?.size ?? 0) > 1 ? 'several jobs' : 'at most one job';
  }
}
