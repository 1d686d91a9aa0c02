import { memoized } from '../../../../model/util/memo.ts';
import {
  type Evidence,
  has,
  isDiskless,
  momentIn,
  numbersIn,
  type Row,
  type SeenBackend,
  type Sheet,
  sharesData,
  upMsOf,
  ZONES_MS,
} from '../evidence/index.ts';
import { advised, type Problem, quotesOf, uncertain, unknownOutlook } from '../problem.ts';
import { agreeing, backendsThat, durationText, idsOf } from '../words.ts';

/* Backends that answer their heartbeat, while their other connections fail. */

export const blocklisted = {
  cause: 'backend-blocklisted',
  harm: 'unreadable',
  why: 'A frontend puts a node on its blocklist when a query cannot reach it, even while its heartbeat works. The kit has no rules for why it cannot.',
  outlook: uncertain('It leaves the list once it can be reached steadily, unless an operator has put it there.'),
  remedies: advised(
    'check that every frontend reaches its BrpcPort, BePort and HttpPort, and whether it has restarted or is overloaded',
  ),
} as const satisfies Partial<Problem>;

export function blocklistProblems({ sheets }: Evidence): readonly Problem[] {
  const rows =
    sheets.findLast((sheet) => has(sheet, 'AddBlackListType') || /\bBLACKLIST$/i.test(sheet.sql ?? ''))?.rows ?? [];
  const backends = numbersIn(rows, 'BackendId', 'ComputeNodeId');
  const what = `${backendsThat(backends, 'is')} on the blocklist`;
  const quotes = quotesOf(rows, 'BackendId|ComputeNodeId|AddBlackListType|LostConnectionTime');
  return backends.length === 0 ? [] : [{ ...blocklisted, what, quotes, backends }];
}

/** A report is due every minute, so there have been several by then. A busy leader may be further behind. */
export const REPORTED_MS = 300_000;
const LATE_MS = 3 * REPORTED_MS;

/** Living backends whose reports do not arrive. */
export function reportProblems({ backends: all }: Evidence): readonly Problem[] {
  const silentMs = ({ row }: SeenBackend) => silentMsOf(row, zoneMsOf(row.sheet));
  const silent = all.filter((backend) => backend.alive && silentMs(backend) > LATE_MS);
  // A new leader knows the disks from the journal, and has had no report yet.
  const mayBeNew = silent.every((backend) => reportLagMs(backend.row) === undefined && !isDiskless(backend));
  const backends = idsOf(silent);
  const have = `${backendsThat(backends, 'is')} alive, but ${agreeing(backends.length, 'has')} not reported`;
  const text =
    'check that the backend reaches rpc_port of the leader at the address in SHOW FRONTENDS, and look for failed reports in be.WARNING and fe.log';
  const problem: Problem = {
    cause: 'reports-missing',
    harm: 'weakened',
    what: `${have} for ${durationText(Math.min(...silent.map(silentMs)))}: reports do not reach the leader, or it does not get to them`,
    quotes: quotesOf(silent, 'BackendId|LastStartTime|LastHeartbeat|TotalCapacity|Status'),
    why: 'The leader sends heartbeats to a backend, but reports go the other way. Without them it knows no disk to put replicas on, and does not learn of replicas that are lost.',
    clauses: ['R08'],
    outlook: unknownOutlook,
    remedies: [[{ act: 'other', backends, text }]],
    backends,
  };
  return mayBeNew || sharesData(all) ? [] : [problem];
}

function reportLagMs(row: Row): number | undefined {
  const [, reported] = /lastSuccessReportTabletsTime\W{1,6}(\d[\d :-]{18})/.exec(row.text('Status') ?? '') ?? [];
  const lagMs = Number(row.moment('LastHeartbeat')) - Number(momentIn(reported));
  return Number.isNaN(lagMs) ? undefined : lagMs;
}

/** Since the last report of a backend, or since its start if there was none. */
export function silentMsOf(row: Row, zoneMs: number): number {
  return row.text('Status')?.includes('N/A') ? upMsOf(row) || 0 : (reportLagMs(row) ?? zoneMs) - zoneMs;
}

/** The time of a report is in the zone of the cluster, that of a heartbeat in the zone of the session. */
export const zoneMsOf = memoized(({ rows }: Sheet): number => {
  const lags = rows.flatMap((row) => (row.flag('Alive') ? (reportLagMs(row) ?? []) : []));
  const leastMs = lags.reduce((least, ms) => Math.min(least, ms), Infinity);
  const offsetMs = Math.round(leastMs / 1_800_000) * 1_800_000;
  return Math.abs(offsetMs) <= ZONES_MS && Math.abs(leastMs - offsetMs) < 180_000 ? offsetMs : 0;
});
