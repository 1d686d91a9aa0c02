import type { ChildProcess } from 'node:child_process';
import { killTree } from '../processes.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Leaders of the process groups that must not outlive this process. */
const leaders = new Set<ChildProcess>();

/**
 * Keeps a program that was started as the leader of a group of its own from outliving this process: however this one ends,
 * but by a kill -9, the group ends with it.
 *
 * @returns ends the group at once; without effect when it has ended.
 */
export function endWithUs(child: ChildProcess): () => void {
  if (child.pid === undefined) return () => undefined;
  if (leaders.size === 0) watch();
  leaders.add(child);
  return () => {
    if (!leaders.delete(child)) return;
    killTree(child);
    if (leaders.size === 0) unwatch();
  };
}

function watch(): void {
  process.on('exit', endAll);
  for (const signal of signals) process.on(signal, onSignal);
}

function unwatch(): void {
  process.off('exit', endAll);
  for (const signal of signals) process.off(signal, onSignal);
}

/** Whoever else listens decides when the process ends; where nobody does, the signal has the effect that it always has. */
function onSignal(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 1) return;
  endAll();
  unwatch();
  process.kill(process.pid, signal);
}

function endAll(): void {
  for (const leader of leaders) killTree(leader);
  leaders.clear();
}
