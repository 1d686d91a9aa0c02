/** Tells whether a cluster is at rest although its scenario has failed, so that it can serve for a further one. */

import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { Outages } from './outages.ts';

/** Follows the waits for the contents of all nodes. */
export class Rest implements View {
  /** Whether the last such wait has ended in time with all nodes alive, and nothing has been done since. */
  isReached = false;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.#outages = context.view(Outages);
  }

  readonly follow: Follower = (event) => {
    if (event.type === 'waited')
      this.isReached = event.for === 'contents' && !event.isLate && this.#outages.exited.size === 0;
    else if (event.type === 'call' || event.type === 'fault' || event.type === 'exited') this.isReached = false;
  };
}
