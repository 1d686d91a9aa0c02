/** Runs the kit on a generated store as `certify` does, but lets a test choose the fixed scenarios and watch each run. */

import { type CaseTarget, type Goal, searchCases } from '../../../../engine/search/index.ts';
import { caseVerdict } from '../../../../engine/verdict/cases.ts';
import type { SystemFailure, SystemRun } from '../../runner/outcome.ts';
import { SystemTarget } from '../../runner/target.ts';
import type { SystemScenario } from '../../scenarios/kind.ts';
import { inFakeTime } from '../fakeTime.ts';
import type { AccountedStore, TrueAccount } from './account.ts';
import type { ScenarioRows } from './cells.ts';

/** How a run differs from the default one. */
export interface RunOptions {
  readonly seed: number;
  readonly jobs: number;
  readonly bail?: boolean;
  /** Chooses among all goals, which include those that run only on request. */
  readonly isWanted?: (goal: Goal<SystemScenario>, isOnRequest: boolean) => boolean;
  readonly hasRandomScenarios: boolean;
  /** Called at the end of each scenario, also of one that only repeats a finding. */
  readonly onRun?: (run: SystemRun) => void;
}

/** Searches on the simulated clock, and shrinks nothing. */
export function search(open: () => unknown, { isWanted = (_, isOnRequest) => !isOnRequest, ...how }: RunOptions) {
  return inFakeTime(async () => {
    const target = await SystemTarget.open(open, { jobs: how.jobs });
    const { properties, arbitrary, attempts, lanes, sizeOf, withEarlier, goals, onRequest } = target;
    const watched: CaseTarget<SystemScenario, SystemRun, SystemFailure> = {
      ...{ properties, arbitrary, attempts, lanes, sizeOf, withEarlier },
      goals: [...goals.filter((goal) => isWanted(goal, false)), ...onRequest.filter((goal) => isWanted(goal, true))],
      async run(scenario, options) {
        const run = await target.run(scenario, options);
        how.onRun?.(run);
        return run;
      },
      generated: (seed, nth) => target.generated(seed, nth),
      check: (scenario, run) => target.check(scenario, run),
      finish: () => target.finish(),
    };
    const result = await searchCases(watched, {
      ...target.defaults,
      seed: how.seed,
      bail: how.bail,
      runs: how.hasRandomScenarios ? target.defaults.runs : 0,
      shrinkExecutions: 0,
    }).finally(() => target.close());
    return { ...result, ...caseVerdict(properties, result) };
  });
}

/**
 * Searches a store that keeps an account. Only one is open at a time, so every outage belongs to the scenario that has just ended.
 * @param isWhole whether to make a default run, and not only the scenarios of the table.
 */
export async function searchAccounted(open: () => AccountedStore, seed: number, isWhole: boolean) {
  const played: ScenarioRows[] = [];
  let account: TrueAccount | undefined;
  const openDriver = () => {
    const opened = open();
    account = opened.account;
    return opened.driver;
  };
  const result = await search(openDriver, {
    seed,
    jobs: 1,
    hasRandomScenarios: isWhole,
    isWanted: ({ measureRank }, isOnRequest) => (isWhole ? !isOnRequest : measureRank !== undefined),
    onRun(run) {
      const outages = account?.take() ?? [];
      const summary = run.account?.summary;
      if (summary?.purpose === 'search')
        played.push({ name: summary.name, rows: summary.totals.incidents ?? [], outages });
    },
  });
  return { ...result, played };
}
