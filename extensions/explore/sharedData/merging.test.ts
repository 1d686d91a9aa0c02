import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { profileNamed } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { properties } from '../../../properties/catalog.ts';
import type { Scope } from '../breadthFirst/scope.ts';
import { sharedDataScopes } from './scopes.ts';
import { SharedDataWorld } from './world.ts';

const documented = profileNamed('documented-3.4') ?? expect.fail('no such profile');
const main = profileNamed('starrocks-main') ?? expect.fail('no such profile');

type Reached = SharedDataWorld['first'];

/** Takes steps in a scope, and says what is wrong with each and which key it leads to. */
function walker(scope: Scope, behaviour: typeof main) {
  const world = new SharedDataWorld({ scope, profile: documented, behaviour, properties, maxStates: 0 });
  const step = (reached: Reached, command: Command, choice: number) => {
    const taken = world.take(reached, command, (count) => choice % count);
    return { reached: taken.to, wrong: world.judge(taken).map(({ property, kind }) => `${property}: ${kind}`) };
  };
  const keyText = (reached: Reached): string => {
    const { left, right } = world.key(reached);
    return `${left}/${right}`;
  };
  return { start: world.first, step, keyText };
}

/** More than the scope allows: what is forgotten must not matter whatever comes. */
function allowedIn({ commandGroups }: Scope): readonly Command[] {
  const more: readonly Command[] = [
    { do: 'advance', seconds: 7 },
    { do: 'advance', seconds: 60 },
    { do: 'heal' },
    { do: 'crashFrontend' },
    { do: 'restartFrontend' },
    { do: 'changeLeader' },
    { do: 'disableSnapshots' },
    { do: 'enableSnapshots' },
  ];
  return [...commandGroups.flatMap(({ commands }) => commands), ...more];
}

describe('states with one key', () => {
  it.each([
    ...sharedDataScopes.map((scope) => ({ scope, name: scope.name, behaviour: documented })),
    ...sharedDataScopes.map((scope) => ({ scope, name: scope.name, behaviour: main })),
  ])('go on alike in $name', { tags: 'long' }, async ({ scope, behaviour }) => {
    const { start, step, keyText } = walker(scope, behaviour);
    const allowed = allowedIn(scope);
    const { prologue = [] } = scope;
    const known = new Map<string, Reached>();
    let met = 0;
    const move = fc.tuple(fc.constantFrom(...allowed), fc.nat(4));
    await fc.assert(
      fc.property(fc.array(move, { minLength: 5, maxLength: 30 }), (moves) => {
        let reached = start;
        for (const [command, choice] of [...prologue.map((each) => [each, 0] as const), ...moves]) {
          reached = step(reached, command, choice).reached;
          const other = known.get(keyText(reached));
          if (other === undefined) known.set(keyText(reached), reached);
          else if (other.state.nowMs !== reached.state.nowMs) met += compare(reached, other);
        }
      }),
      { numRuns: 60 },
    );
    function compare(one: Reached, other: Reached): number {
      for (const following of allowed) {
        const [mine, its] = [step(one, following, 1), step(other, following, 1)];
        expect(mine.wrong).toEqual(its.wrong);
        expect(keyText(mine.reached)).toBe(keyText(its.reached));
      }
      return 1;
    }
    expect(met).toBeGreaterThan(5);
  });
});
