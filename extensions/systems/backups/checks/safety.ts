/**
 * Checks in the history of a backup job that the snapshots which must stay (SN-2) and all that are listed (SP-3) can be
 * restored. It also checks that a run which reports success has made a snapshot (SN-25), and that the job changes
 * neither its source nor the objects of other jobs (SP-10).
 */

import type { Checker } from '../../history/checker.ts';
import { seconds } from '../../history/run.ts';
import type { Backups } from '../driver.ts';
import { observed, waits } from '../observations.ts';
import { BackupFindings, RESTORE_KIND } from './findings.ts';
import { Repository } from './repository.ts';
import { Runs } from './runs.ts';

/** Beside a running job a listing may be torn, but not so many in a row within a part of one interval. */
const CERTAIN_LISTINGS = 4;

/** SN-2 and SP-3: the snapshots that must stay, and all that are offered, can be restored. */
export const safety =
  ({ intervalMs }: Backups): Checker =>
  (context) => {
    const [findings, repository] = [context.view(BackupFindings), context.view(Repository)];
    let flawedListings = 0;
    return (event) => {
      const listing = observed.listing.in(event);
      const hasLasted = event.type === 'waited' && event.for === waits.soundListing && event.isLate;
      if (!listing && !hasLasted) return;
      const violations = repository.violations();
      if (listing) flawedListings = violations.length > 0 ? flawedListings + 1 : 0;
      if (listing && repository.finished > 0) for (const property of ['SN-2', 'SP-3']) context.checked(property);
      if (listing?.isAtRest === false) return;
      // A called job is listed in motion only while it is stuck, and its fault may hinder a restore too.
      const isLate = hasLasted && (intervalMs === undefined || flawedListings < CERTAIN_LISTINGS);
      for (const violation of violations) findings.fail({ ...violation, ...(isLate && { isLate }) });
    };
  };

/** SN-2: a repository that had a snapshot can still be read. */
export const readability: Checker = (context) => {
  const [findings, repository] = [context.view(BackupFindings), context.view(Repository)];
  let last: { readonly isAnswered: boolean; readonly error?: string | undefined } = { isAnswered: true };
  return (event, line, call) => {
    if (event.type === 'call' && event.method === 'list') last = { isAnswered: false };
    if (event.type === 'answer' && call?.method === 'list') last = { isAnswered: true, error: event.error };
    if (event.type !== 'waited' || event.for !== waits.listing || repository.finished === 0) return;
    if (last.isAnswered && last.error === undefined) return;
    const message = `no backup can be restored: for ${seconds(event.ms)}, the listing ${last.isAnswered ? `failed: ${last.error}` : 'did not end'}`;
    findings.fail({
      property: 'SN-2',
      kind: 'repository cannot be read',
      message,
      isLate: !last.isAnswered,
      lines: [repository.line, line],
    });
  };
};

/** SP-3: a restore that reports success has given the whole backup, also after a fault. */
export const restores: Checker = (context) => {
  const findings = context.view(BackupFindings);
  return (event, line) => {
    const { id, problem } = observed.restore.in(event) ?? {};
    if (id !== undefined) context.checked('SP-3');
    if (problem === undefined) return;
    const message = `the restore of ${id} reports success, but ${problem}`;
    findings.fail({ property: 'SP-3', kind: RESTORE_KIND, message, lines: [line] });
  };
};

/** SN-25: success means a snapshot. */
export const success: Checker = (context) => {
  const [runs, repository] = [context.view(Runs), context.view(Repository)];
  const findings = context.view(BackupFindings);
  return (event, line) => {
    const { success: reported, hit, crash, disturbance } = runs.latest;
    if (!observed.listing.in(event)?.isAtRest || reported === undefined || hit?.fault === 'kill' || crash) return;
    if (disturbance?.do === 'breakSource' && disturbance.fault === 'empty') return;
    context.checked('SN-25');
    if (repository.hasLatest) return;
    const problem = repository.damaged?.problem;
    const message = `run ${runs.count} reports success, but has left no snapshot that can be restored; the store holds ${repository.contents}${problem ? `: ${problem}` : ''}`;
    findings.fail({ property: 'SN-25', kind: 'success without a snapshot', message, lines: [reported, line] });
  };
};

/** SP-10: the job changes neither its source nor the objects of others. */
export const ownership: Checker = (context) => {
  const findings = context.view(BackupFindings);
  let foreign = { keys: new Set<string>(), line: 0 };
  return (event, line) => {
    const [keys, request, damage] = [
      observed.neighbour.in(event),
      observed.request.in(event),
      observed.source.in(event),
    ];
    if (keys) foreign = { keys: new Set(keys), line };
    if (damage !== undefined) context.checked('SP-10');
    if (damage)
      findings.fail({
        property: 'SP-10',
        kind: 'source changed',
        message: `the job has changed its source: ${damage}`,
        lines: [line],
      });
    const touched = request?.changed.find((key) => foreign.keys.has(key));
    if (request === undefined || touched === undefined) return;
    const message = `request ${request.number} ${request.kind === 'put' ? 'overwrites' : 'deletes'} ${touched}, which belongs to a neighbour`;
    findings.fail({ property: 'SP-10', kind: "neighbour's object changed", message, lines: [foreign.line, line] });
  };
};
