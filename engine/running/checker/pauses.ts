import type { Command, Outcome } from '../../../model/scenario.ts';

/** A command, and how it has ended. */
export interface Answered {
  readonly command: Command;
  readonly outcome: Outcome;
}

/** Why a run proves nothing: the build has refused a pause, so the race that the scenario is about was not tried. */
export function missingPointIn(steps: readonly Answered[]): string | undefined {
  for (const [nth, { command, outcome }] of steps.entries())
    if (command.do === 'pause' && outcome.kind === 'refused')
      return `command ${nth + 1} cannot hold a thread of this build: ${outcome.message}`;
  return undefined;
}

/** The same as a remark about a stored scenario that a gate has run; nothing if its pauses were taken. */
export function untriedRemarks(name: string, steps: readonly Answered[]): readonly string[] {
  const why = missingPointIn(steps);
  return why === undefined ? [] : [`${name} proves nothing, since ${why}`];
}
