import { expect, test } from 'vitest';
import type { AsyncSession } from '../../../adapters/adapter.ts';
import { newMemory } from '../../../adapters/observing/remember.ts';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { viewsOfBackends } from '../replicas/shortcuts.ts';
import { Views } from '../stepping/views.ts';
import { Repeats } from './repeats.ts';

function sessionAt(nowMs: number): AsyncSession {
  return {
    apply: async () => ({ kind: 'done' }),
    observe: async () => ({ ...newMemory().observation, nowMs }),
    close: async () => undefined,
  };
}

async function repeatedAt(nowMs: number): Promise<number> {
  const repeats = new Repeats('documented-3.4');
  const session = repeats.sampled(plainCluster(3), sessionAt(1));
  await session.apply({ do: 'heal' }, []).then(session.observe).then(session.close);
  await repeats.check(async () => sessionAt(nowMs));
  return repeats.count;
}

test('a scenario that goes another way the second time is told with the step', async () => {
  expect(await repeatedAt(1)).toBe(1);
  await expect(repeatedAt(2)).rejects.toThrow("differ in 'nowMs' after step 1 (heal)");
  await expect(repeatedAt(2)).rejects.toMatchObject({
    disagreement: {
      scenario: { topology: plainCluster(3), commands: [{ do: 'heal' }] },
      step: 1,
      answers: [{ about: 'nowMs', first: '1', second: '2' }],
    },
  });
});

test('a view that has not changed is kept, and one that SQL shows otherwise is refused', async () => {
  const said = ['\x1e\x1fA\x1fB\x1e\x1f\x1f\\N\x1d', '=\x1d'];
  const views = new Views({ order: async () => said.shift() ?? expect.unreachable() });
  const showing = (cell: string | null): Wire => ({
    ask: async () => ({ kind: 'rows', columns: ['A', 'B'], rows: [['', cell]] }),
    isOpen: () => true,
    close: () => undefined,
  });
  const first = await views.ask('SHOW X');
  await views.refresh();

  expect(await views.ask('SHOW X')).toBe(first);
  await views.expectSameBy(showing(null));
  await expect(views.expectSameBy(showing('NULL'))).rejects.toThrow('SHOW X gives another answer');
});

test('views that are said to be unchanged are not fetched, until that is no longer said', async () => {
  const fetched: string[] = [];
  const order = async (_: string, statements: string | number = ''): Promise<string> => {
    fetched.push(String(statements));
    return '\x1e\x1fA\x1d'.repeat(2);
  };
  const views = new Views({ order });
  const statements = ["SHOW PROC '/backends/1'", "SHOW PROC '/dbs'"];
  for (const unchanged of [undefined, viewsOfBackends, undefined]) {
    await views.refresh(unchanged);
    for (const sql of statements) await views.ask(sql);
  }
  expect(fetched.slice(2)).toEqual([statements[1], statements.join('\n')]);
});
