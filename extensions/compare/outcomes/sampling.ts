import { shuffled } from '../../../engine/scenarios/random.ts';
import { chanceFor, generateOnce } from '../../../engine/scenarios/seeded.ts';
import type { Limit } from '../../../fixtures/documents.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { sumOf } from '../../../model/util/lists.ts';
import type { Build } from '../traces/build.ts';
import type { Trace } from '../traces/trace.ts';
import { type Course, courseOf, totalOf } from './measures.ts';

/** About so many observations fall into the waits of a scenario. */
const SAMPLES = 16;

/** The scenario with its long waits in parts. Each part begins at another of the wait's decisions, or else all would choose alike. */
export function sampled(scenario: Scenario): Scenario {
  const waits = scenario.commands.map((each) => (each.do === 'advance' ? each.seconds : 0));
  const part = Math.max(1, Math.ceil(sumOf(waits) / SAMPLES));
  const steps = scenario.commands.flatMap((command, place) => {
    const choices = scenario.choices[place] ?? [];
    return Array.from({ length: Math.max(1, Math.ceil((waits[place] ?? 0) / part)) }, (_, nth) => ({
      command:
        command.do === 'advance' ? { ...command, seconds: Math.min(part, command.seconds - nth * part) } : command,
      choices: [...choices.slice(nth), ...choices.slice(0, nth)],
    }));
  });
  return { ...scenario, commands: steps.map(({ command }) => command), choices: steps.map(({ choices }) => choices) };
}

/**
 * Runs a scenario under another schedule, with its backends joining in another order. No schedule varies a tie that is broken by ids, and
 * such a tie-break must not look bad only because the scenario's fault is on the first backend.
 */
export async function courseUnder(number: number, build: Build, scenario: Scenario): Promise<Course> {
  const chance = chanceFor(number, 'backends', 0);
  const backends = generateOnce(chance, (random) => shuffled(random, scenario.topology.backends));
  const topology = build.adapter.topology ?? { ...scenario.topology, backends };
  return courseOf(scenario, await build.run(sampled({ ...scenario, topology }), { number, from: 0 }));
}

/** What the measure of a limit comes to in the trace of a sampled scenario; undefined if that is within the limit. */
export function excessOver({ measure, most }: Limit, scenario: Scenario, trace: Trace): number | undefined {
  const total = totalOf(measure, courseOf(scenario, trace));
  return total > most ? total : undefined;
}
