/**
 * Gives ids to what the shards of release 1.0.0 and before know only by its words. All shards of a run are of one
 * release, so the title of a scenario and the text of a situation can stand for their ids among them.
 */

import { type CaseGoalResult, failedFirst, type GoalObstacle, type Totals } from '../../engine/search/index.ts';
import type { CaseRecord } from './record.ts';

/** These are the words of those releases, so they never change. */
const obstacleIds = new Map<string, GoalObstacle['obstacleId']>([
  ['the run ended first (see --time)', 'out-of-time'],
  ['there was no time for this extra scenario', 'extra-not-run'],
  ['its fixed cases did not bring that about', 'not-brought-about'],
]);

function goalWithIds(stored: CaseGoalResult): CaseGoalResult {
  const { name, situation, proof, obstacle = '' } = stored;
  const failed = /^(\S+) failed before the case had ended$/.exec(obstacle)?.[1];
  const known = failed === undefined ? { obstacleId: obstacleIds.get(obstacle) } : failedFirst(failed);
  return { caseId: name, situationId: situation, proofIds: proof, ...known, ...stored };
}

function totalsWithIds(totals: Totals): Totals {
  const incidents = totals.incidents?.map((row) => ({ scenarioId: row.scenario, ...row }));
  return { ...totals, ...(incidents && { incidents }) };
}

function resultWithIds(result: CaseRecord['result']): CaseRecord['result'] {
  const { goals, findings, evidence, summaries, totals } = result;
  return {
    ...result,
    goals: goals.map(goalWithIds),
    findings: findings.map((finding) => ({ sourceId: finding.source, ...finding })),
    ...(evidence && { evidence: evidence.map((each) => ({ situationId: each.situation, ...each })) }),
    ...(summaries && { summaries: summaries.map((run) => (run.isFixed ? { caseId: run.name, ...run } : run)) }),
    ...(totals && { totals: totalsWithIds(totals) }),
  };
}

/** The record of a stored shard. Ids that it has already are kept. */
export function withIds(record: CaseRecord): CaseRecord {
  const { notTried = [], usualLimits = [], result } = record;
  // Those releases have listed the usual limits in both places.
  return { ...record, notTried: notTried.filter((line) => !usualLimits.includes(line)), result: resultWithIds(result) };
}
