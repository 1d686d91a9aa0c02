/** Decisions that rest on bytes. A frontend learns of those with a delay, so they are judged only after a time in which none have changed. */
import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { bytesAt, rowBytesIn } from '../../model/replication/usage.ts';
import type { CommandKind } from '../../model/scenario.ts';
import * as Faults from './faults.ts';
import type { Step, Watcher } from './property.ts';

/** A stepped frontend asks for the sizes of tablets every 20 s, and makes load statistics as often. */
const LEARNING_MS = 45_000;
const movingNoBytes: readonly CommandKind[] = [
  'setReplicaStatus',
  'alterReplicationNum',
  'decommissionBackend',
  'setConfig',
];

/** Passes on those steps of a stepped frontend at whose start it knows the size of every tablet and the room on every disk. */
export function whenBytesAreKnown(judge: Watcher): () => Watcher {
  return () => {
    let sinceMs = 0;
    return (step, say) => {
      if (step.isRunning === true) return;
      if (step.before.nowMs - sinceMs >= LEARNING_MS) judge(step, say);
      if (mayChangeBytes(step)) sinceMs = step.after.nowMs;
    };
  };
}

function mayChangeBytes({ command, before, after }: Step): boolean {
  if (!Faults.isQuiet(command) && !movingNoBytes.includes(command.do)) return true;
  const isWritten = after.witnessed?.some(({ saw }) => saw !== 'read' && saw !== 'holds') === true;
  return isWritten || after.backends.some(({ alive }) => !alive) || roomIn(before) !== roomIn(after);
}

function roomIn({ backends }: Observation): string {
  return backends.map(({ freeBytes }) => freeBytes).join();
}

/** What the smallest replica of a tablet takes; 0 unless the scenario has given its rows a size. */
export function leastBytesOf({ ledger }: Step, tablet: TabletView): number {
  const { replicas, visibleVersion } = tablet;
  return bytesAt(Math.min(visibleVersion, ...replicas.map(({ Version }) => Version)), rowBytesOf(ledger, tablet));
}

/** What a row of a tablet weighs; 0 unless the scenario has said so. */
export function rowBytesOf({ rowBytes, skewed }: Step['ledger'], { table, bucket }: TabletView): number {
  return rowBytesIn(bucket, rowBytes.get(table) ?? 0, skewed?.has(table));
}
