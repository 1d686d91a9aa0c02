import { describe, expect, test } from 'vitest';
import type { Adapter, Code, Incident } from '../../adapters/adapter.ts';
import { inspectedAdapter, lockCycle, nullPointer, type Reporting, upon } from '../../adapters/testing/inspected.ts';
import { shrinkingInSteps } from '../../engine/shrinking/candidates/stepped.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { incidentProperties } from '../../properties/incidents.ts';
import { readSeedCorpus } from '../simulation/virtualTime/seedCorpus.ts';
import { recordBase } from './bases.ts';
import { compareBuilds } from './compare.ts';
import { changesOf } from './examining/causes.ts';
import { LiveExaminer } from './examining/examiner.ts';
import { Findings } from './examining/findings.ts';
import { type Acceptance, acceptanceOf } from './index.ts';
import { Build } from './traces/build.ts';
import { Pair } from './traces/pair.ts';

const profile = profiles['documented-3.4'];
const wait: Command = { do: 'advance', seconds: 1 };
const election: Command = { do: 'changeLeader' };
const heal: Command = { do: 'heal' };
const sound: Reporting = () => [];
const throwing = upon('changeLeader', nullPointer);
const cyclic = upon('changeLeader', lockCycle);
const renamed = { ...nullPointer, kind: 'NullPointerException in Reports.compare' };
const harmless: Incident = { check: 'follower', kind: 'Replica.size differs', message: 'sizes', isHarmless: true };
const under =
  (wanted: number, report: Reporting): Reporting =>
  (moment) =>
    moment.schedule === wanted ? report(moment) : [];

/** The severities of what these scenarios show. */
async function severities(base: Adapter, target: Adapter, ...scenarios: Command[][]): Promise<string[]> {
  const pair = new Pair(new Build(base, profile, incidentProperties), new Build(target, profile, incidentProperties));
  const budget = { strategy: shrinkingInSteps, executions: 20, endMs: Number.POSITIVE_INFINITY };
  const findings = new Findings(new LiveExaminer(pair, budget), []);
  for (const commands of scenarios) {
    const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), commands, choices: [] };
    await findings.add({ number: 1, scenario, ...(await pair.both((build) => build.judge(scenario))) });
    await findings.incidents.followCycles();
  }
  return changesOf(findings.symptoms).map(({ severity }) => severity);
}

test.each<[string, Reporting, Reporting, string[]]>([
  ['only the target', sound, throwing, ['violation']],
  ['only the base', throwing, sound, ['fix']],
  ['both', throwing, throwing, []],
  ['both, in a renamed method', upon('changeLeader', renamed), throwing, []],
  [
    'the target, beside one that both have',
    upon('changeLeader', renamed),
    upon('changeLeader', renamed, nullPointer),
    ['violation'],
  ],
  ['the base under another schedule', under(5, throwing), throwing, []],
  ['the base a moment later', (now) => (now.earlier.includes(election) ? [nullPointer] : []), throwing, []],
  ['the target, and the base in another scenario', upon('heal', nullPointer), throwing, ['violation']],
  [
    'the target, behind an old one',
    under(1, throwing),
    upon('changeLeader', nullPointer, { ...nullPointer, kind: 'ClassCastException in Bin.erase' }),
    ['violation'],
  ],
  ['the target, if it is a cycle', sound, cyclic, ['change']],
  ['the base, if it is a cycle', cyclic, sound, []],
  ['both, if it is a cycle', cyclic, cyclic, []],
  [
    'both, if it is a cycle of renamed locks',
    upon('changeLeader', { ...lockCycle, kind: 'Trash, Database' }),
    cyclic,
    [],
  ],
  ['the base under another schedule, if it is a cycle', under(5, cyclic), cyclic, []],
  ['the target by chance', sound, under(0, throwing), ['violation']],
  ['the target by chance, and the base in another scenario', upon('heal', nullPointer), under(0, throwing), []],
  ['the target, if it is harmless', upon('heal', harmless), upon('changeLeader', harmless), ['change']],
  ['the target by chance, if it is harmless', sound, under(0, upon('changeLeader', harmless)), []],
])('an incident of %s', async (_, base, target, expected) => {
  expect(await severities(inspectedAdapter(base), inspectedAdapter(target), [wait, election], [heal])).toEqual(
    expected,
  );
});

test.each([
  ['an exception', nullPointer, ['change']],
  ['a difference of a follower', harmless, []],
])('%s that the target seldom shows, after a free choice', async (_, { check, kind, message }, expected) => {
  const target = inspectedAdapter(
    under(0, ({ command, earlier }) =>
      command.do === 'changeLeader' && earlier.includes(heal) ? [{ check, kind, message }] : [],
    ),
    ({ command, schedule }) =>
      command.do === 'heal' && schedule === 0 ? { kind: 'refused', message: 'busy' } : undefined,
  );
  expect(await severities(inspectedAdapter(sound), target, [heal, election])).toEqual(expected);
});

describe('under a pause', () => {
  const pause: Command = { do: 'pause', method: 'Reports.compare', before: 'List.get', seconds: 1 };

  /** A build that can be held in one method, and may then show an incident, under its usual schedule only. */
  function heldIn(method: string, ...incidents: Incident[]): Adapter {
    const holds = (command: Command): boolean => command.do === 'pause' && command.method === method;
    return inspectedAdapter(
      under(0, ({ earlier }) => (earlier.some(holds) ? incidents : [])),
      ({ command }) =>
        command.do === 'pause' && !holds(command) ? { kind: 'refused', message: 'no point' } : undefined,
    );
  }

  test.each<[string, Adapter, Incident, string[]]>([
    ['a race need not recur', heldIn('Reports.compare'), renamed, ['violation']],
    ['a race that has moved is not new', heldIn('ReportHandler.sync', nullPointer), renamed, []],
    ['the base is held where the code was before', heldIn('ReportHandler.sync'), renamed, ['violation']],
    ['a base that cannot be held proves no violation', heldIn('Other.method'), renamed, ['change']],
    ['neither answers nor harmless incidents are compared', heldIn('Other.method'), harmless, []],
  ])('%s', async (_, base, incident, expected) => {
    expect(await severities(base, heldIn('Reports.compare', incident), [pause, wait])).toEqual(expected);
  });
});

describe('against a second actor', () => {
  const pointAt = (lock: string) => ({ method: 'Store.add', lock, edge: 'takes' }) as const;
  const inLine = (line: number): Incident => ({
    ...nullPointer,
    stacks: [{ title: '', frames: [`com.starrocks.Store.add(Store.java:${line})`] }],
  });
  type ByLock = Readonly<Record<string, readonly Incident[]>>;

  /** A build whose second step takes these locks, and shows these incidents when it is held before one. */
  function taking(locks: ByLock): Adapter {
    const adapter = inspectedAdapter(
      ({ earlier }) => earlier.flatMap((each) => (each.do === 'pause' && locks[each.lock ?? '']) || []),
      ({ command }) => (command.do === 'pause' ? { kind: 'done' } : undefined),
    );
    const passages = Object.keys(locks).map((lock) => ({
      point: pointAt(lock),
      step: 2,
      skip: 0,
      line: 0,
      isGuarded: false,
    }));
    const recordTrails = async () => async () => [{ isCall: false, passages }];
    return { ...adapter, open: async (topology) => ({ ...(await adapter.open(topology)), recordTrails }) };
  }

  test.each<[string, ByLock, ByLock, string[]]>([
    ['an old race at a new lock is not new', { table: [inLine(5)] }, { table: [inLine(7)] }, []],
    ['nor is one at a lock that has replaced another', { table: [inLine(5)] }, {}, []],
    ['one that the base shows at no lock is', { table: [] }, { table: [] }, ['violation']],
    ['an old race in another line hides none', { table: [inLine(2)] }, { table: [inLine(3)] }, ['violation']],
    ['nor does one in another method', { table: [renamed] }, { table: [renamed] }, ['violation']],
  ])('%s', async (_, base, target, expected) => {
    const race: Command[] = [{ do: 'pause', ...pointAt('database'), seconds: 1, meanwhile: 'proceed' }, heal];
    expect(await severities(taking(base), taking({ ...target, database: [inLine(7)] }), race)).toEqual(expected);
  });
});

describe.each(['running', 'recorded'])('against a %s base', (how) => {
  async function compare(ofBase: Reporting, ofTarget: Reporting, accepted: Acceptance[] = []) {
    const [options, adapter] = [{ suites: ['replication'], runs: 2, length: 12 } as const, inspectedAdapter(ofBase)];
    const base = how === 'running' ? adapter : await recordBase(adapter, options);
    return compareBuilds({ ...options, accepted, base, target: inspectedAdapter(ofTarget) });
  }

  test('a new incident is one violation, with its stacks', async () => {
    expect(await compare(sound, upon('advance', nullPointer))).toMatchObject({
      verdict: 'violates',
      changes: [{ symptoms: [{ incident: { property: 'EX-1', stacks: nullPointer.stacks } }] }],
    });
  });

  test('one that counts as renamed is named in a remark', async () => {
    const result = await compare(upon('advance', nullPointer), upon('advance', renamed));
    expect([result.verdict, result.remarks.at(-1)]).toEqual(['unchanged', expect.stringContaining(renamed.kind)]);
    expect(result.setAside).toMatchObject([{ incident: { stacks: renamed.stacks } }]);
    expect(result.setAside?.[0]?.scenario.commands.at(-1)?.do).toBe('advance');
  });

  test('an old one is none, and a new cycle is a change that can be accepted', { tags: 'long' }, async () => {
    const [base, target] = [upon('advance', nullPointer), upon('advance', nullPointer, lockCycle)];
    const result = await compare(base, target);
    expect(result).toMatchObject({
      verdict: 'changed',
      changes: [{ symptoms: [{ incident: { property: 'LK-4', stacks: lockCycle.stacks } }] }],
      cycles: [{ stacks: lockCycle.stacks }],
    });
    const accepted = result.changes.flatMap(({ symptoms }) => symptoms.map(acceptanceOf));
    expect((await compare(base, target, accepted)).verdict).toBe('unchanged');
    const further = upon('advance', nullPointer, lockCycle, { ...lockCycle, kind: 'Bin, Table' });
    expect((await compare(base, further, accepted)).verdict).toBe('changed');
  });
});

describe('against a frontend that another kit has recorded', () => {
  const method = { file: 'Alter.java', name: 'Alter.run', digest: 1, lines: [] };
  const withCode = (report: Reporting, code: Code): Adapter => {
    const adapter = inspectedAdapter(report);
    return {
      ...adapter,
      ...(adapter.stepping && { stepping: { ...adapter.stepping, code: async () => code, seeds: readSeedCorpus } }),
    };
  };

  test.each([
    ['without incidents, of the same code', sound, 1, { verdict: 'unchanged', incomparable: 1 }],
    ['without incidents, of other code', sound, 2, { verdict: 'unknown', incomparable: 1 }],
    ['with incidents, of other code', upon('heal', lockCycle), 2, { verdict: 'violates' }],
  ])('%s, an exception of the target is judged by what the file can tell', async (_, report, checksum, expected) => {
    const fixedBugs = [election, heal].map((command) => ({
      id: command.do,
      scenario: testScenario([command]),
    }));
    // Only the newer kit has probes in Alter.java.
    const older = withCode(report, { methods: [], others: { 'Alter.java': 7, 'Main.java': 1 } });
    const target = withCode(throwing, { methods: [method], others: { 'Main.java': checksum } });
    const base = { ...(await recordBase(older, { fixedBugs, runs: 0 })), recordedBy: '0.1.0+older' };
    expect(await compareBuilds({ base, target })).toMatchObject(expected);
  });
});
