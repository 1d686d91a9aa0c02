import { grouped } from '../../../../model/util/lists.ts';
import { backendNumbers, isShared, type Operation, type Sequence } from '../model/operations.ts';
import type { Exchange, Step } from '../model/steps.ts';
import { isAlike, runRound, type Sighting, type Stage, sightingsIn } from './round.ts';

/** So many copies of a sequence run side by side, since each meets a kill or a race at another moment. */
export const COPIES = 16;
/** More sequences in one round would only wait for each other. */
const MOST_AT_ONCE = 96;
/** A failure that comes this often needs one run of each candidate. */
const RELIABLE = 0.7;

/** How often a failure has come again. */
export interface Repetition {
  readonly runs: number;
  readonly failures: number;
}

/** At least {@link COPIES} sequences: these, as often as that takes. */
export function copiesOf(sequences: readonly Sequence[]): readonly Sequence[] {
  return Array.from({ length: Math.ceil(COPIES / sequences.length) }, () => sequences).flat();
}

/** Runs what has shown a failure again. */
export async function repeat(stage: Stage, sighting: Sighting): Promise<Repetition> {
  const round = await runRound(stage, copiesOf(sighting.sequences));
  const again = round.played.filter(({ sightings }) => sightings.some((each) => isAlike(each, sighting))).length;
  if (round.crash && isAlike(round.crash, sighting)) return { runs: 1, failures: 1 };
  const isCut = again === 0 && (stage.isOver() || round.crash !== undefined);
  return { runs: isCut ? 0 : round.played.length, failures: again };
}

type Removal = readonly Operation[];

/** Makes the sequence of a failure short. Candidates run side by side, and the removals that have worked are then tried together. */
export class Shrinker {
  best: Sighting;
  executions = 0;
  readonly #stage: Stage;
  readonly #most: number;
  /** A failure that seldom comes needs several copies of each candidate. */
  readonly #copies: number;

  /** @param most it begins no round after so many candidates */
  constructor(stage: Stage, sighting: Sighting, { runs, failures }: Repetition, most: number) {
    this.best = sighting;
    this.#stage = stage;
    this.#most = failures === 0 ? 0 : most;
    this.#copies = failures >= runs * RELIABLE ? 1 : Math.min(COPIES, Math.ceil((2 * runs) / failures));
  }

  /** Shrinks until no removal works, or the time is over. */
  async run(): Promise<void> {
    for (let before: Sighting | undefined; before !== this.best && this.#goesOn; ) {
      before = this.best;
      if (before.sequences.length > 1) await this.#tryInTurn(halvesOf(before.sequences));
      else for (const pass of passes) await this.#shorten(pass);
    }
  }

  get #goesOn(): boolean {
    return this.executions < this.#most && !this.#stage.isOver();
  }

  async #shorten(pass: Pass): Promise<void> {
    const {
      sequences: [first],
      steps,
    } = this.best;
    if (first === undefined) return;
    // The same object may stand in a sequence twice.
    const sequence = { ...first, operations: first.operations.map((each) => ({ ...each })) };
    const removals = pass(sequence.operations, steps).filter(({ length }) => length > 0);
    if (steps.length === 0) return this.#tryInTurn(removals.map((each) => [without(sequence, each)]));
    const working: Removal[] = [];
    for (const some of chunksOf(removals, MOST_AT_ONCE / this.#copies))
      working.push(...(await this.#tryTogether(sequence, some)));
    await this.#tryTogether(
      sequence,
      working.slice(1).map((_, nth) => working.slice(0, nth + 2).flat()),
    );
  }

  async #tryTogether(sequence: Sequence, removals: readonly Removal[]): Promise<readonly Removal[]> {
    if (!this.#goesOn) return [];
    const candidates = new Map(removals.map((each) => [without(sequence, each), each]));
    this.executions += candidates.size;
    const { played } = await runRound(
      this.#stage,
      Array.from({ length: this.#copies }, () => [...candidates.keys()]).flat(),
    );
    const working = new Set<Removal | undefined>();
    for (const each of played) {
      const again = each.sightings.find((sighting) => isAlike(sighting, this.best));
      if (again !== undefined) working.add(candidates.get(each.sequence));
      if (again !== undefined && lengthOf(again) < lengthOf(this.best)) this.best = again;
    }
    return removals.filter((each) => working.has(each));
  }

  /** A crash does not tell which sequence has caused it, so each candidate has the backends to itself. */
  async #tryInTurn(candidates: readonly (readonly Sequence[])[]): Promise<void> {
    for (const sequences of candidates) {
      if (!this.#goesOn) return;
      this.executions += 1;
      const again = sightingsIn(await runRound(this.#stage, copiesOf(sequences))).find((each) =>
        isAlike(each, this.best),
      );
      if (again === undefined) continue;
      this.best = { ...again, sequences };
      return;
    }
  }
}

/** How many operations show a failure. */
export function lengthOf({ sequences }: Pick<Sighting, 'sequences'>): number {
  return sequences.reduce((sum, { operations }) => sum + operations.length, 0);
}

type Pass = (operations: readonly Operation[], steps: readonly Step[]) => readonly Removal[];

/** The last operation is the failing one, except at a crash. */
const sharedIn = (operations: readonly Operation[], steps: readonly Step[]) =>
  operations.slice(0, steps.at(-1)?.index).filter(isShared);
const ownIn = (operations: readonly Operation[]) => operations.filter((each) => !isShared(each));

/** What is removed, in turn. Kills and sweeps take seconds, so they go first. */
const passes: readonly Pass[] = [
  (operations, steps) => (steps.length > 0 ? [idleIn(operations, steps)] : []),
  (operations, steps) => [sharedIn(operations, steps).filter((each) => each.do === 'kill')],
  (operations, steps) => chunksOf(sharedIn(operations, steps), 1),
  (operations) => relatedIn(ownIn(operations)),
  (operations) => chunksOf(ownIn(operations), 1),
];

/** The operations that were not sent, or have changed no replica. A write shows only when it is published. */
function idleIn(operations: readonly Operation[], steps: readonly Step[]): Removal {
  const state = (nth: number) => JSON.stringify(steps[nth]?.replicas.map((each) => ({ ...each, reportVersion: 0 })));
  const isBegun = ({ request, answer }: Exchange): boolean => request.do === 'write' || answer.status === 'held';
  const active = steps.filter((step, nth) => step.exchanges.some(isBegun) || state(nth) !== state(nth - 1));
  return operations.slice(0, -1).filter((_, nth) => active.every(({ index }) => index !== nth));
}

/** Operations that can often go only together, the most first. */
function relatedIn(operations: readonly Operation[]): readonly Removal[] {
  const related = [
    operations.filter((each) => each.do === 'alter' || ('shadow' in each && each.shadow)),
    ...backendNumbers.map((on) => operations.filter((each) => 'on' in each && each.on === on)),
    ...grouped(operations, (each) => ('load' in each ? each.load : each.do)).values(),
  ];
  return related.filter(({ length }) => length > 1).sort((one, other) => other.length - one.length);
}

function without(sequence: Sequence, removal: Removal): Sequence {
  return { ...sequence, operations: sequence.operations.filter((each) => !removal.includes(each)) };
}

function halvesOf<T>(items: readonly T[]): readonly (readonly T[])[] {
  return chunksOf(items, items.length / 2);
}

function chunksOf<T>(items: readonly T[], about: number): readonly (readonly T[])[] {
  const size = Math.max(1, Math.ceil(about));
  return Array.from({ length: Math.ceil(items.length / size) }, (_, nth) => items.slice(nth * size, (nth + 1) * size));
}
