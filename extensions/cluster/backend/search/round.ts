import { grouped } from '../../../../model/util/lists.ts';
import { play } from '../adapters/play.ts';
import { BackendCrash, type BackendGroup } from '../adapters/session.ts';
import { isShared, type Sequence } from '../model/operations.ts';
import type { Step } from '../model/steps.ts';
import { type BackendFailure, CRASH_PROPERTY, failuresIn } from '../properties/index.ts';
import { compareWithSimulator } from './compare.ts';

/** What stands in the place of a property for a difference from the simulator. */
export const DIFFERENCE = 'difference';

/** A failure or a difference, with what has shown it. */
export interface SequenceFailure extends Omit<BackendFailure, 'index'> {
  /** One, up to the failing operation. A crash has all that may have caused it. */
  readonly sequences: readonly Sequence[];
  /** None for a crash. */
  readonly steps: readonly Step[];
}

/** What has come of one sequence. */
export interface Played {
  readonly sequence: Sequence;
  readonly steps: readonly Step[];
  /** In so many steps the simulator agrees. */
  readonly alike: number;
  readonly failures: readonly SequenceFailure[];
}

/** What has come of sequences that ran side by side. */
export interface Round {
  readonly played: readonly Played[];
  readonly crash?: SequenceFailure;
}

/** Where sequences run, and for how long. */
export interface RoundContext {
  readonly group: BackendGroup;
  /** From then on no operation is begun. */
  isOver(): boolean;
  /** Whether a failure ends the round at once. */
  readonly isEnough?: (failure: SequenceFailure) => boolean;
  /** Gets the number of cases that each property has judged. */
  readonly exercised?: Map<string, number>;
}

/** Runs and judges sequences. Those with the same kills and sweeps run side by side. It ends at a crash. */
export async function runRound(roundContext: RoundContext, sequences: readonly Sequence[]): Promise<Round> {
  const played: Played[] = [];
  const events = sequences.map(eventsOf);
  // A sequence may end before the others.
  const longest = (own: string) => events.reduce((best, each) => (each.startsWith(best) ? each : best), own);
  for (const together of grouped(sequences, (each) => longest(eventsOf(each))).values()) {
    if (roundContext.isOver()) break;
    const round = await runTogether(roundContext, together);
    played.push(...round.played);
    if (round.crash !== undefined) return { played, crash: round.crash };
  }
  return { played };
}

/** All that a round has shown. */
export function failuresOfRound({ played, crash }: Round): readonly SequenceFailure[] {
  return [...played.flatMap(({ failures }) => failures), ...(crash ? [crash] : [])];
}

/** Whether both have the same property and kind. */
export function isAlike(
  one: Pick<SequenceFailure, 'property' | 'kind'>,
  other: Pick<SequenceFailure, 'property' | 'kind'>,
): boolean {
  return one.property === other.property && one.kind === other.kind;
}

function eventsOf({ operations }: Sequence): string {
  return operations
    .filter(isShared)
    .map((each) => (each.do === 'kill' ? `${each.on}${each.by ?? ''}${each.synced ?? ''};` : 's'))
    .join('');
}

async function runTogether(roundContext: RoundContext, sequences: readonly Sequence[]): Promise<Round> {
  const runs = sequences.map((sequence): Sequence & { sequence: Sequence; steps: readonly Step[] } => ({
    ...sequence,
    sequence,
    steps: [],
  }));
  let crash: BackendCrash | undefined;
  let hasEnough = false;
  try {
    await roundContext.group.withSessions(runs, (session, run) =>
      play(session, run, (steps) => {
        run.steps = steps;
        hasEnough ||=
          roundContext.isEnough !== undefined &&
          sequenceFailures(run.sequence, steps, failuresIn(run, steps)).some(roundContext.isEnough);
        return crash === undefined && !hasEnough && !roundContext.isOver();
      }),
    );
  } catch (error) {
    if (!(error instanceof BackendCrash)) throw error;
    crash = error;
  }
  const played = await Promise.all(runs.map(({ sequence, steps }) => judged(roundContext, sequence, [...steps])));
  return crash === undefined ? { played } : crashed(played, crash);
}

async function judged({ group, exercised }: RoundContext, sequence: Sequence, steps: readonly Step[]): Promise<Played> {
  const failures = failuresIn(sequence, steps, exercised);
  const { alike, difference } = await compareWithSimulator(sequence, steps, group.version);
  const isExplained = failures.some(({ index }) => index === difference?.index);
  const all = [...failures, ...(difference && !isExplained ? [{ property: DIFFERENCE, ...difference }] : [])];
  return { sequence, steps, alike, failures: sequenceFailures(sequence, steps, all) };
}

function sequenceFailures(
  sequence: Sequence,
  steps: readonly Step[],
  failures: readonly BackendFailure[],
): readonly SequenceFailure[] {
  return failures.map(({ index, ...failure }) => ({
    ...failure,
    sequences: [{ ...sequence, operations: sequence.operations.slice(0, index + 1) }],
    steps: steps.filter((step) => step.index <= index),
  }));
}

/** So many operations after the last that has ended may have been left out, or under way. */
const UNDER_WAY = 3;

/** While a backend dies, tasks on the others fail. */
function crashed(played: readonly Played[], { message }: BackendCrash): Round {
  const [, frame] = /@\s+0x[0-9a-f]+ starrocks::(?!failure_)([\w:~]+)/.exec(message) ?? [];
  const sequences = played.map(({ sequence, steps }) => ({
    ...sequence,
    operations: sequence.operations.slice(0, (steps.at(-1)?.index ?? 0) + 1 + UNDER_WAY),
  }));
  const isProof = ({ property, mayBeTiming }: SequenceFailure): boolean => property !== DIFFERENCE && !mayBeTiming;
  return {
    played: played.map((each) => ({ ...each, failures: each.failures.filter(isProof) })),
    crash: { property: CRASH_PROPERTY, kind: frame ? `crash in ${frame}` : 'crash', message, sequences, steps: [] },
  };
}
