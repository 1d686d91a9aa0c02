import type { PartitionView, TableView } from '../../adapters/adapter.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  excuses,
  implied,
  Loads,
  type Say,
  type Step,
  subjectOfRows,
  type TabletProperty,
  Tablets,
} from '../questions/index.ts';
import {
  type Contents,
  clonesLeaveOpenLoads,
  couldStore,
  isVisible,
  loadingOf,
  mayBeCloned,
  mayHaveWritten,
  targetOf,
  visibleLoadOf,
} from './loading.ts';

const described = { level: 'must', suite: 'replication', needs: [] } as const;

/** Properties of what a load does to versions, whether it fails or not (R02, R03, R05). */
export const loadVersionProperties: readonly TabletProperty[] = [
  {
    ...described,
    id: 'WQ-6',
    title: 'a failed write never changes anything that a client can see',
    clauses: ['R03'],
    basis: implied(
      'Loading data into a multi-replica table',
      'data becomes visible after it is stored, as part of a success; a failed load has none',
    ),
    basisOfKinds: {
      'failed load moved a version': convention(
        'DatabaseTransactionMgr',
        'a load gets its version at its commit, so a failed one uses none',
      ),
    },
    conclusive: ['failed load is read'],
    form: 'outcome',
    on: ['load', 'prepareLoad', 'commitLoad', 'query', 'readReplica'],
    allowsForTime: ['query', 'readReplica'],
    judge: (step, say) => {
      if (step.outcome.kind === 'answered') judgeGhosts(step, say, step.outcome.contents);
      else if (step.outcome.kind === 'refused') judgeFailedLoad(step, say);
    },
  },
  {
    ...described,
    id: 'WQ-7',
    title: 'a replica that could not store a write counts as behind until it is repaired',
    clauses: ['R05'],
    occasions: ['crashBackend', 'failWrites'],
    basis: implied(
      'Automatic replica repair',
      'health is told by versions, so a replica without the load must not show its version',
    ),
    basisOfKinds: {
      'open load cloned': clonesLeaveOpenLoads,
      'published while down': convention(
        'DatabaseTransactionMgr',
        'a replica gets a version only when its backend has published it',
      ),
    },
    form: 'outcome',
    on: ['load', 'commitLoad'],
    judge: judgeMissedReplicas,
  },
  {
    ...described,
    id: 'WQ-8',
    title: 'a visible write raises the version of its partitions by one, and nothing lowers a version',
    clauses: ['R02'],
    losesRows: ['version fell'],
    basis: implied(
      'Automatic replica repair',
      'replicas are compared with the visible version, which would hide a lag if it fell',
    ),
    basisOfKinds: {
      'version skipped': convention('DatabaseTransactionMgr', 'each load takes the next version'),
    },
    conclusive: ['version fell'],
    form: 'step',
    of: 'all',
    judge: judgeVersions,
  },
];

function judgeGhosts({ ledger: { failed } }: Step, say: Say, contents: Contents): void {
  if (failed.size === 0) return;
  say.exercised();
  for (const { loads } of contents) {
    const ghost = loads.find((load) => failed.has(load));
    if (ghost !== undefined)
      about(say, { load: ghost }).violated(
        'failed load is read',
        `a query returned rows of ${ghost}, which had failed`,
      );
  }
}

function judgeFailedLoad(step: Step, say: Say): void {
  const loading = loadingOf(step);
  if (loading === undefined || (step.isReal === true && mayRise(say, step, loading.table))) return;
  say.exercised();
  for (const moved of loading.after.filter(
    (tablet, nth) => tablet.visibleVersion !== loading.before[nth]?.visibleVersion,
  ))
    about(say, moved).violated(
      'failed load moved a version',
      `the write failed, but ${Tablets.describe(moved)} is at version ${moved.visibleVersion} now`,
    );
}

function judgeMissedReplicas(step: Step, say: Say): void {
  const loading = visibleLoadOf(step);
  if (loading === undefined) return;
  for (const [nth, tablet] of loading.before.entries()) {
    const after = loading.after[nth];
    for (const row of tablet.replicas) {
      const backend = Cluster.backendName(step.before, row.BackendId);
      if (couldStore(step, backend) || after === undefined) continue;
      say.exercised();
      const now = Tablets.rowOn(after, row.BackendId);
      if (now?.ReplicaId === row.ReplicaId && Tablets.isComplete(now, after.visibleVersion)) {
        about(say, after).violated(
          kindOfMiss(step, backend),
          `${backend} could not ${mayHaveWritten(step, backend) ? 'publish' : 'store'} the load, but its replica of ${Tablets.describe(after)} counts as complete`,
        );
      }
    }
  }
}

function kindOfMiss(step: Step, backend: string): string {
  if (mayHaveWritten(step, backend)) return 'published while down';
  return mayBeCloned(step) ? 'open load cloned' : 'missed load not noticed';
}

function judgeVersions(step: Step, say: Say): void {
  const written = targetOf(step);
  if (step.before.tables === step.after.tables && written === undefined) return;
  const loading = isVisible(step.outcome) ? written : undefined;
  step.after.tables.forEach((table, nth) => {
    const same = step.before.tables[nth];
    // A load that is not visible yet shows a client nothing new, but that no version has moved is judged all the same.
    if (same === table && table.name !== written?.table) return;
    const earlier = same?.name === table.name ? same : Cluster.table(step.before, table.name);
    judgeTableVersions(step, say, loading, earlier, table);
  });
}

function judgeTableVersions(
  step: Step,
  say: Say,
  loading: ReturnType<typeof targetOf>,
  earlier: TableView | undefined,
  table: TableView,
): void {
  for (const { name, first, visibleVersion } of cases(say, table.partitions)) {
    const was = earlier?.partitions.find((other) => other.name === name && other.first === first);
    const wrote = loading?.table === table.name && loading.partitions.includes(name);
    if (was !== undefined) judgePartition(step, say, table.name, was, visibleVersion, wrote);
  }
}

/** Why a version may rise without a load that was answered as visible. */
const mayRise = excuses<[step: Step, table: string]>({
  'the outcome of a load is unknown': ({ outcome }) => outcome.kind === 'indefinite',
  'a committed load may become visible': Loads.mayBecomeVisible,
});

function judgePartition(step: Step, say: Say, table: string, earlier: PartitionView, is: number, wrote: boolean): void {
  const { name, visibleVersion: was } = earlier;
  say.exercised();
  if (is < was)
    about(say, subjectOfRows(step.after, table, [name])).violated(
      'version fell',
      `the visible version of ${table}.${name} fell from ${was} to ${is}`,
    );
  else if (is !== was + Number(wrote) && !mayRise(say, step, table)) {
    const expected = wrote ? 'one load became visible' : 'no load wrote to it';
    about(say, subjectOfRows(step.after, table, [name])).violated(
      'version skipped',
      `the visible version of ${table}.${name} went from ${was} to ${is}, but ${expected}`,
    );
  }
}
