import { heal, restartFrontend, write } from '../../../model/commands/script.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { SharedTableView } from '../../../model/views/sharedData.ts';
import {
  Folders,
  Garbage,
  Jobs,
  Restores,
  type SharedDataStep,
  type Watcher,
} from '../../../properties/questions/index.ts';
import { type Damage, examining, type Inquiry, type Tell } from './inquiry.ts';
import { namesIn, Owed, type OwedRows } from './owed.ts';

/** The inquiry into a cluster with shared data. */
export const sharedDataInquiry: Inquiry = {
  questions: ['writeTable', 'readTable'],
  recoveryMs: ({ snapshotIntervalMs }) => 3 * snapshotIntervalMs,
  endsOfFaults: () => [heal, restartFrontend, { do: 'holdPublish', on: false }],
  loads: (scenario, label) => tablesOf(scenario).map((table) => write(label(), table)),
  reads: (scenario) => tablesOf(scenario).map((table) => ({ do: 'readTable', table })),
  examiner: (waited, last, tell) => ({
    ...examining,
    suite: 'restore',
    of: 'sharedData',
    start: () => examine(waited, last, tell),
  }),
};

function tablesOf({ commands }: Scenario): readonly string[] {
  const objects = commands.flatMap((command) => (command.do === 'createObject' ? [command.object] : []));
  return [...new Set(objects.flatMap((object) => (object.kind === 'table' ? [object.name] : [])))];
}

function examine(waited: number, last: number, tell: Tell): Watcher<SharedDataStep> {
  const owed = new Owed();
  const symptoms: Damage[] = [];
  const namesByPath = new Map<string, string>();
  return (step) => {
    // A restored cluster knows nothing of later tables, and cannot erase them.
    if (!Restores.areAbsent(step)) namesByPath.clear();
    for (const { path, name } of step.after.catalog.tables) namesByPath.set(path, name);
    if (step.index === waited) symptoms.push(...ofSnapshots(step), ...ofGarbage(step, namesByPath));
    if (step.index > waited) symptoms.push(...ofLoad(step));
    else owed.enter(step);
    if (step.index !== last) return;
    const down = [{ key: 'frontend', text: 'the frontend does not start' }];
    tell(step.after.isUp ? [...ofCatalog(step, owed), ...symptoms] : down);
  };
}

function ofCatalog(step: SharedDataStep, { names, rows }: Owed): readonly Damage[] {
  const { catalog } = step.after;
  const present = namesIn(catalog);
  return [
    ...[...names].filter((name) => !present.includes(name)).map((name) => loss(name, `${name} is gone`)),
    ...catalog.tables.flatMap((table) => ofTable(step, table, rows.get(table.name) ?? { loads: [], objects: [] })),
  ];
}

function ofTable(
  { after, story }: SharedDataStep,
  { name, path, loads }: SharedTableView,
  owed: OwedRows,
): readonly Damage[] {
  const due = owed.loads.filter((load) => !story.lost.has(load));
  if (loads === undefined) {
    const isDeleted = due.length > 0 && owed.objects.some((key) => !after.bucket.data.has(path + key));
    const failure = { key: `${name} queries`, text: `a query of ${name} fails` };
    return [...(isDeleted ? [loss(name, `objects that ${name} needs are gone from the store`)] : []), failure];
  }
  // A load that still waits holds up all later ones, so one behind it tells the two apart.
  const isPassed = (load: string): boolean => due.slice(due.indexOf(load)).some((later) => loads.includes(later));
  return due
    .filter((load) => !loads.includes(load))
    .map((load) =>
      story.committed.has(load) && !isPassed(load)
        ? { key: `${name} publications`, text: `${name} does not show the committed rows of ${load}` }
        : loss(name, `${name} lacks the rows of ${load}`),
    );
}

function loss(subject: string, text: string): Damage {
  return { key: `${subject} lost`, text, isLoss: true };
}

function ofLoad({ command, outcome, before }: SharedDataStep): readonly Damage[] {
  if (command.do !== 'writeTable' || !before.catalog.tables.some(({ name }) => name === command.table)) return [];
  if (outcome.kind === 'loaded' && outcome.status === 'VISIBLE') return [];
  const fate = outcome.kind === 'loaded' ? 'does not become visible' : 'fails';
  return [{ key: `${command.table} loads`, text: `a new load into ${command.table} ${fate}` }];
}

/** Judges the last wait on a system that erases by itself, if it has outlasted the recycle bin and two snapshots. */
function ofGarbage(
  { after, beforeMs, afterMs }: SharedDataStep,
  namesByPath: ReadonlyMap<string, string>,
): readonly Damage[] {
  const { retentionMs, intervalMs, catalog, isUp } = after;
  if (
    !isUp ||
    retentionMs === undefined ||
    afterMs - beforeMs <= Math.max(retentionMs, 2 * intervalMs) + Garbage.ERASING_MS
  )
    return [];
  return [...namesByPath]
    .filter(
      ([path]) => !catalog.tables.some((table) => table.path === path) && Garbage.objectsBelow(after, path).length > 0,
    )
    .map(([, name]) => ({
      key: `${name} garbage`,
      text: `the objects of the dropped table ${name} stay in the store`,
    }));
}

/** Judges the last wait. What was there both before and after it is no part of a job that happens to be under way. */
function ofSnapshots(step: SharedDataStep): readonly Damage[] {
  const { before, after, story, beforeMs, afterMs } = step;
  if (afterMs - beforeMs <= 2 * after.intervalMs || story.automation.state === 'unknown') return [];
  const isOn = story.automation.state === 'on';
  const newest = isOn ? Jobs.newestFinished(step, after)?.SNAPSHOT_NAME : undefined;
  const isNew = newest !== undefined && newest !== Jobs.newestFinished(step, before)?.SNAPSHOT_NAME;
  const isUsable = isNew && Jobs.listed(after, newest) && Folders.ownNamed(step, newest).some(Folders.isRestorable);
  const isLeft = Folders.ownIn(step).some(
    ({ name }) => name !== newest && before.bucket.folders.some((folder) => folder.name === name),
  );
  return [
    ...(isOn && !isUsable ? [{ key: 'snapshots', text: 'no new snapshot that can be restored is listed' }] : []),
    ...(isLeft ? [{ key: 'folders', text: 'the folder of an old snapshot stays in the store' }] : []),
  ];
}
