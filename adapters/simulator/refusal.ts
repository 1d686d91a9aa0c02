import { TargetError } from '../contract/errors.ts';

/** The code needs something that the simulation does not have. That ends the run without a verdict, and is never a finding. */
export class CannotSimulate extends TargetError {
  /** @param what Such as `the addon leveldown.node`. */
  constructor(what: string) {
    super('unable', `${what} cannot be simulated. Leave out --simulate (or simulate: true) to run on real processes`);
  }
}
