import type { Wire } from '../connection/wire.ts';
import { cell, rows } from '../sharedData/catalog.ts';
import { eventually } from './patience.ts';

/** Backends that report more seldom than this are not waited for. */
const WATCH_MS = 7_000;
const POLL_MS = 200;
/** Times are shown in whole seconds. */
const ROUNDING_MS = 1_000;

/**
 * The longest time between two reports of tablets that the leader took from one backend. It is measured, because it may be set on the
 * backends, where the frontend does not know it.
 * @param expectedMs after a longer gap the next one is waited for: it may have begun before the interval was shortened
 * @returns undefined when some backend does not tell, or has not reported within a few seconds
 */
export async function reportGapMs(wire: Wire, expectedMs: number): Promise<number | undefined> {
  const last = new Map(await lastReports(wire));
  if (last.size === 0 || [...last.values()].some(Number.isNaN)) return undefined;
  const gaps = new Map<string, number>();
  const longest = (): number | undefined => (gaps.size === last.size ? Math.max(...gaps.values()) : undefined);
  const measure = async (): Promise<number | undefined> => {
    for (const [id, atMs] of await lastReports(wire)) {
      const gapMs = atMs - (last.get(id) ?? atMs);
      if (!(gapMs > 0)) continue;
      gaps.set(id, gapMs);
      last.set(id, atMs);
    }
    const gapMs = longest();
    return gapMs !== undefined && gapMs <= expectedMs + ROUNDING_MS ? gapMs : undefined;
  };
  return (await eventually(WATCH_MS, measure, POLL_MS)) ?? longest();
}

/** By the id of the backend. Only differences count, so the time zone does not matter. */
async function lastReports(wire: Wire): Promise<ReadonlyMap<string, number>> {
  const backends = await rows(wire, "SHOW PROC '/backends'");
  return new Map(
    backends.map((row) => {
      const [, day, time] = /"lastSuccessReportTabletsTime":"([\d-]+) ([\d:]+)"/.exec(cell(row, 'Status')) ?? [];
      return [cell(row, 'BackendId'), Date.parse(`${day}T${time}Z`)];
    }),
  );
}
