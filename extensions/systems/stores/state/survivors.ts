/** Counts what would be gone if a stopped leader never came back, at the end of the step `countSurvivors`. */

import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { Data } from './data.ts';
import type { Dataset, Write } from './dataset.ts';
import { type Loss, Losses } from './losses.ts';
import { Outages } from './outages.ts';

/** Observed when the kit has read what is left without the stopped leader. */
export const SURVIVORS_READ = 'survivors read';

/** What was gone while the leader's machine was away. */
export interface WithoutLeader {
  readonly losses: readonly Loss[];
  /** The line of the last read that shows it. */
  readonly readLine: number;
  /** The line at which it was counted. */
  readonly line: number;
}

/** Counts by the application's read if the others serve, and else by their copies. */
export class Survivors implements View {
  private readonly context: CheckContext;
  /** The count since the last fault began; undefined if nobody could be read. */
  counted: WithoutLeader | undefined;
  #stoppedLine = 0;
  #steps = 0;
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #losses: Losses;

  constructor(context: CheckContext) {
    this.context = context;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#losses = context.view(Losses);
  }

  readonly follow: Follower = (event, line) => {
    if (event.type === 'scenario') this.#steps = event.steps.length;
    else if (event.type === 'fault' && event.edge === 'begins') {
      this.#stoppedLine = line;
      this.counted = undefined;
    }
    // Released histories lack the observation, and count just before the final healing.
    const isDue =
      (event.type === 'observed' && event.what === SURVIVORS_READ) ||
      (event.type === 'step' && event.step === this.#steps);
    if (isDue && this.#losses.losesMachine) this.counted ??= this.#count(line);
  };

  #count(line: number): WithoutLeader | undefined {
    const { ids, sets } = this.#data;
    const stopped = this.#outages.nodes('stopped');
    const readers = this.#readers(this.#outages.members.filter((node) => !stopped.includes(node)));
    if (stopped.length === 0 || readers.length === 0) return undefined;
    // A follower may hide the latest writes until the next one tells it that a quorum has them.
    const hidesLatest = Number(this.context.header.driver.quorum) > 1;
    const before = hidesLatest
      ? (ids.due.findLast(({ due }) => due < this.#stoppedLine)?.called ?? 0)
      : this.#stoppedLine;
    const isGone = (set: Dataset, write: Write): boolean =>
      write.answer === 'ok' &&
      !this.#losses.countedBefore.has(write) &&
      readers.every((node) => !set.copy(node).shows(write));
    const gone = sets.flatMap((set) =>
      set
        .copy(readers[0])
        .misses(before)
        .filter((write) => isGone(set, write)),
    );
    return { losses: this.#losses.of(gone), readLine: ids.copy(readers[0]).answered, line };
  }

  /** A read that may lag proves no loss of what another node holds. */
  #readers(others: readonly string[]): readonly (string | undefined)[] {
    const { ids, sets, newest } = this.#data;
    const isFresh = (node?: string): boolean => sets.every((set) => set.copy(node).called > this.#stoppedLine);
    const isServing = newest !== undefined && newest.called > this.#stoppedLine && isFresh();
    if (isServing && this.context.header.driver.staleReads !== true) return [undefined];
    if (others.every(isFresh)) return others;
    return isServing && ids.due.some((write) => write.called > this.#stoppedLine && ids.copy().shows(write))
      ? [undefined]
      : [];
  }
}
