import type { Stack } from './inspection.ts';
import type { Happening } from './interleaving.ts';

/** Why a conversation with a target ended without an answer that can be judged. */
export type TargetFault = 'unreachable' | 'refusedLogin' | 'disconnected' | 'timeout' | 'nonsense' | 'unable';

/** A target that cannot be reached, stopped answering, or answered what no client can understand. */
export class TargetError extends Error {
  readonly fault: TargetFault;

  constructor(fault: TargetFault, message: string, cause?: unknown) {
    super(message, { cause });
    this.name = 'TargetError';
    this.fault = fault;
  }
}

/** A running cluster did not come to rest, for a reading of its views or for a fault. That ends the scenario; the next one has other tables. */
export class UnrestError extends TargetError {
  constructor(message: string) {
    super('timeout', message);
  }
}

/** The target has ended for good, so that nobody need wait for it. */
export class GoneError extends TargetError {
  constructor(message: string) {
    super('unable', message);
  }
}

/** What was observed in a scenario is not what the target has, so nothing counts that was found in it. */
export class UnreliableError extends TargetError {
  constructor(message: string) {
    super('nonsense', message);
  }
}

/** The simulated clock knows that a call can never return, since nothing is left that could wake it. */
export class NoAnswer extends Error {
  /** Which call that is, such as `apply load`, if several may have been under way. */
  readonly call: string | undefined;
  /** Where it waits. */
  readonly stacks: readonly Stack[];

  constructor(why: string, call?: string, stacks: readonly Stack[] = []) {
    super(why);
    this.call = call;
    this.stacks = stacks;
  }
}

/**
 * The system's own code has thrown, has died, or does not return. During a command that is a finding, which the engine records.
 * Anywhere else, such as in `open`, it ends the run as every `TargetError` does.
 */
export class Breakdown extends TargetError {
  /** The same for every instance of one bug: it has no ids, times or line numbers. */
  readonly kind: string;
  readonly stacks: readonly Stack[];
  /** On a simulated clock: what had happened among the commands that were under way. */
  readonly unfinished: readonly Happening[];

  constructor(kind: string, message: string, stacks: readonly Stack[] = [], unfinished: readonly Happening[] = []) {
    super('unable', message);
    this.kind = kind;
    this.stacks = stacks;
    this.unfinished = unfinished;
  }
}
