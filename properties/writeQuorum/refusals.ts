import { type Observation, showKinds, type TabletView, type TableView } from '../../adapters/adapter.ts';
import { designOf } from '../../model/design.ts';
import type { CommandKind } from '../../model/scenario.ts';
import { at } from '../../model/util/vector.ts';
import { excuses, implied, Loads, type Property, type Say, type Step, Tablets, Tasks } from '../questions/index.ts';

/** A commit that fails ends its load, so it is judged by WQ-6 alone. */
const kinds: readonly CommandKind[] = [
  'createTable',
  'dropTable',
  'alterWriteQuorum',
  'load',
  'beginLoad',
  'query',
  'addBackend',
  'dropBackend',
  'decommissionBackend',
  'cancelDecommission',
  'setReplicaStatus',
  'setConfig',
  'alterReplicationNum',
  'repairTable',
  'cancelRepair',
  'beginSchemaChange',
  'endSchemaChange',
  'readReplica',
  ...showKinds,
];

/** What holds of every statement: a definite refusal has no effect (R03, R04). */
export const refusalProperties: readonly Property[] = [
  {
    id: 'RF-1',
    title: 'a command that is refused changes nothing that a client can see',
    clauses: ['R03', 'R04'],
    basis: implied(
      'Write quorum',
      'a statement is answered with success or failure, and what has failed has not happened',
    ),
    level: 'must',
    suite: 'replication',
    // Tasks, disks and replicas change by themselves where time does not stand still.
    needs: ['virtualTime'],
    form: 'outcome',
    on: kinds,
    judge: judgeRefusal,
  },
  {
    id: 'RF-2',
    title: 'a command that is refused changes no table, no partition and no version',
    clauses: ['R03', 'R04'],
    basis: implied(
      'Write quorum',
      'a statement is answered with success or failure, and what has failed has not happened',
    ),
    level: 'must',
    suite: 'replication',
    needs: [],
    form: 'outcome',
    on: kinds,
    judge: judgeDefinitions,
  },
];

const mayChange = excuses<[step: Step, table: string]>({
  'a committed load may become visible': Loads.mayBecomeVisible,
});

function judgeDefinitions(step: Step, say: Say): void {
  const { command, outcome, before, after } = step;
  if (outcome.kind !== 'refused') return;
  say.exercised();
  const changed = after.tables.find(
    (table, nth) => !isSameTable(table, before.tables[nth]) && !mayChange(say, step, table.name),
  );
  if (before.tables.length !== after.tables.length || changed !== undefined)
    say.violated(
      'refused with effect',
      `${command.do} was refused, but ${changed?.name ?? 'a table'} is not as before`,
    );
}

function isSameTable(table: TableView, before: TableView | undefined): boolean {
  return table === before || JSON.stringify(table) === JSON.stringify(before);
}

/** A target may name tablets as touched that are what they were. */
function isChanged({ before, after, profile }: Step, index: number): boolean {
  const [was, is] = [at(before.tablets, index), at(after.tablets, index)];
  if (was !== undefined && is !== undefined && designOf(profile).groups === 'one' && hasOnlyCaughtUp(was, is))
    return false;
  return JSON.stringify(was) !== JSON.stringify(is);
}

/** The leader of a group sends a member what it has missed along with any request, also with one that then finds no majority. */
function hasOnlyCaughtUp(was: TabletView, is: TabletView): boolean {
  if (was.visibleVersion !== is.visibleVersion || was.replicas.length !== is.replicas.length) return false;
  return is.replicas.every((row) => {
    const earlier = Tablets.rowWithId(was, row.ReplicaId);
    if (earlier === undefined) return false;
    const hasGained = earlier.Version < row.Version && row.Version <= is.visibleVersion;
    return hasGained || JSON.stringify(earlier) === JSON.stringify(row);
  });
}

/** The time that a hint has left runs on, so only which hints there are counts. */
function sameHints(before: Observation, after: Observation): boolean {
  const keys = ({ hints }: Observation): string => hints.map(Tasks.hintedPartition).join();
  return before.hints === after.hints || keys(before) === keys(after);
}

function judgeRefusal(step: Step, say: Say): void {
  const { command, outcome, before, after } = step;
  if (outcome.kind !== 'refused') return;
  say.exercised();
  const changed = [
    ...(before.tables === after.tables ? [] : ['tables']),
    ...(before.backends === after.backends ? [] : ['backends']),
    ...(after.touched.some((index) => isChanged(step, index)) ? ['tablets'] : []),
    ...(before.pending === after.pending && before.running === after.running ? [] : ['tasks']),
    ...(before.slots === after.slots ? [] : ['slots']),
    ...(sameHints(before, after) ? [] : ['repair hints']),
  ];
  if (changed.length === 0) return;
  say.violated('refused with effect', `${command.do} was refused, but changed: ${changed.join(', ')}`);
}
