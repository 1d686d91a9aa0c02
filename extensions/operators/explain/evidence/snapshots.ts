import type { SessionAnswer } from '../../../../fixtures/runs/session.ts';
import { shownLengthMs } from '../../../../model/snapshot/interval.ts';
import { IS_OFF, IS_ON } from '../../../../model/snapshot/switchRules.ts';
import { upMsOf } from './backends.ts';
import type { Evidence } from './evidence.ts';
import { has, lastWith, latestIn, type Row, rowsWith, type Sheet } from './sheets.ts';

/** The evidence, and what the views of snapshots tell. */
export interface Snapshots extends Evidence {
  /** The oldest first; undefined when they were not shown. */
  readonly jobs: readonly Row[] | undefined;
  readonly listed: readonly Row[] | undefined;
  readonly status: Row | undefined;
  /** Whether they are switched on, by the status or by the answer to ON or OFF. */
  readonly isOn: boolean | undefined;
  readonly volume: string | undefined;
  /** The other volume that an ON has named, which was refused because they were on already. */
  readonly refusedVolume: string | undefined;
  /** For how long no frontend that may lead has started anew. A leader that loses its role ends, so there was no other meanwhile. */
  readonly steadyMs: number | undefined;
  readonly newest: Row | undefined;
  /** It is at least so late. */
  readonly nowMs: number;
  /** Whether something else than these views tells the time. */
  readonly hasClock: boolean;
  /** How much later than that it is if the heartbeats have the time zone of these views. */
  readonly slackMs: number;
  readonly intervalMs: number;
  readonly isIntervalShown: boolean;
}

export const intervalName = 'automated_cluster_snapshot_interval_seconds';

/** Where SHOW has a time zone of its own, its times may lie so far from those of the views of snapshots (statements.md#answers). */
export const ZONES_MS = 20 * 3_600_000;

const ofJobs = 'CREATED_TIME|FINISHED_TIME|ERROR_MESSAGE';

/** Undefined when the text has nothing about snapshots. */
export function snapshotsIn(evidence: Evidence): Snapshots | undefined {
  const { answers, sheets, config, settings } = evidence;
  const jobs = rowsOf(sheets, 'cluster_snapshot_jobs', 'SNAPSHOT_NAME|JOB_ID', 'STATE', ofJobs);
  const listed = rowsOf(sheets, 'cluster_snapshots', 'SNAPSHOT_NAME', 'SNAPSHOT_TYPE|STORAGE_PATH|STORAGE_VOLUME');
  const status = rowsWith(sheets, 'Enabled', 'LastSnapshotTime|Interval').at(-1);
  const isOn = switchIn(answers, status);
  if (jobs === undefined && listed === undefined && isOn !== false && status === undefined) return undefined;
  const ownMs = latestIn([...(jobs ?? []), ...(listed ?? [])], 'CREATED_TIME', 'FINISHED_TIME') ?? -Infinity;
  const clockMs = clockIn(evidence);
  const shownMs = shownLengthMs(status?.text('Interval') ?? '');
  const isIntervalShown = shownMs !== undefined || settings.has(intervalName);
  const [last, before] = [-1, -2].map((nth) => jobs?.at(nth)?.moment('CREATED_TIME'));
  const seenMs = last === undefined || before === undefined || isIntervalShown ? 0 : last - before;
  return {
    ...evidence,
    jobs,
    listed,
    status,
    isOn,
    ...volumesIn(evidence),
    steadyMs: steadyMsIn(sheets),
    newest: listed === undefined ? jobs?.findLast((row) => row.text('STATE') === 'FINISHED') : listed.at(-1),
    nowMs: Math.max(ownMs, clockMs),
    hasClock: Number.isFinite(clockMs) && clockMs >= ownMs,
    slackMs: Math.max(0, Math.max(0, clockIn(evidence, 0)) - Math.max(ownMs, clockMs)),
    intervalMs: shownMs ?? Math.max(config.snapshotIntervalMs, seenMs),
    isIntervalShown,
  };
}

/** Releases without a status tell it only by taking or refusing ON and OFF. The latest answer counts. */
function switchIn(answers: readonly SessionAnswer[], status: Row | undefined): boolean | undefined {
  const later = answers.filter(({ line }) => line > (status?.sheet.line ?? 0));
  return later.map(switchAfter).findLast((isOn) => isOn !== undefined) ?? status?.flag('Enabled');
}

function switchAfter({ sql = '', error, ok }: SessionAnswer): boolean | undefined {
  if (error !== undefined) return [true, false].find((isOn) => error.message.includes(isOn ? IS_ON : IS_OFF));
  const [, wanted] = /^ADMIN\s+SET\s+AUTOMATED\s+CLUSTER\s+SNAPSHOT\s+(ON|OFF)\b/i.exec(sql) ?? [];
  return wanted === undefined || ok !== true ? undefined : wanted.toUpperCase() === 'ON';
}

function volumesIn({ sheets, answers }: Evidence) {
  const named = (wanted: readonly SessionAnswer[]) =>
    wanted.flatMap(({ sql = '' }) => /\bSNAPSHOT\s+ON\s+STORAGE\s+VOLUME\s+`?(\w+)/i.exec(sql)?.[1] ?? []).at(-1);
  const shown = rowsWith(sheets, 'StorageVolume|STORAGE_VOLUME').at(-1)?.word('StorageVolume', 'STORAGE_VOLUME');
  const volume = named(answers.filter(({ ok }) => ok)) ?? shown;
  const refused = named(answers.filter(({ error }) => error?.message.includes(IS_ON)));
  return { volume, refusedVolume: refused === volume ? undefined : refused };
}

function steadyMsIn(sheets: readonly Sheet[]): number | undefined {
  const sheet = lastWith(sheets, 'Role', 'StartTime', 'LastHeartbeat');
  const rows = sheet?.isWhole === true ? sheet.rows.filter((row) => row.text('Role') !== 'OBSERVER') : [];
  const upMs = Math.min(...rows.map((row) => (row.flag('Alive') ? upMsOf(row) : Number.NaN)));
  return Number.isFinite(upMs) ? upMs : undefined;
}

/** A client prints no columns where there is no row, so that only the statement tells whose answer that is. */
function rowsOf(sheets: readonly Sheet[], table: string, ...columns: readonly string[]): readonly Row[] | undefined {
  const isEmpty = ({ rows, isWhole, sql = '' }: Sheet) =>
    rows.length === 0 && isWhole && sql.toLowerCase().split(/\W/).includes(table);
  const sheet = sheets.findLast((each) => has(each, ...columns) || isEmpty(each));
  const rows = /\bDESC\b/i.test(sheet?.sql ?? '') ? sheet?.rows.toReversed() : sheet?.rows;
  return rows?.toSorted(byAge);
}

/** The older first; 0 where the rows do not tell. A name ends with the time in UTC, which orders but does not fit the clock. */
export function byAge(one: Row, other: Row): number {
  const [own = [], others = []] = [one, other].map((row) =>
    [row.moment('CREATED_TIME'), /_(\d{13})$/.exec(row.text('SNAPSHOT_NAME') ?? '')?.[1], row.id('JOB_ID')].map(Number),
  );
  return own.map((key, nth) => key - Number(others[nth])).find(Boolean) ?? 0;
}

function clockIn({ sheets, config }: Evidence, zonesMs = ZONES_MS): number {
  const clocks = sheets.flatMap(({ names, rows }) =>
    names.flatMap((name) => (/^(?:now|current_timestamp|localtime)/i.test(name) ? (latestIn(rows, name) ?? []) : [])),
  );
  const heartbeatMs = latestIn(rowsWith(sheets, 'LastHeartbeat'), 'LastHeartbeat') ?? -Infinity;
  return clocks.at(-1) ?? heartbeatMs - (config.showsTimesIn === 'session' ? 0 : zonesMs);
}
