import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { connect } from '../../adapters/starrocks/adapter.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { openClient, startServer } from '../../adapters/testing/servers.ts';
import { withoutWaiting } from '../../adapters/testing/skippingClock.ts';
import { executeScenario } from '../../engine/index.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { starrocks } from '../../extensions/cluster/containers/starrocks.ts';
import type { RunningServer, ServeOptions } from '../../extensions/server/serve.ts';
import { profiles } from '../../model/profile.ts';
import type { Command } from '../../model/scenario.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { exits } from '../exits.ts';
import { tabletproof, unwrapped } from '../testing/judging.ts';

// The reference as a release. Unless something is configured, it checks every 20 s, and hears of tablets once a minute.

const root = join(import.meta.dirname, '../..');
const folder = tempFolder();

type Use = (server: RunningServer, url: string) => Promise<void>;

function onRelease(use: Use, settings: ServeOptions['settings'] = []): Promise<void> {
  return withoutWaiting(async () => {
    const options = { clock: 'real', hasStatisticsTables: true, controlPort: 0, settings } as const;
    const server = await startServer('starrocks-main', options);
    await use(server, `mysql://root@${server.host}:${server.port}/`).finally(server.close);
  });
}

/** The arguments of the command for such a target in the manual's pages for clusters, with other values for some options. */
function documented(target: string, values: Readonly<Record<string, string>>): readonly string[] {
  const page = ['docs/starrocksManual/mysql.md', 'docs/starrocksManual/cluster.md']
    .map((path) => readFileSync(join(root, path), 'utf8'))
    .join('\n');
  const commands = [...page.matchAll(/^npx tabletproof ([^`]*)\n```/gm)].map(([, command = '']) => command);
  const words = commands.find((each) => each.startsWith(`certify --target ${target}`))?.split(/[\s\\]+/) ?? [];
  expect(words).toEqual(expect.arrayContaining(Object.keys(values)));
  return words.map((word, nth) => values[words[nth - 1] ?? ''] ?? word);
}

/** The file with the programs for the faults of this server. */
function faultsOf({ controlPort }: RunningServer, without: readonly string[] = []): string {
  const example = readFileSync(join(root, 'examples/faults/http.yaml'), 'utf8');
  const hooks: { readonly faults: object } = parse(example.replaceAll(':8031/', `:${controlPort}/`));
  const faults = Object.fromEntries(Object.entries(hooks.faults).filter(([name]) => !without.includes(name)));
  writeFileSync(join(folder, 'faults.yaml'), stringify({ ...hooks, faults }));
  return join(folder, 'faults.yaml');
}

/** Expects the certificate, and that the cluster is left as it was. */
async function expectCertified(server: RunningServer, command: readonly string[]): Promise<void> {
  const before = await settingsOf(server);
  const more = ['--out', join(folder, 'report'), '--seed', '1', '--verbose'];
  const { code, out } = unwrapped(await tabletproof([...command, ...more], { XDG_STATE_HOME: folder }));
  expect(code, out).toBe(exits.conforms);
  expect(out).toMatch(/^DU-2 +should +pass/m);
  expect(await settingsOf(server)).toEqual(before);
}

async function settingsOf(server: RunningServer): Promise<unknown> {
  const client = await openClient(server);
  const shown = ['ADMIN SHOW FRONTEND CONFIG', 'SELECT * FROM information_schema.be_configs'];
  return Promise.all(shown.map(client.query)).finally(client.close);
}

test.runIf(isWhole)('the command of the manual certifies it in 45 minutes', { timeout: 3_600_000 }, () =>
  onRelease((server, url) =>
    expectCertified(server, documented('mysql:', { '--target': url, '--faults': faultsOf(server), '--time': '45m' })),
  ),
);

test.runIf(isWhole)(
  'the command for containers certifies it, with their configuration and their faults',
  {
    timeout: 3_600_000,
  },
  () => {
    const settings = starrocks.frontend.command.flatMap((line) => {
      const [, name, value] = /^(\w+) = (\w+)$/.exec(line) ?? [];
      return name === undefined || value === undefined ? [] : [{ name, value }];
    });
    return onRelease((server, url) => {
      const faults = ['--allow-destructive', '--faults', faultsOf(server, ['failWrites', 'stallPublish'])];
      // The plan and a few scenarios more. The rest of the time would go to batches, which compute for minutes.
      return expectCertified(server, [
        ...documented('containers:./output', { '--target': url }),
        ...faults,
        '--runs',
        '45',
      ]);
    }, settings);
  },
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
    const scenario = testScenario(commands, { profile: profile.name, topology });
    const judged = propertiesOf(['replication']).filter(({ needs }) =>
      needs.every((need) => adapter.capabilities.has(need)),
    );
    const { failures, interrupted } = await executeScenario(adapter, scenario, judged, profile).finally(adapter.close);
    expect([...new Set(errors)].sort()).toEqual(['Fail to get tablet', 'failed to get tablet']);
    expect({ failures, interrupted }).toEqual({ failures: [], interrupted: undefined });
  }));
