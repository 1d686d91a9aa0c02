import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commandKinds, showKinds } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { type ProfileName, profiles } from '../../model/profile.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import type { State } from '../../model/replication/state.ts';
import { initialState, step } from '../../model/replication/step.ts';
import { usedShareOf } from '../../model/replication/usage.ts';
import type { Command, CommandKind, Scenario } from '../../model/scenario.ts';
import { choiceTape } from '../../model/util/choiceTape.ts';
import { sample } from '../../properties/fastCheck.ts';
import { suites } from '../../properties/questions/index.ts';
import { ScenarioArbitrary } from '../shrinking/arbitrary.ts';
import { runDetailsOf } from '../testing/runDetails.ts';
import { sharedDataEmphases } from './sharedData/emphasis.ts';
import { emphases } from './tablets/emphasis.ts';

const profile = profiles['documented-3.4'];
const adapter = memoryAdapter(profile);

const allSuites = Object.keys(emphases).join();

function arbitrary(length: number, capabilities = adapter.capabilities, suite = allSuites): ScenarioArbitrary {
  return new ScenarioArbitrary({ profile, suite, length, capabilities });
}

function drawn(suite: string, profileName: ProfileName, seed: number, numRuns: number): readonly Scenario[] {
  const options = { profile: profiles[profileName], suite, length: 150, capabilities: adapter.capabilities };
  return sample(new ScenarioArbitrary(options), { seed, numRuns });
}

describe('scenarios', () => {
  it('are the same for the same seed', { tags: 'long' }, () => {
    const draw = (): unknown => sample(arbitrary(100), { seed: 3, numRuns: 5 });
    expect(draw()).toEqual(draw());
  });

  it('write no more to a disk than it holds', () => {
    for (const { topology, commands, choices } of drawn('balancing', 'documented-3.4', 1, 30)) {
      let state = initialState(profile, topology);
      for (const [nth, command] of commands.entries()) {
        const before = state;
        state = step(referenceRules, before, command, choiceTape(choices[nth] ?? [])).state;
        for (const disk of command.do === 'load' ? state.backends.flatMap(({ disks }) => disks) : [])
          if (usedShareOf(before, disk) <= 1) expect(usedShareOf(state, disk)).toBeLessThanOrEqual(1);
      }
    }
  });

  it('are plain JSON', () => {
    for (const scenario of sample(arbitrary(60), { seed: 4, numRuns: 10 })) {
      expect(JSON.parse(JSON.stringify(scenario))).toEqual(scenario);
    }
  });

  it('use every kind of command, and refused ones too', { tags: 'long' }, () => {
    const kinds = new Set<CommandKind>();
    let refused = 0;
    for (const scenario of sample(arbitrary(150, adapter.capabilities, suites.join()), {
      seed: 5,
      numRuns: 50,
    })) {
      const session = adapter.open(scenario.topology);
      scenario.commands.forEach((command, nth) => {
        kinds.add(command.do);
        if (session.apply(command, scenario.choices[nth] ?? []).kind === 'refused') refused += 1;
      });
    }
    expect([...kinds].sort()).toEqual([...commandKinds].sort());
    const all = Object.values({ ...emphases, ...sharedDataEmphases });
    expect(new Set(all.flatMap(({ generators }) => generators.map(({ kind }) => kind)))).toEqual(new Set(commandKinds));
    expect(refused).toBeGreaterThan(50);
  });

  it('of several suites are about each of them', { tags: 'long' }, () => {
    expect(drawn('balancing', profile.name, 9, 8).some(isCompacted)).toBe(false);
    expect(new Set(drawn('replication,balancing', profile.name, 9, 12).map(isCompacted))).toEqual(
      new Set([true, false]),
    );
    expect(drawn('operations', profile.name, 9, 1)[0]?.suite).toBe('operations');
  });

  it('of every suite about tablets show statements when operations are judged', { tags: 'long' }, () => {
    const shows = ({ commands }: Scenario): boolean => commands.some((command) => showKinds.includes(command.do));
    expect(drawn(allSuites, profile.name, 9, 12).filter(shows).length).toBeGreaterThanOrEqual(9);
    expect(drawn('replication', profile.name, 9, 3).some(shows)).toBe(false);
  });

  it('are not drawn for a suite that nobody knows', () => {
    expect(() => drawn('replication,restoring', profile.name, 1, 1)).toThrow(
      /suite 'restoring'; there are: quorum, .*replication/,
    );
  });

  it('are about tablets only where the target has no shared-data clusters', () => {
    const capabilities = new Set([...adapter.capabilities].filter((kind) => kind !== 'enableSnapshots'));
    const several = sample(arbitrary(5, capabilities, suites.join()), { seed: 2, numRuns: 20 });
    expect(several.every(({ topology }) => topology.sharedData === undefined)).toBe(true);
    expect(() => sample(arbitrary(5, capabilities, 'snapshot,restore'), { seed: 2, numRuns: 1 })).toThrow(
      /can do nothing of what snapshot,restore is about/,
    );
  });

  it('end where a target can do nothing more', () => {
    const capabilities = new Set(['createTable'] as const);
    const ended = sample(arbitrary(20, capabilities, 'replication'), { seed: 2, numRuns: 5 });
    expect(ended.every(({ commands }) => commands.length > 0 && commands.length < 10)).toBe(true);
  });

  it.each(['documented-3.4', 'starrocks-main'] as const)('end at rest and whole under %s', { tags: 'long' }, (name) => {
    const settled = drawn('balancing', name, 10, 20).filter(isSettled);
    expect(settled.length).toBeGreaterThan(3);
    for (const scenario of settled) {
      const last = stateAfter(scenario, name);
      expect(last.tables.some(({ altering }) => altering)).toBe(false);
      expect(last.backends.every(({ running, disks }) => running && disks.every(({ online }) => online))).toBe(true);
      expect(last.loads.filter(({ versions }) => versions.length === 0)).toEqual([]);
    }
  });

  it('are mostly long', () => {
    const lengths = sample(arbitrary(200), { seed: 6, numRuns: 9 }).map((scenario) => scenario.commands.length);
    expect(lengths.filter((length) => length > 140).length).toBeGreaterThan(5);
  });

  it('hold only commands that the target can do', { tags: 'long' }, () => {
    const capabilities = new Set(
      [...adapter.capabilities].filter((kind) => kind !== 'crashBackend' && kind !== 'heal'),
    );
    const drawn = sample(arbitrary(100, capabilities), { seed: 7, numRuns: 20 });
    const kinds = new Set(drawn.flatMap((scenario) => scenario.commands.map((command) => command.do)));
    expect(kinds.has('crashBackend') || kinds.has('heal')).toBe(false);
  });

  it('shrink without the context in which they were drawn', { tags: 'long' }, async () => {
    const scenario = sample(arbitrary(80), { seed: 8, numRuns: 10 }).find(({ commands }) => commands.some(isLoad));
    const details = await runDetailsOf(
      fc.property(arbitrary(80), (candidate) => !candidate.commands.some(isLoad)),
      { numRuns: 1, examples: scenario === undefined ? [] : [[scenario]] },
    );
    expect(details.counterexample?.[0]?.commands.length).toBeLessThanOrEqual(2);
  });
});

function isLoad(command: Command): boolean {
  return command.do === 'load';
}

/** Where balancing is judged nothing is compacted. */
function isCompacted({ commands }: Scenario): boolean {
  return commands.some((command: Command) => command.do === 'compact');
}

function stateAfter(scenario: Scenario, name: ProfileName): State {
  const start = initialState(profiles[name], scenario.topology);
  return scenario.commands.reduce(
    (state, command, nth) => step(referenceRules, state, command, choiceTape(scenario.choices[nth] ?? [])).state,
    start,
  );
}

/** Nothing but time and reads at the end, and more of it than is drawn. */
function isSettled({ commands }: Scenario): boolean {
  const last = commands.filter((command) => command.do !== 'query').slice(-7);
  return last.length === 7 && last.every((command) => command.do === 'advance');
}
