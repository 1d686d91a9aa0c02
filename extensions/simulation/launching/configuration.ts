import { TargetError } from '../../../adapters/adapter.ts';

/** What the kit writes into `fe.conf`. docs/starrocksManual/frontend.md#its-configuration gives the reasons. */
const settings: Readonly<Record<string, number | string | boolean>> = {
  // A repair takes seconds.
  heartbeat_timeout_second: 1,
  tablet_sched_checker_interval_seconds: 1,
  tablet_sched_repair_delay_factor_second: 1,
  tablet_sched_be_down_tolerate_time_s: 10,
  tablet_sched_min_clone_task_timeout_sec: 20,
  tablet_sched_max_not_being_scheduled_interval_ms: 10_000,
  tablet_collect_interval_seconds: 1,
  alter_scheduler_interval_millisecond: 1_000,
  quorum_publish_wait_time_ms: 1_000,
  tablet_stat_update_interval_second: 5,
  // Twice a round of the checker and a report, within which the former copy of a tablet is deleted.
  tablet_sched_consecutive_full_clone_delay_sec: 4,
  // Backends crash far more often than in any cluster, and would stay on the blocklist for minutes.
  black_host_connect_failures_within_time: 1_000,
  // The frontend makes no tables and asks no queries of its own.
  statistic_manager_sleep_time_sec: 365 * 86_400,
  enable_statistic_collect: false,
  enable_statistic_collect_on_first_load: false,
  enable_task_history_archive: false,
  // From 23:00 on it would have the replicas compared, which the backends do not know. Equal hours mean never.
  consistency_check_start_time: 4,
  consistency_check_end_time: 4,
  // Nor does it spend time on looking at itself.
  proc_profile_cpu_enable: false,
  proc_profile_mem_enable: false,
  memory_tracker_enable: false,
  audit_log_modules: 'slow_query',
  sys_log_warn_modules: 'audit, com.starrocks.common.proc',
};

/** The kit's lines of configuration. */
export const ownConfiguration: readonly string[] = Object.entries(settings).map(
  ([name, value]) => `${name} = ${value}`,
);

/** What it adds for shared nothing: an image every minute, so that a new leader starts as in a cluster that has run for long. */
export const sharedNothingConfiguration: readonly string[] = ['edit_log_roll_num = 500'];

/** What it adds for a stepped frontend, where each heartbeat and report costs time of the processor, and a long wait does not. */
export const steppedConfiguration: readonly string[] = [
  'heartbeat_timeout_second = 3',
  'tablet_sched_checker_interval_seconds = 2',
  'heartbeat_retry_times = 1',
  'tablet_collect_interval_seconds = 5',
  'tablet_stat_update_interval_second = 20',
  'tablet_sched_consecutive_full_clone_delay_sec = 14',
  'tablet_sched_colocate_balance_wait_system_stable_time_s = 10',
  'tablet_sched_colocate_be_down_tolerate_time_s = 20',
  // A load stays open until its scenario ends it, which may be after more than ten minutes.
  'stream_load_default_timeout_second = 86400',
  // The agent keeps the journal, and makes the images.
  'edit_log_roll_num = 2000000000',
  'master_sync_policy = WRITE_NO_SYNC',
];

/** What it adds for shared data. extensions/simulation/sharedData/README.md gives the reasons. */
export const sharedDataConfiguration: readonly string[] = [
  'lake_autovacuum_grace_period_minutes = 0',
  'lake_autovacuum_partition_naptime_seconds = 1',
  'star_mgr_meta_sync_interval_sec = 3',
  'shard_group_clean_threshold_sec = 30',
  'starmgr_grpc_timeout_seconds = 30',
  'enable_storage_volume_access_check = false',
];

/** What it adds to both for stepped shared data, where a scenario lasts for hours. */
export const steppedSharedDataConfiguration: readonly string[] = [
  'heartbeat_timeout_second = 60',
  'heartbeat_retry_times = 3',
  'tablet_sched_be_down_tolerate_time_s = 900',
  'tablet_stat_update_interval_second = 3600',
  'alter_scheduler_interval_millisecond = 60000',
  'lake_autovacuum_partition_naptime_seconds = 60',
  'star_mgr_meta_sync_interval_sec = 60',
  // The least that a frontend takes.
  'catalog_trash_expire_second = 600',
];

/** Of the kit's settings, those that make the frontend quicker or slower than StarRocks is by default. */
const timings: ReadonlySet<string> = new Set([
  ...['heartbeat_timeout_second', 'heartbeat_retry_times', 'black_host_connect_failures_within_time'],
  ...['tablet_sched_checker_interval_seconds', 'tablet_sched_repair_delay_factor_second'],
  ...['tablet_sched_be_down_tolerate_time_s', 'tablet_sched_min_clone_task_timeout_sec'],
  ...['tablet_sched_max_not_being_scheduled_interval_ms', 'tablet_sched_consecutive_full_clone_delay_sec'],
  ...['tablet_sched_colocate_balance_wait_system_stable_time_s', 'tablet_sched_colocate_be_down_tolerate_time_s'],
  ...['tablet_collect_interval_seconds', 'tablet_stat_update_interval_second'],
  ...['alter_scheduler_interval_millisecond', 'quorum_publish_wait_time_ms'],
  ...['lake_autovacuum_grace_period_minutes', 'lake_autovacuum_partition_naptime_seconds'],
  ...['star_mgr_meta_sync_interval_sec', 'shard_group_clean_threshold_sec', 'catalog_trash_expire_second'],
]);

/** Lines of the kit without those about timing, so that each release has its own defaults. */
export function withoutTimings(lines: readonly string[]): readonly string[] {
  return lines.filter((line) => !timings.has(line.split(' ')[0] ?? ''));
}

/** For how long a frontend with these lines keeps things in its recycle bin: a day by default, and ten minutes at least. */
export function retentionMsIn(lines: readonly string[]): number {
  const values = lines.flatMap((line) => /^catalog_trash_expire_second\s*=\s*(\d+)/.exec(line)?.[1] ?? []);
  return 1000 * Math.max(600, Number(values.at(-1) ?? 86_400));
}

/** On a busy machine a planner that has not run yet exceeds its 3 s. */
export const PATIENT_PLANNER = 'SET GLOBAL new_planner_optimize_timeout = 60000';

/** With other values of these the kit would not find its frontend, or the frontend would write elsewhere. */
const reserved: ReadonlySet<string> = new Set([
  'query_port',
  'http_port',
  'rpc_port',
  'edit_log_port',
  'cloud_native_meta_port',
  'priority_networks',
  'meta_dir',
  'run_mode',
]);

/**
 * The settings among lines of the user's that are written as in `fe.conf`.
 * @param source names them in messages
 * @throws TargetError `unable` for a line that is no setting, or sets what the kit must decide
 */
export function addedConfiguration(lines: readonly string[], source: string): readonly string[] {
  return lines.flatMap((written, nth) => {
    // Text from a web page may have no-break spaces, which Java would take for a part of the value.
    const line = written.replaceAll('\u00a0', ' ').trim();
    if (line === '' || line.startsWith('#')) return [];
    const name = /^(\w+)\s*=[^\n\r]*$/.exec(line)?.[1];
    if (name !== undefined && !reserved.has(name)) return [line];
    const why = name === undefined ? 'expected name = value' : `${name} is the kit's to choose: take the line out`;
    throw new TargetError('unable', `${source}, line ${nth + 1}: ${why}`);
  });
}
