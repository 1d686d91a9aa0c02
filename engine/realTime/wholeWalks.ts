import type { Command } from '../../model/scenario.ts';
import { repairStartMs } from '../scenarios/fixed/tabletSteps.ts';
import { generate } from '../scenarios/seeded.ts';
import type { WalkOptions } from '../scenarios/walking/plan.ts';
import { ScenarioArbitrary } from '../shrinking/arbitrary.ts';
import type { Seek } from './coverageGuided.ts';

/** The last commands of a walk end its faults and read its tables, so many short walks find more than one that the time limit cuts. */
const MOST_COMMANDS = 30;

/** Waiting out a deadline takes minutes, so only one walk in so many does. The others wait as long as a repair or a snapshot takes. */
const DEADLINES_EVERY = 5;

/** Draws short random walks for a target in real time, which run to their end. */
export function wholeWalks(options: WalkOptions): Seek {
  const { profile, length } = options;
  const walks = new ScenarioArbitrary({ ...options, length: Math.min(length, MOST_COMMANDS) });
  let serial = 0;
  return async (random) => {
    serial += 1;
    const scenario = generate(walks, random);
    if (serial % DEADLINES_EVERY === 0) return scenario;
    const repairMs = profile.backendDownToleranceMs + repairStartMs(profile) + profile.cloneDurationMs;
    const most = Math.ceil(
      (scenario.topology.sharedData === undefined ? repairMs : 2 * profile.snapshotIntervalMs) / 1000,
    );
    const shortened = (command: Command): Command =>
      command.do === 'advance' && command.seconds > most ? { ...command, seconds: most } : command;
    return { ...scenario, commands: scenario.commands.map(shortened) };
  };
}
