import * as fc from 'fast-check';
import type { Command, ResultSet } from '../../../../model/scenario.ts';
import { intervalInForceMs } from '../../../../model/snapshot/clock.ts';
import { clockOf, leaderStartOf } from '../../../../model/snapshot/draft.ts';
import { isUnfinished } from '../../../../model/snapshot/jobRules.ts';
import { referenceSnapshotRules } from '../../../../model/snapshot/rules.ts';
import { advance, interval, type TestCluster, testCluster } from '../../../../model/snapshot/testing/cluster.ts';
import { time } from '../../../../model/views/columns.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../../model/views/snapshot.ts';
import { columnsIn, encodeRow } from '../../../../model/views/view.ts';
import type { Exchange } from '../../pasted/testing/printing.ts';
import { intervalName } from '../evidence/snapshots.ts';
import type { Explanation } from '../explain.ts';
import type { Cause } from '../problem.ts';
import * as ask from '../questions.ts';
import { explainedText, pasteOf } from './reference.ts';
import { type Trial, trialBy } from './trial.ts';

/** Something that keeps a cluster with shared data from making snapshots, or has done so. */
interface Trouble {
  /** What may truly be said of it. */
  readonly causes: readonly Cause[];
  readonly commands: readonly Command[];
  /** The commands are given again for as long as nobody ends it. */
  readonly goesOn?: true;
}

export interface Troubled extends Trouble {
  readonly cluster: TestCluster;
}

const on: Command = { do: 'enableSnapshots', volume: 'v1' };
const off: Command = { do: 'disableSnapshots' };
const [broken, mended] = [
  { do: 'breakStore', on: true },
  { do: 'breakStore', on: false },
] as const;
const restarts: readonly Command[] = [{ do: 'crashFrontend' }, { do: 'restartFrontend' }];

/** For an interval of so many seconds, and for so many intervals. */
function troubles(seconds: number, rounds: number): readonly Trouble[] {
  const [wait, half] = [advance(rounds * seconds), advance(seconds / 2)];
  // A leader that goes while a job runs makes it fail.
  const repeated = (commands: readonly Command[]): Trouble => ({
    causes: ['snapshot-overdue', 'snapshot-jobs-fail'],
    commands: Array.from({ length: 2 * rounds }, () => [...commands, half]).flat(),
    goesOn: true,
  });
  return [
    { causes: [], commands: [wait] },
    { causes: [], commands: [{ do: 'failStore', request: 'put', nth: 1 }, wait] },
    { causes: [], commands: [broken, wait, mended, advance(1.5 * seconds)] },
    { causes: ['snapshot-jobs-fail'], commands: [broken, wait] },
    { causes: ['snapshot-jobs-fail'], commands: [broken, wait, ...restarts, half] },
    { causes: ['snapshots-off'], commands: [off, wait] },
    { causes: ['snapshots-off'], commands: [broken, wait, off, mended, wait] },
    { causes: ['snapshot-overdue'], commands: [{ do: 'crashFrontend' }, wait, { do: 'restartFrontend' }] },
    repeated(restarts),
    repeated([{ do: 'changeLeader' }]),
  ];
}

export const withTroubledSnapshots: fc.Arbitrary<Troubled> = fc
  .record({
    profile: fc.constantFrom('documented-3.4', 'documented-4.0', 'starrocks-3.4', 'starrocks-main'),
    seconds: fc.constantFrom(300, 600, 1_800, 7_200),
    before: fc.constantFrom(0, 2.3, 4.6),
    rounds: fc.integer({ min: 5, max: 12 }),
  })
  .chain(({ profile, seconds, before, rounds }) =>
    fc.constantFrom(...troubles(seconds, rounds)).map((trouble) => {
      const cluster = testCluster(profile);
      cluster.run(interval(seconds), on, advance(Math.round(before * seconds)), ...trouble.commands);
      return { ...trouble, cluster };
    }),
  );

/** Explains what a client prints when it asks the reference about its snapshots. */
export function pastedSnapshots(cluster: TestCluster): Explanation {
  const text = snapshotsText(cluster, (exchange) => pasteOf([exchange]).toString());
  return explainedText(text, cluster.state().profile);
}

/** That text, with each answer printed in this way. */
export function snapshotsText(cluster: TestCluster, print: (exchange: Exchange, nth: number) => string): string {
  const [state, { snapshots, jobs }] = [cluster.state(), cluster.look()];
  const { profile } = state;
  const status = cluster.fork().run({ do: 'showSnapshotStatus' });
  const answers: readonly (readonly [string, ResultSet | undefined])[] = [
    [
      ask.snapshots.statement,
      {
        columns: columnsIn(clusterSnapshotsView, profile).map(({ name }) => name),
        rows: snapshots.map((row) => encodeRow(clusterSnapshotsView, row, profile)),
      },
    ],
    [
      ask.jobs.statement,
      {
        columns: columnsIn(clusterSnapshotJobsView, profile).map(({ name }) => name),
        rows: jobs.map((row) => encodeRow(clusterSnapshotJobsView, row, profile)),
      },
    ],
    [ask.schedule.statement, status.kind === 'listed' ? status.results[0] : undefined],
    [
      'ADMIN SHOW FRONTEND CONFIG',
      { columns: ['Key', 'Value'], rows: [[intervalName, String(state.config.intervalMs / 1000)]] },
    ],
    [
      ask.frontends.statement,
      {
        columns: ['Role', 'Alive', 'LastHeartbeat', 'StartTime'],
        rows: [['LEADER', 'true', ...[clockOf(state), leaderStartOf(state)].map((ms) => time.encode(ms, profile))]],
      },
    ],
    [ask.computeNodes.statement, { columns: ['ComputeNodeId', 'Alive'], rows: [['1', 'true']] }],
    [ask.clock.statement, { columns: ['now()'], rows: [[time.encode(clockOf(state), profile)]] }],
  ];
  const refusal = `mysql> ${ask.schedule.statement};\nERROR 1064 (HY000): Getting syntax error\n`;
  return answers
    .map(([sql, result], nth) => (result === undefined ? refusal : print({ sql, ...result }, nth)))
    .join('');
}

function intervalOf(cluster: TestCluster): number {
  return intervalInForceMs(referenceSnapshotRules, cluster.state());
}

/** Whether a snapshot of the last three intervals is listed. */
export function isFresh(cluster: TestCluster): boolean {
  const nowMs = clockOf(cluster.state());
  return cluster.look().snapshots.some(({ CREATED_TIME }) => nowMs - (CREATED_TIME ?? 0) <= 3 * intervalOf(cluster));
}

/** What an operator does about each cause. */
const cures: Partial<Record<Cause, readonly Command[]>> = {
  'snapshot-jobs-fail': [mended],
  'snapshots-off': [on],
};

/** The trial of what is said about snapshots. */
export function trialOfSnapshots(
  { cluster, causes, commands, goesOn }: Troubled,
  { problems }: Pick<Explanation, 'problems'>,
): Trial {
  const wait = advance((2.5 * intervalOf(cluster)) / 1000);
  const isFreshAfter = (later: readonly Command[]): boolean => {
    const other = cluster.fork();
    other.run(...later);
    return isFresh(other);
  };
  const passes = isFreshAfter(goesOn ? commands : [wait]);
  return trialBy(
    {
      isStuck: !isFresh(cluster),
      isNamedBy: (decided) => decided.length > 0,
      isTrue: ({ cause, outlook: { ends } }) =>
        (cause === 'snapshot-job-hangs' ? cluster.jobs().slice(-1).some(isUnfinished) : causes.includes(cause)) &&
        ends !== (passes ? 'not by itself' : 'by itself'),
      ends: (_problem, steps) => {
        const taken = [
          ...problems.flatMap(({ cause }) => cures[cause] ?? []),
          ...steps.flatMap(({ act }) => (act === 'restart leader' ? restarts : [])),
          wait,
        ];
        // The main branch lists no snapshot while it hands over to the next one (snapshots.md#hand-over).
        return isFreshAfter(taken) || isFreshAfter([...taken, advance(intervalOf(cluster) / 2000)]);
      },
    },
    problems,
  );
}
