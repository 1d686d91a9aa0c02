import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampled } from '../../../../adapters/testing/effort.ts';
import { profileNamed } from '../../../../model/profile.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import { initialState, step } from '../../../../model/replication/step.ts';
import { enter, type Ledger, newLedger } from '../../../../properties/questions/index.ts';
import { firstLook, nextLook } from '../looking.ts';
import { scopes } from '../scopes.ts';
import { Histories, type History, leavesHistory } from './history.ts';

const profile = profileNamed('documented-3.4') ?? expect.fail('no such profile');

/** Explored states leave out when a backend last came back, as their keys do. */
const withoutRevival = ({ revival: _, ...ledger }: Ledger) => ledger;

describe('histories', () => {
  for (const scope of sampled(scopes, 2)) {
    it(`tell in '${scope.name}' what a ledger tells, and are never changed`, { tags: 'long' }, async () => {
      const allowed = scope.commandGroups.flatMap(({ commands }) => commands);
      const histories = new Histories();
      const known = new Map<string, History>();
      await fc.assert(
        fc.property(fc.array(fc.constantFrom(...allowed), { minLength: 5, maxLength: 30 }), (commands) => {
          const ledger = newLedger();
          let history = histories.first;
          let state = initialState(profile, scope.topology);
          let look = firstLook(state);
          for (const command of commands) {
            const result = step(referenceRules, state, command, () => 0);
            const after = nextLook(result.state, state, look, result.touched);
            const before = structuredClone(history.ledger);
            const next = leavesHistory(history, command, result.outcome)
              ? history
              : histories.next(history, (copy) => enter(copy, command, result.outcome, after, profile));
            expect(history.ledger).toEqual(before);
            enter(ledger, command, result.outcome, after, profile);
            expect(withoutRevival(next.ledger)).toEqual(withoutRevival(ledger));
            const text = inspect(withoutRevival(ledger), { depth: null });
            expect(next, 'however the ledger came to hold this').toBe(known.get(text) ?? next);
            known.set(text, next);
            [history, state, look] = [next, result.state, after];
          }
        }),
        { numRuns: 15 },
      );
    });
  }
});
