import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { RunningServer } from '../../adapters/server/serve.ts';
import { connect } from '../../adapters/starrocks/adapter.ts';
import { openClient, startServer } from '../../adapters/testing/servers.ts';
import { withoutWaiting } from '../../adapters/testing/skippingClock.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { executeScenario } from '../../properties/campaign/index.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { exits } from '../exits.ts';
import { tabletproof, unwrapped } from '../testing/judging.ts';

// The reference as a release in which nothing was configured: it checks every 20 s, and hears of tablets once a minute.

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'tabletproof-cluster-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function onRelease(use: (server: RunningServer, url: string) => Promise<void>): Promise<void> {
  return withoutWaiting(async () => {
    const server = await startServer('starrocks-main', { clock: 'real', hasStatisticsTables: true, controlPort: 0 });
    await use(server, `mysql://root@${server.host}:${server.port}/`).finally(server.close);
  });
}

/** The arguments of the first command in the manual's page for clusters, with other values for some options. */
function documented(values: Readonly<Record<string, string>>): readonly string[] {
  const page = readFileSync(join(root, 'docs/runningCluster.md'), 'utf8');
  const words = /```sh\nnpx tabletproof ([^`]*)\n```/.exec(page)?.[1]?.split(/[\s\\]+/) ?? [];
  expect(words).toEqual(expect.arrayContaining(Object.keys(values)));
  return words.map((word, nth) => values[words[nth - 1] ?? ''] ?? word);
}

async function settingsOf(server: RunningServer): Promise<unknown> {
  const client = await openClient(server);
  const shown = ['ADMIN SHOW FRONTEND CONFIG', 'SELECT * FROM information_schema.be_configs'];
  return Promise.all(shown.map(client.query)).finally(client.close);
}

test('the command of the manual certifies it in half an hour', { timeout: 3_600_000 }, () =>
  onRelease(async (server, url) => {
    const [before, faults] = [await settingsOf(server), join(folder, 'faults.yaml')];
    const hooks = readFileSync(join(root, 'examples/faults/http.yaml'), 'utf8');
    writeFileSync(faults, hooks.replaceAll(':8031/', `:${server.controlPort}/`));
    const command = documented({ '--target': url, '--faults': faults, '--time': '30m' });
    const more = ['--out', join(folder, 'report'), '--seed', '1', '--verbose'];
    const { code, out } = unwrapped(await tabletproof([...command, ...more], { XDG_STATE_HOME: folder }));
    expect(code, out).toBe(exits.conforms);
    expect(out).toMatch(/^DU-2 +should +pass/m);
    expect(await settingsOf(server)).toEqual(before);
  }),
);

test('loads and queries that meet a lost replica fail, and nobody is accused of it', () =>
  onRelease(async (_server, url) => {
    const errors: string[] = [];
    const adapter = await connect(url, {
      profile: profiles['starrocks-main'],
      allowDestructive: true,
      live: { isTuned: true },
      onAnswer: (...said) =>
        void errors.push(...(/Fail to get tablet|failed to get tablet/.exec(JSON.stringify(said)) ?? [])),
    });
    const buckets = [0, 1, 2, 3, 4, 5];
    const uses = buckets.flatMap((nth): Command[] => [
      { do: 'load', load: `l${nth}`, table: 't1', partitions: ['p1'] },
      { do: 'query', table: 't1' },
    ]);
    const commands: readonly Command[] = [
      { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 4 * buckets.length },
      ...buckets.flatMap((nth) =>
        [0, 1].map(
          (more): Command => ({
            do: 'loseReplica',
            table: 't1',
            partition: 'p1',
            bucket: 2 * nth + more,
            backend: 'b1',
          }),
        ),
      ),
      ...uses,
      { do: 'advance', seconds: 120 },
      { do: 'query', table: 't1' },
    ];
    const { inForce: profile = expect.fail('no profile'), topology = expect.fail('no topology') } = adapter;
    const scenario = {
      profile: profile.name,
      suite: 'replication',
      topology,
      commands,
      choices: commands.map(() => []),
    };
    const judged = propertiesOf(['replication']).filter(({ needs }) =>
      needs.every((need) => adapter.capabilities.has(need)),
    );
    const { failures, interrupted } = await executeScenario(adapter, scenario, judged, profile).finally(adapter.close);
    expect([...new Set(errors)].sort()).toEqual(['Fail to get tablet', 'failed to get tablet']);
    expect({ failures, interrupted }).toEqual({ failures: [], interrupted: undefined });
  }));
