import type { SessionAnswer } from '../../../fixtures/runs/session.ts';
import { heardAtMs, type SeenBackend } from './backends.ts';
import type { LooseLine } from './errorLines.ts';
import { has, latestIn, rowsWith, type Sheet } from './sheets.ts';
import type { Statistic } from './statistic.ts';
import type { SeenReplica, SeenTablet } from './tablets.ts';

/* The answers in a text are of different moments. They are taken to stand in the order in which they were given. */

interface Shown {
  readonly sheets: readonly Sheet[];
  readonly backends: readonly SeenBackend[];
  readonly tablets: ReadonlyMap<number, SeenTablet>;
  readonly statistic: Statistic;
}

/** The answers of which the text itself shows that the cluster has changed since. */
export function outdatedIn(
  shown: Shown,
  answers: readonly SessionAnswer[],
  loose: readonly LooseLine[],
): ReadonlySet<Sheet> {
  const done = [
    ...answers.flatMap(({ line, sql: text = '', error }) => (error === undefined ? [{ line, text }] : [])),
    ...loose,
  ];
  const lastLine = (pattern: RegExp): number =>
    done.reduce((last, { line, text }) => (pattern.test(text.slice(0, 300)) ? Math.max(last, line) : last), 0);
  const [changed, configured] = [Math.max(lastLine(change), changeOfBackends(shown)), lastLine(configuration)];
  return new Set([
    ...shown.sheets.filter((sheet) => sheet.line < (has(sheet, 'Key', 'Value') ? configured : changed)),
    ...contradicted(shown),
    ...oldBackends(shown),
  ]);
}

const change =
  /(?:^|[>;"`])\s*(?:ALTER\s+(?:SYSTEM|TABLE)|CANCEL\s+(?:DECOMMISSION|ALTER)|ADMIN\s+(?:SET\s+REPLICA|REPAIR)|(?:DROP|TRUNCATE|RECOVER)\s+(?:TABLE|DATABASE|PARTITION)|RESTORE\s+SNAPSHOT)\b|\b(?:start|stop)_be\.sh|\b(?:systemctl|docker) (?:start|stop|restart)|\bkubectl (?:delete|scale|rollout)/i;
const configuration = /(?:^|[>;"`])\s*ADMIN\s+SET\s+FRONTEND\b/i;

/** The line of the latest list of backends that differs from the one before it. */
function changeOfBackends({ sheets }: Shown): number {
  const lists = sheets.filter((sheet) => has(sheet, 'BackendId', 'Alive'));
  return lists.findLast((list, nth) => differ(lists[nth - 1] ?? list, list))?.line ?? 0;
}

function differ(before: Sheet, after: Sheet): boolean {
  const statesIn = ({ rows }: Sheet) =>
    new Map(
      rows.map((row) => [row.id('BackendId'), `${row.flag('Alive')} ${row.flag('SystemDecommissioned') === true}`]),
    );
  const [old, present] = [statesIn(before), statesIn(after)];
  if (before.isComplete && after.isComplete && old.size !== present.size) return true;
  return [...present].some(([id, state]) => (old.get(id) ?? state) !== state);
}

/** Of two answers that cannot both be true, the upper one. */
function contradicted({ backends, tablets, statistic }: Shown): ReadonlySet<Sheet> {
  const list = backends[0]?.row.sheet;
  const byId = new Map(backends.map((backend) => [backend.id, backend]));
  const wellAt =
    statistic.tablets !== undefined && statistic.unhealthy === 0 ? (statistic.rows[0]?.sheet.line ?? 0) : 0;
  const isDenied = ({ backendId, liveness, row }: SeenReplica): boolean => {
    const backend = byId.get(backendId);
    if (backend === undefined) return liveness === 'alive' && list?.isComplete === true;
    if (liveness === 'unavailable') return backend.alive && !backend.decommissioned && row.flag('IsBad') === false;
    return liveness === (backend.alive ? 'dead' : 'alive');
  };
  const found = new Set<Sheet>();
  for (const { sheet, replicas } of tablets.values()) {
    if (list !== undefined && has(list, 'Alive') && replicas.some(isDenied))
      found.add(list.line < sheet.line ? list : sheet);
    if (sheet.line < wellAt && replicas.some(({ bad, lastFailedVersion }) => bad || lastFailedVersion > 0))
      found.add(sheet);
  }
  return found;
}

/** Longer than it takes to run the statements of one text. */
const SITTING_MS = 1_800_000;

/** The list of backends, if another answer has a much later time. Logs and SELECT may have another time zone than SHOW. */
function oldBackends({ sheets, backends }: Shown): readonly Sheet[] {
  const living = backends.filter(({ alive }) => alive);
  const times = ['LastHeartbeat', 'LstFailedTime', 'LstVisit'];
  const heardMs = heardAtMs(living) ?? Number.POSITIVE_INFINITY;
  const latestMs = latestIn(rowsWith(sheets, times.join('|')), ...times) ?? 0;
  return latestMs - heardMs > SITTING_MS ? living.slice(0, 1).map(({ row }) => row.sheet) : [];
}
