import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { refusalMutants } from '../../adapters/mutants/refusals.ts';
import { startServer } from '../../adapters/testing/servers.ts';
import { faultyTarget } from '../../adapters/testing/targets.ts';
import type { RunningServer } from '../../extensions/server/serve.ts';
import { exits } from '../exits.ts';
import { type Said, tabletproof } from '../testing/judging.ts';

function replayOn(server: RunningServer, name: string): Promise<Said> {
  onTestFinished(() => server.close());
  const fixture = fileURLToPath(new URL(`../../fixtures/corpus/${name}.json`, import.meta.url));
  return tabletproof([
    'replay',
    fixture,
    '--allow-destructive',
    '--conventions',
    '--target',
    `mysql://root@127.0.0.1:${server.port}/`,
  ]);
}

test.each(refusalMutants.filter(({ snapshotRules }) => snapshotRules === undefined))(
  '$name is caught over MySQL',
  async ({ name, rules }) => {
    const { code, out } = await replayOn(await startServer('documented-3.4', { rules }), name);
    expect(out).toMatch(/(?:RF-3|DDL-1) after command/);
    expect(code).toBe(exits.violates);
  },
);

test('the number of an unknown error does not excuse a refusal', async () => {
  const server = await startServer('documented-3.4');
  onTestFinished(() => server.close());
  const busy = { kind: 'error', errno: 1105, sqlState: 'HY000', message: 'busy' } as const;
  const target = await faultyTarget(server, (sql) => (sql.startsWith('ADMIN REPAIR') ? busy : 'pass'));
  const { out } = await replayOn(target, 'repair-table-refused-at-times');
  expect(out).toMatch(/RF-3 after command .*repairTable.*busy/);
});
