import { shorterStatements } from '../../grammar/grammar.ts';
import { oneOf, text } from '../../util/schema.ts';
import { type Definitions, none } from '../definition.ts';
import { type MonitorGroup, monitorGroups } from '../inspected.ts';

const monitorWords: Record<MonitorGroup, string> = {
  services: 'call the Thrift services behind information_schema and sys',
  proc: 'read the tree of SHOW PROC',
  metrics: 'read /metrics',
  cluster: 'run the SHOW statements about the cluster',
  databases: 'run the SHOW statements about each database',
  tables: 'run the SHOW statements about each table',
};

/** Commands that make code run for the checks that need no model. */
export const inspectedCommands: Definitions<'inspection' | 'monitor' | 'statement'> = {
  inspection: {
    description: 'Checks a checkpoint of a stepped frontend now, as is done after the last command.',
    members: {},
    traits: [],
    words: () => 'check a checkpoint',
    simpler: none,
    general: () => ({ do: 'advance', seconds: 0 }),
    probe: none,
  },
  monitor: {
    description: 'Makes a group of read-only calls on a stepped frontend. Their answers are not checked.',
    members: { group: oneOf(monitorGroups) },
    traits: [],
    words: ({ group }) => monitorWords[group],
    simpler: none,
    general: () => ({ do: 'advance', seconds: 0 }),
    probe: none,
  },
  statement: {
    description: 'Runs a statement of the grammar on a stepped frontend. Only the checks that need no model go on.',
    members: { sql: text(2_000) },
    traits: [],
    words: ({ sql }) => sql,
    simpler: (command) => shorterStatements(command.sql).map((sql) => ({ ...command, sql })),
    general: () => ({ do: 'advance', seconds: 0 }),
    probe: none,
  },
};
