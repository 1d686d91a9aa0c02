/**
 * Checks in the history of a store that a key which has expired does not come back (DU-1). That none goes early is
 * judged like any other lost write, and that the copies agree like any other difference between them.
 */

import { countOf } from '../../../../model/util/lists.ts';
import { amount } from '../../../../reports/cases/figures.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { Data } from '../state/data.ts';
import { nameOf, someOf } from '../state/dataset.ts';
import { expiry } from '../workloads/expiry.ts';

/** It has no property of its own, and every scenario under load tests it. */
export const expiredKeys: StoreCheck = {
  properties: [],
  checker: (driver) => (context) => {
    const data = context.view(Data);
    const own = data.setOf(expiry)?.copy();
    /** The application's read before the current one. A history stores each read as its difference from that. */
    let former = { called: 0, answered: 0, atMs: 0 };
    let expired = 0;
    return (event) => {
      if (event.type === 'scenario') expired = 0;
      if (event.type === 'ended' && expired > 0)
        context.state(`the application saw ${amount(expired, 'key')} expire`, former.answered);
      if (own === undefined || event.type !== 'answer' || data.read?.copy !== own) return;
      const { called, answered, atMs } = former;
      former = { called: own.called, answered: own.answered, atMs: own.atMs };
      if (answered > own.called) return;
      expired += countOf(
        event.removed ?? [],
        (key) => own.atMs >= (own.dataset.writeOf(key)?.keptUntilMs ?? Number.POSITIVE_INFINITY),
      );
      const back = data.read.added.filter(
        ({ due, keptUntilMs, excuse }) => due < called && keptUntilMs <= atMs && !excuse,
      );
      // A read that may lag can come from a node on which the key has not gone yet.
      if (back.length === 0 || driver.staleReads) return;
      context.suspect({
        property: 'DU-1',
        kind: 'expired key is back',
        message: `a read returned ${someOf(back.map(nameOf))}, which had expired and was gone in an earlier read`,
        lines: [back[0]?.called ?? answered, answered, own.answered],
        // Nobody has acknowledged the removal, so a fault at that very moment may undo it once.
        isLate: !driver.monotonicReads,
      });
    };
  },
};
