import { ownTableKinds } from '../../../adapters/adapter.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Random } from './random.ts';
import { type WalkOptions, walk } from './walk.ts';

/** A release mixes up the statistics of sessions that ask at once (statements.md#show-proc-statistic). */
const ownKinds = ownTableKinds.filter((kind) => kind !== 'showStatistic');

/** Scenarios with faults wait until the last of these has ended, so all are short. */
const MOST_COMMANDS = 16;
const MOST_WAITS = 2;

/** Draws a short scenario that breaks no backend and changes no setting, so that it can share a running cluster with others. */
export function drawFaultless(options: WalkOptions, random: Random): Scenario {
  const capabilities = new Set(ownKinds.filter((kind) => options.capabilities.has(kind)));
  const scenario = walk({ ...options, capabilities, length: Math.min(options.length, MOST_COMMANDS) }, random);
  const seconds = Math.ceil(options.profile.schedulerIntervalMs / 1000);
  const brief = (command: Command): Command => (command.do === 'advance' ? { ...command, seconds } : command);
  const waits = scenario.commands.flatMap((command, nth) => (command.do === 'advance' ? [nth] : []));
  const commands = scenario.commands.filter((_, nth) => !waits.includes(nth, MOST_WAITS)).map(brief);
  return { ...scenario, commands, choices: commands.map(() => []) };
}
