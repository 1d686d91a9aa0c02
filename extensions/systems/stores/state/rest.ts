/** Tells whether a cluster is at rest although its scenario has failed, so that it can serve for a further one. */

import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { Data } from './data.ts';
import { upToDate } from './level.ts';
import { Outages } from './outages.ts';

/** Follows the waits for the contents of all nodes. */
export class Rest implements View {
  /** Whether the last such wait has ended in time with all nodes alive and up to date, and nothing has been done since. */
  isReached = false;
  readonly #data: Data;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
  }

  readonly follow: Follower = (event) => {
    if (event.type === 'waited')
      this.isReached = event.for === 'contents' && !event.isLate && this.#areLevel(event.since);
    else if (event.type === 'call' || event.type === 'fault' || event.type === 'exited') this.isReached = false;
  };

  /** A scenario of the table that has lost writes ends its wait without the nodes that are slow. */
  #areLevel(since: number): boolean {
    const { members, exited } = this.#outages;
    const agree = this.#data.sets.every((set) => set.disputed(members) === undefined);
    return exited.size === 0 && agree && upToDate(this.#data, members, since).length === members.length;
  }
}
