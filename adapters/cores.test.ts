import { expect, test } from 'vitest';
import { folderWith } from '../extensions/simulation/testing/folders.ts';
import { cpuQuota } from './cores.ts';

const v1 = (quota: number) => ({
  'proc/self/cgroup': '3:cpuset:/\n2:cpu,cpuacct:/docker/abc\n0::/\n',
  'sys/fs/cgroup/cpu/cpu.cfs_quota_us': `${quota}\n`,
  'sys/fs/cgroup/cpu/cpu.cfs_period_us': '100000\n',
});
const v2 = (ofParent: string) => ({
  'proc/self/cgroup': '0::/pod/job\n',
  'sys/fs/cgroup/pod/cpu.max': `${ofParent} 100000\n`,
  'sys/fs/cgroup/pod/job/cpu.max': 'max 100000\n',
});

test('the quota is read from control groups of both versions, and from the groups above', () => {
  const quotas = [v1(150_000), v2('50000'), v1(-1), v2('max'), {}].map((files) => cpuQuota(folderWith(files)));
  expect(quotas).toEqual([1.5, 0.5, Infinity, Infinity, Infinity]);
});
