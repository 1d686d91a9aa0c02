/** What the user sees of a search on a target with its own kind of case while it runs. */

import { join } from 'node:path';
import { type CasePlace, type CaseResult, findingKey, type RunOptions } from '../../engine/search/index.ts';
import { countOf } from '../../model/util/lists.ts';
import { incidentTables } from '../../reports/cases/incidents.ts';
import type { CaseKind } from '../../reports/cases/kind.ts';
import type { CaseRecord } from '../../reports/cases/record.ts';
import { fittedTable } from '../../reports/formats/alignedTable.ts';
import { counted } from '../../reports/text.ts';
import type { Follower } from '../certifying/following.ts';
import { UNLIMITED_RUNS } from '../options.ts';

const phaseWords = {
  search: 'searching',
  shrink: 'shrinking',
  confirm: 'confirming',
  replay: 'replaying on a fresh system',
};
/** A quicker run shows its table only at its end. */
const SLOW_SECONDS = 10;

/** Such as `3/22: its name`. Nobody knows how many cases will fit beyond the total, so those are counted apart. */
export function placeText({ number, total, name }: CasePlace): string {
  if (total >= UNLIMITED_RUNS) return `${number}: ${name}`;
  const further = number > total ? ` and ${number - total} more while time is left` : '';
  return `${Math.min(number, total)}/${total}${further}: ${name}`;
}

/** Shows progress, names each violation at once, and saves the report when a finding changes, so that a kill loses none. */
export function watchCases(
  kind: CaseKind,
  recorded: (result: CaseResult) => CaseRecord,
  out: string,
  { progress, track, save }: Follower<CaseResult>,
) {
  progress.show(phaseWords.search);
  const named = new Set<string>();
  let saved: readonly unknown[] | undefined;
  let scenario: string | undefined;
  let violations = 0;
  /** The result whose table is full, until that has been shown. */
  let unshown: CaseResult | undefined;
  /** The rest of a slow run takes many minutes more. */
  function showTableIfSlow(): void {
    if (unshown === undefined || progress.seconds < SLOW_SECONDS) return;
    for (const table of incidentTables(recorded(unshown), 'folded')) {
      progress.say(
        `the table is full, see ${join(out, 'report.html')}; the run goes on, and Ctrl-C ends it with a report`,
      );
      progress.showAbove((columns) => fittedTable(...table, columns));
    }
    unshown = undefined;
  }
  return {
    begin: (place: CasePlace): void => {
      scenario = placeText(place);
      progress.show(`${scenario}, ${counted(violations, 'finding')}`);
      showTableIfSlow();
    },
    measured: (soFar: CaseResult): void => {
      track(() => soFar);
      save();
      unshown = soFar;
      showTableIfSlow();
    },
    update: (soFar: CaseResult, phase: RunOptions['purpose']): void => {
      track(() => soFar);
      const state = soFar.findings.flatMap(({ status, scenario }) => [status, scenario]);
      if (saved === undefined || state.some((each, nth) => each !== saved?.[nth])) save();
      saved = state;
      for (const { status, failure } of soFar.findings) {
        const key = findingKey(failure);
        if (status === 'untried') progress.say(`a case will run again, to decide whether this counts: ${key}`);
        if (status !== 'violation' || named.has(key)) continue;
        named.add(key);
        const what = `after ${progress.seconds} s: ${failure.kind} (${failure.property})`;
        progress.say(
          failure.isProvisional ? `seen ${what}; the scenario goes on to tell what has happened` : `found ${what}`,
        );
      }
      violations = countOf(soFar.findings, ({ status }) => status === 'violation');
      const steps = `${phaseWords[phase]}: ${counted(soFar.steps, kind.stepNoun ?? 'step')}`;
      progress.show(`${(phase === 'search' && soFar.totals && scenario) || steps}, ${counted(violations, 'finding')}`);
    },
  };
}
