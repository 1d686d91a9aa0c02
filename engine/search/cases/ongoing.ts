/**
 * Keeps the failures of cases that are still running. A case may go on for minutes after it has failed, and the user
 * must neither wait for that nor lose the failure to an interruption.
 */

import {
  addSummaries,
  breaking,
  byCause,
  type CaseFinding,
  type CaseResult,
  isSameKind,
  outranks,
  propertiesBrokenBy,
} from './result.ts';
import type { RunSummary } from './summary.ts';
import type { CaseFailure } from './target.ts';

/** What a running case has shown so far. */
interface Shown<Case, F extends CaseFailure> {
  readonly findings: readonly CaseFinding<Case, F>[];
  readonly summaries: readonly RunSummary[];
}

/** By the running case, whose result takes the place of its entry. */
export type Ongoing<Case, F extends CaseFailure> = Map<symbol, Shown<Case, F>>;

/** A result as it would be if the running cases ended now. */
export function withOngoing<Case, F extends CaseFailure>(
  result: CaseResult<Case, F>,
  ongoing: Ongoing<Case, F>,
): CaseResult<Case, F> {
  if (ongoing.size === 0) return result;
  const sum = { ...result };
  let findings = result.findings;
  for (const shown of ongoing.values()) {
    addSummaries(sum, shown);
    for (const found of shown.findings) {
      const kept = findings.find(({ failure }) => isSameKind(failure, found.failure));
      const others = findings.filter((each) => each !== kept);
      if (kept?.status !== 'violation') findings = [...others, found];
      else if (outranks(found.failure, kept)) findings = [...others, breaking(found, propertiesBrokenBy(kept))];
    }
  }
  return { ...sum, findings: [...byCause(findings)] };
}
