import type { Incident, Inspection } from '../../../../adapters/adapter.ts';
import type { Command, Outcome } from '../../../../model/scenario.ts';
import type { Simulation } from '../simulation.ts';
import { incidentOfDifference, incidentOfFailure } from './incidents.ts';
import { Journals } from './journals.ts';
import { reportIn } from './report.ts';

const nothing: Inspection = { checked: [], incidents: [] };

/** What the checks need to know of the cluster of a scenario. */
export interface Replayed {
  /** The process that leads; undefined while none does. */
  leading(): Simulation | undefined;
  /** How often another leader has taken over within that process. */
  readonly leaderChanges?: number;
  nameOfBackend?(id: string): string;
  /** Those that are in the store now. */
  snapshots?(): Parameters<Journals['noteSnapshots']>[0];
}

/** The checks `follower`, `image` and `restore` for one scenario. `ReplayChecks.java` does the comparing. */
export class ReplayInspector {
  readonly #cluster: Replayed;
  readonly #commands: Command[] = [];
  readonly #journals = new Journals();
  readonly #reported = new Set<string>();
  /** The process whose agent has the journal. */
  #process: Simulation | undefined;
  #turnsAtCheck = 0;
  #hasNewLeader = false;
  #isRestored = false;

  /** For a cluster that has just been set up. */
  static async open(cluster: Replayed): Promise<ReplayInspector> {
    await cluster.leading()?.order('replay', 'begin');
    return new ReplayInspector(cluster);
  }

  private constructor(cluster: Replayed) {
    this.#cluster = cluster;
    this.#process = cluster.leading();
  }

  /** Has a command carried out. A process that it may end hands over its journal first. */
  async around(command: Command, apply: () => Promise<Outcome>): Promise<Outcome> {
    const before = this.#cluster.leading();
    const { leaderChanges } = this.#cluster;
    this.#commands.push(command);
    if (before !== undefined && (command.do === 'crashFrontend' || command.do === 'restore'))
      this.#journals.keep(await before.order('replay', 'journal'));
    const outcome = await apply();
    const after = this.#cluster.leading();
    this.#hasNewLeader ||=
      command.do === 'changeLeader' || after !== before || leaderChanges !== this.#cluster.leaderChanges;
    this.#isRestored = command.do === 'restore' && after !== before;
    if (this.#isRestored && after === undefined) this.#journals.loseTrack();
    return outcome;
  }

  /** What has come to differ with the last command. An image is made only after the last one. */
  async inspect(isLast: boolean): Promise<Inspection> {
    const process = this.#cluster.leading();
    if (process === undefined) return nothing;
    if (process !== this.#process) await this.#handJournalTo(process);
    else if (process.turns === this.#turnsAtCheck && !isLast) return nothing;
    this.#journals.noteSnapshots(this.#cluster.snapshots?.() ?? []);
    const { checked, differences, failures } = reportIn(await process.order('replay', this.#wishes(isLast)));
    [this.#turnsAtCheck, this.#hasNewLeader, this.#isRestored] = [process.turns, false, false];
    const nameOfBackend = (id: string): string => this.#cluster.nameOfBackend?.(id) ?? id;
    const vocabulary = { commands: this.#commands, nameOfBackend };
    const incidents = [
      ...failures.map((each) => incidentOfFailure(each, vocabulary)),
      ...differences.map((each) => incidentOfDifference(each, vocabulary)),
    ];
    return { checked, incidents: incidents.filter((each) => this.#isNews(each)) };
  }

  #wishes(isLast: boolean): string {
    const wishes = [this.#hasNewLeader && 'newLeader', this.#isRestored && 'restore', isLast && 'image'];
    return ['compare', this.#commands.length - 1, ...wishes.filter(Boolean)].join(' ');
  }

  async #handJournalTo(process: Simulation): Promise<void> {
    this.#process = process;
    const journal = this.#journals.inheritedAt(Number(await process.order('replay', 'lacking')), this.#isRestored);
    if (journal !== undefined) await process.order('replay', `inherit\n${journal}`);
  }

  /** One cause mostly shows in many objects. Other facts may mean another cause. */
  #isNews({ check, kind, facts, isHarmless }: Incident): boolean {
    const { size } = this.#reported;
    return this.#reported.add(JSON.stringify([check, kind, isHarmless ?? facts])).size > size;
  }
}
