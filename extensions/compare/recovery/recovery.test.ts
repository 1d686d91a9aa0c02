import { describe, expect, test } from 'vitest';
import type { SyncAdapter } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { overriding } from '../../../adapters/testing/doubles.ts';
import { soundVariants, variedAdapter } from '../../../adapters/variants/catalog.ts';
import { shrinking } from '../../../engine/shrinking/candidates/shrink.ts';
import { testScenario } from '../../../engine/testing/index.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { propertiesWithSafety } from '../../../properties/catalog.ts';
import { changesOf } from '../examining/causes.ts';
import { LiveExaminer } from '../examining/examiner.ts';
import { Findings } from '../examining/findings.ts';
import { Build } from '../traces/build.ts';
import { Pair } from '../traces/pair.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const stuck = memoryAdapter(profile, mutantNamed('leaving-backend-never-emptied') ?? expect.unreachable());
const table: Command = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 2 };
const load: Command = { do: 'load', load: 'l1', table: 't1', partitions: ['p1'] };
const query: Command = { do: 'query', table: 't1' };
const decommission: Command[] = [
  table,
  load,
  { do: 'decommissionBackend', backend: 'b1' },
  { do: 'advance', seconds: 300 },
];

async function changesIn(
  commands: Command[],
  base: SyncAdapter,
  target: SyncAdapter,
  properties = propertiesWithSafety(['replication']),
) {
  const pair = new Pair(new Build(base, profile, properties), new Build(target, profile, properties));
  const findings = new Findings(
    new LiveExaminer(pair, { strategy: shrinking, executions: 0, endMs: Number.POSITIVE_INFINITY }),
    [],
  );
  const scenario = testScenario(commands, { topology: plainCluster(4) });
  await findings.add({ number: 1, scenario, ...(await pair.both((build) => build.judge(scenario))) });
  return changesOf(findings.symptoms);
}

/** The same system, whose queries find nothing once it has had a command of this kind. */
function forgettingAfter(kind: Command['do'], adapter = reference): SyncAdapter {
  return overriding(adapter, (session) => {
    const seen = new Set<string>();
    return {
      apply: (command, choices) => {
        const outcome = session.apply(command, choices);
        if (!seen.add(command.do).has(kind) || outcome.kind !== 'answered') return outcome;
        return { ...outcome, contents: outcome.contents.map((each) => ({ ...each, loads: [] })) };
      },
    };
  });
}

test('a promise that falls due only after the scenario is a violation, and the example goes on to it', {
  tags: 'long',
}, async () => {
  const [
    {
      severity,
      symptoms: [{ breaks, example }],
    } = expect.unreachable(),
  ] = await changesIn(decommission, reference, stuck);
  expect([severity, example?.consequences?.[0]?.text]).toEqual([
    'violation',
    expect.stringContaining('the decommission of b1 is stuck'),
  ]);
  expect(breaks[0]?.index).toBeGreaterThanOrEqual(decommission.length);
  expect(example?.scenario.commands.length).toBe(1 + Math.max(...breaks.map(({ index }) => index)));
});

test('the worst consequence leads, even if it needs later steps and no property knows it', {
  tags: 'long',
}, async () => {
  const [change] = await changesIn(
    [...decommission, { do: 'changeLeader' }],
    reference,
    forgettingAfter('changeLeader', stuck),
    [],
  );
  expect(change?.symptoms.map(({ example }) => example?.consequences?.[0]?.harm)).toEqual(['rows', 'decommission']);
  expect(change?.symptoms[0].example?.target.ending.join()).toContain('finds no rows (committed but not shown: l1 l2)');
});

describe('where no property is checked', () => {
  test('what stays stuck is a violation, and what is only slower is a change', { tags: 'long' }, async () => {
    const faster = variedAdapter(
      profile,
      soundVariants.filter(({ name }) => name === 'clones-take-1-second'),
    );
    const [change] = await changesIn(decommission, reference, stuck, []);
    expect(change?.symptoms[0].breaks).toMatchObject([{ property: 'CM-1', kind: 'lasting harm: decommission' }]);
    expect(await changesIn(decommission, faster, reference, [])).toMatchObject([{ severity: 'change' }]);
  });

  test('a table is lost, unless the target has accepted a command that the base refuses', {
    tags: 'long',
  }, async () => {
    const drop: Command = { do: 'dropTable', table: 't1' };
    const doing = (instead: Command): SyncAdapter =>
      overriding(reference, (session) => ({
        apply: (command, choices) => session.apply(command.do === 'changeLeader' ? instead : command, choices),
      }));
    const breaksAgainst = async (base: SyncAdapter) =>
      (await changesIn([table, { do: 'changeLeader' }], base, doing(drop), []))[0]?.symptoms[0].breaks;
    expect(await breaksAgainst(reference)).toMatchObject([{ message: 'the table t1 is lost' }]);
    expect(await breaksAgainst(doing({ ...drop, table: 't9' }))).toEqual([]);
  });
});

describe('a promise that only the base breaks', () => {
  const fixesBy = async (target: SyncAdapter) =>
    (await changesIn([...decommission, query], forgettingAfter('decommissionBackend'), target)).flatMap(
      ({ symptoms }) => symptoms.flatMap(({ fixes }) => fixes),
    );

  test('is fixed by a target that keeps it in the same state', { tags: 'long' }, async () => {
    expect(await fixesBy(reference)).toContainEqual(expect.objectContaining({ property: 'DU-1' }));
  });

  test('is fixed by one that leaves the state in which the base stays', { tags: 'long' }, async () => {
    const [change] = await changesIn([...decommission, { do: 'advance', seconds: 3_000 }], stuck, reference);
    expect(change?.severity).toBe('fix');
  });

  test('is not fixed by one that has taken another way, even if it ends better', { tags: 'long' }, async () => {
    const faster = soundVariants.filter(({ name }) => name === 'clones-take-1-second');
    expect(await fixesBy(variedAdapter(profile, faster))).toEqual([]);
  });

  test('is not fixed by one that is stuck before', { tags: 'long' }, async () => {
    expect(await fixesBy(stuck)).toEqual([]);
  });
});
