import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../../../adapters/memory.ts';
import { withSnapshotFault } from '../../../../../adapters/mutants/mutant.ts';
import { drifting } from '../../../../../adapters/testing/drifting.ts';
import { capabilities, refusalOf, usualSpec } from '../../../../../extensions/simulation/sharedData/abilities.ts';
import { heal, setting, wait } from '../../../../../model/commands/script.ts';
import { type Profile, profiles } from '../../../../../model/profile.ts';
import type { Command } from '../../../../../model/scenario.ts';
import { referenceSnapshotRules } from '../../../../../model/snapshot/rules.ts';
import { propertiesOf } from '../../../../../properties/catalog.ts';
import { runCampaign } from '../../../../runCampaign.ts';
import { newJudge } from '../../../../running/checker/judge.ts';
import { runSync } from '../../../../running/execute.ts';
import { judgeFor } from '../../../../testing/index.ts';
import { seeded } from '../../../seeded.ts';
import { walk } from '../../../walk.ts';
import { episodeOf, planFor } from '../episodes.ts';
import { failing } from './snapshotSteps.ts';

const INTERVAL = 'automated_cluster_snapshot_interval_seconds';
const topology = { backends: [], sharedData: usualSpec };
const options = {
  profile: profiles['documented-3.4'],
  suite: 'snapshot,restore',
  length: 40,
  capabilities,
  refusalOf,
  topology,
};
const episodes = planFor(topology, capabilities)
  .first.flat()
  .map((author) => episodeOf(author, options, topology, seeded(1)));

function failuresOf(commands: readonly Command[], profile: Profile, behaviour?: Parameters<typeof memoryAdapter>[1]) {
  const judge = newJudge(propertiesOf(['snapshot', 'restore']), profile);
  const scenario = { profile: profile.name, suite: 'snapshot', topology, commands, choices: [] };
  runSync(memoryAdapter(profile, behaviour), scenario, judge);
  return judge.failures.map(({ property, kind }) => `${property} ${kind}`);
}

test('a frontend with shared data can play its whole plan, which has five restores that must succeed', () => {
  const restores = episodes.flatMap(({ scenario }) => scenario.commands.filter((command) => command.do === 'restore'));

  expect(episodes.map(({ obstacle }) => obstacle)).toEqual(Array(5).fill(undefined));
  // One is broken off, and one is of a damaged snapshot.
  expect(restores).toHaveLength(5 + 2);
});

test('that plan accuses the reference of nothing', { tags: 'long' }, () => {
  expect(episodes.flatMap(({ scenario }) => failuresOf(scenario.commands, options.profile))).toEqual([]);
});

test.each(['starrocks-3.4', 'starrocks-main'] as const)(
  '%s is not excused when a failed upload ends the old snapshot',
  (name) => {
    const commands: readonly Command[] = [
      setting(INTERVAL, 60),
      { do: 'enableSnapshots' },
      wait(700_000),
      { do: 'breakStore', on: true },
      wait(130_000),
    ];
    const hasty = withSnapshotFault({ handOver: () => ['cleanUp', 'upload', 'record'] });

    expect(failuresOf(commands, profiles[name])).toEqual([]);
    expect(failuresOf(commands, profiles[name], hasty)).toContain('SJ-11 failure changed another job');
  },
);

test('no scenario that is drawn for such a frontend holds a command that it refuses', () => {
  const commands = [1, 2, 3, 4, 5, 6].flatMap((seed) => walk(options, seeded(seed)).commands);

  expect(commands.length).toBeGreaterThan(60);
  expect(commands.filter((command) => !capabilities.has(command.do) || refusalOf(command) !== undefined)).toEqual([]);
});

test.each([
  ['delete', 'EXPIRED', 'SP-7 deletion not tried again'],
  ['put', 'ERROR', 'SN-5 failed upload left'],
] as const)('what a failed %s has left must go with the next clean-up of a release', (request, state, failure) => {
  const profile = profiles['starrocks-main'];
  const commands: readonly Command[] = [
    setting(INTERVAL, 60),
    { do: 'enableSnapshots' },
    wait(90_000),
    failing(request, 2),
    wait(60_000),
    heal,
    ...Array.from({ length: 5 }, () => wait(60_000)),
  ];
  const once = withSnapshotFault({
    deletesFolder: (facts, inForce) =>
      facts.job.state !== state && referenceSnapshotRules.deletesFolder(facts, inForce),
  });

  expect(failuresOf(commands, profile)).toEqual([]);
  expect(failuresOf(commands, profile, once)).toContain(failure);
});

test('two frontends share that plan, and no episode is played twice or beside another on the same one', {
  tags: 'long',
}, async () => {
  const opened: { readonly by: string; readonly commands: readonly Command[] | undefined }[] = [];
  const reference = memoryAdapter(options.profile);
  // Which frontend is free first depends on the machine. So the first episode lasts until the other frontend has one.
  let noteBothBusy = (): void => {};
  const bothBusy = new Promise<void>((resolve) => {
    noteBothBusy = resolve;
  });
  const frontend = (by: string): AsyncAdapter => {
    const still = drifting(reference, { looks: Number.MAX_SAFE_INTEGER, commands: Number.MAX_SAFE_INTEGER });
    let isBusy = false;
    const open: AsyncAdapter['open'] = async (cluster, commands) => {
      expect(isBusy).toBe(false);
      isBusy = true;
      // A fixed scenario does not know its commands beforehand.
      if (commands !== undefined) {
        if (opened.push({ by, commands }) === 2) noteBothBusy();
        await bothBusy;
      }
      const close = async (): Promise<void> => {
        isBusy = false;
      };
      return { ...(await still.open(cluster)), close };
    };
    return { ...still, capabilities, refusalOf, topology, open };
  };
  const suites = ['snapshot', 'restore'] as const;
  const properties = propertiesOf(suites).filter(({ id }) => id === 'SN-2' || id === 'SN-8' || id === 'RS-12');
  const adapter = { ...frontend('first'), spares: [async () => frontend('second')] };
  const drawing = { seed: 1, runs: episodes.length, length: 5, timeLimitMs: undefined, shrinkExecutions: 0 };
  await runCampaign({ adapter, reference, profile: options.profile, suites, properties, ...drawing });

  expect(new Set(opened.map(({ by }) => by))).toEqual(new Set(['first', 'second']));
  const inAnyOrder = (all: readonly unknown[]) => all.map((each) => JSON.stringify(each)).sort();
  expect(inAnyOrder(opened.map(({ commands }) => commands))).toEqual(
    inAnyOrder(episodes.map(({ scenario }) => scenario.commands)),
  );
});

test('a release may stamp the finish time of a job again, but not after the next job has begun', () => {
  const profile = profiles['starrocks-main'];
  const kindsWith = (laterMs: number): readonly string[] => {
    const session = memoryAdapter(profile).open(topology);
    const judge = judgeFor('SJ-4', profile);
    for (const command of [setting(INTERVAL, 60), { do: 'enableSnapshots' } as const, wait(150_000)])
      session.apply(command, []);
    const before = session.observe();
    const { jobs, ...rest } = before.sharedData ?? expect.unreachable();
    const restamped = jobs.map((job, nth) =>
      nth === 0 ? { ...job, FINISHED_TIME: (job.FINISHED_TIME ?? 0) + laterMs } : job,
    );
    judge.feed(wait(0), { kind: 'done' }, before, { ...before, sharedData: { ...rest, jobs: restamped } });
    return judge.failures.map(({ kind }) => kind);
  };

  expect([kindsWith(1_000), kindsWith(70_000)]).toEqual([[], ['finish time changed']]);
});
