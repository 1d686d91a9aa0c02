import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Observation } from '../../../adapters/adapter.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { sampled } from '../../../adapters/testing/effort.ts';
import { profileNamed } from '../../../model/profile.ts';
import { type Rules, referenceRules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { initialState, step } from '../../../model/replication/step.ts';
import { properties } from '../../../properties/catalog.ts';
import { pinnedProfile } from '../pins.ts';
import { search } from '../search.ts';
import { Interner } from './keys/interning.ts';
import { atRest, firstLook, lookAt, nextLook } from './looking.ts';
import { scopes } from './scopes.ts';
import { SOURCES, ViewNumbers, views } from './viewNumbers.ts';
import { TabletWorld } from './world.ts';

const profile = profileNamed(pinnedProfile) ?? expect.fail('no such profile');

/** So many states of each scope; with 1000000 whole scopes are compared. */
const maxStates = Number(process.env.TABLETPROOF_EXPLORE_STATES ?? 60);

/** Faults in what a client sees of loads, versions, clones, slots, moves, hints and refusals. */
const faulty = ['publish-advances-all', 'query-asks-for-next-version', 'slot-kept-on-timeout', 'slot-change-ignored'];

const systems: readonly { readonly name: string; readonly rules: Rules }[] = [
  { name: 'the reference', rules: referenceRules },
  ...faulty.map((name) => ({ name, rules: mutantNamed(name)?.rules ?? expect.fail(`no mutant ${name}`) })),
];

describe('judgements that are recalled', () => {
  it.each(systems)('are those that are made anew: $name', { tags: 'long' }, ({ rules }) => {
    for (const scope of scopes) {
      const options = { scope, profile, rules, properties, maxStates };
      const { elapsedMs, ...recalled } = search(options);
      const { elapsedMs: slowMs, ...made } = search({ ...options, mostRemembered: 0 });
      expect(recalled).toEqual(made);
    }
  });
});

it('takes a refused load for a change when later loads avoid its backend', () => {
  const scope = scopes[0] ?? expect.fail('no scope');
  const world = new TabletWorld({
    scope,
    profile,
    behaviour: { ...profile, loadsThrough: 'primaryReplica' },
    properties: [],
    maxStates,
  });
  const commands = [
    { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 },
    { do: 'crashBackend', backend: 'b1' },
    { do: 'beginLoad', load: 'l1', table: 't1', partitions: ['p1'] },
  ] as const;
  const last = commands.reduce((node, command) => {
    const taken = world.take(node, command, () => 0);
    world.judge(taken);
    return world.reached(taken) ?? node;
  }, world.first);
  expect(world.open(last).record.avoided.size).toBe(1);
});

describe('what a client sees', () => {
  it.each(scopes)("follows from the state in '$name'", async (scope) => {
    const start = initialState(profile, scope.topology);
    const shown = firstLook(start);
    const allowed = scope.commandGroups.flatMap(({ commands }) => commands);
    const commands = fc.array(fc.constantFrom(...allowed), { minLength: 5, maxLength: 30 });
    await fc.assert(
      fc.property(commands, (run) => {
        let [state, look] = [start, shown];
        for (const command of run) {
          const result = step(referenceRules, state, command, () => 0);
          look = atRest(nextLook(result.state, state, look, result.touched));
          state = result.state;
          const { indices, ...fresh } = lookAt(state, start, shown);
          expect(look).toMatchObject(fresh);
        }
      }),
      { numRuns: 10 },
    );
  });

  it.each(sampled(scopes, 2))(
    "does not depend on the state that was looked at before in '$name'",
    { tags: 'long' },
    (scope) => {
      const start = initialState(profile, scope.topology);
      let [shown, look] = [start, firstLook(start)];
      const onState = (state: State): void => {
        [shown, look] = [state, lookAt(state, shown, look)];
        expect(look).toEqual(lookAt(state, start, firstLook(start)));
      };
      search({ scope, profile, properties: [], maxStates: 5 * maxStates, onState });
    },
  );

  it.each(sampled(scopes, 2))("is the same where its numbers are in '$name'", { tags: 'long' }, (scope) => {
    const start = initialState(profile, scope.topology);
    const shown = firstLook(start);
    const known = new Map<string, string>();
    const { rows } = new Interner(start);
    const numbering = new ViewNumbers(rows);
    const numbers = new Int32Array(SOURCES);
    const onState = (state: State): void => {
      const texts: Record<string, string> = textsOf(state, lookAt(state, start, shown));
      numbering.write(rows.rowOf(state), numbers, 0);
      for (const [part, sources] of Object.entries(views)) {
        const text = texts[part] ?? expect.fail(`no text of ${part}`);
        const print = `${part} ${numbers.filter((_, nth) => (sources & (1 << nth)) !== 0)}`;
        expect(known.get(print) ?? text).toBe(text);
        known.set(print, text);
      }
    };
    search({ scope, profile, rules: referenceRules, properties: [], maxStates: 5 * maxStates, onState });
  });
});

/** The parts of a look as text, with times as far as they are away. */
function textsOf({ nowMs }: State, look: Observation): Record<keyof typeof views, string> {
  const { backends, tables, tablets, pending, running, scheduled, slots, hints, load } = look;
  const moments = ['Create', 'LstSched', 'LstVisit', 'Finished', 'LstAdjPrio'];
  const serialized = (value: unknown): string =>
    JSON.stringify(value, (key, held: unknown) =>
      moments.includes(key) && typeof held === 'number' ? nowMs - held : held,
    );
  const tasks = serialized([pending, running, scheduled]);
  return {
    backends: serialized(backends),
    tables: serialized(tables),
    tablets: serialized(tablets),
    tasks,
    slots: serialized(slots),
    hints: serialized(hints),
    load: serialized(load),
  };
}
