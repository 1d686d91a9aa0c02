import type { DiskFault } from '../../../../model/commands/unmodelled.ts';
import { diskFaultOf, isAt, type Place, placeName } from '../model/operations.ts';
import type { Seen, Step } from '../model/steps.ts';
import { type Check, hasSent } from './check.ts';
import { bothOn, type TabletHistory, taskNames } from './history.ts';

/** A replica has the version that it has acknowledged, also with the task that the fault has followed. */
export function keptThrough(fault: DiskFault): Check {
  return function* (step, history) {
    if (step.operation.do !== 'kill' || step.operation.by !== fault) return;
    for (const place of bothOn(step.operation)) {
      const after = step.replicas.find((each) => isAt(each, place));
      const [owed, work, name] = [
        acknowledgedBy(place, step, history),
        lostWork(place, after, history),
        placeName(place),
      ];
      if (after?.query?.status === 'failed' && work !== 'load')
        yield {
          kind: 'task leaves an unreadable replica',
          message: `after a ${work} and the restart, ${name} reports version ${after.version}, but a query fails: ${after.query.message}`,
        };
      else if (owed > 0 && !hasSent(step, place, 'drop'))
        yield (after?.version ?? 0) >= owed || {
          kind: `${work} taken back`,
          message: `${name} has acknowledged version ${owed}, but after the restart it ${after ? `has version ${after.version}` : 'is gone'}`,
        };
    }
  };
}

/** Rows that a replica had acknowledged before a power loss are there when their publication comes. */
export const keptWrites: Check = function* (step, history) {
  for (const replica of step.replicas) {
    const { exposed, passedOn, published } = history.of(replica);
    const skipped = published.has(replica.version + 1) ? history.loadAt(replica.version + 1) : undefined;
    const load = [skipped, refusedLoad(replica, step, history)].find((each) => each !== undefined && exposed.has(each));
    if (load !== undefined)
      yield {
        kind: `unpublished load lost${passedOn.has(load) ? ' on a replica that was sent no rows' : ''}`,
        message: `${placeName(replica)} has acknowledged the rows of load ${load} before a power loss, but cannot publish them`,
      };
  }
};

/** The load whose publication has failed, although the replica had stored it and had no gap. */
function refusedLoad(
  replica: Seen,
  { operation, exchanges: [first] }: Step,
  history: TabletHistory,
): number | undefined {
  if (operation.do === 'race' || first?.request.do !== 'publish' || first.answer.status !== 'failed') return undefined;
  const { on, load, version = 0 } = first.request;
  const isDue = on === replica.on && history.before(replica)?.hasGap === false && replica.version < version;
  return isDue && !replica.hasGap && history.of(replica).stored.has(load) ? load : undefined;
}

/** The check for every step but those with these faults. */
export function unless(...faults: readonly DiskFault[]): (check: Check) => Check {
  return (check) => (step, history) =>
    faults.some((each) => each === diskFaultOf(step.operation)) ? [] : check(step, history);
}

/** 0 for a replica that was not there, or that a schema change had not filled yet. */
function acknowledgedBy(place: Place, { exchanges }: Step, history: TabletHistory): number {
  const claims = exchanges.flatMap(({ answer }) => answer.claims ?? []).filter((each) => isAt(each, place));
  const before = history.before(place);
  const reported = before?.query === undefined ? 0 : before.version;
  const next = reported > 0 && history.of(place).published.has(reported + 1) ? reported + 1 : 0;
  return Math.max(reported, next, ...claims.map(({ version }) => version));
}

/** The cause is part of the kind, so that a known bug of clones cannot excuse a load that was not synced. */
function lostWork(place: Place, after: Seen | undefined, history: TabletHistory): string {
  const { tasksSinceLoad, loadedVersion } = history.of(place);
  const task = Object.values(taskNames).find((each) => tasksSinceLoad.has(each));
  // These give up what the loads were written to.
  if (task === taskNames.migrate || task === taskNames.alter) return task;
  return task === undefined || (after?.version ?? 0) < loadedVersion ? 'load' : task;
}
