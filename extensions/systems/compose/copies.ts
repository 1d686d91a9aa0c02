/** Decides how many copies of a cluster run side by side. A run mostly waits, so several fit on few processors. */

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

/** It is measured once, before the kit's own copies add to the load. */
const atStart: Processors = {
  usable: availableParallelism(),
  load: (loadavg()[0] ?? 0) / Math.max(1, cpus().length),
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
