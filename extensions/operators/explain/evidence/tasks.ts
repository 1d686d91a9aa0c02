import type { Profile } from '../../../../model/profile.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { shownTimeoutMs } from '../../../../properties/operations/index.ts';
import { has, latestIn, type Row, type Sheet } from './sheets.ts';

/** A task of the tablet scheduler, as one of its three lists shows it. */
export interface SeenTask {
  readonly row: Row;
  readonly tabletId: number;
  readonly isMove: boolean;
  readonly status: string;
  readonly state: string;
  readonly message: string;
  readonly destination: number | undefined;
  /** For how long its clone has run at least; undefined when it has none. */
  readonly ranMs: number | undefined;
  readonly timeoutMs: number | undefined;
  /** How long before the latest moment of the text it has ended; 0 while it has not. */
  readonly agoMs: number;
  readonly ageMs: number;
}

export type TaskList = 'pending' | 'running' | 'history';

/** What the text tells of the scheduler. */
export interface Scheduler {
  /** By tablet, the oldest first. */
  readonly tasks: ReadonlyMap<number, readonly SeenTask[]>;
  /** The lists that were shown, each in its latest answer. */
  readonly lists: ReadonlyMap<TaskList, Sheet>;
}

const moments = ['Create', 'LstSched', 'LstVisit', 'Finished'];
const inOrder: readonly TaskList[] = ['history', 'pending', 'running'];

/** @param backends the list of backends, whose heartbeats tell the time. */
export function schedulerIn(sheets: readonly Sheet[], backends: Sheet | undefined, profile: Profile): Scheduler {
  const lists = new Map(sheets.flatMap((sheet) => listsIn(sheet).map((list) => [list, sheet] as const)));
  const shown = [...new Set(inOrder.flatMap((list) => lists.get(list) ?? []))];
  const heartbeatMs = latestIn(backends?.rows ?? [], 'LastHeartbeat') ?? -Infinity;
  const ownMs = shown.map(({ rows }) => latestIn(rows, ...moments) ?? -Infinity);
  const latestMs = Math.max(heartbeatMs, ...ownMs);
  const tasks = shown.flatMap((sheet, nth) => {
    // An answer further down may have been given hours later.
    const isLater = backends !== undefined && backends.line < sheet.line;
    const shownMs = Math.max(ownMs[nth] ?? 0, isLater ? heartbeatMs : -Infinity);
    return sheet.rows.flatMap((row) => taskIn(row, shownMs, latestMs, profile) ?? []);
  });
  // One answer may have all three lists, and a history may begin with its newest task.
  const ended = tasks.filter((task) => !isOpen(task)).sort((one, other) => other.agoMs - one.agoMs);
  const byTablet = [...grouped([...ended, ...tasks.filter(isOpen)], ({ tabletId }) => tabletId)];
  return { tasks: new Map(byTablet.map(([id, own]) => [id, withoutUntried(own)])), lists };
}

/** Releases cancel a task that cannot start, and queue the next at once (scheduler.md#task-states). Until that is tried, the reason stands. */
function withoutUntried(tasks: readonly SeenTask[]): readonly SeenTask[] {
  const [before, last] = [tasks.at(-2), tasks.at(-1)];
  const wasRefused =
    before?.state === 'CANCELLED' &&
    before.ranMs === undefined &&
    before.status === last?.status &&
    before.agoMs < 300_000;
  return wasRefused && last.state === 'PENDING' && last.message === '' ? tasks.slice(0, -1) : tasks;
}

function listsIn(sheet: Sheet): readonly TaskList[] {
  const isList = has(sheet, 'TabletId', 'State', 'Type|ErrMsg|DestBe|OrigPrio');
  const named = inOrder.filter((list) => sheet.path === `/cluster_balance/${list}_tablets`);
  if (sheet.rows.length === 0) return named;
  if (has(sheet, 'Item', 'Number'))
    return inOrder.filter((list) =>
      sheet.rows.some((row) => row.text('Item') === `${list}_tablets` && row.id('Number') === 0),
    );
  return isList ? sheet.rows.map((row) => listOf(row.word('State') ?? '')) : [];
}

function listOf(state: string): TaskList {
  return inOrder.find((list) => list === state.toLowerCase()) ?? 'history';
}

function taskIn(row: Row, shownMs: number, latestMs: number, profile: Profile): SeenTask | undefined {
  const [tabletId, state] = [row.id('TabletId'), row.word('State')];
  if (tabletId === undefined || state === undefined) return undefined;
  const [startedMs, finishedMs, timeout] = [row.moment('LstSched'), row.moment('Finished'), row.id('Timeout') ?? 0];
  const hasClone = state !== 'PENDING' && timeout > 0 && startedMs !== undefined;
  return {
    row,
    tabletId,
    isMove: row.text('Type') === 'BALANCE',
    status: row.word('Status') ?? '',
    state,
    message: row.text('ErrMsg') ?? '',
    destination: row.id('DestBe'),
    ranMs: hasClone ? (finishedMs ?? shownMs) - startedMs : undefined,
    timeoutMs: hasClone ? shownTimeoutMs(timeout, profile) : undefined,
    agoMs: finishedMs === undefined ? 0 : latestMs - finishedMs,
    ageMs: latestMs - (row.moment('Create') ?? latestMs) || 0,
  };
}

/** Whether it waits or runs. */
export function isOpen({ state }: SeenTask): boolean {
  return listOf(state) !== 'history';
}

/** Whether its message begins with this reason of the model. Releases put blanks elsewhere, and add details. */
export function says({ message }: SeenTask, reason: string): boolean {
  const letters = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  return letters(message.slice(0, 2 * reason.length)).startsWith(letters(reason));
}

export function allTasks({ tasks }: Scheduler): readonly SeenTask[] {
  return [...tasks.values()].flat();
}

/** Whether a task has waited for six hours. Then no end of any work can be told. */
export function isStalled(scheduler: Scheduler): boolean {
  return allTasks(scheduler).some(({ state, ageMs }) => state === 'PENDING' && ageMs > 6 * 3_600_000);
}
