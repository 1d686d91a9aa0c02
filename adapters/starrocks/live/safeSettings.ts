import type { Wire } from '../connection/wire.ts';
import { reportGapMs } from './reports.ts';

/** The most that items of the configuration may be while a target is tuned. docs/starrocksManual/mysql.md#tuning says why each is safe. */
export type Limits = Readonly<Record<string, number>>;

const CHECKER = 'tablet_sched_checker_interval_seconds';
const FULL_CLONE_DELAY = 'tablet_sched_consecutive_full_clone_delay_sec';

/** An item of backends: a tablet takes no load while it has more versions than this, and every tablet has one. */
export const MAX_VERSIONS = 'tablet_max_versions';
/** An item of backends: how often they report their tablets, in seconds, to a frontend that does not ask for that itself. */
export const REPORTS = 'report_tablet_interval_seconds';
/** How often the frontend asks for those reports. One that has this item tells its backends to send none by themselves. */
export const COLLECTS = 'tablet_collect_interval_seconds';
/** The frontend learns of a lost replica by reports, and a tuned run has no minutes to wait for them. */
export const REPORT_SECONDS = 2;

/** These only make a repair that is due begin sooner, as ADMIN REPAIR TABLE does. Heartbeats stay: a busy machine would look dead. */
const besideOthers: Limits = {
  [CHECKER]: 2,
  tablet_sched_max_not_being_scheduled_interval_ms: 10_000,
  tablet_sched_repair_delay_factor_second: 1,
};

/** These would replace other people's snapshots, copy their tablets whenever a backend restarts, or cut their clones and reports short. */
const whenAlone: Limits = {
  ...besideOthers,
  automated_cluster_snapshot_interval_seconds: 30,
  [COLLECTS]: REPORT_SECONDS,
  // Backends are asked one after the other, and one that hangs holds up the rest for twice this time.
  tablet_collect_timeout_seconds: 3,
  tablet_sched_be_down_tolerate_time_s: 12,
  tablet_sched_min_clone_task_timeout_sec: 20,
};

/** Tuning switches these off where nobody else has tables. The first load of a table would wait for statistics, while repairs end unseen. */
export const switchedOff: readonly string[] = ['enable_statistic_collect_on_first_load'];

/** Other values of these can lose data, also of system tables and of tables in the recycle bin. */
const guardsOfData: ReadonlySet<string> = new Set([
  'catalog_trash_expire_second',
  'recover_with_empty_tablet',
  'tablet_report_drop_tablet_delay_sec',
  'tablet_sched_always_force_decommission_replica',
  FULL_CLONE_DELAY,
]);

/** Whether no scenario may set this item on a running cluster. */
export function guardsData(item: string): boolean {
  return guardsOfData.has(item.toLowerCase());
}

/** Whether tuning ever lowers this item of the frontend. */
export function isShortened(item: string): boolean {
  return item === FULL_CLONE_DELAY || Object.hasOwn(whenAlone, item);
}

/**
 * What may be shortened without a look at the target.
 * @param isAlone whether nobody else has tables there
 */
export function limitsFor(isAlone: boolean): Limits {
  return isAlone ? whenAlone : besideOthers;
}

/**
 * How short the delay between full clones may be where nobody else has tables.
 * @param config as it is in force
 */
export async function fullCloneLimits(wire: Wire, config: ReadonlyMap<string, string>): Promise<Limits> {
  const delay = config.get('run_mode') === 'shared_data' ? undefined : await safeFullCloneDelay(wire, config);
  return delay === undefined ? {} : { [FULL_CLONE_DELAY]: delay };
}

/**
 * A tablet must not return to a backend before its old copy there is deleted (scheduler.md#repeated-full-clones). That takes a round of the
 * checker and a report of the backend; twice that is safe. For the intervals of a release it is 160 s, where StarRocks waits 180 s.
 */
async function safeFullCloneDelay(wire: Wire, config: ReadonlyMap<string, string>): Promise<number | undefined> {
  const checkerSeconds = Number(config.get(CHECKER));
  const delayFor = (gapMs: number): number => Math.ceil(2 * (checkerSeconds + gapMs / 1000));
  // Measuring takes seconds, which are saved where the delay is as short as it could get.
  if (!(Number(config.get(FULL_CLONE_DELAY)) > delayFor(1000))) return undefined;
  const gapMs = await reportGapMs(wire, 1000 * Number(config.get(COLLECTS) ?? Number.POSITIVE_INFINITY));
  return gapMs === undefined ? undefined : delayFor(gapMs);
}
