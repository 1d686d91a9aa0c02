import { describe, expect, it } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import type { Mutant } from '../../adapters/mutants/mutant.ts';
import { effort, sampled } from '../../adapters/testing/effort.ts';
import { newJudge } from '../../engine/running/checker/judge.ts';
import { runSync } from '../../engine/running/execute.ts';
import { profileNamed } from '../../model/profile.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import { properties } from '../../properties/catalog.ts';
import type { Scope } from './breadthFirst/scope.ts';
import { pinnedProfile, pins } from './pins.ts';
import { search } from './search.ts';
import { sharedDataScopes } from './sharedData/scopes.ts';
import { shortestOf } from './shortest.ts';
import { scopes } from './tablets/scopes.ts';

const profile = profileNamed(pinnedProfile) ?? expect.fail('no such profile');

function scopeNamed(name: string): Scope {
  return scopes.find((scope) => scope.name === name) ?? expect.fail(`no scope ${name}`);
}

function planted(name: string): Mutant {
  return mutantNamed(name) ?? expect.fail(`no mutant ${name}`);
}

/** The others take longer than every change may: `tabletproof explore` compares them with their pins. */
const pinned = ['slots', ...(effort > 1 ? ['write-quorum', 'loads'] : [])];

describe('search of the reference', () => {
  function findsEveryState(name: string): void {
    const result = search({
      scope: scopeNamed(name),
      profile,
      rules: referenceRules,
      properties,
      maxStates: 100_000,
    });
    expect(result.violations).toEqual([]);
    expect(result.complete).toBe(true);
    const { states, transitions, depth } = result;
    expect({ states, transitions, depth }).toEqual(pins.get(name));
  }

  it("finds every state of 'two-loads', and nothing wrong", { tags: 'long' }, () => findsEveryState('two-loads'));

  it.each(pinned)("finds every state of '%s', and nothing wrong", { tags: 'long' }, findsEveryState);

  it('has a pin for every scope', () => {
    expect([...pins.keys()].sort()).toEqual([...scopes, ...sharedDataScopes].map(({ name }) => name).sort());
  });

  it('says that it is not complete when there are more states than it may visit', { tags: 'long' }, () => {
    const options = { scope: scopeNamed('repair'), profile, rules: referenceRules, properties, maxStates: 100 };
    expect(search(options)).toMatchObject({ complete: false, states: 100 });
  });

  it('ends at the depth of its scope', () => {
    const scope = { ...scopeNamed('repair'), depth: 2 };
    const options = { scope, profile, rules: referenceRules, properties, maxStates: 1000 };
    expect(search(options)).toMatchObject({ complete: true, depth: 2 });
  });
});

describe('search of a mutant', () => {
  const known = [
    { name: 'publish-advances-all', commands: 3 },
    { name: 'destination-already-holds-one', commands: 3 },
    { name: 'query-asks-for-next-version', commands: 2 },
    { name: 'cancelled-clone-leaves-replica', commands: 4 },
    { name: 'slots-of-gone-paths-stay', commands: 2 },
  ];
  it.each(sampled(known, 3))(
    'finds $commands commands for $name, which replay',
    { tags: 'long' },
    ({ name, commands }) => {
      const mutant = planted(name);
      const found = shortestOf(mutant, { properties, profile, mostCommands: 5, maxStates: 20_000 });
      const { violation } = found ?? expect.fail('nothing found');
      expect(violation.scenario.commands).toHaveLength(commands);
      const judge = newJudge(properties, profile);
      runSync(memoryAdapter(profile, mutant), violation.scenario, judge);
      const { property, kind, message } = violation;
      expect(judge.failures).toContainEqual(expect.objectContaining({ property, kind, message, index: commands - 1 }));
    },
  );

  it('finds nothing when only a watcher of whole runs can notice', () => {
    const mutant = planted('fresh-copy-removed');
    expect(shortestOf(mutant, { properties, profile, mostCommands: 3, maxStates: 1000 })).toBeUndefined();
  });
});
