import type { Observation } from '../../../adapters/adapter.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { changesBetween } from '../changes/changes.ts';

/** A retry without the idle waits is worth an extra run if it saves so much time. */
const WORTHWHILE_MS = 5_000;

/** How long a step has waited without any change that a client can see. */
export function idleMsOf(command: Command, before: Observation, after: Observation): number {
  // Time brings the next snapshot nearer, and the timeout of a task, without showing it.
  const isAtRest = after.sharedData === undefined && after.pending.length + after.running.length === 0;
  return command.do === 'advance' && isAtRest && changesBetween(before, after).length === 0
    ? after.nowMs - before.nowMs
    : 0;
}

/**
 * A scenario up to a failure, without its idle waits; undefined if that saves little. Waits right before the failure stay, since it may be a
 * missed deadline.
 *
 * @param idleMs for each step.
 */
export function withoutIdleWaits(scenario: Scenario, idleMs: readonly number[], index: number): Scenario | undefined {
  const lastAction = scenario.commands.findLastIndex((command, nth) => nth <= index && command.do !== 'advance');
  const savedMs = idleMs.slice(0, Math.max(0, lastAction));
  if (savedMs.reduce((sum, ms) => sum + ms, 0) < WORTHWHILE_MS) return undefined;
  const stays = (_: unknown, nth: number): boolean => nth <= index && (savedMs[nth] ?? 0) === 0;
  return { ...scenario, commands: scenario.commands.filter(stays), choices: scenario.choices.filter(stays) };
}
