import type { Command, DenseCommand, Outcome } from '../scenario.ts';

export type DenseKind = DenseCommand['do'];

const kinds: { readonly [Kind in DenseKind]: Kind } = {
  delayReports: 'delayReports',
  loseAnswers: 'loseAnswers',
  loseVersion: 'loseVersion',
  dropBackendWithoutForce: 'dropBackendWithoutForce',
  recycle: 'recycle',
};

/** The kinds of commands that only dense scenarios hold. */
export const denseKinds: readonly DenseKind[] = Object.values(kinds);

/** Whether only dense scenarios hold commands of this name. */
export function isDenseKind(name: string): name is DenseKind {
  return Object.hasOwn(kinds, name);
}

/** A command that is no special case of another. */
export type GeneralCommand = Exclude<
  Command,
  { readonly do: 'loseVersion' | 'dropBackendWithoutForce' | 'recycle' | 'unmodelled' }
>;

/**
 * The command of which this one is a special case, and whose promises it must keep; itself if there is none. A table in the recycle bin
 * is repaired and balanced like any other, so its stay there is a wait.
 */
export function generalized(command: Command, outcome?: Outcome): GeneralCommand {
  switch (command.do) {
    case 'loseVersion':
      return { ...command, do: 'loseReplica' };
    case 'dropBackendWithoutForce':
      return { ...command, do: 'dropBackend' };
    case 'recycle':
      return { do: 'advance', seconds: outcome?.kind === 'refused' ? 0 : command.seconds };
    case 'unmodelled':
      return { do: 'advance', seconds: 0 };
    default:
      return command;
  }
}
