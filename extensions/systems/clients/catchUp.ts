/** What the built-in clients share to count full copies, and to make a server discard its log. */

import type { CatchUp } from './client.ts';
import type { FindLeader } from './routing.ts';

/** The unit in which logs are filled. */
export const MEGABYTE = 2 ** 20;

/** A larger log would take too long to fill, and may not fit on a node's disk. */
export const MOST_LOG_BYTES = 256 * MEGABYTE;

/** The `compact` of a server that keeps so much of its log, or the reason why there is none. */
export function discarding(setting: string, bytes: number, compact: () => Promise<unknown>): CatchUp {
  if (bytes <= MOST_LOG_BYTES) return { compact };
  const reason = `${setting} keeps ${Math.round(bytes / MEGABYTE)} MB of the log, and the kit fills at most ${MOST_LOG_BYTES / MEGABYTE} MB`;
  return { unavailable: { compact: reason } };
}

/** Neither method, for one reason. */
export function withoutCatchUp(reason: string): CatchUp {
  return { unavailable: { compact: reason, fullCopies: reason } };
}

/** @throws Error if no node leads. */
export async function expectLeader(findLeader: FindLeader): Promise<string> {
  const leader = await findLeader();
  if (leader === undefined) throw new Error('no node says that it leads');
  return leader;
}

/** Adds up counters that begin at 0 whenever their server starts. */
export class Counters {
  readonly #byServer = new Map<string, Map<string, number>>();

  /**
   * Takes the value of a server's counter, and gives the sum of all that the server has had.
   * @param run tells one start of the server from the others.
   */
  total(server: string, run: string, count: number): number {
    const runs = this.#byServer.get(server) ?? new Map<string, number>();
    this.#byServer.set(server, runs.set(run, count));
    return [...runs.values()].reduce((sum, each) => sum + each, 0);
  }
}
