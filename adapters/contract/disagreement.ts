import type { Command, Scenario } from '../../model/scenario.ts';
import { UnreliableError } from './errors.ts';

/** Where two runs of one scenario on one build have parted. It is plain JSON, and its texts are untrusted. */
export interface Disagreement {
  /** The build; absent where a run has only one. */
  readonly target?: string;
  /** It ends with that step. */
  readonly scenario: Scenario;
  /** After which command they differ, from 1; 0 before the first. */
  readonly step: number;
  /** What each run has answered or shown then, the most telling first. */
  readonly answers: readonly { readonly about: string; readonly first: string; readonly second: string }[];
}

/** The command after which the runs differ; undefined if they do from the start. */
export function commandOf({ scenario, step }: Disagreement): Command | undefined {
  return scenario.commands[step - 1];
}

/** A build differs from itself. Whoever ends or goes on for that reason keeps the evidence. */
export class DisagreementError extends UnreliableError {
  readonly disagreement: Disagreement;

  constructor(message: string, disagreement: Disagreement) {
    super(message);
    this.disagreement = disagreement;
  }
}
