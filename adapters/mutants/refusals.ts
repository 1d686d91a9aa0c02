import type { Command, CommandKind } from '../../model/scenario.ts';
import { type Mutant, withFault, withSnapshotFault } from './mutant.ts';

/** A kind of statement: what its fault is named after, how a client writes it, and the clause that allows it. */
type Statement = readonly [kind: CommandKind, name: string, sql: string, clause: string];

const onTablets: readonly Statement[] = [
  ['createTable', 'create-table', 'CREATE TABLE', 'R01'],
  ['dropTable', 'drop-table', 'DROP TABLE', 'R01'],
  ['alterWriteQuorum', 'new-quorum', 'A change of write_quorum', 'R04'],
  ['alterReplicationNum', 'new-replica-number', 'A change of replication_num', 'R01'],
  ['setReplicaStatus', 'replica-status', 'ADMIN SET REPLICA STATUS', 'R17'],
  ['setConfig', 'set-config', 'ADMIN SET FRONTEND CONFIG', 'R30'],
  ['repairTable', 'repair-table', 'ADMIN REPAIR TABLE', 'R21'],
  ['cancelRepair', 'cancel-repair', 'ADMIN CANCEL REPAIR TABLE', 'R22'],
  ['addBackend', 'add-backend', 'ADD BACKEND', 'R01'],
  ['dropBackend', 'drop-backend', 'DROP BACKEND', 'R01'],
  ['abortLoad', 'abort-load', 'The abort of an open load', 'R03'],
];

const onSharedData: readonly Statement[] = [
  ['disableSnapshots', 'off', 'OFF', 'S07'],
  ['setConfig', 'new-interval', 'A change of the snapshot interval', 'S03'],
  ['createVolume', 'create-volume', 'CREATE STORAGE VOLUME', 'S02'],
  ['createObject', 'create-object', 'CREATE of a database, table, user or role', 'S10'],
  ['writeTable', 'shared-load', 'A load into a table with shared data', 'S10'],
];

function busyFor([kind]: Statement): (command: Command, serial: number) => string | undefined {
  return (command, serial) => (command.do === kind && serial % 2 === 0 ? 'the system is busy' : undefined);
}

function described([, name, sql, clause]: Statement): Pick<Mutant, 'name' | 'clauses' | 'story'> {
  return {
    name: `${name}-refused-at-times`,
    clauses: [clause],
    story: `${sql} is refused half of the time, because the system claims to be busy.`,
  };
}

/** Statements that the documents allow, and that are refused or have no effect. */
export const refusalMutants: readonly Mutant[] = [
  ...onTablets.map((statement) => ({
    ...described(statement),
    expected: ['RF-3'],
    rules: withFault({ turnsAway: busyFor(statement) }),
  })),
  ...onSharedData.map((statement) => ({
    ...described(statement),
    expected: [statement[0] === 'disableSnapshots' ? 'SN-14' : 'RF-6'],
    ...withSnapshotFault({ rejection: busyFor(statement) }),
  })),
  {
    name: 'repair-refused-while-a-backend-is-dead',
    clauses: ['R21'],
    expected: ['RF-3'],
    story: 'ADMIN REPAIR TABLE is refused just when it is needed: while a backend is dead.',
    rules: withFault({
      turnsAway: (command, _serial, state) =>
        command.do === 'repairTable' && state?.backends.some(({ alive, running }) => !alive && !running)
          ? 'the cluster is not stable'
          : undefined,
    }),
  },
  {
    name: 'new-quorum-ignored',
    clauses: ['R04'],
    expected: ['DDL-1'],
    story: 'A change of write_quorum to ALL is answered with success, and the table keeps the old one.',
    rules: withFault({ ignores: (command) => command.do === 'alterWriteQuorum' && command.writeQuorum === 'ALL' }),
  },
  {
    name: 'decommission-ignored',
    clauses: ['R01'],
    expected: ['DDL-1'],
    story: 'DECOMMISSION BACKEND is answered with success, and nothing comes of it.',
    rules: withFault({ ignores: (command) => command.do === 'decommissionBackend' }),
  },
  {
    name: 'default-volume-ignored',
    clauses: ['S02'],
    expected: ['RF-6'],
    story: 'SET AS DEFAULT STORAGE VOLUME is answered with success, and the old default stays.',
    ...withSnapshotFault({ skips: (command) => command.do === 'setDefaultVolume' }),
  },
  {
    name: 'off-refused-without-a-word',
    clauses: ['S07'],
    expected: ['RF-6'],
    story: 'A second OFF gets an error without a text.',
    ...withSnapshotFault({ offRefusal: (isOn) => (isOn ? undefined : '') }),
  },
];
