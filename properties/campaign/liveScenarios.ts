import type { SyncAdapter } from '../../adapters/adapter.ts';
import { coverageGuided } from './generator/coverageGuided.ts';
import { seeded } from './generator/seeded.ts';
import { judgeScenario, scenariosEnd, type Underway, walkOptionsOf } from './scenarios.ts';
import { isOver } from './timeLimit.ts';

/**
 * Judges scenarios on a target whose time passes by itself. The next one is chosen while the target is busy with the one before.
 *
 * @throws TargetError when the conversation breaks.
 */
export async function judgeLiveScenarios(underway: Underway, reference: SyncAdapter): Promise<void> {
  const { options, judged, gathered } = underway;
  const isExercised = (id: string): boolean => (gathered.exercised.get(id) ?? 0) > 0;
  const seek = coverageGuided(walkOptionsOf(options), reference, judged, isExercised);
  const random = seeded(options.seed);
  let scenario = await seek(random);
  for (let run = 1; run <= options.runs && !isOver(scenariosEnd(underway)); run += 1) {
    const next = run < options.runs ? seek(random) : scenario;
    [scenario] = await Promise.all([next, judgeScenario(underway, scenario, run)]);
  }
}
