import { expect, test } from 'vitest';
import { useServer } from '../../../adapters/testing/servers.ts';

const { client, server } = useServer('documented-3.4', {
  clock: 'real',
  controlPort: 0,
  settings: [{ name: 'heartbeat_timeout_second', value: '1' }],
});

async function ask(method: string, path: string, headers: Record<string, string> = {}): Promise<string> {
  const answer = await fetch(`http://127.0.0.1:${server.controlPort}${path}`, { method, headers });
  return `${answer.status} ${(await answer.text()).trim()}`;
}

test('faults befall the cluster that clients see', { tags: 'long' }, async () => {
  const running = async () => client.column("SHOW PROC '/backends'");
  const [, second] = await running();
  expect(await ask('POST', `/crash_backend/${second}`)).toBe('200 done');
  expect(await ask('POST', `/crash_backend/${second}`)).toBe("409 backend 'b2' does not run");
  const alive = async () => (await client.query('SHOW BACKENDS')).rows.map((row) => row[8]);
  await expect.poll(alive, { timeout: 30_000 }).toEqual(['true', 'false', 'true', 'true']);
  expect(await ask('POST', '/heal')).toBe('200 done');
  await expect.poll(alive, { timeout: 30_000 }).toEqual(['true', 'true', 'true', 'true']);
});

test.each([
  ['GET', '/crash_backend/10001', '405 use POST /crash_backend/<backend_id>'],
  ['POST', '/crash_backend', '400 0 arguments; use POST /crash_backend/<backend_id>'],
  ['POST', '/crash_backend/1', '409 Unknown backend 1; SHOW BACKENDS lists those of this cluster.'],
  ['POST', '/stall_clones/10001/maybe', "409 'maybe' is no switch; use TRUE or FALSE."],
  ['POST', '/advance/5', "404 unknown fault 'advance'; GET / lists them"],
  ['POST', '/%zz', '400 the path has a malformed escape'],
])('%s %s is answered with %s', async (method, path, answer) => {
  expect(await ask(method, path)).toBe(answer);
});

test('lists the faults, and takes none from a page in a browser', async () => {
  expect((await ask('GET', '/')).split('\n')).toContain('POST /fail_writes/<backend_id>/<on>');
  expect(await ask('POST', '/heal', { origin: 'http://example.com' })).toContain('403 ');
});
