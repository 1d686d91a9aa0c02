/** Words the budget that would accept the losses of some rows. */

import type { Incident } from '../../../engine/search/index.ts';
import { grouped } from '../../../model/util/lists.ts';
import { costIn, WRITES_LOST } from '../../../reports/cases/incidents.ts';
import { listed } from '../../../reports/outline/sentences.ts';

/** The next run may lose for somewhat longer. */
const MARGIN = 1.5;

/** The most that a budget may allow. */
const LONGEST_MS = 120_000;

/** Sentences for the report; none if no row names its fault and the span of its loss. */
export function budgetRemarks(rows: readonly Incident[]): readonly string[] {
  const spans = rows.flatMap((row) => {
    const { ms } = costIn(row, WRITES_LOST) ?? {};
    return ms === undefined || row.fault === undefined ? [] : { fault: row.fault, ...ms };
  });
  if (spans.length === 0) return [];
  const allowances = [...grouped(spans, ({ fault }) => fault)].map(([fault, own]) => {
    const ms = MARGIN * Math.max(1, ...own.map(({ atLeast, atMost = atLeast }) => atMost));
    return `${fault}: { lostMs: ${Math.min(LONGEST_MS, 1000 * Math.ceil(ms / 1000))} }`;
  });
  const unbounded = [...new Set(spans.flatMap(({ fault, atMost }) => (atMost === undefined ? fault : [])))];
  return [
    `To accept the loss that was seen, declare \`budget: { ${allowances.join(', ')} }\`.`,
    ...(unbounded.length > 0
      ? [
          `For ${listed(unbounded)} that is only a lower bound: a longer fault or load loses more, and breaks that budget too.`,
        ]
      : []),
  ];
}
