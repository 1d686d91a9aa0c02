/**
 * Finds the extra scenarios that a default run needs: those that catch a generated flaw which no other part of the run
 * catches. `stores/onRequest.ts` lists the others.
 */

import type { Goal } from '../../../../engine/search/index.ts';
import { SystemTarget } from '../../runner/target.ts';
import type { SystemScenario } from '../../scenarios/kind.ts';
import { inFakeTime } from '../fakeTime.ts';
import { search } from './search.ts';
import { openStore, type StoreDescription } from './store.ts';

/** As many as the example drivers allow. */
export const JOBS = 3;

/** What one extra scenario has done on a fresh store. */
export interface ScenarioTrial {
  /** The id of the scenario. */
  readonly name: string;
  readonly catches: boolean;
  /** On the simulated clock. */
  readonly ms: number;
}

/** A missed deadline counts only if it recurs. */
async function catches(target: SystemTarget, scenario: SystemScenario): Promise<boolean> {
  const play = (purpose: 'replay' | 'confirm') => target.run(scenario, { purpose, isOver: () => false });
  const { violations } = await play('replay');
  if (violations.length === 0) return false;
  return violations.some(({ isLate }) => !isLate) || (await play('confirm')).violations.length > 0;
}

/**
 * These scenarios bring a fault several times to one role, which is what a generated flaw needs. The other extra ones aim
 * at moments that no generated store tells apart, such as the middle of a copy, so the stores cannot show them needless.
 */
function isCandidate({ isExtra, cases }: Goal<SystemScenario>): boolean {
  return isExtra === true && cases.every(({ id = '' }) => /-(idle|load)$/.test(id));
}

/** Whether the store has a flaw that a short scenario can catch. The others need a long outage. */
export function isTelling({ flaw }: StoreDescription): boolean {
  return flaw !== undefined && flaw.afterMs === undefined && flaw.afterWrites === undefined;
}

/** Tries each candidate on a flawed store. There is nothing to try if the required and the random scenarios catch the flaw. */
export async function trialsOn(store: StoreDescription, seed: number): Promise<readonly ScenarioTrial[]> {
  const open = () => openStore(store);
  const how = { seed, jobs: JOBS, bail: true, hasRandomScenarios: true };
  const { verdict } = await search(open, { ...how, isWanted: ({ isExtra }) => !isExtra });
  if (verdict === 'violates') return [];
  return inFakeTime(async () => {
    const target = await SystemTarget.open(open);
    const candidates = [...target.goals, ...target.onRequest].filter(isCandidate);
    const trials: ScenarioTrial[] = [];
    for (const { id: name = '', scenario } of candidates.flatMap(({ cases }) => cases)) {
      const beganMs = performance.now();
      trials.push({ name, catches: await catches(target, scenario), ms: performance.now() - beganMs });
    }
    await target.close();
    return trials;
  });
}

/** A scenario that stays, with the number of flaws that it adds to those of the scenarios before it. */
export interface Chosen {
  readonly name: string;
  readonly flaws: number;
}

/** Takes again and again the scenario that catches the most further flaws for its time, until none catches any. */
export function choose(stores: readonly (readonly ScenarioTrial[])[]): readonly Chosen[] {
  const all = stores.flat();
  const names = [...new Set(all.map(({ name }) => name))].sort();
  const meanMs = (name: string): number => {
    const own = all.filter((each) => each.name === name);
    return own.reduce((sum, { ms }) => sum + ms, 0) / own.length;
  };
  const costs = new Map(names.map((name) => [name, meanMs(name)]));
  const isCaughtBy = (trials: readonly ScenarioTrial[], name: string) =>
    trials.some((each) => each.name === name && each.catches);
  const worthOf = ({ name, flaws }: Chosen): number => flaws / (costs.get(name) ?? 1);
  const chosen: Chosen[] = [];
  for (let left = stores; ;) {
    const gains = names.map((name) => ({ name, flaws: left.filter((trials) => isCaughtBy(trials, name)).length }));
    const [best] = gains.sort((one, other) => worthOf(other) - worthOf(one));
    if (best === undefined || best.flaws === 0) return chosen;
    chosen.push(best);
    left = left.filter((trials) => !isCaughtBy(trials, best.name));
  }
}
