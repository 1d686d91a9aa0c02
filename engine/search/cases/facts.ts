/** What a certificate states: only what happened in its scenarios, and what they were meant to show but did not. */

import { distinctBy } from '../../../model/util/lists.ts';
import type { Standing } from '../evidence/records.ts';
import type { CaseGoalResult, CaseResult } from './result.ts';
import type { Evidence } from './summary.ts';

/** What one fixed scenario has shown. */
export interface Claim {
  /** The facts as one text. Released reports named a bug here, and the field has kept its name. */
  readonly bug: string;
  /** Each fact with its events. Empty if the target records no histories. */
  readonly evidence: readonly Evidence[];
}

/** A fixed scenario whose properties pass, although it has not shown all that it was meant to show. */
export interface UnprovenClaim {
  /** The id of the scenario. Released reports lack it. */
  readonly caseId?: string | undefined;
  /** The name of the scenario. Released reports named a bug here, and the field has kept its name. */
  readonly bug: string;
  /** The situations that no run has shown. */
  readonly missing: readonly string[];
  /** Why the scenario did not show its own situation, if anybody knows. */
  readonly obstacle?: string | undefined;
}

/** The facts of the fixed scenarios that have passed. Where a target states none, they are the situations of its goals. */
export function factsOf({ summaries = [], goals }: CaseResult): readonly Claim[] {
  const stated = summaries.flatMap(({ name, isFixed, purpose, outcome, facts = [] }) => {
    if (!isFixed || purpose !== 'search' || outcome !== 'pass' || facts.length === 0) return [];
    return { bug: `${name}: ${facts.map(({ situation }) => situation).join('; ')}`, evidence: facts };
  });
  if (stated.length > 0) return stated;
  const reached = goals.filter(({ obstacle }) => obstacle === undefined);
  return distinctBy(reached, ({ situationId }) => situationId).map(({ situation, evidence }) => ({
    bug: situation,
    evidence: evidence ? [evidence] : [],
  }));
}

/** Only properties that pass are of interest. The verdict on any other already says what it lacks. */
export function unseenIn(
  { goals, findings, evidence = [] }: CaseResult,
  properties: readonly (Standing & { readonly id: string })[],
): readonly UnprovenClaim[] {
  const passed = properties.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id);
  const isShown = (id: string | undefined): boolean => evidence.some(({ situationId }) => situationId === id);
  const missingFor = (goal: CaseGoalResult): readonly { id: string | undefined; text: string }[] => {
    const { obstacle, situation, situationId, proof = [], proofIds = [] } = goal;
    if (obstacle !== undefined) return [{ id: situationId, text: situation }];
    return proof.map((text, nth) => ({ id: proofIds[nth], text })).filter(({ id }) => !isShown(id));
  };
  // A note tells itself what its scenario has shown.
  const noted = findings.flatMap(({ status, failure }) => (status === 'note' ? failure.property : []));
  const unseen = goals
    .filter(({ failedProperty = '' }) => !noted.includes(failedProperty))
    .filter(({ decides, obstacleId }) => obstacleId !== 'extra-not-run' && decides.every((id) => passed.includes(id)))
    .map((goal) => ({
      caseId: goal.caseId,
      bug: goal.name ?? goal.situation,
      missing: missingFor(goal),
      obstacle: goal.obstacleId === 'not-brought-about' ? undefined : goal.obstacle,
    }))
    .filter(({ missing }) => missing.length > 0);
  const distinct = distinctBy(unseen, ({ caseId, missing }) => [caseId, ...missing.map(({ id }) => id)].join());
  return distinct.map((claim) => ({ ...claim, missing: claim.missing.map(({ text }) => text) }));
}
