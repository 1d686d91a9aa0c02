/** Runs the kit on a store with timers, and compares its table and its verdict with the truth. */

import type { Incident } from '../../../../../engine/search/index.ts';
import { isBrief, isNear, type JudgedCell, judgeCells, subjectOf } from '../cells.ts';
import { searchAccounted } from '../search.ts';
import { isSound, type TimedDesign, worstOf } from './design.ts';
import { timedStore } from './store.ts';

/** What a run has said of a store. */
export interface Judged {
  readonly verdict: string;
  readonly cells: readonly JudgedCell[];
  /** All that the run has said and that is not true. */
  readonly errors: readonly string[];
}

/** The rows whose faults can cost more than the budget, although the verdict or the cell says that it is kept. */
function keptWrongly(design: TimedDesign, table: readonly Incident[], conforms: boolean): readonly string[] {
  return table.flatMap(({ happened, costs }) => {
    const subject = subjectOf(happened);
    if (subject === undefined || isBrief(happened)) return [];
    const worst = worstOf(design, subject.fault, subject.role);
    const isSaidKept = { lostMs: costs[0]?.text.includes('(within the budget)'), stalledMs: false };
    return (['lostMs', 'stalledMs'] as const).flatMap((key) => {
      const allowedMs = design.budget?.[key];
      // A stall that lasts as long as its fault comes only where the store does not promise to serve.
      const isUnpromised = key === 'stalledMs' && !Number.isFinite(worst[key]);
      if (allowedMs === undefined || isUnpromised || !(conforms || isSaidKept[key])) return [];
      const isKept = worst[key] <= allowedMs || isNear(allowedMs, worst[key]);
      return isKept ? [] : `${happened}: ${key}: ${allowedMs} counts as kept, but the timers allow ${worst[key]} ms`;
    });
  });
}

/** @param isWhole whether to make a default run, and not only the scenarios of the table. */
export async function judgeTimed(design: TimedDesign, seed: number, isWhole: boolean): Promise<Judged> {
  const { verdict, totals, findings, played } = await searchAccounted(() => timedStore(design), seed, isWhole);
  const table = totals?.incidents ?? [];
  const cells = judgeCells(table, played, {
    size: design.size,
    merges: design.rejoin === 'merges',
    worstOf: (...hit) => worstOf(design, ...hit),
  });
  const accusations = isSound(design) ? findings.filter(({ status }) => status === 'violation') : [];
  // Only a default run can say that a budget is kept, so one follows where the table has not refuted that.
  const isInDoubt = design.budget !== undefined && verdict !== 'violates' && !isWhole;
  const last = isInDoubt ? await searchAccounted(() => timedStore(design), seed, true) : { verdict };
  const errors = [
    ...cells.flatMap(({ row, column, text, errors: own }) =>
      own.map((error) => `${row}, ${column}: "${text}": ${error}`),
    ),
    ...keptWrongly(design, table, last.verdict === 'conforms'),
    ...accusations.map(({ failure, source }) => `a sound store is accused in "${source}": ${failure.message}`),
  ];
  return { verdict, cells, errors };
}
