import type { History } from '../../history/history.ts';
import type { Ledger } from '../../history/ledger.ts';
import { begun, enterLoad, settleWaiting } from '../../history/loads.ts';
import type { BeginLoad, Command, CommitLoad, Load, PrepareLoad } from '../../scenario.ts';
import { type Definitions, none } from '../definition.ts';
import { name, names, onReplica, tableName } from '../members.ts';
import { begin, loaded, replica } from '../probes.ts';
import { query } from '../script.ts';
import { inFirstBucket } from '../simpler.ts';
import { tabletText } from '../words.ts';

/** Commands that write and read rows. */
export const loadCommands: Definitions<
  'load' | 'beginLoad' | 'prepareLoad' | 'commitLoad' | 'abortLoad' | 'query' | 'readReplica'
> = {
  load: {
    description: 'A whole load: plan, write, commit, publish (R02).',
    members: { load: name, table: tableName, partitions: names },
    traits: ['ownTables', 'reachesBackends', 'mayStayOpen'],
    weight: { replication: 18, operations: 10, balancing: 12 },
    words: (command) => `write ${command.load} to ${command.table} (${command.partitions.join(', ')})`,
    simpler: intoOnePartition,
    record: (command, history) => {
      useLabel(history.ledger, command.load);
      enterLoad(history, command.load, command);
    },
    recordRefused: recordFailure,
    // A load without a definite answer may be there, or come, or never.
    recordIndefinite: ({ load, table }, { ledger }) => {
      useLabel(ledger, load);
      ledger.waiting.set(load, table);
    },
    probe: loaded,
  },
  beginLoad: {
    description: 'Plans a load and writes it, without committing.',
    members: { load: name, table: tableName, partitions: names },
    traits: ['reachesBackends'],
    weight: { replication: 6, operations: 2, balancing: 3 },
    words: (command) => `begin write ${command.load} to ${command.table} (${command.partitions.join(', ')})`,
    simpler: intoOnePartition,
    record: (command, history) => {
      useLabel(history.ledger, command.load);
      history.ledger.inFlight.set(command.load, begun(history, command));
    },
    end: ({ load }) => ({ do: 'abortLoad', load }),
    recordRefused: recordFailure,
    probe: (table) => [table, begin, { do: 'commitLoad', load: 'l1' }],
  },
  prepareLoad: {
    description: 'Prepares a load that was begun, as the transaction interface of Stream Load does.',
    members: { load: name },
    traits: [],
    // It has a source of scenarios of its own.
    weight: 0,
    words: (command) => `prepare write ${command.load}`,
    simpler: none,
    record: ({ load }, { ledger, seen }) => {
      const begunLoad = ledger.inFlight.get(load);
      if (begunLoad === undefined) return;
      begunLoad.isPrepared = true;
      begunLoad.preparedMs ??= seen.nowMs;
    },
    recordRefused: recordEnd,
    probe: (table) => [table, begin, { do: 'prepareLoad', load: 'l1' }, { do: 'commitLoad', load: 'l1' }],
  },
  commitLoad: {
    description: 'Commits a load that was begun.',
    members: { load: name },
    traits: ['reachesBackends', 'mayStayOpen'],
    weight: { replication: 8, operations: 3, balancing: 5 },
    words: (command) => `commit write ${command.load}`,
    simpler: none,
    record: ({ load }, history) => {
      const begunLoad = history.ledger.inFlight.get(load);
      history.ledger.inFlight.delete(load);
      if (begunLoad !== undefined) enterLoad(history, load, begunLoad);
    },
    recordRefused: recordEnd,
    recordIndefinite: ({ load }, { ledger }) => {
      const table = ledger.inFlight.get(load)?.table;
      ledger.inFlight.delete(load);
      if (table !== undefined) ledger.waiting.set(load, table);
    },
    probe: (table) => [table, begin, { do: 'commitLoad', load: 'l1' }],
  },
  abortLoad: {
    description: 'Gives up a load that was begun.',
    members: { load: name },
    traits: [],
    weight: { replication: 2, operations: 1, balancing: 1 },
    words: (command) => `abort write ${command.load}`,
    simpler: none,
    record: ({ load }, { ledger }) => {
      ledger.inFlight.delete(load);
      ledger.failed.add(load);
    },
    probe: (table) => [table, begin, { do: 'abortLoad', load: 'l1' }, { do: 'commitLoad', load: 'l1' }],
  },
  query: {
    description: 'Reads a whole table.',
    members: { table: tableName },
    traits: ['quiet', 'ownTables', 'reachesBackends', 'mayStayOpen'],
    weight: { replication: 7, operations: 1, balancing: 2 },
    words: ({ table }) => `query ${table}`,
    simpler: none,
    record: recordRead,
    probe: (table) => [...loaded(table), query],
  },
  readReplica: {
    description: 'Reads one replica.',
    members: onReplica,
    traits: ['quiet', 'ownTables', 'reachesBackends', 'mayStayOpen'],
    weight: { replication: 8, operations: 1, balancing: 6 },
    words: (command) => `read the replica of ${tabletText(command)} on ${command.backend}`,
    simpler: inFirstBucket,
    record: recordRead,
    probe: (table) => [...loaded(table), { do: 'readReplica', ...replica }],
  },
};

function intoOnePartition(command: Load | BeginLoad): Command[] {
  const { partitions } = command;
  return partitions.length > 1 ? partitions.map((partition) => ({ ...command, partitions: [partition] })) : [];
}

function useLabel(ledger: Ledger, load: string): void {
  ledger.labels.add(load);
  ledger.failed.delete(load);
}

/** A refusal under a label that is taken says nothing of the load that has it. */
function recordFailure({ load }: Load | BeginLoad, { ledger }: History): void {
  if (!ledger.labels.has(load)) ledger.failed.add(load);
  ledger.labels.add(load);
}

function recordEnd({ load }: PrepareLoad | CommitLoad, { ledger }: History): void {
  if (ledger.inFlight.delete(load)) ledger.failed.add(load);
}

function recordRead(_: Command, { ledger, outcome }: History): void {
  if (outcome.kind === 'answered') settleWaiting(ledger, outcome.contents);
}
