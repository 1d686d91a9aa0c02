import { describe, expect, test } from 'vitest';
import type { Adapter, Capability, Observation, SyncAdapter } from '../../adapters/adapter.ts';
import { type Behaviour, memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { withFault, withSnapshotFault } from '../../adapters/mutants/mutant.ts';
import { overriding } from '../../adapters/testing/doubles.ts';
import { drifting } from '../../adapters/testing/drifting.ts';
import { isWhole, sampled } from '../../adapters/testing/effort.ts';
import { soundVariants, variedAdapter } from '../../adapters/variants/catalog.ts';
import { showingEndsLate } from '../../adapters/variants/lateViews.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { type SubjectName, subjectNames, TaskMap } from '../../properties/questions/index.ts';
import { subjectDefinitions } from '../../properties/subjects.ts';
import { runCampaign } from '../runCampaign.ts';
import { fixedScenarios } from '../scenarios/fixed/catalog.ts';
import { seeded } from '../scenarios/seeded.ts';
import { subjectResults } from '../verdict/subjects.ts';
import { tallyFixedScenarios } from './fixedScenarios.ts';
import type { CampaignOptions } from './options.ts';

const profile = profiles['documented-3.4'];
const drift = { looks: 3, commands: 20 };
const tables: readonly Capability[] = ['createTable', 'load', 'query', 'advance'];

/** The commands that `module.md` asks for. */
const minimum: Readonly<Record<SubjectName, readonly Capability[]>> = {
  quorum: [...tables, 'crashBackend', 'restartBackend'],
  clones: [...tables, 'crashBackend', 'restartBackend'],
  slots: ['createTable', 'load', 'advance', 'failWrites', 'stallClones'],
  balancing: ['createTable', 'addBackend', 'advance'],
  retention: ['enableSnapshots', 'advance', 'failStore'],
};

function limited(adapter: SyncAdapter, commands: readonly Capability[]): SyncAdapter {
  return { ...adapter, capabilities: new Set([...commands, 'virtualTime', 'exclusive']) };
}

/** The same target, whose free choices and placements follow from a seed. `answer` may take a command away from it. */
function varied(adapter: SyncAdapter, seed: number, answer?: (command: Command) => Outcome | undefined): SyncAdapter {
  const random = seeded(seed);
  const choices = (): number[] => Array.from({ length: seed === 0 ? 0 : 64 }, () => random.below(60));
  const { open } = overriding(adapter, (session) => ({
    apply: (command) => answer?.(command) ?? session.apply(command, choices()),
  }));
  return {
    ...adapter,
    capabilities: new Set([...adapter.capabilities].filter((each) => each !== 'choices')),
    isSound: true,
    open,
  };
}

/** A campaign whose search is a single command. */
function campaign(subject: SubjectName, adapter: Adapter): CampaignOptions {
  const properties = propertiesOf([subject]).filter(({ form }) => form !== 'law');
  const size = { seed: 1, runs: 1, length: 1, coverageFirst: false, shrinkExecutions: 0, timeLimitMs: undefined };
  return { adapter, profile: adapter.inForce ?? profile, suites: [subject], properties, ...size };
}

async function judged(subject: SubjectName, adapter: Adapter, more: Partial<CampaignOptions> = {}) {
  const result = await runCampaign({ ...campaign(subject, adapter), ...more });
  const of = (id: string) => result.properties.find((each) => each.id === id);
  return { result, of, subject: subjectResults(result).find((each) => each.subject === subject) };
}

describe('a bug that a goal names is caught', { tags: 'long' }, () => {
  const goals = new Set(fixedScenarios.flatMap(({ goals }) => goals));
  const claims = [...goals].flatMap((goal) =>
    goal.exposes.flatMap(({ name, property, mutants }) => mutants.map((mutant) => ({ name, property, mutant, goal }))),
  );

  test.each(claims)('$name: $mutant fails $property', async ({ property, mutant, goal }) => {
    const subject =
      subjectNames.find((each) => goal.decides.every((id) => subjectDefinitions[each].main.includes(id))) ??
      expect.fail('no subject');
    const whole = memoryAdapter(profile, mutantNamed(mutant) ?? expect.fail('no such mutant'));
    const onGivenCluster =
      subject === 'retention'
        ? limited(whole, ['enableSnapshots', 'advance', 'breakStore'])
        : { ...whole, topology: plainCluster(4) };
    const targets = goal.isOptional ? [whole] : [whole, limited(whole, minimum[subject]), onGivenCluster];
    for (let seed = 0; seed < (isWhole ? 10 : 2); seed += 1) {
      for (const [nth, target] of targets.entries()) {
        const { found } = await tallyFixedScenarios(campaign(subject, varied(target, seed)));
        expect(
          found.map(({ failure }) => failure.property),
          `target ${nth}, seed ${seed}`,
        ).toContain(property);
      }
    }
    const { result } = await judged(subject, drifting(varied(whole, 1), drift), { bail: true });
    expect(result.verdict, 'in real time').toBe('violates');
  });
});

describe.each(subjectNames)('%s', (name) => {
  const reference = memoryAdapter(profile);

  test('passes with the documented commands, however short the search', async () => {
    const { result, subject } = await judged(name, limited(reference, minimum[name]));
    expect([subject?.verdict, result.runs]).toEqual(['pass', 1]);
    expect(subject?.wouldCatch?.length).toBeGreaterThan(1);
  });

  test('is unknown without any one of them, which is named', async () => {
    for (const lacking of minimum[name]) {
      const { result, subject } = await judged(
        name,
        limited(
          reference,
          minimum[name].filter((each) => each !== lacking),
        ),
      );
      expect(subject?.verdict, lacking).toBe('unknown');
      expect(result.properties.filter(({ isMain }) => isMain).flatMap(({ unable }) => unable)).toContain(lacking);
    }
  });

  test('is unknown and claims no bug if the time is over first', async () => {
    const { result, subject, of } = await judged(name, reference, { timeLimitMs: 0 });
    expect([result.verdict, subject?.wouldCatch]).toEqual(['unknown', undefined]);
    expect(of(subjectDefinitions[name].main[0] ?? '')?.reason).toContain('--time');
  });

  test('passes under other choices, on either clock', { tags: 'long' }, async () => {
    for (let seed = 1; seed <= (isWhole ? 10 : 2); seed += 1)
      for (const adapter of [varied(reference, seed), drifting(varied(reference, seed), drift)]) {
        const { result, subject } = await judged(name, adapter);
        expect(result.goals?.filter(({ reason, isOptional }) => reason && !isOptional)).toEqual([]);
        expect(subject).toMatchObject({ verdict: 'pass' });
      }
  });
});

test.each(
  sampled(
    // One group has too few tablets for slots and balancing.
    soundVariants.filter(({ design }) => design?.groups === undefined).map((each) => [each.name, each] as const),
    12,
  ),
)('the conforming implementation %s reaches every goal', { tags: 'long' }, async (_, variant) => {
  for (const name of subjectNames.filter((each) => (each === 'retention') === variant.clauses[0]?.startsWith('S'))) {
    const { result } = await judged(name, variedAdapter(profile, [variant]));
    expect(result.counterexamples.map(({ message }) => message)).toEqual([]);
    expect(
      result.goals
        ?.filter(({ reason, isOptional }) => reason && !isOptional)
        .map(({ scenario, reason }) => `${scenario}: ${reason}`),
    ).toEqual([]);
  }
});

test('rows in memory do not pass because one holder refuses to crash', async () => {
  const forgetful = limited(memoryAdapter(profile, mutantNamed('rows-only-in-memory')), minimum.quorum);
  const sparing = varied({ ...forgetful, topology: plainCluster(3) }, 0, (command) =>
    command.do === 'crashBackend' && command.backend === 'b1'
      ? { kind: 'refused', message: 'it is the primary' }
      : undefined,
  );
  const { of, subject } = await judged('quorum', sparing);
  expect(of('DU-1')).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/all their holders crash.*crashBackend b1 was refused/),
  });
  expect(of('WQ-13')?.verdict).toBe('pass');
  expect(subject?.wouldCatch).not.toContain('rows kept only in memory');
});

test('a fault that is acknowledged but has no effect decides nothing', async () => {
  const deaf = varied(memoryAdapter(profile), 0, ({ do: kind }) =>
    kind === 'failStore' ? { kind: 'done' } : undefined,
  );
  expect((await judged('retention', deaf)).of('SN-2')).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringContaining('no job failed'),
  });
});

test('in real time an outage of the whole store does not decide SN-2', async () => {
  const adapter = limited(memoryAdapter(profile), ['enableSnapshots', 'advance', 'breakStore', 'setConfig']);
  expect((await judged('retention', adapter)).of('SN-2')?.verdict).toBe('pass');
  expect((await judged('retention', drifting(adapter, drift))).of('SN-2')).toMatchObject({
    verdict: 'unknown',
    unable: ['failStore'],
  });
});

test('an interval that is too long for real time is named at once', async () => {
  const { result, of } = await judged('retention', drifting(limited(memoryAdapter(profile), minimum.retention), drift));
  expect(of('SN-1')?.reason).toContain('declare a shorter automated_cluster_snapshot_interval_seconds');
  expect(result.commands).toBeLessThan(20);
});

test('frequent snapshots do not put off the deadline of a deletion that has failed', { tags: 'long' }, async () => {
  const frequent = { ...profile, snapshotIntervalMs: 20_000 };
  const failuresOf = async (behaviour: Behaviour) => {
    const adapter = { ...limited(memoryAdapter(frequent, behaviour), minimum.retention), inForce: frequent };
    return (await tallyFixedScenarios(campaign('retention', adapter))).found.map(({ failure }) => failure.kind);
  };
  const givesUp = withSnapshotFault({ retriesDeletes: () => false, deletesFolder: () => false });
  expect(await failuresOf(givesUp)).toContain('deletion not tried again');
  expect(await failuresOf({})).toEqual([]);
});

test('a balancer that fills only the newest backend does not pass', { tags: 'long' }, async () => {
  const rules = withFault({
    takers: (all) => all.filter((one) => all.every(({ backend }) => backend.id <= one.backend.id)),
  });
  const { of } = await judged('balancing', limited(memoryAdapter(profile, { rules }), minimum.balancing));
  expect(of('LB-10')).toMatchObject({ verdict: 'unknown', reason: expect.stringContaining('nothing was moved to b5') });
});

describe('a balancer whose moves all wait without their ends', { tags: 'long' }, () => {
  const properties = propertiesOf(['balancing']).filter(({ id }) => id === 'LB-10' || id === 'LB-14');
  const queueing = (behaviour: Behaviour = {}, more: Partial<Observation> = {}) =>
    overriding(varied(memoryAdapter(profile, behaviour), 0), (session) => {
      const [hide, known] = [showingEndsLate(), new TaskMap<true>()];
      const observe = (): Observation => {
        const seen = session.observe();
        const held = seen.running.filter((task) => task.Type === 'BALANCE' && !known.put(task, true));
        const pending = [...seen.pending, ...held.map((task) => ({ ...task, State: 'PENDING' as const }))];
        return hide({ ...seen, pending, running: seen.running.filter((task) => !held.includes(task)), ...more });
      };
      return { observe };
    });

  test('passes', async () => {
    const { of } = await judged('balancing', queueing(), { properties });
    expect([of('LB-10')?.verdict, of('LB-14')?.verdict]).toEqual(['pass', 'pass']);
  });

  test.each([
    ['moves-to-the-fuller-backend', 'LB-10'],
    ['destination-already-holds-one', 'LB-14'],
  ])('with the bug %s fails %s', async (mutant, id) => {
    const { of } = await judged('balancing', queueing(mutantNamed(mutant)), { properties });
    expect(of(id)?.verdict).toBe('fail');
  });

  test('is told to show its statistics, which only LB-10 needs', async () => {
    const { of } = await judged('balancing', queueing({}, { load: { HDD: [], SSD: [] } }), { properties });
    expect(of('LB-10')).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('in `load` the statistics'),
    });
    expect(of('LB-14')?.verdict).toBe('pass');
  });
});
