import {
  hasCaughtUp,
  newVersions,
  type ReplicaVersions,
  updateLastFailedVersion,
} from '../../../model/replication/decisions/versions.ts';
import type { Rules } from '../../../model/replication/rules.ts';
import { type Fitting, flag, listOf, record } from '../../../model/util/schema.ts';
import { compareFields, firstDisagreement } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { integer, operations } from './schema.ts';

const versions = { version: integer, last_failed_version: integer, last_success_version: integer };
const outcome = { after: record(versions), check_catch_up: record({ expected: integer, result: flag }) };

const schema = record({
  case: integer,
  init: record({ ...versions, after_constructor: record(versions) }),
  ops: listOf(
    operations({
      updateVersion: { version: integer, ...outcome },
      updateVersionInfo: { ...versions, ...outcome },
      updateLastFailedVersion: { last_failed_version: integer, ...outcome },
      'updateRowCount(clone/report)': { version: integer, ...outcome },
      updateRowCount3: { version: integer, ...outcome },
      updateForRestore: { version: integer, ...outcome },
    }),
  ),
});
type ReplicaRow = Fitting<typeof schema>;
type Versions = ReplicaRow['init']['after_constructor'];

/** R05: what updates, reports and restores do to the versions that the FE has of a replica. */
export const replicaVersionOps = recordingFormat(
  'replica_version_ops',
  'a new replica, operations on it, and its record after each',
  schema,
  (row, decisions) => firstDisagreement(replay(row, decisions)),
);

function* replay(row: ReplicaRow, { rules }: Decisions): Generator<RowResult> {
  const { version, last_failed_version: failed, last_success_version: succeeded } = row.init;
  let current = newVersions(version, failed, succeeded);
  yield sameVersions(`case ${row.case}, constructor`, row.init.after_constructor, current);
  for (const [index, step] of row.ops.entries()) {
    const where = `case ${row.case}, operation ${index + 1} (${step.op})`;
    // The model restores no backups, so what one leaves is taken as it was recorded.
    current = step.op === 'updateForRestore' ? versionsOf(step.after) : apply(current, step, rules);
    yield sameVersions(where, step.after, current);
    const { expected, result } = step.check_catch_up;
    yield compareFields(`${where}, caught up with ${expected}`, { result }, { result: hasCaughtUp(current, expected) });
  }
}

function apply(
  current: ReplicaVersions,
  step: Exclude<ReplicaRow['ops'][number], { op: 'updateForRestore' }>,
  rules: Rules,
): ReplicaVersions {
  const { lastFailedVersion, lastSuccessVersion } = current;
  switch (step.op) {
    case 'updateVersionInfo':
      return rules.updateVersions(current, step.version, step.last_failed_version, step.last_success_version);
    case 'updateLastFailedVersion':
      return updateLastFailedVersion(current, step.last_failed_version);
    default:
      return rules.updateVersions(current, step.version, lastFailedVersion, lastSuccessVersion);
  }
}

function versionsOf(recorded: Versions): ReplicaVersions {
  const { version, last_failed_version: lastFailedVersion, last_success_version: lastSuccessVersion } = recorded;
  return { version, lastFailedVersion, lastSuccessVersion };
}

function sameVersions(where: string, expected: Versions, actual: ReplicaVersions): RowResult {
  return compareFields(where, { ...versionsOf(expected) }, { ...actual });
}
