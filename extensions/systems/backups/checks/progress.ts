/**
 * Checks in the history of a backup job that the job makes progress while its store works: it finishes new snapshots
 * (SN-1), deletes old ones (SN-4), and cleans up what a failed upload or deletion has left (SN-5).
 */

import { counted } from '../../../../model/util/words.ts';
import type { Checker } from '../../history/checker.ts';
import { seconds } from '../../history/run.ts';
import type { Backups } from '../driver.ts';
import { observed, waits } from '../observations.ts';
import { Retention } from '../retention.ts';
import { BackupFindings } from './findings.ts';
import { Repository } from './repository.ts';
import { Runs } from './runs.ts';

/** A slow machine does not explain so many failed runs in a row, if days have passed between them. */
const CERTAIN_FAILURES = 10;

/** SN-1: new snapshots are finished. */
export const progress: Checker = (context) => {
  const [runs, repository] = [context.view(Runs), context.view(Repository)];
  const findings = context.view(BackupFindings);
  const fail = (how: string, isLate: boolean, ...lines: number[]): void => {
    const message = `no new snapshot is finished although the store works${how}`;
    findings.fail({ property: 'SN-1', kind: 'no new snapshot', message, isLate, isStandstill: true, lines });
  };
  let failures = 0;
  return (event, line) => {
    const { success, failure, disturbance, wasDenied, version } = runs.latest;
    const isUndisturbed = observed.listing.in(event)?.isAtRest && !disturbance && !wasDenied;
    if (isUndisturbed) failures = repository.hasLatest || version === undefined ? 0 : failures + 1;
    if (isUndisturbed && success && !repository.hasLatest) fail('; the job reports success', false, success, line);
    if (event.type !== 'waited') return;
    const waited = ` (waited ${seconds(event.ms)})`;
    if (event.for === waits.end) fail(`${waited}; the job does not end`, true, event.since, line);
    if (event.for !== waits.snapshot) return;
    if (repository.grownAt > event.since) context.checked('SN-1');
    else
      fail(
        `${waited}${failure ? `; the job fails: ${failure}` : ''}`,
        event.isLate && failures < CERTAIN_FAILURES,
        event.since,
        line,
      );
  };
};

/** SN-4, and after a fault SN-5: the store comes down to what may stay. */
export const cleanUp =
  (promises: Backups): Checker =>
  (context) => {
    const [runs, repository] = [context.view(Runs), context.view(Repository)];
    const findings = context.view(BackupFindings);
    const { atMost, days, isTiered, horizonDays } = new Retention(promises);
    const wanted = `at most ${counted(atMost, 'snapshot')}${days && !isTiered ? `, or those of ${counted(days, 'day')}` : ''}`;
    let isAfterFault = false;
    return (event, line) => {
      isAfterFault ||= event.type === 'fault' || observed.run.in(event)?.disturbance !== undefined;
      if (event.type !== 'waited' || event.for !== waits.cleanUp) return;
      const [property, kind] = isAfterFault ? ['SN-5', 'no clean-up after a fault'] : ['SN-4', 'old snapshots stay'];
      if (horizonDays === 0 || repository.hasExpired) context.checked(property);
      isAfterFault &&= repository.needsCleanUp;
      if (!repository.needsCleanUp) return;
      const { failure } = runs.latest;
      const message = `the job should keep ${wanted}, but the store still holds ${repository.contents}${failure ? `; the job fails: ${failure}` : ''}`;
      findings.fail({ property, kind, message, isLate: event.isLate, lines: [repository.line, line] });
    };
  };
