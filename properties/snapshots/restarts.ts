import type { SharedDataView } from '../../model/views/sharedData.ts';
import {
  about,
  implied,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  type Watcher,
} from '../questions/index.ts';
import { plainLists, tableNamed } from './differences.ts';

/** What a snapshot is to hold must first outlive an ordinary restart (S10). */
export const restartProperties: readonly SharedDataProperty[] = [
  {
    id: 'SN-21',
    title: 'a restarted or another FE has the same tables, rows, users, volumes and nodes as the one before it',
    clauses: ['S10'],
    losesRows: ['rows lost'],
    basis: implied(
      'Cluster Snapshot',
      'a snapshot holds the state of the cluster, so that cannot depend on which FE leads',
    ),
    level: 'should',
    of: 'sharedData',
    suite: 'snapshot',
    needs: [],
    occasions: ['crashFrontend', 'changeLeader'],
    conclusive: ['rows lost'],
    form: 'eventually',
    start: watchRestarts,
  },
];

function watchRestarts(): Watcher<SharedDataStep> {
  let lastSeen: SharedDataView | undefined;
  return ({ command, outcome, before, after, story }, say) => {
    if (before.isUp) lastSeen = before;
    if (command.do === 'restore' || story.unsettled) lastSeen = undefined;
    const isAnother = !before.isUp || (command.do === 'changeLeader' && outcome.kind === 'done');
    if (!after.isUp || !isAnother || command.do === 'restore') return;
    if (lastSeen === undefined) return void say.skipped?.('a restore has come in between');
    say.exercised();
    judgeLists(say, lastSeen, after);
    judgeRows(say, lastSeen, after);
  };
}

function judgeLists(say: Say, before: SharedDataView, after: SharedDataView): void {
  const lists = listsOf(after);
  for (const [name, was] of listsOf(before)) {
    const is = lists.get(name);
    if (is !== was) say.violated(`${name} changed`, `the former leader had the ${name} [${was}], this one has [${is}]`);
  }
}

function listsOf({ catalog, frontends, computeNodes }: SharedDataView): ReadonlyMap<string, string> {
  const lists: readonly (readonly [string, readonly string[]])[] = [
    ...plainLists.map((list) => [list, catalog[list]] as const),
    ['functions', catalog.functions],
    ['tables', catalog.tables.map(({ database, name, volume }) => `${database}.${name} on ${volume}`)],
    [
      'volumes',
      catalog.volumes.map(({ name, location, isDefault }) => `${name} at ${location}${isDefault ? ' (default)' : ''}`),
    ],
    ['frontends', frontends.map(({ host }) => host)],
    ['compute nodes', computeNodes],
  ];
  return new Map(lists.map(([name, members]) => [name, members.toSorted().join(', ')]));
}

/** There may be more rows than before: committed loads are published when a leader comes up. */
function judgeRows(say: Say, before: SharedDataView, after: SharedDataView): void {
  for (const { name, loads = [] } of before.catalog.tables) {
    const now = tableNamed(after.catalog, name)?.loads;
    const lost = loads.find((load) => now?.includes(load) === false);
    if (lost !== undefined)
      about(say, { table: name }).violated(
        'rows lost',
        `the rows of ${lost} in ${name} were lost with the former leader`,
      );
  }
}
