/** Measures what a setting costs while nothing is wrong, and with how many replicas down a store still takes writes. */

import { durations } from '../../host/durations.ts';
import { within } from '../history/run.ts';
import { asReplicated } from '../stores/driver/design.ts';
import type { Store } from '../stores/driver/store.ts';
import { longestOutageMs } from '../stores/state/quorum.ts';
import { writeId } from '../stores/workloads/values.ts';

/** How fast a store takes writes. */
export interface Speed {
  /** The median, for one client. */
  readonly latencyMs: number;
  /** Of {@link CLIENTS} clients together. */
  readonly perSecond: number;
}

/** How many clients write at once while the rate is measured. */
export const CLIENTS = 8;

/** Of so many measurements the best counts, since a cold server and a busy machine only ever slow writes down. */
const WINDOWS = 4;

/** These writes are in no history, so their ids lie between those of the scenarios and those of the crash points. */
let nextNumber = 8_000_001;

/** The times of the writes that one client gets acknowledged within so long, one after the other. */
async function writeFor(store: Store, ms: number, enough = Number.POSITIVE_INFINITY): Promise<readonly number[]> {
  const endMs = performance.now() + ms;
  const times: number[] = [];
  while (performance.now() < endMs && times.length < enough) {
    const beganMs = performance.now();
    const outcome = await within(endMs - beganMs + durations.changes.lastWriteMs, () =>
      writeId(store, `w${nextNumber++}`),
    );
    if (outcome.is === 'answered' && outcome.value === 'ok') times.push(performance.now() - beganMs);
    else await new Promise((go) => setTimeout(go, durations.runner.pollMs));
  }
  return times;
}

/** The middle one of some numbers. */
export function medianOf(values: readonly number[]): number | undefined {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)];
}

async function rateOf(store: Store): Promise<number> {
  const beganMs = performance.now();
  const all = await Promise.all(Array.from({ length: CLIENTS }, () => writeFor(store, durations.changes.loadMs)));
  return (1000 * all.flat().length) / (performance.now() - beganMs);
}

/** Undefined if the store takes no write. No scenario may follow on it, since its checks would not know these writes. */
export async function speedOf(store: Store): Promise<Speed | undefined> {
  if ((await writeFor(store, store.settleMs, 1)).length === 0) return undefined;
  const latencies: number[] = [];
  const rates: number[] = [];
  for (let windows = 0; windows < WINDOWS; windows += 1) {
    latencies.push(medianOf(await writeFor(store, durations.changes.loadMs)) ?? Number.POSITIVE_INFINITY);
    rates.push(await rateOf(store));
  }
  const latencyMs = Math.min(...latencies);
  return Number.isFinite(latencyMs) ? { latencyMs, perSecond: Math.max(...rates) } : undefined;
}

/** Such as `0.31 ms`. */
export function latencyText(ms: number): string {
  return `${Number(ms.toPrecision(2)).toLocaleString('en')} ms`;
}

/** Such as `1,200`. */
export function rateText(perSecond: number): string {
  return Number(perSecond.toPrecision(2)).toLocaleString('en');
}

/** Kills one follower after the other, and says in words when writes stop. Undefined without a leader. The store is then of no use. */
export async function availabilityOf(store: Store): Promise<string | undefined> {
  const replicated = asReplicated(store);
  const leader = replicated?.fixedLeader ?? (await replicated?.leader?.().catch(() => undefined));
  if (replicated === undefined || leader === undefined || store.nodes.length === 1) return undefined;
  const followers = store.nodes.filter((node) => node !== leader);
  for (const [nth, node] of followers.entries()) {
    await store.stop(node);
    if ((await writeFor(store, longestOutageMs(replicated), 1)).length === 0)
      return nth === 0 ? 'with one replica down' : `with ${nth + 1} replicas down`;
  }
  return 'never for lack of replicas';
}
