/** Defines the event that tells what became of a node that was killed while it initialised an empty disk. */

import { open, words } from '../../../../model/util/schema.ts';
import { observation } from '../../history/observation.ts';
import type { FailedFirstStart } from '../driver/store.ts';

/** The name of the fault, of its step and of its scenario. */
export const FIRST_START = 'first-start';

/** Recorded at the end of the step `first-start`. */
export const firstStartFailed = observation(
  'first start failed',
  open<FailedFirstStart>({ moment: words, problem: words }),
  ({ moment, problem }) => `killed ${moment}: ${problem}`,
);
