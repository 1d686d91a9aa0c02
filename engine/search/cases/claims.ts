/** Which bugs a search may say that it would have caught. */
import { distinctBy, grouped } from '../../../model/util/lists.ts';
import type { CaseGoalResult, CaseResult } from './result.ts';
import type { Evidence } from './summary.ts';

/** A bug that could not have stayed hidden. */
export interface Claim {
  readonly bug: string;
  /** Empty if the target records no histories. */
  readonly evidence: readonly Evidence[];
}

/** A bug that may have stayed hidden although its properties pass. */
export interface UnprovenClaim {
  readonly bug: string;
  /** The situations that no run has shown. */
  readonly missing: readonly string[];
  /** Why its cases did not show theirs. */
  readonly obstacle?: string | undefined;
}

/**
 * A bug is claimed only if every goal of its title was reached, with all of its proof.
 * @param passed the ids of the properties that pass. The bugs of the others are in neither list.
 */
export function claimsOf({ goals, evidence: shown = [] }: CaseResult, passed: readonly string[]) {
  const evidenceOf = (wanted: string) => shown.filter(({ situation }) => situation === wanted);
  const missingFor = ({ obstacle, situation, proof = [] }: CaseGoalResult): readonly string[] =>
    obstacle === undefined ? proof.filter((each) => evidenceOf(each).length === 0) : [situation];
  const claims: Claim[] = [];
  const unproven: UnprovenClaim[] = [];
  for (const [bug, own] of grouped(goals, (goal) => goal.bug)) {
    if (!own.every(({ decides }) => decides.every((id) => passed.includes(id)))) continue;
    const missing = [...new Set(own.flatMap(missingFor))];
    const cited = own.flatMap(({ evidence = [], proof = [] }) => [evidence, ...proof.map(evidenceOf)].flat());
    if (missing.length === 0) claims.push({ bug, evidence: distinctBy(cited, (each) => JSON.stringify(each)) });
    else unproven.push({ bug, missing, obstacle: own.find(({ obstacle }) => obstacle)?.obstacle });
  }
  return { claims, unproven };
}
