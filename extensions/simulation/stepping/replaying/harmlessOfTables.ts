import { type Harmless, visibleVersionOf } from './harmlessEntry.ts';
import { type Difference, ownerOf } from './report.ts';

const jobStateOf = ({ path }: Difference): string =>
  path.find(({ expected }) => expected?.jobState)?.expected?.jobState ?? '';

/** Harmless differences of schema changes, rollups and partitions. The reasons are model-labelled. */
export const harmlessOfTables: readonly Harmless[] = [
  {
    reason:
      'A job that has ended is only shown. The leader forgets its tablets and columns, and a follower keeps them.',
    below: ['AlterHandler.alterJobsV2'],
    when: (difference) =>
      /FINISHED|CANCELLED/.test(jobStateOf(difference)) && difference.path.at(-1)?.field !== 'AlterJobV2.jobState',
  },
  {
    reason: 'A job holds the replicas of its new index a second time. They are compared where the table has them.',
    below: ['AlterHandler.alterJobsV2'],
    when: ({ path }) => path.some(({ type }) => type === 'Replica'),
  },
  {
    reason: 'A new leader asks again whether the table is stable, and sends the tasks of the job again.',
    of: 'follower',
    kinds: [
      'AlterJobV2.errMsg missing',
      'AlterJobV2.jobState WAITING_TXN for RUNNING',
      'OlapTable.state SCHEMA_CHANGE for WAITING_STABLE',
      'OlapTable.state ROLLUP for WAITING_STABLE',
    ],
  },
  {
    reason:
      'While snapshots are on, the leader copies its schema changes among its rollups. A follower has each job once, and runs it as a new leader.',
    of: 'follower',
    kinds: ['AlterHandler.alterJobsV2 missing'],
    when: (difference) =>
      difference.path.some(({ key }) => key === 'materializedViewHandler') &&
      /^LakeTable\w*(SchemaChange|AlterMeta)Job$/.test(ownerOf(difference)?.type ?? ''),
  },
  {
    reason:
      'A follower dates the version that a job has made by the end of that job. A later time at most makes a materialized view refresh once more.',
    of: 'follower',
    kinds: ['PhysicalPartition.visibleVersionTime higher'],
    when: ({ operations }) => operations.includes('OP_ALTER_JOB_V2'),
  },
  {
    reason:
      'It marks the versions from before a switch of file bundling until they are vacuumed. A new leader vacuums again.',
    of: 'follower',
    kinds: ['PhysicalPartition.metadataSwitchVersion higher'],
    when: ({ expected }) => expected === '0',
  },
  {
    reason:
      'A load that is aborted because its database is gone has no time of its end, so its record expires at once.',
    kinds: ['DatabaseTransactionMgr.finalStatusTransactionStateDeque missing ABORTED'],
  },
  {
    reason: 'It only keeps the times of commits rising, and is derived from the records that have not expired.',
    of: 'image',
    kinds: ['DatabaseTransactionMgr.maxCommitTs lower'],
  },
  {
    reason: 'The backends tell each load that a sub-partition is full, and that load tells a new leader.',
    of: 'follower',
    kinds: ['PhysicalPartition.isImmutable'],
  },
  {
    reason:
      'A backend has told the leader that it has a committed version after all. It tells a new leader too, which publishes again.',
    of: 'follower',
    kinds: ['Replica.lastFailedVersion higher'],
    when: (difference) => {
      const [failed, held] = [Number(difference.actual), Number(ownerOf(difference)?.expected?.version)];
      return failed <= held && failed > visibleVersionOf(difference);
    },
  },
];
