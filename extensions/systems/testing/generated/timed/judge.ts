/** Runs the kit on a store with timers, and compares its table and its verdict with the truth. */

import type { Incident } from '../../../../../engine/search/index.ts';
import type { SystemRun } from '../../../runner/outcome.ts';
import type { Account } from '../account.ts';
import { isNear, type JudgedCell, judgeCells, type Played, subjectOf } from '../cells.ts';
import { search } from '../search.ts';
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
    if (subject === undefined) return [];
    const worst = worstOf(design, subject.fault, subject.role);
    const isSaidKept = { lostMs: costs[0]?.text.includes('within the budget'), stalledMs: false };
    return (['lostMs', 'stalledMs'] as const).flatMap((key) => {
      const allowedMs = design.budget?.[key];
      // A stall that lasts as long as its fault comes only where the store does not promise to serve.
      if (allowedMs === undefined || !Number.isFinite(worst[key]) || !(conforms || isSaidKept[key])) return [];
      const isKept = worst[key] <= allowedMs || isNear(allowedMs, worst[key]);
      return isKept ? [] : `${happened}: ${key}: ${allowedMs} counts as kept, but the timers allow ${worst[key]} ms`;
    });
  });
}

/**
 * Only one store is open at a time, so every outage belongs to the scenario that has just ended.
 * @param isWhole whether to make a default run, and not only the scenarios of the table.
 */
export async function judgeTimed(design: TimedDesign, seed: number, isWhole: boolean): Promise<Judged> {
  const played: Played[] = [];
  let account: Account | undefined;
  const open = () => {
    const opened = timedStore(design);
    account = opened.account;
    return opened.driver;
  };
  const onRun = (run: SystemRun): void => {
    const outages = account?.take() ?? [];
    const summary = run.account?.summary;
    if (summary?.purpose === 'search')
      played.push({ name: summary.name, rows: summary.totals.incidents ?? [], outages });
  };
  const { verdict, totals, findings } = await search(open, {
    seed,
    jobs: 1,
    onRun,
    hasRandomScenarios: isWhole,
    isWanted: ({ measureRank }, isOnRequest) => (isWhole ? !isOnRequest : measureRank !== undefined),
  });
  const table = totals?.incidents ?? [];
  const cells = judgeCells(table, played, { size: design.size, worstOf: (...hit) => worstOf(design, ...hit) });
  const accusations = isSound(design) ? findings.filter(({ status }) => status === 'violation') : [];
  const errors = [
    ...cells.flatMap(({ row, column, text, errors: own }) =>
      own.map((error) => `${row}, ${column}: "${text}": ${error}`),
    ),
    ...keptWrongly(design, table, isWhole && verdict === 'conforms'),
    ...accusations.map(({ failure, source }) => `a sound store is accused in "${source}": ${failure.message}`),
  ];
  return { verdict, cells, errors };
}
