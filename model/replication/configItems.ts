import type { Profile } from '../profile.ts';
import type { Config } from './state.ts';

/** An item of the FE's configuration (configuration.md). */
export interface ConfigItem {
  readonly name: string;
  /** Its older name. */
  readonly alias?: string;
  readonly type: 'int' | 'long' | 'double' | 'boolean' | 'short' | 'String';
  /** ADMIN SET FRONTEND CONFIG changes it; everything else is read when the FE starts. */
  readonly isMutable: boolean;
  /** The least value with which a cluster can go on. */
  readonly least: number;
  /** The number of the profile that it gives; undefined when it gives none. */
  readonly number?: ProfileNumber;
  /** A release means something else by it, so that its value there says nothing about that number. */
  readonly isOurs: boolean;
  readonly value: (config: Config) => string;
  /** What changes with this value, which is written as `parsed` gives it. */
  readonly change: (config: Config, value: string) => Partial<Config>;
}

/** A number of the profile in the unit of its item. */
export interface ProfileNumber {
  readonly read: (profile: Profile) => number;
  readonly change: (profile: Profile, value: number) => Partial<Profile>;
}

type NumberIn<T> = { [Key in keyof T]-?: T[Key] extends number ? Key : never }[keyof T];

/** How an item differs from most. */
type Special = Partial<Pick<ConfigItem, 'alias' | 'isMutable' | 'least' | 'isOurs'>>;

const SECOND_MS = 1000;
const usual = { isMutable: true, least: Number.NEGATIVE_INFINITY, isOurs: false };

const hardShare = kept('storage_usage_hard_limit_percent', 'int', 95);
const hardReserve = kept('storage_usage_hard_limit_reserve_bytes', 'long', 107_374_182_400);

/** How long a prepared load waits for its commit by default: one day. */
export const PREPARED_TIMEOUT_SECONDS = 86_400;
/** The item that changes this. */
export const preparedTimeout = kept('prepared_transaction_default_timeout_second', 'int', PREPARED_TIMEOUT_SECONDS);

/**
 * By name; an item is one line, and who reads the configuration of a target goes by the same lines. What has no effect in the
 * model is kept and shown all the same, as in a release.
 */
const items = [
  gives('automated_cluster_snapshot_interval_seconds', 'long', times('snapshotIntervalMs', SECOND_MS)),
  gives('capacity_used_percent_high_water', 'double', times('capacityHighWater')),
  kept('catalog_trash_expire_second', 'long', 86_400),
  gives('default_replication_num', 'short', times('defaultReplicationNum'), { least: 1 }),
  switches('drop_backend_after_decommission', 'dropsDecommissioned'),
  kept('enable_new_publish_mechanism', 'boolean', false),
  switches('enable_strict_storage_medium_check', 'strictMedium'),
  kept('enable_sync_publish', 'boolean', true),
  gives('heartbeat_retry_times', 'int', times('heartbeatRetryTimes')),
  // Releases ask every 5 s whatever the timeout; here it is one number.
  gives('heartbeat_timeout_second', 'int', times('heartbeatIntervalMs', SECOND_MS), { least: 1 }),
  gives('max_historical_automated_cluster_snapshot_jobs', 'int', times('jobHistoryLimit')),
  preparedTimeout,
  // The scheduler of releases has a period of its own (scheduler.md#one-round); here it publishes as well.
  gives('publish_version_interval_ms', 'int', times('schedulerIntervalMs'), {
    isMutable: false,
    least: 1,
    isOurs: true,
  }),
  kept('quorum_publish_wait_time_ms', 'int', 5000),
  kept('recover_with_empty_tablet', 'boolean', false),
  kept('run_mode', 'String', 'shared_nothing', { isMutable: false }),
  hardShare,
  hardReserve,
  gives('storage_usage_soft_limit_percent', 'int', ofDiskLimit('share', 100)),
  gives('storage_usage_soft_limit_reserve_bytes', 'long', ofDiskLimit('reserveBytes', 1)),
  kept('tablet_checker_lock_time_per_cycle_ms', 'int', 1000),
  kept('tablet_report_drop_tablet_delay_sec', 'int', 120),
  kept('tablet_sched_always_force_decommission_replica', 'boolean', false),
  gives('tablet_sched_balance_load_disk_safe_threshold', 'double', times('diskSafeThreshold'), {
    alias: 'balance_load_disk_safe_threshold',
  }),
  gives('tablet_sched_balance_load_score_threshold', 'double', times('loadScoreThreshold'), {
    alias: 'balance_load_score_threshold',
  }),
  gives('tablet_sched_be_down_tolerate_time_s', 'long', times('backendDownToleranceMs', SECOND_MS)),
  gives('tablet_sched_checker_interval_seconds', 'int', times('checkerIntervalMs', SECOND_MS), {
    isMutable: false,
    least: 1,
  }),
  kept('tablet_sched_colocate_balance_wait_system_stable_time_s', 'long', 900),
  kept('tablet_sched_colocate_be_down_tolerate_time_s', 'long', 43_200),
  kept('tablet_sched_consecutive_full_clone_delay_sec', 'long', 180),
  switches('tablet_sched_disable_balance', 'disableBalance', 'disable_balance'),
  kept('tablet_sched_disable_colocate_balance', 'boolean', false, { alias: 'disable_colocate_balance' }),
  kept('tablet_sched_disable_colocate_overall_balance', 'boolean', true),
  gives('tablet_sched_max_balancing_tablets', 'int', times('maxBalancingTablets'), { alias: 'max_balancing_tablets' }),
  gives('tablet_sched_max_clone_task_timeout_sec', 'long', times('cloneTimeoutMaxMs', SECOND_MS), {
    alias: 'max_clone_task_timeout_sec',
  }),
  gives('tablet_sched_max_not_being_scheduled_interval_ms', 'long', times('priorityAgingMs')),
  gives('tablet_sched_max_scheduling_tablets', 'int', times('maxSchedulingTablets'), {
    alias: 'max_scheduling_tablets',
  }),
  gives('tablet_sched_min_clone_task_timeout_sec', 'long', times('cloneTimeoutMinMs', SECOND_MS), {
    alias: 'min_clone_task_timeout_sec',
  }),
  kept('tablet_sched_num_based_balance_threshold_ratio', 'double', 0.5),
  kept('tablet_sched_pk_index_rebuild_threshold_seconds', 'int', 172_800),
  gives('tablet_sched_repair_delay_factor_second', 'long', times('repairDelayMs', SECOND_MS), {
    alias: 'tablet_repair_delay_factor_second',
  }),
  gives('tablet_sched_slot_num_per_path', 'int', times('slotsPerPath'), { alias: 'schedule_slot_num_per_path' }),
  // How often rows and sizes of tables are counted. The load of backends has a period of its own, which no item gives.
  kept('tablet_stat_update_interval_second', 'long', 300),
] as const;

/** Every item of the configuration. */
export const configItems: readonly ConfigItem[] = items;

/** An item that gives a number of the profile. Its names are literal types, so that the compiler can check a user's keys. */
export type NumberItem<Name extends string, Alias extends string> = ConfigItem & {
  readonly name: Name;
  readonly alias?: Alias;
  readonly number: ProfileNumber;
};

/** The names and older names of those among the items that give a number of the profile. */
export type NumberNameOf<Item> = Item extends NumberItem<infer Name, infer Alias> ? Name | Alias : never;

/** The names of the items of the configuration that give a number of the profile. */
export type NumberItemName = NumberNameOf<(typeof items)[number]>;

/** The limit beyond which a disk of a release refuses loads (loads.md#planning). */
export function hardDiskLimitOf(config: Config): Config['diskLimit'] {
  return { share: Number(hardShare.value(config)) / 100, reserveBytes: Number(hardReserve.value(config)) };
}

/** An item that gives a number of the profile. */
export function gives<Name extends string, Alias extends string = never>(
  name: Name,
  type: ConfigItem['type'],
  number: ProfileNumber,
  special: Omit<Special, 'alias'> & { readonly alias?: Alias } = {},
): NumberItem<Name, NoInfer<Alias>> {
  return {
    ...usual,
    ...special,
    name,
    type,
    number,
    value: (config) => String(number.read(config)),
    change: (config, value) => number.change(config, Number(value)),
  };
}

function switches(
  name: string,
  key: 'disableBalance' | 'strictMedium' | 'dropsDecommissioned',
  alias?: string,
): ConfigItem {
  return {
    ...usual,
    name,
    ...(alias === undefined ? {} : { alias }),
    type: 'boolean',
    value: (config) => String(config[key]),
    change: (_config, value) => ({ [key]: value === 'true' }),
  };
}

/** An item without an effect. */
export function kept(
  name: string,
  type: ConfigItem['type'],
  preset: string | number | boolean,
  special: Special = {},
): ConfigItem {
  return {
    ...usual,
    ...special,
    name,
    type,
    value: ({ others }) => others.get(name) ?? String(preset),
    change: ({ others }, value) => ({ others: new Map(others).set(name, value) }),
  };
}

/** A number of the profile that is so many times the value of its item. */
export function times(key: NumberIn<Profile>, unit = 1): ProfileNumber {
  return { read: (profile) => profile[key] / unit, change: (_profile, value) => ({ [key]: value * unit }) };
}

function ofDiskLimit(key: keyof Profile['diskLimit'], unit: number): ProfileNumber {
  return {
    read: ({ diskLimit }) => Math.round(diskLimit[key] * unit),
    change: ({ diskLimit }, value) => ({ diskLimit: { ...diskLimit, [key]: value / unit } }),
  };
}

/** The text as an item of this type shows it, or undefined when it is no value of that type. */
export function parsed(type: ConfigItem['type'], text: string): string | undefined {
  switch (type) {
    case 'int':
    case 'short':
      return /^-?\d{1,9}$/.test(text) ? String(Number(text)) : undefined;
    case 'long':
      return /^-?\d{1,15}$/.test(text) ? String(Number(text)) : undefined;
    case 'double':
      return /^-?\d{1,15}(\.\d{1,15})?$/.test(text) ? String(Number(text)) : undefined;
    case 'boolean':
      return /^(true|false)$/i.test(text) ? text.toLowerCase() : undefined;
    case 'String':
      return text;
  }
}
