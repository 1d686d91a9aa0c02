/**
 * Checks that a follower of a replicated store catches up after a short outage without a full copy of the data (CL-1).
 * It compares the driver's counter `fullCopies()` before and after the outage.
 */

import type { Checker } from '../../../history/checker.ts';
import type { Replicated } from '../../driver/store.ts';
import { type StoreCheck, scenario, stop, write } from '../../goals/shorthands.ts';
import { situations } from '../../goals/situations.ts';
import { CatchUps, type Recount } from '../../state/catchUps.ts';
import { Membership } from '../../state/membership.ts';
import { catchUpExemption } from './convergence.ts';

/** Judges the counter of a follower after a scenario that has only crashed it and written. */
const checker: Checker = (context) => {
  const membership = context.view(Membership);
  const catchUps = context.view(CatchUps);
  let [isShort, compactedAt, copyingAt] = [false, 0, 0];
  let crashed: readonly string[] = [];
  const take = ({ node, hasRisen: isFull, lines }: Recount): void => {
    const [before] = lines;
    if (isFull) context.saw(situations.counterRose, before);
    if (isFull && compactedAt > before && crashed.includes(node)) context.saw(situations.outranLog, compactedAt);
    if (!isShort || crashed.length !== 1 || crashed[0] !== node || node === membership.leader) return;
    context.note(node, isFull ? 'caught up by a full copy' : 'caught up without a full copy');
    if (!isFull) context.state(`the count of full copies that ${node} has received did not rise`, ...lines);
    context.checked('CL-1');
    context.saw(situations.copiesCounted, before);
    const message = `${node} kept its disk through a short outage, but received a full copy`;
    // The system's own compaction may fall into any outage, so a full copy must recur like a missed deadline.
    if (isFull) context.suspect({ property: 'CL-1', kind: 'needless full copy', message, isLate: true, lines });
  };
  return (event, line, call) => {
    if (event.type === 'scenario') {
      isShort = event.steps.every((step, nth) => step.do === (nth === 0 ? 'stop' : 'write'));
      crashed = [];
    } else if (event.type === 'fault' && event.edge === 'begins') {
      crashed = [...crashed, ...event.nodes];
      if (copyingAt > 0) {
        context.saw(situations.hitDuringCopy, copyingAt);
        context.state(
          `${event.nodes.join(', ')}: ${event.text}, just after a full copy was seen on its way`,
          copyingAt,
          line,
        );
      }
      copyingAt = 0;
    } else if (event.type === 'waited') copyingAt = 0;
    if (event.type !== 'answer' || event.error !== undefined) return;
    if (call?.method === 'compact') compactedAt = line;
    if (call?.method === 'isReceivingCopy') copyingAt = event.value === true ? line : 0;
    if (catchUps.recounted) take(catchUps.recounted);
  };
};

/** A follower that has kept its disk gets only what it has missed. */
export const fullCopies: StoreCheck<Replicated> = {
  properties: [{ id: 'CL-1', subjects: ['clones'], title: 'a short outage needs no full copy' }],
  checker: () => checker,
  goals: () => [
    {
      properties: ['CL-1'],
      situation: situations.copiesCounted,
      proof: [situations.counterRose],
      needs: ['readNode', 'fullCopies'],
      scenarios: scenario('short-outage', 'a short outage', stop('follower1'), write),
    },
  ],
  exemption: catchUpExemption,
};
