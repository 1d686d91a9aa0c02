import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The cores that the control groups of this process allow it; infinite without a quota.
 * @param root has `proc` and `sys`
 */
export function cpuQuota(root = '/'): number {
  const groups = [...textOf(root, 'proc/self/cgroup').matchAll(/^\d+:([^:]*):(.*)$/gm)];
  const quotas = groups.flatMap(([, controllers = '', path = '']) => {
    if (controllers === '') return lineage(join(root, 'sys/fs/cgroup'), path).map(quotaOfV2);
    return controllers.split(',').includes('cpu') ? lineage(join(root, 'sys/fs/cgroup/cpu'), path).map(quotaOfV1) : [];
  });
  return Math.min(...quotas.filter((quota) => quota > 0));
}

/** The folders of a group and of those above it, whose quotas hold too. A container may have its own at the top. */
function lineage(mount: string, path: string): readonly string[] {
  return path.split('/').map((_, nth, names) => join(mount, ...names.slice(0, nth + 1)));
}

function quotaOfV2(folder: string): number {
  const [quota, period] = textOf(folder, 'cpu.max').split(' ');
  return Number(quota) / Number(period);
}

function quotaOfV1(folder: string): number {
  return Number(textOf(folder, 'cpu.cfs_quota_us')) / Number(textOf(folder, 'cpu.cfs_period_us'));
}

/** A file of the kernel; empty where there is none. */
export function textOf(...path: readonly string[]): string {
  try {
    return readFileSync(join(...path), 'utf8');
  } catch {
    return '';
  }
}
