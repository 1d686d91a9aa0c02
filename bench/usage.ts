import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const thisClone = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? '..' : '../..', import.meta.url));

/** Node.js does not tell a parent how much processor time and memory a child has used, so the child writes that to a pipe. */
const tellsUsage = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  import { isMainThread } from 'node:worker_threads';
  const told = ({ userCPUTime, systemCPUTime, maxRSS }) => [userCPUTime + systemCPUTime, maxRSS].join();
  if (isMainThread) process.on('exit', () => writeSync(3, told(process.resourceUsage())));`)}`;

/**
 * Runs the kit of a built clone, and tells what that has cost.
 *
 * @param cores those that the process may use, as `taskset` names them.
 */
export function usageOf(clone: string, kitArgs: readonly string[], cores?: string) {
  const node = [process.execPath, '--import', tellsUsage, resolve(clone, 'dist/cli/main.js'), ...kitArgs];
  const [file = '', ...args] = cores === undefined ? node : ['taskset', '-c', cores, ...node];
  const startMs = performance.now();
  const { status, output } = spawnSync(file, args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
  const wallS = (performance.now() - startMs) / 1000;
  const [, stdout, stderr, told] = output;
  const [microseconds = 0, kilobytes = 0] = (told ?? '').split(',').map(Number);
  return { status, stdout, stderr, wallS, processorS: microseconds / 1e6, peakMb: kilobytes / 1024 };
}

/** How many commands `certify` or `compare` says that it has checked; undefined if it has given no result. */
export function commandsIn(stdout: string): number | undefined {
  const count = /(?:runs?,|(?:scenarios?|bugs)\swith)\s(\d+)\scommands/.exec(stdout)?.[1];
  return count === undefined ? undefined : Number(count);
}
