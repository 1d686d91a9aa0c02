/**
 * Checks that a store without a quorum takes writes again once faults are over, on all of its shards. A quorum promises
 * more, which `quorum/availability.ts` checks.
 */

import type { Checker } from '../../history/checker.ts';
import { seconds } from '../../history/run.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { Data } from '../state/data.ts';

/** Judges each wait for `service`, and for a whole `batch` on a store that has taken one before. */
export function servesAgain(property: string): Checker {
  return (context) => {
    const data = context.view(Data);
    let batch = 0;
    return (event, line) => {
      if (event.type === 'observed' && event.what === 'batch') batch = line;
      if (event.type !== 'waited') return;
      const cause = `${seconds(event.ms)}, although all nodes were started${data.thrownBy('write')}`;
      const late = {
        property,
        kind: 'no write succeeds',
        message: `no write is acknowledged in ${cause}`,
        isLate: true,
      };
      if (event.for === 'batch' && batch > 0 && batch <= event.since)
        context.suspect({
          ...late,
          kind: 'some writes stay refused',
          message: `some writes are still refused after ${cause}`,
        });
      if (event.for === 'service') context.checked(property);
      if (data.hasWrittenSince(event.since)) return;
      if (event.for === 'service overdue') context.suspect(late);
      else if (event.for === 'service')
        context.fail({ ...late, kind: 'never serves again', isLate: false, isOutage: true });
    };
  };
}

/** The store serves again. Its scenarios are those of the fault `crash`. */
export const service: StoreCheck = {
  properties: [{ id: 'WQ-12', subjects: ['quorum'], title: 'once faults are over, the store takes writes again' }],
  checker: () => servesAgain('WQ-12'),
};
