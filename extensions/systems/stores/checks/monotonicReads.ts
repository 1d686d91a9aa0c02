/**
 * Checks that reads which may lag never go back, where the driver declares both `staleReads` and `monotonicReads`
 * (DU-1). Without `staleReads`, a read must show all that is due, which `durability.ts` checks.
 */

import type { StoreCheck } from '../goals/shorthands.ts';
import { Data } from '../state/data.ts';
import { nameOf, someOf, type Write } from '../state/dataset.ts';

/** It has no property of its own, and every scenario under load tests it. */
export const monotonicReads: StoreCheck = {
  properties: [],
  checker: (driver) => (context) => {
    const data = context.view(Data);
    /** The line of the answer in which the application has first seen each id. */
    const seenAt = new WeakMap<Write, number>();
    return (event, line) => {
      const { read, ids } = data;
      if (!driver.staleReads || !driver.monotonicReads || event.type !== 'answer' || read?.copy !== ids.copy()) return;
      for (const write of read.added) if (!seenAt.has(write)) seenAt.set(write, line);
      // A read that began before the other was answered may rightly be the older one.
      const gone = (event.removed ?? [])
        .flatMap((item) => ids.writeOf(item) ?? [])
        .filter((write) => write.excuse === undefined && (seenAt.get(write) ?? line) < event.call);
      const [first] = gone;
      if (first === undefined) return;
      const message = `a read lacks ${someOf(gone.map(nameOf))}, which an earlier read had shown`;
      context.suspect({ property: 'DU-1', kind: 'read goes back', message, lines: [seenAt.get(first) ?? line, line] });
    };
  },
};
