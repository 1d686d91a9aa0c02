import { type FixedRun, forecastOf, type GoalResult } from '../engine/index.ts';
import { grouped } from '../model/util/lists.ts';
import { counted, plain } from './text.ts';

/** What a run on the real clock says at its start: what its target lacks for the main promises, and how long those will take. */
export async function fixedScenarioForecast(run: FixedRun): Promise<readonly string[]> {
  if (run.adapter.capabilities.has('virtualTime')) return [];
  const { missed, waitMs = 0 } = await forecastOf(run);
  const lacks = [...grouped(missed, remedyFor)].map(([remedy, goals]) => {
    const promises = [...new Set(goals.flatMap(({ decides }) => decides))];
    return plain(`expect no pass for ${promises.join(', ')}: ${remedy}`);
  });
  return waitMs === 0 ? lacks : [...lacks, timeLine(waitMs, run.timeLimitMs)];
}

function remedyFor({ unable, reason = '' }: GoalResult): string {
  return unable === undefined ? reason : `the target lacks ${unable.join(', ')}`;
}

function timeLine(waitMs: number, limitMs = Infinity): string {
  const time =
    waitMs < 120_000 ? counted(Math.ceil(waitMs / 1000), 'second') : counted(Math.ceil(waitMs / 60_000), 'minute');
  const advice = waitMs > limitMs ? '. That exceeds the time limit: raise it, or declare shorter ones in `config`' : '';
  return `the fixed scenarios will wait about ${time} with the target's intervals${advice}`;
}
