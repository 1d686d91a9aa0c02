/** What each fault has hit, and what it has not. */
import type { Hit } from '../../engine/search/index.ts';
import type { ListedFault } from './kind.ts';

function timesOf(hits: readonly Hit[], fault: string, target: string, isIdle: boolean): number {
  return hits.find((each) => each.fault === fault && each.target === target && each.isIdle === isIdle)?.times ?? 0;
}

function missedBy({ name, targets = [] }: ListedFault, hits: readonly Hit[]): readonly string[] {
  return targets.flatMap((target) => {
    const wasHitIdle = timesOf(hits, name, target, true) > 0;
    const wasHitBusy = timesOf(hits, name, target, false) > 0;
    if (wasHitIdle) return wasHitBusy ? [] : `${target} under load`;
    return wasHitBusy ? `${target} when idle` : target;
  });
}

/** Lines for the list of what was not tried. A fault that has hit nothing has its own line there. */
export function missedTargets(faults: readonly ListedFault[], hits: readonly Hit[] = []): readonly string[] {
  const missed = faults
    .filter(({ name }) => hits.some(({ fault }) => fault === name))
    .map((fault) => ({ name: fault.name, targets: missedBy(fault, hits) }))
    .filter(({ targets }) => targets.length > 0)
    .map(({ name, targets }) => `the fault ${name} on ${targets.join(', on ')}`);
  const often = 'a fault on the same target more often than the table of faults in the report shows';
  return hits.length === 0 ? [] : [...missed, often];
}

/** Explains the cells of {@link hitTable}. */
export const HIT_LEGEND =
  'Each cell says how often the fault has hit that target on one cluster: under load, and then when idle.';

/** A row for each fault that has targets, and a column for each target. It has no rows if the target records no hits. */
export function hitTable(
  faults: readonly ListedFault[] = [],
  hits: readonly Hit[] = [],
): readonly [heads: readonly string[], rows: readonly (readonly string[])[]] {
  const columns = [...new Set(faults.flatMap(({ targets = [] }) => targets))];
  const cell = ({ name, targets = [] }: ListedFault, target: string): string =>
    targets.includes(target) ? `${timesOf(hits, name, target, false)} / ${timesOf(hits, name, target, true)}` : '';
  const aimed = faults.filter(({ targets = [] }) => targets.length > 0);
  const rows = aimed.map((fault) => [fault.name, ...columns.map((target) => cell(fault, target))]);
  return [['fault', ...columns], hits.length === 0 ? [] : rows];
}
