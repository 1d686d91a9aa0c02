import {
  advanceJob,
  createJob,
  jobError,
  type ManagerStep,
  managerJobs,
  managerOff,
  managerOn,
  managerRestart,
  managerSnapshots,
  newManager,
  type RecordedIds,
  type RecordedManager,
  safeDeletionTimeMs,
} from '../../../model/snapshot/recorded.ts';
import type { Job } from '../../../model/snapshot/state.ts';
import { either, type Fitting, flag, listOf, oneOf, orNull, record, words } from '../../../model/util/schema.ts';
import { EPOCH_MS } from '../../../model/views/columns.ts';
import { compareFields, type Fields, firstDisagreement, sameSet } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { integer, operations } from './schema.ts';

const job = record({
  id: integer,
  name: words,
  state: words,
  err: words,
  detail: words,
  fe_journal_id: integer,
  starmgr_journal_id: integer,
  created_ms: integer,
  has_finished_time: flag,
});

const outcome = {
  remote_delete_fails: flag,
  after: record({
    on: flag,
    effective_interval_s: integer,
    jobs: listOf(job),
    information_schema_cluster_snapshots: listOf(words),
    /** MAX: everything may go. */
    safe_deletion_time_ms: either(integer, oneOf(['MAX'])),
    deletion_probe_created_ms: integer,
    deletion_safe: flag,
    remote_deleted_now: listOf(words),
  }),
};

const restoredFrom = record({ snapshot_name: orNull(words), fe_journal_id: integer, starmgr_journal_id: integer });

const schema = record({
  case: integer,
  max_historical_jobs: integer,
  ops: listOf(
    operations({
      on: { storage_volume: words, interval_seconds: integer, ...outcome },
      off: outcome,
      create_job: { job_id: integer, created_ms: integer, ...outcome },
      advance: { job_id: integer, to: oneOf(['SNAPSHOTING', 'UPLOADING', 'FINISHED']), ...outcome },
      job_error: { job_id: integer, ...outcome },
      restart: { restored_from: orNull(restoredFrom), ...outcome },
    }),
  ),
});
type SnapshotRow = Fitting<typeof schema>;
type Step = SnapshotRow['ops'][number];
type After = Step['after'];
type RecordedJob = Fitting<typeof job>;
type RestoredFrom = Fitting<typeof restoredFrom>;

/** S02, S04, S06 to S09, S11, S12: what the snapshot manager makes of ON, OFF, the course of jobs, restarts and restores. */
export const clusterSnapshotOps = recordingFormat(
  'cluster_snapshot_ops',
  'operations on the snapshot manager, and its jobs, its view and its boundary for garbage after each',
  schema,
  (row, decisions) => firstDisagreement(replay(row, decisions)),
);

function* replay(row: SnapshotRow, { snapshotRules: rules, profile }: Decisions): Generator<RowResult> {
  let manager = newManager(rules, profile, volumeOf(row), row.max_historical_jobs);
  for (const [index, step] of row.ops.entries()) {
    const done = apply(manager, step);
    manager = done.manager;
    yield* compare(`case ${row.case}, operation ${index + 1} (${step.op})`, step.after, done);
  }
}

/** All operations of a row are about one volume. */
function volumeOf({ ops }: SnapshotRow): string {
  for (const step of ops) if (step.op === 'on') return step.storage_volume;
  return 'none';
}

function apply(manager: RecordedManager, step: Step): ManagerStep {
  const { remote_delete_fails: deletesFail, after } = step;
  switch (step.op) {
    case 'on':
      return managerOn(manager, step.storage_volume, step.interval_seconds);
    case 'off':
      return managerOff(manager, deletesFail);
    case 'create_job':
      return createJob(manager, step.job_id, step.created_ms);
    case 'advance':
      return advanceJob(manager, step.job_id, step.to, idsIn(after, step.job_id), deletesFail);
    case 'job_error':
      return jobError(manager, step.job_id, errorIn(after, step.job_id), deletesFail);
    case 'restart':
      return managerRestart(manager, sourceOf(step.restored_from), deletesFail);
  }
}

/** Journals are no part of the manager: what a job captured is only recorded by its result. */
function idsIn({ jobs }: After, id: number): RecordedIds {
  const found = jobs.find((each) => each.id === id);
  return { feJournalId: found?.fe_journal_id ?? 0, starmgrJournalId: found?.starmgr_journal_id ?? 0 };
}

/** Why a job fails is told by whoever lets it fail. */
function errorIn({ jobs }: After, id: number): string {
  return jobs.find((each) => each.id === id)?.err ?? '';
}

function sourceOf(from: RestoredFrom | null): ({ readonly name: string | undefined } & RecordedIds) | undefined {
  if (from === null) return undefined;
  const { snapshot_name: name, fe_journal_id: feJournalId, starmgr_journal_id: starmgrJournalId } = from;
  return { name: name ?? undefined, feJournalId, starmgrJournalId };
}

function* compare(where: string, after: After, { manager, deleted }: ManagerStep): Generator<RowResult> {
  const { on, effective_interval_s, safe_deletion_time_ms, deletion_safe } = after;
  const said = sayingsOf(manager, after.deletion_probe_created_ms);
  yield compareFields(where, { on, effective_interval_s, safe_deletion_time_ms, deletion_safe }, said);
  yield* compareJobs(where, after.jobs, managerJobs(manager).map(recordedForm));
  yield sameSet(`${where}, listed`, after.information_schema_cluster_snapshots, managerSnapshots(manager));
  // The release deletes what a failed job has left behind twice in one pass.
  yield sameSet(`${where}, deleted`, after.remote_deleted_now, deleted);
}

function* compareJobs(
  where: string,
  expected: readonly RecordedJob[],
  actual: readonly RecordedJob[],
): Generator<RowResult> {
  yield compareFields(where, { jobs: idsOf(expected) }, { jobs: idsOf(actual) });
  for (const [nth, found] of actual.entries()) {
    yield compareFields(`${where}, job ${found.id}`, { ...expected[nth] }, { ...found });
  }
}

function sayingsOf(manager: RecordedManager, probeMs: number): Fields {
  const { rules, state } = manager;
  const safeMs = safeDeletionTimeMs(manager);
  const nowMs = state.nowMs + EPOCH_MS;
  return {
    on: state.meta.manager.volume !== undefined,
    effective_interval_s: rules.intervalMs(state.config.intervalMs, state.intervalAtStartMs) / 1000,
    safe_deletion_time_ms: Number.isFinite(safeMs) ? safeMs : 'MAX',
    deletion_safe: rules.mayErase({ droppedMs: probeMs, boundaryMs: safeMs, nowMs, withDatabase: false }),
  };
}

function recordedForm({ id, name, state, error, detail, ...rest }: Job): RecordedJob {
  return {
    id,
    name,
    state,
    err: error,
    detail,
    fe_journal_id: rest.feJournalId,
    starmgr_journal_id: rest.starmgrJournalId,
    created_ms: rest.createdMs + EPOCH_MS,
    has_finished_time: rest.finishedMs !== null,
  };
}

function idsOf(jobs: readonly RecordedJob[]): string {
  return jobs.map(({ id }) => id).join(' ');
}
