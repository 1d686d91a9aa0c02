/**
 * Builds the list of things that the command `doctor` tries on a user's driver. It plays each sort of step once, by the
 * shortest fixed scenario that has it, and reports which faults are available and which properties cannot pass.
 */

import type { Check, Finding } from '../../../adapters/check.ts';
import { machineObstacle, supplies } from '../drivers/supply.ts';
import { seconds } from '../history/run.ts';
import type { SystemDriver } from '../scenarios/driver.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import type { Instance, Played } from './instance.ts';
import type { Plan } from './plan.ts';
import { misspellings } from './plan.ts';

type Play = (scenario: SystemScenario) => Promise<Played>;

const START = 'without faults';

function oneForEachStep({ goals }: Plan): readonly SystemScenario[] {
  const all = goals.flatMap(({ cases, obstacle }) => (obstacle ? [] : cases.slice(0, 1).map((each) => each.scenario)));
  const shortest = all.toSorted((one, other) => one.steps.length - other.steps.length);
  const firstWith = (action: string) => shortest.find(({ steps }) => steps.some((step) => step.do === action));
  return all.filter((scenario) => scenario.steps.some((step) => firstWith(step.do) === scenario));
}

async function tried(play: Play, scenario: SystemScenario): Promise<Finding> {
  const beganMs = performance.now();
  const { violations, obstacle } = await play(scenario);
  const found = violations.map(({ property, message }) => `${property}: ${message}`)[0] ?? obstacle;
  if (found !== undefined)
    return { level: 'warning', found, advice: 'certify repeats it, and writes its timeline and the logs' };
  return { level: 'ok', found: `healthy after ${seconds(performance.now() - beganMs)}` };
}

/** What the machine allows, also of the faults that nobody has asked for. */
function faultChecks(driver: SystemDriver, { offered }: Plan): readonly Check[] {
  const examine = async (fault: string): Promise<Finding> => {
    if (offered.unavailable?.[fault] === undefined) return { level: 'ok', found: 'is injected' };
    const advice = driver.unavailable?.[fault] ?? (await machineObstacle(fault));
    if (advice !== undefined) return { level: 'warning', found: 'is not available', advice };
    return { level: 'ok', found: 'this machine allows it' };
  };
  const known = 'nodes' in offered && !offered.isSimulated ? [...supplies.keys()] : [];
  return known.map((fault) => ({ name: `--nemesis ${fault}`, run: () => examine(fault) }));
}

/** The checks of an open system, and what keeps properties from passing. */
export function doctorChecks(
  { driver, kind }: Pick<Instance, 'driver' | 'kind'>,
  plan: Plan,
  play: Play,
): readonly Check[] {
  const system = kind.name;
  const misspelt = misspellings(kind, driver);
  const stated = (name: string, finding: Finding): Check => ({ name, run: async () => finding });
  const blocked = new Map(
    plan.goals.flatMap(({ decides, obstacle }) => (obstacle ? [[decides.join(', '), obstacle] as const] : [])),
  );
  return [
    { name: START, run: () => tried(play, { system, steps: [] }) },
    ...oneForEachStep(plan).map((each) => ({ name: each.name ?? system, needs: START, run: () => tried(play, each) })),
    ...[...blocked].map(([ids, advice]) => stated(ids, { level: 'warning', found: 'cannot pass', advice })),
    ...plan.omitted.map(({ id, status, reason }) =>
      stated(id, { level: status === 'not checked' ? 'warning' : 'ok', found: `${status}: ${reason}` }),
    ),
    ...faultChecks(driver, plan),
    ...[...plan.notTried, ...plan.usualLimits].map((found) =>
      stated('not tried', { level: misspelt.includes(found) ? 'warning' : 'ok', found }),
    ),
  ];
}
