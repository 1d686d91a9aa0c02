import type { Observation, TableView } from '../../adapters/adapter.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { mostTablets } from './cluster.ts';
import type { Step } from './property.ts';

const queueLimitNames = ['tablet_sched_max_scheduling_tablets', 'max_scheduling_tablets'];
const balanceSwitchNames = ['tablet_sched_disable_balance', 'disable_balance'];
const slotNames = ['tablet_sched_slot_num_per_path', 'schedule_slot_num_per_path'];
const minTimeoutNames = ['tablet_sched_min_clone_task_timeout_sec', 'min_clone_task_timeout_sec'];
const maxTimeoutNames = ['tablet_sched_max_clone_task_timeout_sec', 'max_clone_task_timeout_sec'];

/** The value that was configured last under any of these names: older names and newer ones mean the same item. */
export function configured({ config }: Ledger, names: readonly string[]): string | undefined {
  if (config.size === 0) return undefined;
  let latest: string | undefined;
  for (const name of config.keys()) if (names.includes(name)) latest = name;
  return latest === undefined ? undefined : config.get(latest);
}

/** Whether balancing was switched off. */
export function isBalancingOff(ledger: Ledger): boolean {
  return configured(ledger, balanceSwitchNames)?.toLowerCase() === 'true';
}

/** Whether a silent backend is tolerated for longer than at the start. */
export function isToleranceRaised(ledger: Ledger, profile: Profile): boolean {
  return toleranceMs(ledger, profile) > profile.backendDownToleranceMs;
}

/** How long a silent backend is tolerated, as it was configured last. */
export function toleranceMs(ledger: Ledger, profile: Profile): number {
  const seconds = numberOf(ledger, ['tablet_sched_be_down_tolerate_time_s']);
  return seconds === undefined ? profile.backendDownToleranceMs : 1000 * seconds;
}

/** How many tasks may wait or run before the checker holds back, as it was configured last. */
export function queue(ledger: Ledger, profile: Profile): number {
  return numberOf(ledger, queueLimitNames) ?? profile.maxSchedulingTablets;
}

/** The number of clone slots of a path that was configured last, or undefined when nobody has. */
export function slots(ledger: Ledger): number | undefined {
  return numberOf(ledger, slotNames);
}

/**
 * How long a clone without a report may run at the most, in milliseconds: a second for every 5 MiB of the largest tablet,
 * within the limits (scheduler.md#clone-timeout). Lowering them does not count: a clone keeps the timeout with which it began.
 */
export function longestTimeoutMs(ledger: Ledger, profile: Profile, observation: Observation): number {
  const least = numberOf(ledger, minTimeoutNames);
  const most = numberOf(ledger, maxTimeoutNames);
  const leastMs = Math.max(profile.cloneTimeoutMinMs, (least ?? 0) * 1000);
  const mostMs = Math.max(profile.cloneTimeoutMaxMs, (most ?? 0) * 1000);
  const bytes = mostBytes(ledger, observation) / Math.max(1, observation.tablets.size);
  return Math.max(profile.cloneTimeoutMinMs, Math.min(Math.max(leastMs, (bytes / 5_242_880) * 1000), mostMs));
}

/** The timeout of a clone. Whatever unit the profile expects, the least timeout in milliseconds is not meant as so many seconds. */
export function timeoutMsOf(
  { ledger, profile, isReal }: Pick<Step, 'ledger' | 'profile' | 'isReal'>,
  { Timeout }: TaskRow,
): number {
  // A release prints whole seconds as milliseconds, also for a large tablet, and after the least timeout was changed.
  if (isReal === true && Timeout % 1000 === 0) return Timeout;
  const leastMs = [profile.cloneTimeoutMinMs, (numberOf(ledger, minTimeoutNames) ?? 0) * 1000];
  return profile.timeoutUnit === 'millisecond' || leastMs.includes(Timeout) ? Timeout : Timeout * 1000;
}

/** Whether the queue holds so few tasks that it may be full, if only of those of others. */
export function mayBeFull({ ledger, profile, after }: Pick<Step, 'ledger' | 'profile' | 'after'>): boolean {
  return queue(ledger, profile) < mostTablets(after);
}

/** Whether clones were given less time than any of them has by default, so that none may be able to finish. */
export function cutsClonesShort(ledger: Ledger, profile: Profile): boolean {
  const most = numberOf(ledger, maxTimeoutNames);
  return most !== undefined && most * 1000 < profile.cloneTimeoutMinMs;
}

/** The command's new number of clone slots, or undefined when it is about something else. */
export function slotsSetBy(command: Command): number | undefined {
  return command.do === 'setConfig' && slotNames.includes(command.name) ? Number(command.value) : undefined;
}

function numberOf(ledger: Ledger, names: readonly string[]): number | undefined {
  const value = configured(ledger, names);
  return value === undefined ? undefined : Number(value);
}

/** More bytes than all tablets together can take on any backend, as far as their tables say what a row weighs. */
export function mostBytes({ rowBytes }: Ledger, { tables, tablets }: Observation): number {
  let heaviest = 1024;
  for (const bytes of rowBytes.values()) heaviest = Math.max(heaviest, bytes);
  return heaviest * (highestVersionOf(tables) + 1) * tablets.size;
}

// Kept, because many properties ask for it in each step, and most tables are the same objects as in the step before.
let known: { tables: readonly TableView[]; versions: readonly number[]; highest: number } = {
  tables: [],
  versions: [],
  highest: 1,
};

function highestVersionOf(tables: readonly TableView[]): number {
  if (tables === known.tables) return known.highest;
  const versions = tables.map(
    (table, nth) => (known.tables[nth] === table && known.versions[nth]) || highestVersionIn(table),
  );
  known = { tables, versions, highest: versions.reduce((one, other) => Math.max(one, other), 1) };
  return known.highest;
}

function highestVersionIn({ partitions }: TableView): number {
  return partitions.reduce((highest, { visibleVersion }) => Math.max(highest, visibleVersion), 1);
}

/**
 * After how long the scheduler has had a round for certain. The documentation gives a period only to the checker, so any scheduler that
 * keeps up with that one will do, unless the profile promises more. In real time nobody waits so long.
 */
export function longestRoundMs({ profile, isRunning }: Step): number {
  return isRunning === true || promisesSchedulerInterval(profile)
    ? 2 * profile.schedulerIntervalMs
    : slowestRoundMs(profile);
}

/** The round of the slowest scheduler that the documentation allows. */
export function slowestRoundMs({ schedulerIntervalMs, checkerIntervalMs }: Step['profile']): number {
  return Math.max(2 * schedulerIntervalMs, checkerIntervalMs);
}

/** Profiles that are older than this member say it by having the views of StarRocks. */
function promisesSchedulerInterval({ keepsSchedulerInterval, columns }: Profile): boolean {
  return keepsSchedulerInterval ?? columns === 'main';
}

/**
 * How long a backend may take to show as alive after it was started, or freed from a fault. On a running cluster processes start
 * slowly, and a busy machine misses heartbeats.
 */
export function startMs({ isRunning }: { readonly isRunning?: true | undefined }): number {
  return isRunning === true ? 300_000 : 60_000;
}

/**
 * Whether a new task may come from a round of the checker that began before the step. One that waits for room in the queue goes on with
 * what it had read of the tablet and its partition, and no view shows that (checker.md#full-queue).
 */
export function mayHaveHeldBack(step: Step, { Create }: TaskRow): boolean {
  const { isReal, isRunning, before } = step;
  return isReal === true && (mayBeFull(step) || (isRunning !== true && Create !== null && Create < before.nowMs));
}

/** How much later than the whole second that a task shows its round may have been. A checker that has waited for room keeps that offset. */
export function checkerOffsetMs({ isReal, ledger }: Step): number {
  return isReal === true && configured(ledger, queueLimitNames) !== undefined ? 999 : 0;
}
