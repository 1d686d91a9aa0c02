import { spawnSync } from 'node:child_process';
import { textOf } from '../../adapters/cores.ts';

/** The cores that this thread may run on; none where Linux does not tell. */
export function allowedCores(status = textOf('/proc/thread-self/status')): readonly number[] {
  const ranges = /^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1]?.split(',') ?? [];
  return ranges.flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, nth) => first + nth);
  });
}

/** One core each for two frontends, since a turn costs less within a core. None on a larger machine, where other runs might choose the same. */
export function coresForTwo(): number[] {
  return allowedCores().length === 2 ? [...allowedCores()] : [];
}

/** Keeps this thread on these cores, with the processes that it has started or will start. That only saves time, so it may fail. */
export function pinTo(cores: readonly number[]): void {
  if (cores.length === 0) return;
  const [thread = ''] = textOf('/proc/thread-self/stat').split(' ');
  for (const id of descendantsOf('/proc/thread-self')) pin(id, '-ap', cores);
  pin(thread, '-p', cores);
}

function pin(id: string, scope: '-p' | '-ap', cores: readonly number[]): void {
  spawnSync('taskset', [`${scope}c`, cores.join(), id]);
  // Otherwise a thread that gets its turn preempts the one that is still handing it over.
  if (cores.length === 1) spawnSync('chrt', ['--batch', scope, '0', id]);
}

function descendantsOf(task: string): readonly string[] {
  const children = textOf(`${task}/children`).match(/\d+/g) ?? [];
  return children.flatMap((id) => [id, ...descendantsOf(`/proc/${id}/task/${id}`)]);
}
