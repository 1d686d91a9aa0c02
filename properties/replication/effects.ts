import type { Observation } from '../../adapters/adapter.ts';
import { nearestQuorum } from '../../model/design.ts';
import type { Command, CreateTable } from '../../model/scenario.ts';
import { basisOfRefusals, judgePermitted } from '../operations/index.ts';
import { Cluster, implied, type Property, type Say, type Step, stated } from '../questions/index.ts';
import { basisOfSafeDrops, judgeSafeDrop } from './dropsWithoutForce.ts';

/** Everything else in this suite is judged on tables and backends as they are shown, so these must be as the client asked (R01, R04). */
export const effectProperties: readonly Property[] = [
  {
    id: 'DDL-1',
    title: 'tables and backends can be created, changed and dropped, and are then as the statement said',
    clauses: ['R01', 'R04'],
    losesRows: ['only replica dropped', 'not recovered'],
    basis: implied(
      'Overview',
      'tables and backends are what statements make them, so one that is accepted has its effect',
    ),
    basisOfKinds: {
      ...basisOfRefusals,
      ...basisOfSafeDrops,
      'createTable without effect': stated(
        'Overview',
        'a table has the number of replicas and the write quorum that it was created with',
        'R01',
        'R04',
      ),
      'alterWriteQuorum without effect': stated(
        'Write quorum',
        'ALTER TABLE gives an existing table a write_quorum',
        'R04',
      ),
    },
    level: 'should',
    suite: 'replication',
    needs: [],
    conclusive: ['dropTable without effect', 'alterWriteQuorum without effect', 'alterReplicationNum without effect'],
    form: 'outcome',
    on: [
      'createTable',
      'dropTable',
      'alterWriteQuorum',
      'alterReplicationNum',
      'addBackend',
      'dropBackend',
      'decommissionBackend',
      // A stay in the recycle bin is a wait.
      'advance',
    ],
    judge: (step: Step, say: Say) => {
      judgeSafeDrop(step, say);
      if (step.command.do === 'advance') return;
      say.endCase?.();
      judgePermitted(step, say);
      say.endCase?.();
      judgeEffect(step, say);
    },
  },
];

function judgeEffect({ command, outcome, after, profile }: Step, say: Say): void {
  if (outcome.kind !== 'done') return;
  say.exercised();
  if (!isShown(command, after, profile))
    say.violated(
      `${command.do} without effect`,
      `${JSON.stringify(command)} was accepted, but the cluster does not show it`,
    );
}

function isShown(command: Command, after: Observation, profile: Step['profile']): boolean {
  const table = 'table' in command ? Cluster.table(after, command.table) : undefined;
  const backend = 'backend' in command ? Cluster.backendNamed(after, command.backend) : undefined;
  switch (command.do) {
    case 'createTable':
      return isCreated({ writeQuorum: nearestQuorum(profile, 'MAJORITY'), ...command }, after);
    case 'dropTable':
      return table === undefined;
    case 'alterWriteQuorum':
      return table?.writeQuorum.toUpperCase() === command.writeQuorum.toUpperCase();
    case 'alterReplicationNum':
      return (table?.partitions ?? []).every(
        ({ name, replicationNum }) => name !== (command.partition ?? name) || replicationNum === command.replicationNum,
      );
    case 'addBackend':
      return backend !== undefined;
    case 'dropBackend':
      return backend === undefined;
    default:
      // An empty backend may leave as soon as it is decommissioned.
      return backend?.decommissioned !== false;
  }
}

function isCreated(
  { table, partitions, buckets, replicationNum, writeQuorum }: CreateTable,
  after: Observation,
): boolean {
  const tablets = Cluster.tabletsIn(after, table, partitions);
  return (
    Cluster.table(after, table)?.writeQuorum.toUpperCase() === writeQuorum?.toUpperCase() &&
    tablets?.length === partitions.length * buckets &&
    tablets.every(({ replicas }) => new Set(replicas.map((row) => row.BackendId)).size === replicationNum)
  );
}
