/**
 * Defines `JobError`, which says that a backup job cannot be checked because its job file or the machine is set up
 * wrongly.
 */

import { DriverError } from '../../history/run.ts';

/** The job does not work even without faults, so its file or the machine is more likely wrong than its design. */
export class JobError extends DriverError {
  constructor(problem: string) {
    super('backup', problem);
    this.message = `the job cannot be checked: ${problem}`;
  }
}
