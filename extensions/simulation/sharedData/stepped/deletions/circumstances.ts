import type { Incident } from '../../../../../adapters/adapter.ts';
import { fullVacuumOn } from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import type { StockedJob } from './stock.ts';

/** Who has needed what was deleted. */
export type Victim = 'a table' | 'a job' | 'the kept snapshot';

const objectKinds = [
  [/_0+1\.meta/, 'a first version'],
  [/\.meta/, 'a version'],
  [/\.v?log/, 'a log'],
  [/\.dat/, 'rows'],
] as const;

/** What has happened in a scenario that tells the causes of a loss apart, so that a known bug excuses no other. */
export class Circumstances {
  #vacuumsFully = false;
  #unlistedJobs = 0;
  readonly #withDroppedRollup = new Set<string | undefined>();
  /** The tables with a job that has waited for its publication while a snapshot was made. */
  readonly #withLatePublication = new Set<string>();
  /** By table, the ids of all its jobs so far. */
  readonly #jobs = new Map<string, Set<string>>();

  /** Learns of a command that was carried out. */
  noteCommand(command: Command): void {
    if (command.do === 'setConfig' && command.name === fullVacuumOn.name)
      this.#vacuumsFully ||= command.value === fullVacuumOn.value;
    if (command.do !== 'unmodelled') return;
    if (command.action === 'dropRollup') this.#withDroppedRollup.add(command.table);
    // No view lists a job that alters only metadata, so its command stands for it.
    if (command.action === 'switchFileBundling') this.#noteJob(command.table ?? '', `unlisted ${this.#unlistedJobs++}`);
  }

  /** Learns of the jobs after a command, and whether a snapshot was made during it. */
  noteJobs(jobs: readonly StockedJob[], hasNewSnapshot: boolean): void {
    for (const { id, table, state } of jobs) {
      this.#noteJob(table, id);
      if (hasNewSnapshot && state === 'FINISHED_REWRITING') this.#withLatePublication.add(table);
    }
  }

  /** @param evidence names what is lost */
  factsOf(victim: Victim, table: string, evidence: string): NonNullable<Incident['facts']> {
    const lost = objectKinds.find(([pattern]) => pattern.test(evidence))?.[1] ?? 'a shard';
    return {
      fullVacuum: this.#vacuumsFully,
      ...(victim === 'the kept snapshot' ? { after: this.#pastOf(table) } : { lost }),
    };
  }

  #noteJob(table: string, id: string): void {
    this.#jobs.set(table, (this.#jobs.get(table) ?? new Set()).add(id));
  }

  #pastOf(table: string): string {
    if (this.#withDroppedRollup.has(table)) return 'a dropped rollup';
    if (this.#withLatePublication.has(table)) return 'a late publication';
    return (this.#jobs.get(table)?.size ?? 0) > 1 ? 'several jobs' : 'at most one job';
  }
}
