import type { Wire } from '../../starrocks/connection/wire.ts';

/** Some threads of a frontend sleep for times that no configuration sets. A script reaches them; where scripts are off, all takes longer. */

/** The recycle bin looks this often until its sleep is shortened, and once more after that. */
export const ERASING_MS = 30_000;

/** Each of the two checkpoints of a job waits up to ten seconds for its thread. @returns whether it has worked */
export function hasten(wire: Wire): Promise<boolean> {
  return forThreads(wire, 'if (t.name ==~ /.*checkpoint.?worker|recycle.bin/) t.setInterval(250L)');
}

/** Releases of mid-2025 take a new interval of snapshots up only when they have slept through the old one. */
export function wakeScheduler(wire: Wire): Promise<boolean> {
  const isAsleep = 't.stackTrace.length <= 3 && t.stackTrace[0].methodName.startsWith("sleep")';
  return forThreads(wire, `if (t.name == "cluster_snapshot_checkpoint_scheduler" && ${isAsleep}) t.interrupt()`);
}

async function forThreads(wire: Wire, statement: string): Promise<boolean> {
  const answer = await wire.ask(
    `ADMIN EXECUTE ON FRONTEND 'for (t in Thread.allStackTraces.keySet()) { ${statement} }'`,
  );
  return answer.kind !== 'error';
}
