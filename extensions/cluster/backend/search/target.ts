import type { CaseFailure, CaseTarget, RunOptions } from '../../../../engine/search/index.ts';
import { type DiskFault, diskFaults } from '../../../../model/commands/unmodelled.ts';
import { countOf } from '../../../../model/util/lists.ts';
import type { BackendGroup } from '../adapters/session.ts';
import { diskFaultOf, type Sequence } from '../model/operations.ts';
import { backendProperties } from '../properties/index.ts';
import { rounds } from './draw.ts';
import { isCaseOf, type KnownBackendBug } from './known.ts';
import { DIFFERENCE, failuresOfRound, type Round, runRound, type SequenceFailure } from './round.ts';
import { copiesOf, lengthOf, repeat, shrinkSequences } from './shrink.ts';

/** So many tablets share each kill and sweep, which take seconds. */
const ROUND_SIZE = 96;
/** Each load of another tablet syncs a disk, so a power loss shows more with fewer. */
const ROUND_SIZE_WITH_DISK_FAULTS = 24;

/** The backends that are searched. */
export interface BackendSetup {
  readonly group: BackendGroup;
  readonly known: readonly KnownBackendBug[];
  /** They take the place of the kills. */
  readonly faults?: readonly DiskFault[];
  /** A failure ends its round at once. */
  readonly bail?: boolean | undefined;
  /** Called after each round of generated sequences. */
  readonly onRound?: (round: Round) => void;
}

/** One sequence, or all that may have caused a crash. */
export type BackendCase = readonly Sequence[];

/** A failure of backends, as the search loop keeps it. */
export type BackendCaseFailure = SequenceFailure & CaseFailure;

/** What has come of a case. */
export type BackendRun = Round & {
  readonly exercised?: ReadonlyMap<string, number>;
  readonly struck?: Readonly<Record<string, number>>;
};

/** Backends as a target of the search loop. */
export function backendTarget({
  group,
  known,
  faults = [],
  bail,
  onRound,
}: BackendSetup): CaseTarget<BackendCase, BackendRun, BackendCaseFailure> {
  const knownAs = (sequenceFailure: SequenceFailure) => known.find((bug) => isCaseOf(sequenceFailure, bug))?.title;
  const run = async (sequences: BackendCase, { isOver }: RunOptions): Promise<BackendRun> => {
    const exercised = new Map<string, number>();
    const ending = bail && { isEnough: (failure: SequenceFailure) => knownAs(failure) === undefined };
    const round = await runRound({ group, exercised, isOver, ...ending }, sequences);
    return { ...round, exercised, struck: faultsIn(round) };
  };
  return {
    properties: backendProperties.filter(({ fault }) => fault === undefined || faults.includes(fault)),
    arbitrary: rounds(1, faults),
    sizeOf: (sequences) => lengthOf({ sequences }),
    run: (sequences, options) => run(copiesOf(sequences), options),
    check: (_, round) => ({
      failures: failuresOfRound(round).map((each) => ({
        ...each,
        ...{ known: knownAs(each), mustRecur: each.mayBeTiming, isNote: each.property === DIFFERENCE },
      })),
      exercised: Object.fromEntries(round.exercised ?? []),
      steps: round.played.reduce((sum, { steps }) => sum + steps.length, 0),
      counts: { alike: round.played.reduce((sum, { alike }) => sum + alike, 0), ...round.struck },
    }),
    cut: (_, { sequences }) => sequences,
    batch: {
      size: faults.length > 0 ? ROUND_SIZE_WITH_DISK_FAULTS : ROUND_SIZE,
      arbitrary: (count) => rounds(count, faults).map((all) => all.map((each) => [each])),
      run: async (cases, options) => {
        const round = await run(cases.flat(), options);
        onRound?.(round);
        // What belongs to the whole round, such as a crash, goes with its first sequence.
        return round.played.map((each, nth) => ({ ...(nth === 0 && round), played: [each] }));
      },
      repeat: ({ failure }, { isOver }) => repeat({ group, isOver }, failure),
      shrink: async (finding, { isOver, executions: most }) => {
        const repetition = finding.repetition ?? (await repeat({ group, isOver }, finding.failure));
        const { best, executions } = await shrinkSequences({ group, isOver }, finding.failure, repetition, most);
        const failure = { ...finding.failure, ...best };
        return { ...finding, failure, scenario: best.sequences, repetition, shrinkExecutions: executions };
      },
    },
  };
}

/** How often each fault of a disk has come. The sequences of a round share them. */
function faultsIn({ played }: Round): Readonly<Record<string, number>> {
  const counts = diskFaults.map((fault) => {
    const ofEach = played.map(({ steps }) => countOf(steps, ({ operation }) => diskFaultOf(operation) === fault));
    return [fault, Math.max(0, ...ofEach)] as const;
  });
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}
