/**
 * Tells from what a run of a backup job has shown whether its fault has really struck. A fault that the kit has only
 * asked for proves nothing about the job, so its scenario must not count.
 */

import { seconds } from '../history/run.ts';
import type { JobRun } from './checks/runs.ts';
import type { Backups, FaultName, Served } from './driver.ts';
import type { SeenRequest } from './observations.ts';

/** The faults that go on until the run ends. The others strike once, or do not keep the job from working. */
export const lastingFaults: readonly FaultName[] = [
  'refuse-retries',
  'refuse-rest',
  'full-disk',
  'full-tmp',
  'unreadable',
  'unreadable-folder',
  'missing',
  'empty',
  'unreachable',
  'dying',
];

/** Why a run shows nothing about failures, and how to see the job give up. */
export function waitedOut(ms: number, fault?: FaultName): string {
  const forEver = fault ? `. If it never does, declare \`notPromised: {${fault}: it waits}\`` : '';
  return `the job still waited when its fault had lasted ${seconds(ms)}, so nothing shows what it does when it gives up. If it gives up later, raise \`settleSeconds\` (\`settleMs\` outside a job file) above a third of its timeout${forEver}`;
}

/** Whether the store has not carried a request out. S3 fails some changes with the status 200. */
export function isRefused({ kind, status, changed }: Served & Pick<SeenRequest, 'kind'>, isOnDisk: boolean): boolean {
  if (isOnDisk) return status !== 0;
  return status >= 400 || ((kind === 'put' || kind === 'delete') && changed.length === 0);
}

/**
 * Whether a run shows the effect of its fault at a request.
 * @param cleanRequests those of a run without a fault.
 */
export function hasStruck(run: JobRun, cleanRequests: readonly SeenRequest[], driver: Backups): boolean {
  const { hit, crash, failure, requests, starts } = run;
  if (crash) return crash.states > 0;
  switch (hit?.fault) {
    case undefined:
    case 'power':
      return false;
    case 'kill':
      // The `backup` of a driver may hide how its program has ended.
      return driver.faults === undefined || failure?.includes('SIGKILL') === true;
    case 'overlap':
      return starts > 1;
    case 'lose-answer':
      return failure !== undefined || requests.length !== cleanRequests.length;
    default:
      return requests.some((request) => request.fault && isRefused(request, driver.storesFiles === true));
  }
}

/** The reason for which a run gets no verdict, with the way to do without the fault. */
export function notInjected(fault: FaultName, why: string): string {
  return `the kit could not inject the fault "${fault}": ${why}. A job file leaves it out by \`notPromised: {${fault}: REASON}\``;
}
