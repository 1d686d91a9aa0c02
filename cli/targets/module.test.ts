import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { type PlainSystem, wireAdapter } from '../../adapters/module/plainSystem.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { withFault } from '../../adapters/mutants/mutant.ts';
import { wireObservation, wireShown } from '../../adapters/stdio/wireObservation.ts';
import type { WireSharedData, WireShown, WireTask } from '../../adapters/stdio/wireTypes.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { runCampaign } from '../../engine/index.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { exits } from '../exits.ts';
import { certify } from '../testing/judging.ts';
import { moduleTargets } from './module.ts';

const few = ['--suite', 'replication', '--runs', '3', '--shrink', '0'];
const bare = "mode: 'sync', target: 'mine', profile: 'documented-3.4', law: () => 1";

/** What a file holds, how it is named, the exit code, and what is said. */
const wrong: readonly (readonly [holds: string, exported: string, code: number, says: RegExp])[] = [
  ['', '', exits.usage, /exports nothing; it must export an adapter/],
  ['export const scheduler = {};', '', exits.usage, /unknown export of .* 'default'.*there are: scheduler/],
  ['export const scheduler = {};', '#schedular', exits.usage, /did you mean scheduler\?/],
  ['export default 7;', '', exits.usage, /is not an adapter: it is a value of type number/],
  ['export default {};', '', exits.usage, /its field mode is missing, expected 'sync' or 'async'/],
  [`export default { ${bare} };`, '', exits.usage, /its field capabilities is missing, expected a Set/],
  [`export default { ${bare}, capabilities: new Set(['laods']) };`, '', exits.usage, /the unknown name 'laods'/],
  [
    `export default { ${bare}, capabilities: new Set(), open: 1 };`,
    '',
    exits.usage,
    /its field open is a value of type number/,
  ],
  ["export default () => { throw new Error('no licence') };", '', exits.usage, /cannot make an adapter .*no licence/],
  ['export default {', '', exits.usage, /cannot be loaded/],
  [
    `export default { ${bare}, capabilities: new Set(['createTable']), open: () => { null.cluster } };`,
    '',
    exits.unknown,
    /the adapter's open threw TypeError/,
  ],
  [
    `export default { ${bare}, capabilities: new Set(['createTable']), open: () => ({ observe: () => ({ nowMs: 0 }) }) };`,
    '',
    exits.unknown,
    /the adapter's observe has no field backends/,
  ],
];

describe('a module', () => {
  const folder = tempFolder();

  it.each(wrong.map((each, nth) => [nth, ...each] as const))(
    '(%i) that holds %s is told what is wrong',
    async (nth, holds, exported, code, says) => {
      const file = join(folder, `wrong${nth}.mjs`);
      writeFileSync(file, holds);
      const said = await certify(`module:${file}${exported}`, few);
      expect(said.out + said.err).toMatch(says);
      expect(said.code).toBe(code);
    },
  );

  it('that is not there is told so', async () => {
    const { code, err } = await certify('module:./no-such-adapter.ts', few);
    expect(err).toMatch(/no-such-adapter.ts: there is no such file/);
    expect(code).toBe(exits.noInput);
  });
});

it('the cluster that an adapter has, and the numbers in force, are what counts', () => {
  const inForce = profiles['starrocks-main'];
  const topology = { backends: [{ name: 'b1', disks: [{ medium: 'HDD', totalBytes: 2 ** 40 }] }] } as const;
  const adapter = { ...memoryAdapter(inForce), topology, inForce };
  expect(withUserCode(adapter)).toMatchObject({ topology, inForce, target: 'memory' });
});

it('a system that shows itself in plain rows is judged like any other', { tags: 'long' }, async () => {
  const profile = profiles['documented-3.4'];
  const memory = memoryAdapter(profile);
  const adapter = wireAdapter(
    {
      name: 'plain',
      capabilities: [...memory.capabilities],
      law: (call) => memory.law(call),
      open: (topology) => {
        const session = memory.open(topology);
        let history: readonly TaskRow[] = [];
        return {
          apply: (command, choices) => session.apply(command, choices),
          observe: () => {
            const observation = session.observe();
            history = observation.ended;
            return wireObservation(observation, history);
          },
        };
      },
    },
    profile,
  );
  const campaign = {
    profile,
    suites: ['replication'],
    properties: propertiesOf(['replication']),
    seed: 2,
    runs: 6,
  } as const;
  const options = { ...campaign, length: 150, timeLimitMs: undefined, shrinkExecutions: 0 };
  const [plain, direct] = [
    await runCampaign({ ...options, adapter }),
    await runCampaign({ ...options, adapter: memory }),
  ];
  expect(plain.counterexamples).toEqual([]);
  const verdicts = ({ properties }: typeof plain) => properties.map(({ id, verdict }) => [id, verdict]);
  expect(verdicts(plain)).toEqual(verdicts(direct));
});

/** A cluster with shared data shows neither another frontend, nor the objects of its data, nor stray ones. */
function sparedSharedData({
  followerSnapshots: _s,
  followerJobs: _j,
  bucket,
  ...rest
}: WireSharedData): WireSharedData {
  return { ...rest, bucket: { folders: bucket.folders } };
}

/** The reference without all that a system may leave out: it counts no attempts, lists no hints, and decides for itself. */
function sparingSystem(memory: SyncAdapter): PlainSystem<WireShown, unknown> {
  const uncounted = ({ FailedSched: _, ...task }: WireTask): WireTask => task;
  const spared = (shown: WireShown): WireShown => {
    if ('sharedData' in shown) return { ...shown, sharedData: sparedSharedData(shown.sharedData) };
    const { hints: _, pending, running, history, ...rest } = shown;
    return {
      ...rest,
      pending: pending.map(uncounted),
      running: running.map(uncounted),
      history: history.map(uncounted),
    };
  };
  const isRefused = (command: Command): boolean =>
    command.do === 'setConfig' && !/slot_num_per_path$|snapshot_interval_seconds$/.test(command.name);
  return {
    name: 'sparing',
    capabilities: [...memory.capabilities].filter((each) => each !== 'choices' && each !== 'localFiles'),
    law: (call) => memory.law(call),
    open: (topology) => {
      const session = memory.open(topology);
      return {
        apply: (command) =>
          isRefused(command) ? { kind: 'refused', message: 'no such item' } : session.apply(command, []),
        observe: () => {
          const observation = session.observe();
          return spared(wireShown(observation, observation.ended));
        },
      };
    },
  };
}

it.runIf(isWhole)(
  'a complete module gets the default certificate, though it leaves out all that it may',
  {
    tags: 'long',
  },
  async () => {
    const profile = profiles['documented-3.4'];
    const folder = tempFolder();
    onTestFinished(() => {
      vi.unstubAllGlobals();
    });
    // A file that imported the model would have all of it compiled once more.
    vi.stubGlobal('completeSystem', wireAdapter(sparingSystem(memoryAdapter(profile)), profile));
    writeFileSync(join(folder, 'complete.mjs'), 'export default globalThis.completeSystem;');
    const { code, out } = await certify(`module:${join(folder, 'complete.mjs')}`);
    expect(out).toMatch(/^conforms/m);
    expect(code).toBe(exits.conforms);
  },
);

describe('a system that lists no hints', { tags: 'long' }, () => {
  const profile = profiles['documented-3.4'];
  async function verdictOf(memory: SyncAdapter) {
    const { properties } = await runCampaign({
      ...{ adapter: wireAdapter(sparingSystem(memory), profile), profile, suites: ['operations'] },
      ...{ seed: 1, runs: 40, length: 150, timeLimitMs: undefined, shrinkExecutions: 0 },
      properties: propertiesOf(['operations']).filter(({ id }) => id === 'CK-5'),
    });
    return properties.find(({ id }) => id === 'CK-5')?.verdict;
  }

  it('fails if its hints make nothing urgent', async () => {
    const rules = withFault({ hintedPriority: (priority) => priority });
    expect(await verdictOf(memoryAdapter(profile, { rules }))).toBe('fail');
  });

  it('may drop a hint that has nothing to do', async () => {
    expect(await verdictOf(memoryAdapter({ ...profile, hintsEndIdle: true }))).toBe('pass');
  });
});

it("gives a user's stepped adapter the scenarios of the simulation, in whichever thread opens it", async () => {
  const folder = tempFolder();
  const file = join(folder, 'stepped.mjs');
  writeFileSync(file, `export default { ${bare}, capabilities: new Set(), open() {}, stepping: { jobs: 1 } };`);
  const { adapter } = await moduleTargets.parse(`module:${file}`, {}).open(profiles['documented-3.4'], {});
  expect(adapter.stepping).toMatchObject({ jobs: 1, sources: { inspection: expect.any(Function) } });
});
