/** The steps that the scripts about replicated tablets share. */

import type { TabletView } from '../../../adapters/adapter.ts';
import { crash, createTable, load } from '../../../model/commands/script.ts';
import { type Profile, profiles } from '../../../model/profile.ts';
import type { Command, CreateTable, Outcome } from '../../../model/scenario.ts';
import { Cluster, Limits, settleMs, Tablets, Tasks } from '../../../properties/questions/index.ts';
import { offeredTable } from '../walking/design.ts';
import type { Attempt } from './attempt.ts';
import { ObstacleError, type Script } from './definition.ts';
import { answerText, carryOut, expectTimeFor, waitFor, waitUntil } from './steps.ts';

/** The waits between the tries of a command. They outlast the time for which a restart excuses refusals. */
const RETRY_SECONDS = [1, 1, 2, 3, 5, 8];

/** Sends a command until it ends as wanted and these properties have checked that. Gives the reason if it never does. */
function* untilChecked(
  attempt: Attempt,
  next: () => Command,
  wanted: Outcome['kind'],
  properties: readonly string[],
): Script<string | undefined> {
  for (let nth = 0; ; nth += 1) {
    const [command, whyUnchecked, seconds] = [next(), attempt.watchChecks(...properties), RETRY_SECONDS[nth]];
    yield command;
    const [isWanted, answer, excuse] = [
      attempt.outcome.kind === wanted,
      answerText(command, attempt.outcome),
      whyUnchecked(),
    ];
    if (isWanted && excuse === undefined) return undefined;
    const isFinal = properties.length > 0 && excuse === undefined;
    if (isFinal || seconds === undefined) return isWanted ? `${answer}, but ${excuse}` : answer;
    yield { do: 'advance', seconds };
  }
}

/** A new load into all partitions of a table. */
export function newLoad(attempt: Attempt, table: string): Command {
  const partitions = Cluster.table(attempt.seen, table)?.partitions.map(({ name }) => name);
  return load(attempt.newLabel(), table, partitions);
}

/** Loads until a load ends as wanted and these properties have checked that. Gives the reason if none does. */
export function checkedLoad(attempt: Attempt, table: string, wanted: 'loaded' | 'refused', ...properties: string[]) {
  return untilChecked(attempt, () => newLoad(attempt, table), wanted, properties);
}

/** The same for a query that is answered. */
export function checkedQuery(attempt: Attempt, table: string, ...properties: string[]) {
  return untilChecked(attempt, () => ({ do: 'query', table }), 'answered', properties);
}

/** Loads rows without which the script cannot go on. */
export function* write(attempt: Attempt, table = 't1'): Script {
  const obstacle = yield* checkedLoad(attempt, table, 'loaded');
  if (obstacle !== undefined) throw new ObstacleError(obstacle);
}

/** Creates a table, by default `t1` with a replica on every backend, and waits until the target shows that. */
export function* create(attempt: Attempt, differences: Partial<CreateTable>): Script {
  const wanted = createTable({ replicationNum: attempt.backends.length, ...differences });
  const command = offeredTable(attempt.profile, wanted, attempt.topology);
  const { table, replicationNum } = command;
  // A backend may be shown as alive before it has reported its disks.
  const obstacle = yield* untilChecked(attempt, () => command, 'done', []);
  if (obstacle !== undefined) throw new ObstacleError(obstacle + designRemedy(attempt, command));
  const isThere = (): boolean =>
    allTabletsOf(
      attempt,
      table,
      ({ replicas }) => replicas.filter(({ Status }) => Status === 'OK').length >= replicationNum,
    );
  yield* waitUntil(`each tablet of ${table} has ${replicationNum} replicas that are OK`, isThere, Limits.startMs({}));
}

/** A system may refuse a table that its design lacks, if it says so beforehand. */
function designRemedy(
  { setup, outcome }: Attempt,
  { writeQuorum = 'MAJORITY', partitions, buckets }: CreateTable,
): string {
  if (setup.topology !== undefined || outcome.kind !== 'refused') return '';
  if (writeQuorum !== 'MAJORITY')
    return `. A system without the write quorum ${writeQuorum} declares \`writeQuorums\` in its \`design\``;
  const isSplit = partitions.length * buckets > 1;
  return `. A system with fewer write quorums declares \`writeQuorums\` in its \`design\`${isSplit ? ', and one without tables `groups`' : ''}`;
}

/** The tablets of a table, as they were seen last. */
export function tabletsOf({ seen }: Attempt, table = 't1'): readonly TabletView[] {
  return Cluster.allTablets(seen).filter((tablet) => tablet.table === table);
}

/** Whether the table has tablets, and all of them fit. */
export function allTabletsOf(attempt: Attempt, table: string, fits: (tablet: TabletView) => boolean): boolean {
  const tablets = tabletsOf(attempt, table);
  return tablets.length > 0 && tablets.every(fits);
}

/** The id by which the target shows a backend. */
export function idOf({ seen }: Attempt, backend: string): string {
  return Cluster.backendNamed(seen, backend)?.id ?? '';
}

/** Whether the backend has a replica of the tablet with all visible loads. */
export function isCompleteOn(attempt: Attempt, tablet: TabletView, backend: string): boolean {
  return Tablets.completeRows(tablet).some(({ BackendId }) => BackendId === idOf(attempt, backend));
}

/** Waits until the target shows these backends as alive, or as dead. */
export function* awaitBackends(attempt: Attempt, backends: readonly string[], state: 'alive' | 'dead'): Script {
  const { heartbeatIntervalMs, heartbeatRetryTimes } = attempt.profile;
  const limitMs =
    Limits.startMs(attempt.isRealTime ? { isRunning: true } : {}) + (heartbeatRetryTimes + 2) * heartbeatIntervalMs;
  const isShown = (name: string): boolean => Cluster.backendNamed(attempt.seen, name)?.alive === (state === 'alive');
  yield* waitUntil(`the target shows ${backends.join(', ')} as ${state}`, () => backends.every(isShown), limitMs);
}

/** Crashes backends, and waits until the target knows. */
export function* stop(attempt: Attempt, ...backends: readonly string[]): Script {
  yield* carryOut(attempt, ...backends.map(crash));
  yield* awaitBackends(attempt, backends, 'dead');
}

/** Restarts backends, and waits until the target knows. */
export function* start(attempt: Attempt, ...backends: readonly string[]): Script {
  yield* carryOut(attempt, ...backends.map((backend): Command => ({ do: 'restartBackend', backend })));
  yield* awaitBackends(attempt, backends, 'alive');
}

/** By when the repair of a lagging replica has begun. */
export function repairStartMs({ checkerIntervalMs, repairDelayMs, schedulerIntervalMs }: Profile): number {
  return 3 * repairDelayMs + 2 * checkerIntervalMs + schedulerIntervalMs;
}

/** The same for a replica whose backend is dead. */
export function replacementStartMs(attempt: Attempt): number {
  const ms = attempt.profile.backendDownToleranceMs + repairStartMs(attempt.profile);
  expectTimeFor(attempt, 'replacing a dead backend', ms, 'tablet_sched_be_down_tolerate_time_s');
  return ms;
}

/** Longer than SC-24 lets a repair take, so that a target which does not repair fails it. */
export function repairLimitMs({ profile }: Attempt): number {
  return 1.25 * settleMs(profile, profile.cloneTimeoutMinMs);
}

/** Waits for something that repairs bring about. Nothing promises their speed, so the wait begins anew while clones finish. */
export function* awaitRepairs(attempt: Attempt, what: string, isSo: () => boolean): Script {
  const repaired = (): number =>
    new Set(attempt.ended.filter(Tasks.isFinishedClone).map(({ TabletId }) => TabletId)).size;
  const earlier = repaired();
  yield* waitFor(isSo, repairLimitMs(attempt));
  if (isSo()) return;
  if (repaired() > earlier) return yield* awaitRepairs(attempt, what, isSo);
  const dead = attempt.seen.backends.filter(({ alive }) => !alive).map(({ name }) => name);
  // StarRocks gives a dead backend up much later than its documentation says, and virtual time costs little.
  const toleranceMs = profiles['starrocks-main'].backendDownToleranceMs;
  if (dead.length > 0 && !attempt.isRealTime && (yield* waitFor(isSo, toleranceMs))) return;
  // SC-24 demands a repair only once no backend is down.
  if (dead.length > 0 && attempt.can('restartBackend')) {
    yield* start(attempt, ...dead);
    yield* waitFor(() => isHealthy(attempt), repairLimitMs(attempt));
  }
  throw new ObstacleError(`the kit waited ${Math.ceil(repairLimitMs(attempt) / 1000)} s in vain until ${what}`);
}

/** Whether every tablet is healthy and no repair runs. */
export function isHealthy({ seen }: Attempt): boolean {
  return (
    seen.running.every(({ Type }) => Type !== 'REPAIR') &&
    Cluster.allTablets(seen).every((tablet) => Tablets.isHealthy(tablet, seen))
  );
}

/** Waits until that is so. */
export function awaitHealth(attempt: Attempt): Script {
  return awaitRepairs(attempt, 'every tablet is healthy', () => isHealthy(attempt));
}
