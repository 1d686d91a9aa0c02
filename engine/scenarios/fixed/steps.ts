/** The steps that the scripts of all subjects share. */

import { wait } from '../../../model/commands/script.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { Attempt } from './attempt.ts';
import { ObstacleError, type Script } from './definition.ts';

/** A wait is observed each second at first. From then on each interval is this part of all before it. */
const BACKOFF = 1 / 4;

/** How a command has ended, for a message. */
export function answerText(command: Command, outcome: Outcome): string {
  const name = 'backend' in command ? `${command.do} ${command.backend}` : command.do;
  if (outcome.kind === 'loaded') return `${name} was ${outcome.status}`;
  return 'message' in outcome ? `${name} was ${outcome.kind} (${outcome.message})` : `${name} was ${outcome.kind}`;
}

/** Sends commands without which the script cannot go on. */
export function* carryOut(attempt: Attempt, ...commands: readonly Command[]): Script {
  for (const command of commands) {
    yield command;
    if (attempt.outcome.kind !== 'done') throw new ObstacleError(answerText(command, attempt.outcome));
  }
}

/** Sends those commands that the target has, which may refuse them. */
export function* ifSupported(attempt: Attempt, ...commands: readonly Command[]): Script {
  yield* commands.filter((command) => attempt.can(command.do));
}

/**
 * Waits until something is so, and says whether it came within the limit.
 *
 * @param longestMs the longest time between two observations.
 */
export function* waitFor(isSo: () => boolean, limitMs: number, longestMs = limitMs): Script<boolean> {
  for (let waitedMs = 0; !isSo();) {
    if (waitedMs > limitMs) return false;
    const ms = 1000 * Math.max(1, Math.floor(Math.min(BACKOFF * waitedMs, longestMs, limitMs - waitedMs) / 1000));
    yield wait(ms);
    waitedMs += ms;
  }
  return true;
}

/** The same for something without which the script cannot go on. */
export function* waitUntil(what: string, isSo: () => boolean, limitMs: number, longestMs?: number): Script {
  if (!(yield* waitFor(isSo, limitMs, longestMs)))
    throw new ObstacleError(`the kit waited ${Math.ceil(limitMs / 1000)} s in vain until ${what}`);
}

/** @throws ObstacleError if something takes so long on a sound target that the run has no time for it. */
export function expectTimeFor({ setup }: Attempt, what: string, ms: number, item: string): void {
  if (ms <= setup.longestWaitMs) return;
  const where = setup.topology === undefined ? `declare a shorter ${item} in \`config\`` : `lower ${item} (see --tune)`;
  throw new ObstacleError(`${what} takes ${Math.ceil(ms / 1000)} s of real time: ${where}, or give a longer --time`);
}
