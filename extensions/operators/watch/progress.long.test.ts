import { expect, onTestFinished, test, vi } from 'vitest';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { openClient, startServer } from '../../../adapters/testing/servers.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import { pollAndCheck } from './judging/index.ts';
import { openObserver } from './observer/observer.ts';

/** What is done to a table on these three backends: once, and then before every look. */
interface Story {
  readonly quorum: string;
  readonly first: (backends: readonly (string | null)[]) => readonly string[];
  readonly always: readonly string[];
}

const load = 'INSERT INTO d.t VALUES (1)';

/** The alarms of ten minutes of virtual time, which the clock of the observer follows. */
async function alarmsOf({ quorum, first, always }: Story, mutant = ''): Promise<readonly string[]> {
  const server = await startServer('documented-3.4', { rules: mutantNamed(mutant)?.rules ?? referenceRules });
  const client = await openClient(server);
  const observer = openObserver(
    { host: server.host, port: server.port, user: 'root', password: '', timeoutMs: 10_000 },
    {},
  );
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(async () => {
    vi.useRealTimers();
    observer.close();
    await client.close();
    await server.close();
  });
  await client.query('CREATE DATABASE d');
  await client.query(
    `CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1 PROPERTIES ("write_quorum" = "${quorum}")`,
  );
  const backends = (await client.query('SHOW TABLET FROM d.t')).rows.map(([, , backend = null]) => backend);
  for (const sql of [...first(backends), 'CALL chaos.advance(10)']) await client.query(sql);
  const alarms = new Set<string>();
  for (let look = 0; look < 30; look += 1) {
    for (const sql of [...always, 'CALL chaos.advance(20)']) await client.query(sql);
    vi.advanceTimersByTime(20_000);
    for (const { property, kind } of (await pollAndCheck(observer)).judgement.failures)
      alarms.add(`${property}: ${kind}`);
  }
  return [...alarms];
}

const stranded: Story = {
  quorum: 'ALL',
  first: ([one]) => [
    `CALL chaos.stall_publish(${one}, 1)`,
    load,
    `CALL chaos.fail_disk(${one}, 0)`,
    `CALL chaos.replace_disk(${one}, 0)`,
    'CALL chaos.heal()',
  ],
  always: [],
};

const twoLagging: Story = {
  quorum: 'ONE',
  first: ([one, other]) => [
    `CALL chaos.fail_writes(${other}, 1)`,
    load,
    'CALL chaos.heal()',
    `CALL chaos.fail_writes(${one}, 1)`,
  ],
  always: [load],
};

test.each([
  ['only-writers-publish', 'WQ-21: never visible', stranded],
  ['same-replica-always-repaired', 'SC-28: never its turn', twoLagging],
])('watch finds %s, and nothing when the same befalls the reference', async (mutant, alarm, story) => {
  expect(await alarmsOf(story, mutant)).toEqual([alarm]);
  expect(await alarmsOf(story)).toEqual([]);
});
