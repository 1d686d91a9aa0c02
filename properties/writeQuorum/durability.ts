import type { TabletView } from '../../adapters/adapter.ts';
import { designOf } from '../../model/design.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  Faults,
  implied,
  type Say,
  type Step,
  type TabletProperty,
  Tablets,
  tabletAt,
} from '../questions/index.ts';
import { type Contents, lostFrom } from './loading.ts';
import { quorumOf } from './quorum.ts';
import { readOrders } from './witnesses.ts';

/** What holds beyond single mechanisms: acknowledged data stays readable (R02, R12). */
export const durabilityProperties: readonly TabletProperty[] = [
  {
    id: 'DU-1',
    title: 'an acknowledged write can be read as long as one backend that holds it is alive',
    titleFor: ({ reads }) =>
      reads === 'quorum'
        ? 'an acknowledged write can be read while a majority of the replicas is up, and only then'
        : undefined,
    clauses: ['R02', 'R05', 'R12'],
    losesRows: {
      except: [
        'readable table refused',
        'read where the version never was',
        'bad replica read',
        'read without a majority',
      ],
    },
    witness: readOrders,
    basis: implied(
      'Automatic replica repair',
      'a write that succeeded is stored and visible, and queries run during a repair',
    ),
    basisOfKinds: {
      'acknowledged load is gone': implied(
        'Loading data into a multi-replica table',
        'a write is answered only after it was published, so every later query must see it',
      ),
      'bad replica read': convention('LocalTablet', 'a replica that is marked bad serves no query'),
    },
    level: 'must',
    suite: 'replication',
    needs: ['query'],
    conclusive: ['acknowledged load is gone', 'read where the version never was', 'bad replica read'],
    form: 'outcome',
    on: ['query'],
    allowsForTime: true,
    judge: (step, say) => {
      if (step.outcome.kind === 'answered') judgeAnswer(step, say, step.outcome.contents);
      else if (step.outcome.kind === 'refused') judgeRefusal(step, say, step.outcome.message);
    },
  },
];

function judgeAnswer(step: Step, say: Say, contents: Contents): void {
  say.exercised();
  if (designOf(step.profile).reads === 'quorum') judgeMajority(step, say);
  for (const content of [...contents, ...leftOutOf(step, contents)]) {
    const lost = lostFrom(step, content.table, content.partition, content.loads);
    if (lost !== undefined) {
      about(say, tabletAt(step.before, content)).violated(
        'acknowledged load is gone',
        `bucket ${content.bucket} of ${content.table}.${content.partition} answers without the rows of ${lost}`,
      );
    }
  }
}

/** Where reads need a quorum, a minority must not answer: it cannot know whether the others have gone on without it. */
function judgeMajority(step: Step, say: Say): void {
  for (const tablet of queriedIn(step)) {
    const states = [tablet, Cluster.tabletWithId(step.after, tablet.tabletId) ?? tablet];
    if (states.some((each) => each.replicas.filter((row) => isRunning(step, row)).length >= majorityIn(each).least))
      continue;
    about(say, tablet).violated(
      'read without a majority',
      `the query was answered, but no majority of the replicas of ${Tablets.describe(tablet)} is up`,
    );
  }
}

/** While replicas come or go, a system may count a majority among those that there are, or among those that there should be. */
function majorityIn({ replicas, replicationNum }: TabletView): { least: number; most: number } {
  const finished = replicas.filter(({ State }) => State !== 'CLONE').length;
  return {
    least: quorumOf(Math.min(replicationNum, finished), 'MAJORITY'),
    most: quorumOf(Math.max(replicationNum, replicas.length), 'MAJORITY'),
  };
}

function isRunning({ before, ledger }: Step, { BackendId }: ReplicaStatusRow): boolean {
  return !ledger.crashed.has(Cluster.backendName(before, BackendId));
}

/** A replica that only lags has its vote. One that is damaged, unfinished or about to go may have none. */
function hasMajority(step: Step, tablet: TabletView): boolean {
  const votes = (row: ReplicaStatusRow): boolean =>
    isRunning(step, row) &&
    row.Status !== 'DEAD' &&
    row.State === 'NORMAL' &&
    !Tablets.isBad(row) &&
    !Faults.mayBeLost(step.ledger, tablet, Cluster.backendName(step.before, row.BackendId));
  const states = [tablet, Cluster.tabletWithId(step.after, tablet.tabletId) ?? tablet];
  return states.every((each) => each.replicas.filter(votes).length >= majorityIn(each).most);
}

/** A tablet that the answer does not name has given no rows. */
function leftOutOf(step: Step, contents: Contents): Contents {
  const named = new Set(contents.map(Cluster.placeOf));
  return queriedIn(step)
    .filter((tablet) => !named.has(Cluster.placeOf(tablet)))
    .map(({ table, partition, bucket }) => ({ table, partition, bucket, loads: [] }));
}

/** A release makes two attempts at a query (`max_query_retry_time`). */
const mayRunOutOfAttempts = excuses<[Step]>({
  'each attempt may have gone to another backend that has just crashed': (step) =>
    step.isReal === true && Faults.unnoticedCrashes(step).length > 1,
});

/** A table may be unreadable only while some tablet has no replica that is complete, alive and intact. */
function judgeRefusal(step: Step, say: Say, message: string): void {
  const tablets = queriedIn(step);
  const [first] = tablets;
  if (first === undefined || mayRunOutOfAttempts(say, step)) return;
  if (!tablets.every((tablet) => isReadable(step, tablet)))
    return void say.skipped?.('a tablet may have no readable replica');
  const needsMajority = designOf(step.profile).reads === 'quorum';
  if (needsMajority && !tablets.every((tablet) => hasMajority(step, tablet)))
    return void say.skipped?.('a tablet may have no majority');
  say.exercised();
  const has = needsMajority ? 'an intact replica and a majority that is up' : 'an intact replica';
  say.violated('readable table refused', `every tablet of ${first.table} has ${has}, but: ${message}`);
}

/** The tablets of the table that is queried; none when it is not there. */
function queriedIn({ command, before }: Step): readonly TabletView[] {
  const table = command.do === 'query' ? Cluster.table(before, command.table) : undefined;
  const partitions = table?.partitions.map(({ name }) => name) ?? [];
  return Cluster.tabletsIn(before, table?.name ?? '', partitions) ?? [];
}

/** By one and the same replica before and after the query, so that it does not matter what has happened to the others meanwhile. */
function isReadable(step: Step, tablet: TabletView): boolean {
  const later = servingIn(Cluster.tabletWithId(step.after, tablet.tabletId));
  const serving = servingIn(tablet).filter((row) => !Faults.mayBeMergedAhead(step, tablet, row));
  return serving.some(({ ReplicaId, BackendId }) => {
    const name = Cluster.backendName(step.before, BackendId);
    const isIntact = !step.ledger.crashed.has(name) && !Faults.mayBeLost(step.ledger, tablet, name);
    return isIntact && later.some((row) => row.ReplicaId === ReplicaId);
  });
}

/** Queries may already avoid a replica that is about to go. */
function servingIn(tablet: TabletView | undefined): readonly ReplicaStatusRow[] {
  const complete = tablet === undefined ? [] : Tablets.completeRows(tablet);
  return complete.filter(({ Status, State }) => Status === 'OK' && State !== 'DECOMMISSION');
}
