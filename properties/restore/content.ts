import type { CatalogView, SharedTableView } from '../../model/views/sharedData.ts';
import {
  about,
  excuses,
  implied,
  Restores,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { canPublish, jobBoundMs, leaderAnswers } from '../snapshots/conditions.ts';
import { differencesOf, movedBy, tableNamed } from '../snapshots/differences.ts';
import {
  comparing,
  type Ended,
  earlyCapture,
  hasKeptData,
  knownRestore,
  restoredDifferences,
  restoreToJudge,
  UNKEPT_DATA,
} from '../snapshots/endedRestore.ts';
import { isUnsettled } from '../snapshots/excuses.ts';
import { mustSucceed } from './premises.ts';

const described = { of: 'sharedData', level: 'must', suite: 'restore', needs: [], form: 'step' } as const;

/** What a restored cluster holds (S10, S12; storage.md#contents, storage.md#restored-state). */
export const restoreContentProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'RS-1',
    title: 'a whole snapshot can be restored, and the cluster has every object that it had at the capture',
    clauses: ['S10', 'S12'],
    basis: stated(
      'Cluster Snapshot',
      'a snapshot holds all objects of the cluster, and the cluster can be restored from it',
      'S10',
      'S11',
    ),
    judge: (step, say) => {
      judgeRefused(step, say);
      say.endCase?.();
      judgeAbout(step, say, 'objects', () => true);
    },
  },
  {
    ...described,
    id: 'RS-2',
    title: 'a restored table has the rows that were visible at the capture, and none from after it',
    clauses: ['S10'],
    losesRows: { except: ['captured late', 'rows from after the capture'] },
    basis: stated('Cluster Snapshot', 'data and metadata of a snapshot belong to a single moment', 'S10'),
    basisOfKinds: { 'captured late': earlyCapture },
    conclusive: ['rows lost'],
    judge: (step, say) => {
      judgeAbout(step, say, 'rows', hasTables);
      judgeEarly(step, say);
      judgeLost(step, say);
    },
  },
  {
    ...described,
    id: 'RS-3',
    title: 'a write that was committed when the snapshot was taken becomes visible after a restore',
    clauses: ['S10'],
    losesRows: { except: [] },
    basis: implied('Cluster Snapshot', 'a snapshot holds loading tasks, so one that was committed is not lost'),
    level: 'should',
    needs: ['advance'],
    form: 'eventually',
    start: watchCommitted,
  },
  {
    ...described,
    id: 'RS-17',
    title: 'a restore succeeds without the local files that a snapshot does not hold',
    clauses: ['S10'],
    basis: implied('Cluster Snapshot', 'external objects are not in a snapshot, and it can be restored all the same'),
    needs: ['localFiles'],
    judge: (step, say) => {
      const ended = knownRestore(step);
      const hadFunctions = ended?.moments.every(({ catalog }) => catalog.functions.length > 0) === true;
      if (hadFunctions) say.exercised();
      const { command, outcome, before } = step;
      const restoresFunctions = command.do === 'restore' && before.catalog.functions.length > 0;
      if (!restoresFunctions || !mustSucceed(step, say, command)) return;
      if (outcome.kind === 'refused' && namesFunction(outcome.message))
        say.violated('restore needs a JAR', `a restore fails for a function: ${outcome.message}`);
    },
  },
  {
    ...described,
    id: 'RS-18',
    title: 'a snapshot that a restored cluster has made restores what that cluster had',
    clauses: ['S10', 'S12'],
    losesRows: ['rows lost'],
    basis: implied('Cluster Snapshot', 'a restored cluster is a cluster, and its snapshots hold all of its objects'),
    judge: (step, say) => {
      const isSecond = ({ restoration }: Ended): boolean => restoration.generation > 0;
      judgeAbout(step, say, 'objects', isSecond);
      say.endCase?.();
      judgeAbout(step, say, 'rows', isSecond);
    },
  },
  {
    ...described,
    id: 'RS-19',
    title: 'a restore that was broken off and begun again ends like any other',
    clauses: ['S12'],
    losesRows: ['rows lost'],
    basis: implied('Cluster Snapshot', 'a cluster can be restored as long as data and metadata are intact'),
    needs: ['crashFrontend'],
    // No restore is broken off on a cluster that runs.
    occasions: ['virtualTime'],
    judge: (step, say) => {
      if (!step.story.wasKilled) return;
      judgeAbout(step, say, 'objects', () => true);
      say.endCase?.();
      judgeAbout(step, say, 'rows', () => true);
      judgeRefused(step, say);
    },
  },
];

function namesFunction(message: string): boolean {
  return /function|udf|jar/i.test(message);
}

function hasTables({ moments }: Ended): boolean {
  return moments.some(({ catalog }) => catalog.tables.some(({ loads = [] }) => loads.length > 0));
}

function judgeRefused(step: SharedDataStep, say: Say): void {
  const { command, outcome } = step;
  if (command.do !== 'restore' || !mustSucceed(step, say, command)) return;
  say.exercised();
  if (outcome.kind === 'refused')
    say.violated('restore refused', `the snapshot is whole and the file is right, but: ${outcome.message}`);
}

function judgeAbout(
  step: SharedDataStep,
  say: Say,
  about: 'objects' | 'rows',
  concerns: (ended: Ended) => boolean,
): void {
  const ended = restoreToJudge(step, say);
  if (ended === undefined || !concerns(ended)) return;
  say.exercised();
  if (about === 'rows' && !hasKeptData(step, ended)) say.skipped?.(UNKEPT_DATA);
  for (const difference of restoredDifferences(step, ended)) {
    if (difference.about !== about) continue;
    say.violated(difference.kind, `after the restore of ${ended.source}: ${difference.message}`);
  }
}

/** A cluster that fits its snapshot must, as in StarRocks, fit one of the moments before the job left INITIALIZING. */
function judgeEarly(step: SharedDataStep, say: Say): void {
  const ended = knownRestore(step);
  const capture = ended === undefined ? undefined : Restores.captureOf(step.story, ended.source);
  if (ended === undefined || capture?.later === undefined || restoredDifferences(step, ended).length > 0) return;
  const [late] = differencesOf(step.after.catalog, capture.moments, comparing(step, ended));
  if (late !== undefined)
    say.violated(
      'captured late',
      `${ended.source} holds a moment after its job had left INITIALIZING: ${late.message}`,
    );
}

/** What was lost by the last restore never comes back, and what is written after it is what is read. */
function judgeLost(step: SharedDataStep, say: Say): void {
  const { command, outcome, after, story } = step;
  if (story.generation === 0 || !leaderAnswers(step) || isUnsettled(say, step)) return;
  for (const { name, loads = [] } of story.lost.size === 0 ? [] : after.catalog.tables) {
    const lost = loads.find((load) => story.lost.has(load) && !(command.do === 'writeTable' && command.load === load));
    if (lost !== undefined)
      say.violated(
        'rows from after the capture',
        `${name} shows ${lost}, which is not in the snapshot that was restored`,
      );
  }
  if (command.do !== 'writeTable' || outcome.kind !== 'loaded' || outcome.status !== 'VISIBLE') return;
  const written = tableNamed(after.catalog, command.table);
  if (written?.loads?.includes(command.load) === false)
    about(say, { load: command.load, table: command.table }).violated(
      'rows lost',
      `${command.load} was answered as visible after a restore, but ${command.table} lacks it`,
    );
}

/** Loads that are certain to have been committed at the capture, with the paths of their tables. */
function watchCommitted(): Watcher<SharedDataStep> {
  const waiting = new Map<string, string>();
  /** The generations of the cluster in which loads may wait for ever, and so in their snapshots. */
  const blocked = new Set<number>();
  let sinceMs = 0;
  return (step, say) => {
    const { command, after, afterMs, story } = step;
    if (command.do === 'restore') waiting.clear();
    const restoration = Restores.endedIn(step);
    if (restoration !== undefined) {
      const ended = restoreToJudge(step, say);
      const isBlocked = ended === undefined || blocked.has(restoration.generation) || mayBlockLoads(step, ended);
      if (isBlocked) blocked.add(story.generation + Number(command.do === 'restore'));
      for (const [load, path] of ended === undefined ? [] : certain(step, ended))
        if (ended !== undefined && !mayNeverPublish(say, step, ended, isBlocked)) waiting.set(load, path);
    }
    if (restoration !== undefined || !canPublish(step)) sinceMs = afterMs;
    if (after.isUp) judgeWaiting(step, say, waiting, afterMs - sinceMs);
  };
}

const mayNeverPublish = excuses<[SharedDataStep, Ended, boolean]>({
  [UNKEPT_DATA]: (step, ended) => !hasKeptData(step, ended),
  'an earlier load may block the table': (_step, _ended, isBlocked) => isBlocked,
  'the data has moved': (_, { volumes, moments }) =>
    [...movedBy(volumes, moments[0]?.catalog.volumes ?? []).values()].some(({ from, to }) => from !== to),
});

/** Judges the loads that have become visible or are overdue, and forgets them. */
function judgeWaiting(step: SharedDataStep, say: Say, waiting: Map<string, string>, waitedMs: number): void {
  for (const [load, path] of waiting) {
    const table = tableOf(step, step.after.catalog, load, path);
    const isMissing = table?.loads?.includes(load) === false;
    if (isMissing && waitedMs <= jobBoundMs(step)) continue;
    waiting.delete(load);
    if (table?.loads === undefined) say.skipped?.('the table is gone or cannot be read');
    else say.exercised();
    if (isMissing)
      about(say, { load, table: table.name }).violated(
        'committed load lost',
        `${load} was committed into ${table.name} at the capture, but is not visible`,
      );
  }
}

/** Whether a restore brings back committed loads whose data may be gone. Later loads wait behind those, also in later snapshots. */
function mayBlockLoads(step: SharedDataStep, ended: Ended): boolean {
  if (hasKeptData(step, ended)) return false;
  return step.story.hadLoadJobs || ended.moments.some(({ committed, possible }) => committed.size + possible.size > 0);
}

function certain(step: SharedDataStep, { moments }: Ended): readonly (readonly [load: string, path: string])[] {
  const [first, ...others] = moments;
  if (first === undefined) return [];
  return [...first.committed].filter(([load, path]) =>
    [first, ...others].every(({ committed, catalog }) => {
      const table = tableOf(step, catalog, load, path);
      return table !== undefined && (committed.has(load) || table.loads?.includes(load) === true);
    }),
  );
}

/** The table into which a load went. Several tables may have the same path. */
function tableOf(
  { story }: SharedDataStep,
  { tables }: CatalogView,
  load: string,
  path: string,
): SharedTableView | undefined {
  return tables.find((table) => table.path === path && table.name === story.written.get(load));
}
