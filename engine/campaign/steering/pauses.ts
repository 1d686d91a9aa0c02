import type { Adapter, Code, Hits, Incident } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Found } from '../../running/findings.ts';
import { aimedAtPoint } from '../../scenarios/pauses/aiming.ts';
import { CycleAttempts } from '../../scenarios/pauses/attempts.ts';
import { drawnAim } from '../../scenarios/pauses/points.ts';
import { seededFor } from '../../scenarios/seeded.ts';

/** With `drawsPauses`, so many scenarios with a pause follow each run. */
const RANDOM_PAUSES = 4;
const ATTEMPTS_PER_RUN = 1 / 2;

/** A run that has ended, and what it has shown. */
export interface Ended extends Pick<Found, 'scenario' | 'run'> {
  readonly incidents: readonly Incident[];
  readonly reached?: { readonly hits: Hits; readonly code: Code } | undefined;
}

/** Runs a scenario, and gives its incidents. */
type Play = (scenario: Scenario, source: string) => Promise<readonly Incident[]>;

/** For one job of a campaign: plays the scenarios with a pause that each of its runs gives rise to. */
export function pausing(adapter: Adapter, seed: number): (ended: Ended, play: Play) => Promise<void> {
  const cycles = new CycleAttempts(adapter, ATTEMPTS_PER_RUN);
  return async ({ scenario, run, incidents, reached }, play) => {
    if (!adapter.capabilities.has('pause')) return;
    const random = seededFor(seed, 'pause', run);
    const attempts = cycles.after(scenario, incidents, random);
    for (let next = attempts.next(); !next.done; ) next = attempts.next(await play(next.value, 'cycle'));
    if (adapter.stepping?.drawsPauses !== true || reached === undefined) return;
    const methods = reached.code.methods.map((method) => ({ method, lines: [] }));
    for (let left = RANDOM_PAUSES; left > 0; left -= 1) {
      const aim = drawnAim(scenario, reached.hits, methods, random);
      if (aim !== undefined) await play(aimedAtPoint(scenario, aim, adapter, random), 'random-pause');
    }
  };
}
