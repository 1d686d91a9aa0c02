import { expect, test } from 'vitest';
import { recordedLines } from '../../testing/recordedFrontend.ts';
import type { Wire } from '../connection/wire.ts';
import { TableReader } from './tableReader.ts';

/** Answers as the recorded frontend did the first time that it was asked; there the statements name neither database nor partition. */
const recordedWire: Wire = {
  ask: async (sql) => {
    const asked = sql
      .toLowerCase()
      .replaceAll('`', '')
      .replace('shop.', '')
      .replace(/ partition ?\(.*/, '');
    const line = recordedLines.find((each) => each.sql === asked && each.columns !== undefined);
    if (line?.columns === undefined) throw new RangeError(`not recorded: ${asked}`);
    return { kind: 'rows', columns: line.columns.map(({ name }) => name), rows: line.rows ?? [] };
  },
  isOpen: () => true,
  close: () => {},
};

test('a table is on the medium that a release has chosen for it, which its definition does not tell', async () => {
  const shown = await recordedWire.ask('SHOW CREATE TABLE dup');
  expect(JSON.stringify(shown)).not.toContain('storage_medium');
  expect(await new TableReader('dup', 'shop').look(recordedWire, false)).toMatchObject({ name: 'dup', medium: 'SSD' });
});

test('a version that becomes visible while a table is read shows at the next glimpse', async () => {
  let version = 7;
  const wire: Wire = {
    ...recordedWire,
    ask: async (sql) => {
      const answer = await recordedWire.ask(sql);
      if (answer.kind !== 'rows') return answer;
      const at = answer.columns.findIndex((name) => name === 'VisibleVersion' || name === 'CommittedVersion');
      const rows = answer.rows.map((row) => row.map((cell, nth) => (nth === at ? String(version) : cell)));
      if (sql.startsWith('SHOW PARTITIONS')) version = 8;
      return { ...answer, rows };
    },
  };
  const reader = new TableReader('dup', 'shop');

  expect((await reader.glimpse(wire, false)).partitions[0]?.visibleVersion).toBe(7);
  expect((await reader.glimpse(wire, false)).partitions[0]?.visibleVersion).toBe(8);
});

test('a table of any layout is the same object while it stays, although its partitions are listed one by one', async () => {
  const wire: Wire = {
    ...recordedWire,
    ask: async (sql) => {
      const answer = await recordedWire.ask(sql);
      return answer.kind === 'rows' && / PARTITION ?\(/.test(sql)
        ? { ...answer, rows: answer.rows.slice(0, 1) }
        : answer;
    },
  };
  const reader = new TableReader('dup', 'shop');

  expect(await reader.look(wire, false, true)).toBe(await reader.look(wire, false, true));
});
