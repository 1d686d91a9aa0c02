import type { Observation } from '../../adapters/adapter.ts';
import type { LoadRow } from '../../model/views/replication.ts';
import {
  Cluster,
  Faults,
  Limits,
  Loads,
  leastBytesOf,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
  whenBytesAreKnown,
} from '../questions/index.ts';
import { shareOf } from './moves.ts';

/** Shares of a disk, well beyond the usual thresholds of releases: one above 0.5, and 0.1 between two. */
const shares = { full: 0.6, empty: 0.2, smallTablet: 0.02 };
/** Three rounds of the balancer. */
const PATIENCE_MS = 65_000;

/** A full backend among empty ones is relieved, however even the numbers of replicas are (LB-19). */
export function watchFullDisks(): Watcher {
  let [sinceMs, untilMs] = [0, 0];
  return whenBytesAreKnown((step, say) => {
    const { before, after } = step;
    const full = isFreeToMove(step) ? onlyFullIn(after) : undefined;
    if (full === undefined || !canGiveToAll(step, full)) return;
    [sinceMs, untilMs] = [untilMs === before.nowMs ? sinceMs : before.nowMs, after.nowMs];
    if (untilMs - sinceMs < PATIENCE_MS) return;
    const backend = `${Cluster.backendName(after, full.BeId)} is ${Math.round(100 * shareOf(full))} % full`;
    say.violated(
      'full backend not relieved',
      `${backend} and the others are nearly empty, but no move was picked in ${PATIENCE_MS / 1000} s`,
    );
  })();
}

function isFreeToMove(step: Step): boolean {
  const { command, ledger, after } = step;
  const isUsual =
    [...ledger.config.keys()].every((name) => name.endsWith('disable_balance')) && !Limits.isBalancingOff(ledger);
  return isUsual && Faults.isQuiet(command) && Tasks.allIn(after).length === 0 && !Loads.areUnfinished(step);
}

/** Only among available backends with one disk each, all of one size. */
function onlyFullIn({ backends, load: { HDD: rows } }: Observation): LoadRow | undefined {
  const [full, ...others] = rows.toSorted((one, other) => shareOf(other) - shareOf(one));
  const isPlain = backends.every(({ alive, decommissioned, disks }) => alive && !decommissioned && disks.length === 1);
  if (full === undefined || !isPlain || others.length === 0 || shareOf(full) < shares.full) return undefined;
  return others.every((row) => row.Available && row.Capacity === full.Capacity && shareOf(row) < shares.empty)
    ? full
    : undefined;
}

function canGiveToAll(step: Step, { BeId, Capacity }: LoadRow): boolean {
  const { after } = step;
  const movable = Cluster.allTablets(after).filter((tablet) => {
    const share = leastBytesOf(step, tablet) / Capacity;
    return (
      share > 0 &&
      share < shares.smallTablet &&
      Tablets.rowOn(tablet, BeId) !== undefined &&
      Tablets.isHealthy(tablet, after)
    );
  });
  return after.load.HDD.every(
    (to) => to.BeId === BeId || movable.some((tablet) => Tablets.rowOn(tablet, to.BeId) === undefined),
  );
}
