/**
 * Defines the target `system:FILE` for the command line: how it is opened, how it is reported, and which options it
 * takes.
 */

import { reporting, type SystemKind } from '../../extensions/systems/runner/reporting.ts';
import { openSystem } from './open.ts';

/** Gives `certify`, `doctor`, `generate`, `replay`, `promote` and every report. */
export const kind: SystemKind = {
  ...reporting,
  open: openSystem,
  options: ['suite', 'property', 'scenario', 'length', 'nemesis', 'jobs', 'simulate'],
};
