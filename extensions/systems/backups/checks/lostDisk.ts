/**
 * Gives the table of a compose file its row for the loss of the database's disk: what a restore of the newest backup has
 * lacked, and how long it has taken. This checker reads the history and reports no violation.
 */

import { counted } from '../../../../model/util/words.ts';
import type { Checker } from '../../history/checker.ts';
import { seconds } from '../../history/run.ts';
import { cell, costsOf, harms, type RowCells, timeCell, UNBOUNDED } from '../../stores/checks/costs/cells.ts';
import { LOST_DISK } from '../../stores/checks/costs/lostDisk.ts';
import { MACHINE_LOSS } from '../../stores/driver/budget.ts';
import type { ComparedSnapshot, Recovery } from '../driver.ts';
import { observed } from '../observations.ts';
import { Repository } from './repository.ts';
import { Runs } from './runs.ts';

function withoutBackup(damaged: ComparedSnapshot | undefined, lines: readonly number[]): RowCells {
  const why = damaged?.isOnSourceDisk ? 'the backups lie on that disk' : 'no backup restores';
  const lost = damaged?.isIncomplete
    ? cell('unknown: the restored database differs from the saved one', harms.unknownLoss, ...lines)
    : cell(`everything: ${why}`, harms.everything, ...lines);
  return {
    lost,
    stalled: cell('until it is set up again', UNBOUNDED, ...lines),
    back: cell('needs another backup', UNBOUNDED, ...lines),
  };
}

/** The kit's own load says nothing of how old a real backup is, so the cell of the loss names no time. */
function withBackup({ ms, megabytes, lostWrites, replaysLog }: Recovery, lines: readonly number[]): RowCells {
  const since = replaysLog ? 'everything since the last archived log' : 'everything since the last backup';
  const sentence = `${counted(lostWrites, 'acknowledged write')} could not be read after the restore`;
  const loss = { text: since, harm: harms.everything - 1, evidence: { lines, sentence } };
  const size = megabytes > 0 ? `${megabytes} MB` : 'a few writes';
  return {
    lost: { ...(lostWrites === 0 ? cell('none', 0, ...lines) : loss), writes: { atLeast: lostWrites } },
    stalled: timeCell(cell(`at least ${seconds(ms)}`, ms, ...lines), ms),
    back: timeCell(cell(`by a restore: ${seconds(ms)} for ${size}`, UNBOUNDED + ms, ...lines), ms),
  };
}

/** The row comes from the run under load, or from a first run after which nothing restores. */
export const lostDisk: Checker = (context) => {
  const runs = context.view(Runs);
  const repository = context.view(Repository);
  return (event, line) => {
    if (!observed.listing.in(event)?.isAtRest) return;
    const { disturbance, line: began } = runs.latest;
    const isUnderLoad = disturbance?.do === 'breakSource' && disturbance.fault === 'changing';
    if (!isUnderLoad && repository.finished > 0) return;
    const [newest] = repository.restorable.toSorted((one, other) => (other.version ?? 0) - (one.version ?? 0));
    const lines = [began, line];
    const row = newest?.recovery ? withBackup(newest.recovery, lines) : withoutBackup(repository.damaged, lines);
    context.incident(LOST_DISK, costsOf(row), { fault: MACHINE_LOSS });
  };
};
