import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { profiles } from '../../../../model/profile.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import { hasLoadNews } from '../../../../model/replication/shortcuts/loadNews.ts';
import { isStuck } from '../../../../model/replication/shortcuts/stuckTasks.ts';
import type { State } from '../../../../model/replication/state.ts';
import { initialState, type StepResult, step } from '../../../../model/replication/step.ts';
import type { Scope } from '../../breadthFirst/scope.ts';
import { scopes } from '../scopes.ts';
import { Interner } from './interning.ts';

/** Everything about a state, with the answers in place of what the model compares by identity. */
function textOf(state: State): string {
  const marks = [hasLoadNews(state), ...state.pending.map((task) => isStuck(state, task))];
  return JSON.stringify([state, marks], (field, value: unknown) => {
    if (field === 'seen' || field === 'stuckOn' || field === 'profile') return undefined;
    return value instanceof Map || value instanceof Set ? [...value] : value;
  });
}

function effectsOf({ state, outcome, touched }: StepResult): unknown {
  return { state: textOf(state), outcome, touched: [...touched] };
}

function runsOf({ commandGroups }: Scope) {
  const command = fc.constantFrom(...commandGroups.flatMap(({ commands }) => commands), { do: 'advance', seconds: 20 });
  return fc.array(fc.record({ command, choice: fc.nat(5) }), { minLength: 10, maxLength: 30 });
}

describe.each([profiles['documented-3.4'], profiles['starrocks-main']])('under $name', (profile) => {
  it.each(scopes)(
    'a run goes the same way when every state is turned into numbers and back, in $name',
    { tags: 'long' },
    async (scope) => {
      const first = initialState(profile, scope.topology);
      // One for all runs, so that a part often comes from another run.
      const interner = new Interner(first);
      await fc.assert(
        fc.property(runsOf(scope), (run) => {
          let [plain, opened] = [first, interner.open(interner.first)];
          for (const { command, choice } of run) {
            const expected = step(referenceRules, plain, command, (count) => choice % count);
            const result = step(referenceRules, opened.record, command, (count) => choice % count);
            opened = interner.open(interner.intern(result.state, opened));
            expect(effectsOf({ ...result, state: opened.record })).toEqual(effectsOf(expected));
            plain = expected.state;
          }
        }),
        { numRuns: 15 },
      );
    },
  );
});
