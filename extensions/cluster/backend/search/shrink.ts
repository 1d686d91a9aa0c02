import type * as fc from 'fast-check';
import { type Repetition, ShrinkableCase, shrink, withoutContext } from '../../../../engine/search/index.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { backendNumbers, isShared, type Operation, type Sequence } from '../model/operations.ts';
import type { Exchange, Step } from '../model/steps.ts';
import type { Played } from './round.ts';
import { failuresOfRound, isAlike, type RoundContext, runRound, type SequenceFailure } from './round.ts';

/** So many copies of a sequence run side by side, since each meets a kill or a race at another moment. */
export const COPIES = 16;
/** More sequences in one round would only wait for each other. */
const MOST_AT_ONCE = 96;
/** A failure that comes this often needs one run of each candidate. */
const RELIABLE = 0.7;

/** At least {@link COPIES} sequences: these, as often as that takes. */
export function copiesOf(sequences: readonly Sequence[]): readonly Sequence[] {
  return Array.from({ length: Math.ceil(COPIES / sequences.length) }, () => sequences).flat();
}

/** Runs what has shown a failure again. */
export async function repeat(roundContext: RoundContext, sequenceFailure: SequenceFailure): Promise<Repetition> {
  const round = await runRound(roundContext, copiesOf(sequenceFailure.sequences));
  const again = round.played.filter(({ failures }) => failures.some((each) => isAlike(each, sequenceFailure))).length;
  if (round.crash && isAlike(round.crash, sequenceFailure)) return { runs: 1, failures: 1 };
  const isCut = again === 0 && (roundContext.isOver() || round.crash !== undefined);
  return { runs: isCut ? 0 : round.played.length, failures: again };
}

type Removal = readonly Operation[];

/** A way to a shorter case: groups of sequences that each need the backends to themselves, or removals that can be tried side by side. */
type Candidate = SequenceFailure & { readonly removals?: readonly Removal[]; readonly pass: number };

/**
 * Makes the sequence of a failure short.
 * @param most it begins no round after so many candidates
 */
export async function shrinkSequences(
  roundContext: RoundContext,
  found: SequenceFailure,
  { runs, failures }: Repetition,
  most: number,
) {
  // A failure that seldom occurs needs several copies of each candidate.
  const copies = failures >= runs * RELIABLE ? 1 : Math.min(COPIES, Math.ceil((2 * runs) / failures));
  const start: Candidate = { ...found, pass: -1 };
  let [best, left] = [found, most];
  const { executions } = await shrink(withoutContext(start), {
    arbitrary: new ShrinkableCase(start, candidatesAfter),
    executions: failures === 0 ? 0 : most,
    isDone: roundContext.isOver,
    attempt: async ([{ value }]) => {
      const { again, executions } = await (value.removals
        ? tryTogether(roundContext, value, copies, left)
        : tryAlone(roundContext, value));
      [best, left] = [again ?? best, left - executions];
      return { executions, better: again && withoutContext({ ...again, pass: value.pass }) };
    },
  });
  return { best, executions };
}

/** Each pass once, beginning after the one that has worked last. */
function* candidatesAfter(best: Candidate): Generator<fc.Value<Candidate>> {
  const {
    sequences: [first, ...others],
    steps,
  } = best;
  if (first === undefined || others.length > 0) {
    for (const sequences of halvesOf(best.sequences)) yield withoutContext({ ...best, sequences });
    return;
  }
  // The same object may stand in a sequence twice.
  const sequence = { ...first, operations: first.operations.map((each) => ({ ...each })) };
  for (const pass of passes.map((_, nth) => (best.pass + 1 + nth) % passes.length)) {
    const removals = passes[pass]?.(sequence.operations, steps).filter(({ length }) => length > 0) ?? [];
    if (steps.length > 0) yield withoutContext({ ...best, pass, sequences: [sequence], removals });
    else for (const each of removals) yield withoutContext({ ...best, pass, sequences: [without(sequence, each)] });
  }
}

/** A crash does not tell which sequence has caused it, so each candidate has the backends to itself. */
async function tryAlone(roundContext: RoundContext, candidate: Candidate) {
  const { sequences } = candidate;
  const again = failuresOfRound(await runRound(roundContext, copiesOf(sequences))).find((each) =>
    isAlike(each, candidate),
  );
  return { again: again && { ...again, sequences }, executions: 1 };
}

/** Tries each removal, and then those that have worked together. */
async function tryTogether(roundContext: RoundContext, candidate: Candidate, copies: number, most: number) {
  const outcome: { again?: SequenceFailure; executions: number } = { executions: 0 };
  const working = async (removals: readonly Removal[]): Promise<readonly Removal[]> => {
    if (outcome.executions >= most || roundContext.isOver()) return [];
    const shorter = removals.flatMap((each) => candidate.sequences.map((sequence) => without(sequence, each)));
    outcome.executions += shorter.length;
    const { played } = await runRound(roundContext, Array.from({ length: copies }, () => shorter).flat());
    const failuresOf = ({ failures }: Played) => failures.filter((each) => isAlike(each, candidate)).slice(0, 1);
    for (const again of played.flatMap(failuresOf))
      if (lengthOf(again) < lengthOf(outcome.again ?? candidate)) outcome.again = again;
    return removals.filter((_, nth) =>
      played.some((each) => each.sequence === shorter[nth] && failuresOf(each).length > 0),
    );
  };
  const single: Removal[] = [];
  for (const some of chunksOf(candidate.removals ?? [], MOST_AT_ONCE / copies)) single.push(...(await working(some)));
  await working(single.slice(1).map((_, nth) => single.slice(0, nth + 2).flat()));
  return outcome;
}

/** How many operations show a failure. */
export function lengthOf({ sequences }: Pick<SequenceFailure, 'sequences'>): number {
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
