/** Decides how many copies of a cluster run side by side. A run mostly waits, so several fit on few processors. */

import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { fixedNetworks } from './copy/rewrite.ts';
import type { Blueprint } from './stack.ts';

const MOST = { copies: 3, services: 30 };

/** What a machine has to spare. */
export interface Processors {
  /** How many this process may use. */
  readonly usable: number;
  /** How many processes run or wait for each. */
  readonly load: number;
}

const LOAD_FILE = '/proc/loadavg';

/**
 * How many processes run or wait. The average stays high for a minute after a build or an earlier run has ended, so
 * the present number counts if it is lower.
 * @param ofLinux the text of its file, whose fourth word begins with that number.
 */
export function busyProcesses(average: number, ofLinux = ''): number {
  const [, present] = /(\d+)\/\d+/.exec(ofLinux) ?? [];
  return present === undefined ? average : Math.min(average, Number(present));
}

const busyAtStart = busyProcesses(loadavg()[0] ?? 0, existsSync(LOAD_FILE) ? readFileSync(LOAD_FILE, 'utf8') : '');

/** It is measured once, before the kit's own copies add to the load. */
const atStart: Processors = {
  usable: availableParallelism(),
  load: busyAtStart / Math.max(1, cpus().length),
};

/** On a machine that is short of processors, the copies would slow each other's recovery down. */
export function copiesAtOnce(services: number, { usable, load } = atStart): number {
  const byLoad = Math.ceil((MOST.copies * 2) / load);
  return Math.max(1, Math.min(MOST.copies, Math.floor(MOST.services / services), usable + 1, byLoad));
}

/** Two copies cannot have the same fixed subnet, whatever the block says. */
export function jobsOf({ cluster, runbooks, processors }: Blueprint): number {
  if (fixedNetworks(runbooks.whole).length > 0) return 1;
  const spare = { ...atStart, usable: Math.min(atStart.usable, processors) };
  return cluster.block.jobs ?? copiesAtOnce(Object.keys(cluster.project.services).length, spare);
}
